/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-resource-private.h"
#include "cs-configuration-copy.h"
#include "cs-configuration-facts.h"
#include "cs-drift.h"
#include "cs-redaction.h"

/* The declared files of a resource: facts, the test, copies and redaction. One directory plays both nodes in turn. */

static const ClusterResourceHost host = { 0 };
static char *top;
static ClusterResource *resource;
static CsConfigurationFacts *collector;

static void
shell (const char *script)
{
  const char *argv[] = { "sh", "-ec", script, NULL };
  int status;

  ck_assert (g_spawn_sync (top, (char **) argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL));
  ck_assert_msg (status == 0, "%s", script);
}

static void
setup (void)
{
  g_autofree char *key = NULL;

  top = g_dir_make_tmp ("configuration-XXXXXX", NULL);
  key = g_build_filename (top, "key", NULL);
  g_setenv ("CLUSTER_PROCESS_TREE", "session", TRUE);
  shell ("umask 022; echo first >key; mkdir -p app/sites outside; echo a >app/main; echo b >app/sites/one; "
         "ln -s sites/one app/link");
  resource = cluster_resource_new (&host, NULL, "0123456789abcdef", "app", "type", "group", "n1", top);
  collector = cs_configuration_facts_new (key);
}

static void
teardown (void)
{
  shell ("rm -r \"$PWD\"");
  cs_configuration_facts_free (collector);
  cluster_resource_free (resource);
  g_free (top);
}

/* In @more, TOP stands for the directory of the test. */
static GVariant *
new_config (const char *more)
{
  g_autoptr (GString) text = g_string_new (NULL);

  g_string_printf (text, "{'ConfigurationPaths': <['TOP/app']>%s%s}", *more != '\0' ? ", " : "", more);
  g_string_replace (text, "TOP", top, 0);
  return g_variant_parse (G_VARIANT_TYPE_VARDICT, text->str, NULL, NULL, NULL);
}

static GVariant *
collect (GVariant *config)
{
  g_autofree char *warning = NULL;

  return cs_configuration_facts_collect (collector, resource, config, &warning);
}

static char *
describe (GVariant *reference, GVariant *other)
{
  g_autoptr (GArray) differences = cs_drift_compare (reference, other, NULL);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < differences->len; i++)
    {
      g_autofree char *sentence = cs_drift_describe (&g_array_index (differences, CsDifference, i), "n1", "n2");

      if (!g_array_index (differences, CsDifference, i).is_implied)
        g_string_append_printf (text, "%s.", sentence);
    }
  g_string_replace (text, top, "", 0);
  return g_string_free (text, FALSE);
}

#define NODE_LINES "'ModuleFiles': <{'node-lines': <'^#?(address|name)=|# generated'>}>"

static const struct
{
  const char *script;
  const char *expected;
  const char *config;
} changes[] = {
  { "touch app/main; cp app/main app/main~; touch app/main.dpkg-old app/.main.swp app/cluster-server.conf; mkfifo app/fifo",
    "", "" },
  { "mkdir app/data.before-cluster; touch app/data.before-cluster/old", "", "" },
  { "echo c >app/main", "/app/main has different contents on n2 and n1.", "" },
  { "chmod 600 app/main", "/app/main has mode 0600 on n2, and 0644 on n1.", "" },
  { "ln -sf main app/link", "/app/link is a link to main on n2, and a link to sites/one on n1.", "" },
  { "rm -r app/sites", "/app/sites is missing on n2.", "" },
  { "rm -r app", "/app is missing on n2.", "" },
  { "mkdir app/new; touch app/new/file", "/app/new exists on n2, but not on n1.", "" },
  { "rm -r app/sites; touch app/sites", "/app/sites is a regular file on n2, and a directory on n1.", "" },
  { "echo c >app/sites/one", "", "'CheckpointPaths': <['TOP/app/sites']>" },
  { "echo c >app/sites/one", "", "'MountPoints': <['TOP/app/sites']>" },
  { "echo c >app/sites/one", "", "'AcceptedDifferences': <['TOP/app/s*']>" },
  { "echo c >app/main; echo second >key", "", "" },
  { "printf 'address=2\\nx # generated\\n' >>app/main; echo name=n2 >app/own", "", NODE_LINES },
  { "printf 'address=2\\nport=1\\n' >>app/main", "/app/main has different contents on n2 and n1.", NODE_LINES },
  { "touch outside/a.conf outside/b", "/outside/a.conf exists on n2, but not on n1.",
    "'ModuleFiles': <{'paths': <['TOP/outside/*.conf']>}>" },
  { "cd app; seq 10001 | xargs touch", NULL, "" },
};

