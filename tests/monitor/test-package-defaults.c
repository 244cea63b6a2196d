/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cs-package-defaults.h"

/* Which files count as a package's untouched defaults. */

/* File times advance with the kernel's tick, so "tick" waits for the next. */
static const char install[] =
  "tick () { touch a; touch b; until [ b -nt a ]; do touch b; done; }; "
  "log () { echo \"$(date -r $1 '+%F %T') $2\" >>log/dpkg.log; }; "
  "mkdir -p app lib/dpkg lib/ucf log; echo 1 >app/conffile; echo 2 >app/ucf; "
  "echo \" $PWD/app/conffile $(md5sum <app/conffile | cut -c-32) obsolete\" >lib/dpkg/status; "
  "md5sum $PWD/app/ucf >lib/ucf/hashfile; log app/conffile 'startup packages configure'; "
  "echo 3 >app/generated; ln -s generated app/link; touch a; log a 'status installed app:all 1'; tick; ";

static const char *const rows[][2] = {
  { "true", "app conffile generated link ucf" },
  { "touch app/conffile app/ucf app/.x.swp", "app conffile generated link ucf" },
  { "echo >>app/conffile", "app generated link ucf" },
  { "echo >>app/ucf; echo >>app/generated", "app conffile link" },
  { "echo >app/site", "conffile generated link ucf" },
  { "gzip <log/dpkg.log >log/dpkg.log.2.gz; rm log/dpkg.log", "app conffile generated link ucf" },
  { "rm log/dpkg.log", "conffile ucf" },
  { "echo nonsense | tee log/dpkg.log lib/ucf/hashfile >lib/dpkg/status", "" },
};

START_TEST (only_untouched_files_are_defaults)
{
  g_autofree char *top = g_dir_make_tmp ("defaults-XXXXXX", NULL), *script = g_strconcat (install, rows[_i][0], NULL);
  g_autofree char *app = g_build_filename (top, "app", NULL);
  g_autoptr (GVariant) config = g_variant_ref_sink (g_variant_new_parsed ("{'ConfigurationPaths': <[%s]>}", app));
  const char *argv[] = { "sh", "-ec", script, NULL }, *removal[] = { "rm", "-r", top, NULL };
  g_autoptr (CsConfigurationFiles) list = NULL;
  g_autoptr (GString) found = g_string_new (NULL);
  g_autoptr (GHashTable) defaults = NULL;
  int status;

  ck_assert (g_spawn_sync (top, (char **) argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL));
  ck_assert_int_eq (status, 0);
  list = cs_configuration_files_list (config);
  defaults = cs_package_defaults_find (top, list);
  for (guint i = 0; i < list->files->len; i++)
    {
      const char *path = g_array_index (list->files, CsConfigurationFile, i).path;

      if (g_hash_table_contains (defaults, path))
        g_string_append_printf (found, "%s%s", found->len > 0 ? " " : "", strrchr (path, '/') + 1);
    }
  g_spawn_sync (NULL, (char **) removal, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL);
  ck_assert_str_eq (found->str, rows[_i][1]);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("package-defaults");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (all, 60);
  tcase_add_loop_test (all, only_untouched_files_are_defaults, 0, G_N_ELEMENTS (rows));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
