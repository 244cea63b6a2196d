/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>

#include "service-wrapper.h"

/* The unit runs in /unit with SITE=shop. HERE is the directory of the script "run". */
/* clang-format off */
static const struct
{
  const char *command, *script;
  const char *found; /* the directory, TAG and the words before the verb */
} rows[] = {
  { "/usr/bin/docker compose -p ${SITE} up -d", "", "/unit - /usr/bin/docker compose -p shop" },
  { "/usr/bin/env TAG=1 podman-compose up", "", "/unit 1 podman-compose" },
  { "/bin/sh -ec 'cd /srv/$SITE && exec docker-compose up'", "", "/srv/shop - docker-compose" },
  { "HERE/run", "# it's up\ncd \"$(dirname \"$0\")\" || exit\ndocker compose pull # don't\ndocker compose \\\n up", "HERE - docker compose" },
  { "HERE/run", "D=\"$(cd \"$(dirname \"${BASH_SOURCE[0]}\")\" && pwd)\"\ndocker compose -f \"$D/a.yml\" up", "/unit - docker compose -f HERE/a.yml" },
  { "bash HERE/run up -d", "export TAG=${TAG:-2}; C='docker compose'; $C \"$@\"", "/unit 2 docker compose" },
  { "HERE/run start wiki", "case $1 in\n start) cd /srv/$2; docker compose up ;;\n stop) docker compose down ;;\nesac", "/srv/wiki - docker compose" },
  { "HERE/run", "echo \"$(date)\"; docker compose up -d db; docker compose up -d; cd /", "/unit - docker compose" },
  { "HERE/run", "echo docker compose up; ssh other docker compose up", NULL },
  { "HERE/run", "docker compose run web npm start", NULL },
  { "HERE/run", "cd $(cat /etc/where); docker compose up", NULL },
  { "HERE/run", "export TAG=`git describe`; docker compose up", NULL },
  { "HERE/run", "F=a; if test -e b; then F=b; fi; docker compose -f $F up", NULL },
  { "HERE/run", "for s in a b; do\n docker compose -p $s up\ndone", NULL },
  { "HERE/run", "docker compose -p a up; docker compose -p b up", NULL },
  { "HERE/run", ". HERE/run; HERE/run; sh; cd; \xff '", NULL },
};
/* clang-format on */

static char *
fill_in (const char *text, const char *here)
{
  GString *result = g_string_new (text);

  g_string_replace (result, "HERE", here, 0);
  return g_string_free (result, FALSE);
}

START_TEST (compose_is_found_only_where_the_script_leaves_no_doubt)
{
  g_autofree char *here = g_dir_make_tmp ("cluster-wrapper-XXXXXX", NULL), *path = fill_in ("HERE/run", here);
  g_autofree char *body = fill_in (rows[_i].script, here), *script = g_strconcat ("#!/usr/bin/env bash\n", body, NULL);
  g_autofree char *line = fill_in (rows[_i].command, here), *expected = fill_in (rows[_i].found, here);
  g_autofree char *directory = g_strdup ("/unit");
  g_auto (GStrv) environment = g_environ_setenv (NULL, "SITE", "shop", TRUE), argv = NULL, command = NULL;
  g_autoptr (GString) found = g_string_new (NULL);
  const char *tag;
  guint verb = 0;

  ck_assert (g_file_set_contents (path, script, -1, NULL) && g_shell_parse_argv (line, NULL, &argv, NULL));
  ck_assert (service_wrapper_is_candidate (argv));
  command = service_wrapper_find_compose (argv, &directory, &environment, &verb);
  g_unlink (path);
  g_rmdir (here);
  tag = g_environ_getenv (environment, "TAG");
  if (command != NULL)
    g_string_printf (found, "%s %s", directory, tag != NULL ? tag : "-");
  for (guint i = 0; command != NULL && i < verb; i++)
    g_string_append_printf (found, " %s", command[i]);
  ck_assert_str_eq (found->str, expected);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("service-wrapper");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_loop_test (tests, compose_is_found_only_where_the_script_leaves_no_doubt, 0, G_N_ELEMENTS (rows));
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