START_TEST (a_difference_names_the_file_and_the_node)
{
  g_autoptr (GVariant) config = new_config (changes[_i].config), before = collect (config), after = NULL;
  g_autofree char *text = NULL;

  shell (changes[_i].script);
  after = collect (config);
  text = describe (before, after);
  if (changes[_i].expected != NULL)
    ck_assert_str_eq (text, changes[_i].expected);
  else /* a list that was cut short does not show what is missing */
    ck_assert_ptr_null (strstr (text, "missing"));
  ck_assert_int_eq (cs_drift_has_all_files (after), changes[_i].expected != NULL);
}
END_TEST

static const struct
{
  const char *script;
  const char *expected;
  const char *checkpoint;
  const char *config;
} mentions[] = {
  { "echo 2 >le/archive/2; ln -sf ../archive/2 le/live/a.pem", "/le/live/a.pem has different contents on n2 and n1.",
    "/le", "" },
  { "echo 2 >outside/htpasswd", "/outside/htpasswd has different contents on n2 and n1.", "/outside/htpasswd", "" },
  { "echo 2 >outside/site.conf", "/outside/site.conf has different contents on n2 and n1.", "/outside/site.conf", "" },
  { "cd outside; for name in old.pem error.log snakeoil.pem; do echo 2 >$name; done", "", NULL, "" },
  { "echo 2 >le/archive/1", "", NULL, "'CheckpointPaths': <['TOP/le']>" },
  { "echo 2 >le/archive/1", "", NULL, "'MountPoints': <['TOP/le']>" },
  { "echo 2 >le/archive/1", "", NULL, "'AcceptedDifferences': <['TOP/le/live/a.pem']>" },
  { "echo >app/main", "/app/main has different contents on n2 and n1.", NULL, "" },
};

START_TEST (files_that_the_configuration_names_are_compared)
{
  g_autoptr (GVariant) config = new_config (mentions[_i].config), before = NULL, after = NULL;
  g_autoptr (GArray) differences = NULL;
  g_autofree char *text = NULL;
  const char *checkpoint = NULL;

  shell ("mkdir -p le/live le/archive; touch le/archive/1; ln -s ../archive/1 le/live/a.pem; o=$PWD/outside; "
         "touch $o/htpasswd $o/site.conf $o/old.pem $o/error.log $o/snakeoil.pem; ln -s $o/site.conf app/site; "
         "echo \"cert $PWD/le/live/a.pem; users='$o/htpasswd' $o/error.log $o/snakeoil.pem # $o/old.pem\" >app/main");
  before = collect (config);
  shell (mentions[_i].script);
  after = collect (config);
  text = describe (before, after);
  ck_assert_str_eq (text, mentions[_i].expected);
  differences = cs_drift_compare (before, after, NULL);
  if (differences->len > 0)
    checkpoint = cs_drift_get_checkpoint (&g_array_index (differences, CsDifference, 0));
  ck_assert_pstr_eq (checkpoint != NULL ? checkpoint + strlen (top) : NULL, mentions[_i].checkpoint);
}
END_TEST

START_TEST (the_digest_of_a_secret_needs_the_key)
{
  g_autoptr (GVariant) config = new_config (""), first = NULL, second = NULL, none = NULL;
  g_autofree char *name = g_strconcat (CS_FACT_FILE, top, "/app/main", NULL);
  const char *values[3];

  shell ("chmod 600 app/main");
  first = collect (config);
  shell ("echo second >key");
  second = collect (config);
  shell ("rm key");
  none = collect (config);
  ck_assert (g_variant_lookup (first, name, "&s", &values[0]) && g_variant_lookup (second, name, "&s", &values[1])
             && g_variant_lookup (none, name, "&s", &values[2]));
  ck_assert_str_ne (values[0], values[1]);
  ck_assert (g_str_has_suffix (values[2], ":"));
}
END_TEST

START_TEST (only_listed_users_count)
{
  g_autoptr (GVariant) config = new_config ("'Users': <['root', '@root', 'no-such-user']>"), facts = collect (config);
  g_autoptr (GVariant) owner = g_variant_ref_sink (
    g_variant_new_parsed ("{'user:ann': 'UID 1', 'user:bob': 'UID 2', 'account:eve': 'UID 3', 'image:a': '1'}"));
  g_autoptr (GVariant) standby =
    g_variant_ref_sink (g_variant_new_parsed ("{'account:ann': 'UID 3', 'account:max': 'UID 4'}"));
  g_autofree char *text = describe (owner, standby);
  const char *value;

  ck_assert_str_eq (text, "User ann has UID 3 on n2, and UID 1 on n1.User bob is missing on n2.");
  ck_assert (g_variant_lookup (facts, "user:root", "&s", &value));
  ck_assert_str_eq (value, "UID 0 and GID 0");
  ck_assert (g_variant_lookup (facts, "group:root", "s", NULL));
  ck_assert (!g_variant_lookup (facts, "user:no-such-user", "s", NULL));
}
END_TEST

static CsConfigurationResult
review (GVariant *config, gboolean is_forced)
{
  g_autoptr (GVariant) facts = collect (config);
  g_autofree char *message = NULL;

  ck_assert_ptr_nonnull (facts);
  return cs_configuration_facts_test (collector, resource, config, is_forced, &message);
}

START_TEST (the_test_runs_only_after_a_change)
{
  g_autoptr (GVariant) config = new_config ("'ConfigurationTest': <'sh -c \"cd TOP; echo >>runs; grep a app/main\"'>");

  ck_assert_int_eq (review (config, FALSE), CS_CONFIGURATION_PASSED);
  shell ("touch app/.main.swp");
  ck_assert_int_eq (review (config, FALSE), CS_CONFIGURATION_PASSED);
  shell ("[ $(wc -l <runs) = 1 ]; echo b >app/main");
  ck_assert_int_eq (review (config, FALSE), CS_CONFIGURATION_REJECTED);
  ck_assert_int_eq (review (config, FALSE), CS_CONFIGURATION_REJECTED);
  ck_assert_int_eq (review (config, TRUE), CS_CONFIGURATION_REJECTED);
  shell ("[ $(wc -l <runs) = 3 ]");
}
END_TEST

START_TEST (a_test_without_a_result_is_repeated_a_few_times)
{
  g_autoptr (GVariant) config =
    new_config ("'ConfigurationTest': <'sh -c \"cd TOP; echo >>runs; test -e up || kill -KILL $$\"'>");

  ck_assert_int_eq (review (config, FALSE), CS_CONFIGURATION_UNKNOWN);
  shell ("touch up");
  ck_assert_int_eq (review (config, FALSE), CS_CONFIGURATION_PASSED);
  shell ("rm up runs");
  for (guint i = 0; i < 10; i++)
    ck_assert_int_eq (review (config, i == 0), CS_CONFIGURATION_UNKNOWN);
  shell ("[ $(wc -l <runs) = 6 ]");
}
END_TEST

static const struct
{
  const char *output;
  CsConfigurationResult expected;
} failures[] = {
  { "bind() to 192.0.2.10:80 failed (99: Cannot assign requested address)", CS_CONFIGURATION_DEFERRED },
  { "bind() to 192.0.2.101:80 failed (99: Cannot assign requested address)", CS_CONFIGURATION_REJECTED },
  { "duplicate default server for 192.0.2.10:80", CS_CONFIGURATION_REJECTED },
  { "cannot open /srv/www/shop.pem", CS_CONFIGURATION_DEFERRED },
  { "[warn] cannot open /srv/www/log|[emerg] unknown directive", CS_CONFIGURATION_REJECTED },
  { "cannot open /srv/www-old/shop.pem", CS_CONFIGURATION_REJECTED },
};

START_TEST (a_test_may_miss_what_arrives_with_the_group)
{
  g_autofree char *more =
    g_strdup_printf ("'ConfigurationTest': <'sh -c \"echo $0 | xargs -d$1 -n1 >&2; false\" \"%s\" \"|\"'>, "
                     "'MountPoints': <['/srv/www']>, 'GroupAddresses': <['192.0.2.10']>",
                     failures[_i].output);
  g_autoptr (GVariant) config = new_config (more);

  ck_assert_int_eq (review (config, FALSE), failures[_i].expected);
}
END_TEST

/* Reads the directory as the source, runs @script, and writes the source's files over the result. */
static gboolean
sync_after (const char *script, const char *other_path, GError **error)
{
  g_autoptr (GVariant) config = new_config (NODE_LINES), before = collect (config), files = NULL, after = NULL;
  g_autoptr (GVariant) input = NULL, output = NULL;
  g_autoptr (CsConfigurationFiles) list = cs_configuration_files_list (config);
  g_autoptr (GPtrArray) all = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *backups = g_build_filename (top, "backups", NULL);
  GVariantBuilder paths = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(sb)"));
  g_autoptr (GArray) differences = NULL;

  for (guint i = 0; i < list->files->len; i++)
    g_ptr_array_add (all, cs_configuration_files_encode (g_array_index (list->files, CsConfigurationFile, i).path));
  g_ptr_array_add (all, NULL);
  files = cs_configuration_copy_read (list, (const char *const *) all->pdata, NULL);
  shell (script);
  after = collect (config);
  differences = cs_drift_compare (before, after, NULL);
  for (guint i = 0; other_path == NULL && i < differences->len; i++)
    g_variant_builder_add (&paths, "(sb)", cs_drift_get_subject (g_array_index (differences, CsDifference, i).name),
                           g_array_index (differences, CsDifference, i).expected != NULL);
  if (other_path != NULL)
    g_variant_builder_add (&paths, "(sb)", other_path, g_str_has_suffix (other_path, "one"));
  input =
    g_variant_ref_sink (g_variant_new_parsed ("{'paths': %v, 'files': %v}", g_variant_builder_end (&paths), files));
  output = cs_configuration_copy_write (list, input, backups, error);
  g_variant_unref (after);
  after = collect (config);
  return output != NULL && g_variant_equal (before, after);
}

static const char *const damages[] = {
  "echo mine >app/main; chmod 700 app/sites",
  "mkdir -p app/new/deep; echo mine >app/new/deep/file; rm app/link",
  "rm -r app/sites; echo mine >app/sites",
  "rm app/main; mkdir app/main; echo mine >app/main/file",
  "rm -r app/sites; ln -s ../outside app/sites; echo mine >app/main",
  "echo mine >app/extra; ln -sf ../outside/file app/main",
};

START_TEST (a_sync_restores_everything_and_keeps_copies)
{
  g_autoptr (GError) error = NULL;
  gboolean is_equal = sync_after (damages[_i], NULL, &error);

  ck_assert_msg (is_equal, "%s", error != NULL ? error->message : "the files still differ");
  shell ("grep -rq mine backups; [ $(stat -c %a backups/*) = 700 ]; rmdir outside");
}
END_TEST

START_TEST (a_sync_copies_any_name_and_many_files)
{
  shell ("cd app; seq 1200 | xargs touch; mkdir \"$(printf 'caf\\351')\"; echo a >\"$(printf 'caf\\351/\\377')\"; "
         "echo b >\"$(printf 'caf\\357\\277\\275e9')\"; ln -s \"$(printf 'caf\\351')\" latin; cp -a . ../expected");
  ck_assert (sync_after ("rm -r app/*; echo mine >\"app/$(printf '\\344')\"", NULL, NULL));
  shell ("diff -r --no-dereference app expected; grep -rq mine backups");
}
END_TEST

/* The last change fails, because that directory has a file that is not compared. */
START_TEST (a_sync_that_fails_changes_nothing)
{
  g_autoptr (GError) error = NULL;

  ck_assert (!sync_after (
    "echo mine >app/main; rm -r app/sites; mkdir app/a; touch app/a/b app/a/b.old; cp -a app expected", NULL, &error));
  ck_assert_msg (strstr (error->message, "still has files") != NULL && strstr (error->message, "halfway") == NULL, "%s",
                 error->message);
  shell ("diff -r --no-dereference app expected");
}
END_TEST

/* A full or read-only disk does not prevent the undoing of a write that has failed. */
START_TEST (an_equal_file_is_not_written)
{
  g_autofree char *path = g_strconcat (top, "/app/sites/one", NULL);

  ck_assert (sync_after ("stat -c %i app/sites/one >inode", path, NULL));
  shell ("test ! -e backups; stat -c %i app/sites/one | cmp - inode");
}
END_TEST

START_TEST (a_sync_keeps_the_settings_of_the_node)
{
  shell ("printf 'address=1\\nport=1\\nname=n1\\n' >app/main");
  ck_assert (
    sync_after ("printf 'port=2\\naddress=2\\n' >app/main; printf 'name=n2\\nport=3\\n' >app/own", NULL, NULL));
  shell ("printf 'address=2\\nport=1\\n#name=n1\\n' | cmp - app/main; echo name=n2 | cmp - app/own");
}
END_TEST

START_TEST (a_sync_stays_within_the_declared_paths)
{
  g_autofree char *linked = g_strconcat (top, "/app/sites/one", NULL), *above = g_strconcat (top, "/app/../key", NULL);
  g_autoptr (GError) error = NULL;

  ck_assert (sync_after ("true", above, NULL));
  ck_assert (!sync_after ("rm -r app/sites; ln -s ../outside app/sites", linked, &error));
  ck_assert_ptr_nonnull (strstr (error->message, "symbolic link"));
  shell ("test -e key; rmdir outside");
}
END_TEST

static const struct
{
  const char *path;
  guint mode;
  const char *text;
  const char *shown;
} texts[] = {
  { "/a.conf", 0644, "proxy_pass http://a:80/b;\nssl_certificate_key /a;\n", "=" },
  { "/a.conf", 0640, "host all all 0/0 scram-sha-256\n", "=" },
  { "/a.conf", 0600, "a\n", NULL },
  { "/shop.key", 0644, "a\n", NULL },
  { "/.htpasswd", 0644, "a\n", NULL },
  { "/a.pem", 0644, "-----BEGIN EC PRIVATE KEY-----\n", NULL },
  { "/a.conf", 0644, "password = x\nport = 1\n", "password (secret)\nport = 1\n" },
  { "/a.cnf", 0644, "wsrep_sst_auth=a:x\n", "wsrep_sst_auth (secret)\n" },
  { "/a.conf", 0644, "DB_PASS=x\nrequirepass x\n", "DB_PASS (secret)\nrequirepass (secret)\n" },
  { "/a.conf", 0644, "  stats auth a:x\n\"api_key\": \"x\"\n", "  stats auth (secret)\n\"api_key\" (secret)\n" },
  { "/a.conf", 0644, "url=pg://a:x@b/c\nann:$6$saltsalt$x\n", "url=pg://a: (secret)\nann: (secret)\n" },
  { "/a.conf", 0644, "url=https://x@b/c\nssh://git@b/c\n", "url=https:// (secret)\nssh://git@b/c\n" },
  { "/a.yaml", 0644, "db:\n  password:\n    x\n  port: 1\n", "db:\n  password (secret)\n  port: 1\n" },
  { "/a.yaml", 0644, "token: |\r\n  x\r\n\r\n  y\r\nport: 1\r\n", "token (secret)\nport: 1\r\n" },
  { "/a.yaml", 0644, "passwords:\n- x\n- y\nports:\n- 1\n", "passwords (secret)\nports:\n- 1\n" },
};

START_TEST (secrets_are_not_shown)
{
  g_autoptr (GBytes) content = g_bytes_new (texts[_i].text, strlen (texts[_i].text));
  g_autofree char *shown = cs_redaction_dup_text (texts[_i].path, texts[_i].mode, content);

  ck_assert_pstr_eq (shown, g_strcmp0 (texts[_i].shown, "=") == 0 ? texts[_i].text : texts[_i].shown);
}
END_TEST

START_TEST (a_file_that_others_cannot_reach_is_not_public)
{
  g_autofree char *inside = g_build_filename (top, "app", "main", NULL);

  ck_assert (cs_redaction_is_public ("/etc/passwd"));
  ck_assert (!cs_redaction_is_public ("/etc/shadow"));
  shell ("chmod 700 .; chmod 644 app/main");
  ck_assert (!cs_redaction_is_public (inside));
}
END_TEST

static const char *const outputs[][2] = {
  { "refusing to run as uid=0(root) gid=0(root), 'port=80'", NULL },
  { "bad DN uid=ann,pin=1234", "bad DN uid=ann,pin=(secret)" },
  { "Reading\nParsing\n[ALERT] parsing [/a.cfg:35]: unmatched quote at position 14:\n  stats auth \"a:x\n             ^\n"
    "[ALERT] no proxy\n[ALERT] Errors found\n[ALERT] Fatal errors\n",
    "…; [ALERT] parsing [/a.cfg:35]: unmatched quote at position 14:; stats auth (secret); …; [ALERT] Errors found; "
    "[ALERT] Fatal errors" },
  { "a\nb\n\nc\nd\ne\n", "…; b; c; d; e" },
  { "mysqld: unknown variable 'pasword=x y'", "mysqld: unknown variable 'pasword=(secret)'" },
  { "can't parse 'requirepass x' in line 3", "can't parse 'requirepass (secret)' in line 3" },
  { "bad line 3: token = x", "bad line 3: token = (secret)" },
  { "invalid URL \"pg://a:x@b\" in /a:3", "invalid URL \"pg://a: (secret)\" in /a:3" },
  { "cannot load certificate key \"/a/privkey.pem\": key values mismatch", NULL },
  { "unknown directive \"gzipp\" in /etc/nginx/a.conf:1", NULL },
};

START_TEST (a_failed_test_shows_no_secret)
{
  g_autoptr (GVariant) config = new_config ("'ConfigurationTest': <'sh -c \"cat TOP/output; false\"'>");
  g_autofree char *path = g_build_filename (top, "output", NULL), *message = NULL;

  ck_assert (g_file_set_contents (path, outputs[_i][0], -1, NULL));
  ck_assert_int_eq (cs_configuration_test (resource, config, NULL, &message), CS_CONFIGURATION_REJECTED);
  ck_assert_str_eq (strstr (message, ": ") + 2, outputs[_i][outputs[_i][1] != NULL]);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("configuration");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (all, 60);
  tcase_add_checked_fixture (all, setup, teardown);
  tcase_add_loop_test (all, a_difference_names_the_file_and_the_node, 0, G_N_ELEMENTS (changes));
  tcase_add_test (all, the_digest_of_a_secret_needs_the_key);
  tcase_add_test (all, only_listed_users_count);
  tcase_add_test (all, the_test_runs_only_after_a_change);
  tcase_add_test (all, a_test_without_a_result_is_repeated_a_few_times);
  tcase_add_loop_test (all, a_test_may_miss_what_arrives_with_the_group, 0, G_N_ELEMENTS (failures));
  tcase_add_loop_test (all, a_sync_restores_everything_and_keeps_copies, 0, G_N_ELEMENTS (damages));
  tcase_add_test (all, a_sync_copies_any_name_and_many_files);
  tcase_add_test (all, a_sync_that_fails_changes_nothing);
  tcase_add_test (all, an_equal_file_is_not_written);
  tcase_add_test (all, a_sync_keeps_the_settings_of_the_node);
  tcase_add_test (all, a_sync_stays_within_the_declared_paths);
  tcase_add_loop_test (all, secrets_are_not_shown, 0, G_N_ELEMENTS (texts));
  tcase_add_test (all, a_file_that_others_cannot_reach_is_not_public);
  tcase_add_loop_test (all, a_failed_test_shows_no_secret, 0, G_N_ELEMENTS (outputs));
  tcase_add_loop_test (all, files_that_the_configuration_names_are_compared, 0, G_N_ELEMENTS (mentions));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
