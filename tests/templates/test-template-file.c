/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdlib.h>

#include "cluster-answers.h"
#include "cluster-blueprint.h"
#include "cluster-template-list.h"

/* Reading templates, and what becomes of the answers. */

static const char good[] =
  "[Template]\nName=Web\nCategory=web\n"
  "[Preparation]\nComment=Install it.\n"
  "[Question address]\nName=Address\nRequired=true\n"
  "[Question port]\nName=Port\nForm=number\nDefault=80\n"
  "[Question disk]\nName=Disk\nNeeds=folder|cloud\n"
  "[Question folder]\nName=Folder\n"
  "[Question cloud]\nName=Cloud\n"
  "[Question way]\nName=Way\nForm=choice\nChoices=a;b\nDefault=a\n"
  "[Choice way a]\nName=First\n"
  "[Question extra]\nName=Extra\nForm=lines\nWhen=way=b\n"
  "[Resource ip]\nType=ip\nNamePattern={name}-ip\n[Properties ip]\nAddress={address}\n"
  "[Resource disk]\nType=disk\nNamePattern={name}-disk\nWhen=disk\n[Properties disk]\nPath={disk}\n"
  "[Resource none]\nType=missing\nNamePattern=x\nWhen=cloud\n"
  "[Resource server]\nType=app\nNamePattern={name}-server\nDepends=ip;disk|none\n[Common server]\nRestartThreshold=7\n"
  "[Properties server]\nCommand=serve -d /run/{name:path} {address:word}:{port}\nParameters=port={port};disk={disk};fixed=1;{extra}\nWait={port}\n";

static char *folder;

static char *
write_file (const char *name,
            const char *text)
{
  char *path = g_build_filename (folder, name, NULL);

  ck_assert (g_file_set_contents (path, text, -1, NULL));
  return path;
}

static ClusterTemplate *
read_good (void)
{
  g_autofree char *path = write_file ("good.template", good);
  g_autoptr(GError) error = NULL;
  ClusterTemplate *template = cluster_template_read (path, NULL, &error);

  ck_assert_msg (template != NULL, "%s", error != NULL ? error->message : "");
  return template;
}

static GHashTable *
make_answers (const char *first,
              ...)
{
  GHashTable *answers = cluster_answers_new ();
  va_list arguments;

  va_start (arguments, first);
  for (const char *id = first; id != NULL; id = va_arg (arguments, const char *))
    g_hash_table_insert (answers, g_strdup (id), g_strdup (va_arg (arguments, const char *)));
  va_end (arguments);
  return answers;
}

static GHashTable *
make_types (void)
{
  GHashTable *types = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) g_variant_unref);

  g_hash_table_insert (types, (gpointer) "ip", g_variant_ref_sink (g_variant_new_parsed ("[{'name': <'Address'>, 'type': <'s'>}]")));
  g_hash_table_insert (types, (gpointer) "disk", g_variant_ref_sink (g_variant_new_parsed ("[{'name': <'Path'>, 'type': <'s'>}]")));
  g_hash_table_insert (types, (gpointer) "app", g_variant_ref_sink (g_variant_new_parsed ("[{'name': <'Command'>, 'type': <'s'>}, {'name': <'Parameters'>, 'type': <'a{ss}'>},"
                                                                              " {'name': <'Wait'>, 'type': <'u'>}]")));
  return types;
}

static void
assert_made (GHashTable *answers,
             const char *expected)
{
  g_autoptr(ClusterTemplate) template = read_good ();
  g_autoptr(GHashTable) types = make_types ();
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterBlueprint) blueprint = cluster_blueprint_new (template, answers, types, &error);
  g_autoptr(GVariant) made = NULL, wanted = g_variant_ref_sink (g_variant_new_parsed (expected));
  g_autofree char *text = NULL;

  ck_assert_msg (blueprint != NULL, "%s", error != NULL ? error->message : "");
  made = g_variant_ref_sink (cluster_blueprint_to_arguments (blueprint, NULL));
  text = g_variant_print (made, TRUE);
  ck_assert_msg (g_variant_equal (made, wanted), "%s", text);
}

static void
assert_refused (GHashTable *answers,
                const char *part)
{
  g_autoptr(ClusterTemplate) template = read_good ();
  g_autoptr(GHashTable) types = make_types ();
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterBlueprint) blueprint = cluster_blueprint_new (template, answers, types, &error);

  ck_assert_ptr_null (blueprint);
  ck_assert_msg (strstr (error->message, part) != NULL, "%s", error->message);
}

START_TEST (answers_become_resources)
{
  g_autoptr(GHashTable) few = make_answers ("name", "my web", "address", "192.0.2.1", NULL);
  g_autoptr(GHashTable) many = make_answers ("name", "a\"b", "address", "it's", "port", "8080", "disk", "/dev/x", "folder", "/srv", "way", "b", "extra", "a=1\nb=\nc = 3", NULL);

  assert_made (few, "('my web', @a{sv} {}, [('my web-ip', 'ip', '', @a{sv} {}, {'Address': <'192.0.2.1'>}),"
               " ('my web-server', 'app', '\"my web-ip\"', {'RestartThreshold': <uint32 7>},"
               "  {'Command': <\"serve -d /run/my_web '192.0.2.1':80\">, 'Parameters': <{'port': '80', 'fixed': '1'}>, 'Wait': <uint32 80>})])");
  assert_made (many, "('a\"b', @a{sv} {}, [('a\"b-ip', 'ip', '', @a{sv} {}, {'Address': <\"it's\">}), ('a\"b-disk', 'disk', '', {}, {'Path': <'/dev/x'>}),"
               " ('a\"b-server', 'app', '\"a\\\\\"b-ip\" & \"a\\\\\"b-disk\"', {'RestartThreshold': <uint32 7>},"
               "  {'Command': <\"serve -d /run/a\\\"b 'it'\\\\''s':8080\">,"
               "   'Parameters': <{'port': '8080', 'disk': '/dev/x', 'fixed': '1', 'a': '1', 'c': '3'}>, 'Wait': <uint32 8080>})])");
}
END_TEST

START_TEST (wrong_answers_are_refused)
{
  g_autoptr(GHashTable) none = make_answers ("name", "web", NULL), no_number = make_answers ("name", "web", "address", "x", "port", "8o", NULL);
  g_autoptr(GHashTable) other = make_answers ("name", "web", "address", "x", "way", "c", NULL), unknown = make_answers ("name", "web", "address", "x", "colour", "c", NULL);
  g_autoptr(GHashTable) lonely = make_answers ("name", "web", "address", "x", "disk", "d", NULL), missing = make_answers ("name", "web", "address", "x", "cloud", "d", NULL);
  g_autoptr(GHashTable) large = make_answers ("name", "web", "address", "x", "port", "99999999999", NULL);

  assert_refused (none, "(address)");
  assert_refused (no_number, "(port)");
  assert_refused (other, "a, b");
  assert_refused (unknown, "colour");
  assert_refused (lonely, "(folder)");
  assert_refused (missing, "missing");
  assert_refused (large, "99999999999");
}
END_TEST

START_TEST (the_command_says_the_same)
{
  g_autoptr(ClusterTemplate) template = read_good ();
  g_autoptr(GHashTable) answers = make_answers ("name", "-my web", "address", "a b", "port", "", "extra", "not asked", NULL);
  g_autofree char *command = cluster_answers_make_command (answers, template);

  ck_assert_str_eq (template->preparation, "Install it.");
  ck_assert_str_eq (command, "cluster group create --template=good '--set=address=a b' -- '-my web'");
}
END_TEST

START_TEST (bad_files_are_refused_by_name)
{
  static const struct { const char *text, *section, *what; } bad[] = {
    { "nonsense", "nonsense", "nonsense" },
    { "[Template]\nName=x\n", "[Resource", "at least one resource" },
    { "[Template]\nName=x\nNmae=y\n", "[Template] Nmae", "unknown key" },
    { "[Template]\nName=x\n[Preparation]\nName=y\n", "[Preparation] Name", "unknown key" },
    { "[Template]\nName=x\nParts=nowhere\n", "[Template] Parts", "nowhere.part" },
    { "[Template]\nName=x\nParts=../x\n", "[Template] Parts", "../x" },
    { "[Template]\nName=x\nRequired=a\n", "[Template] Required", "“a”" },
    { "[Question a]\nName=x\n", "[Template]", "missing" },
    { "[Template]\nName=x\n[Question a]\nName=x\nForm=colour\n", "[Question a] Form", "colour" },
    { "[Template]\nName=x\n[Question a]\nForm=text\n", "[Question a] Name", "display name" },
    { "[Template]\nName=x\n[Question a]\nName=x\nForm=choice\n", "[Question a] Choices", "at least one choice" },
    { "[Template]\nName=x\n[Question a]\nName=x\nWhen=b\n", "[Question a] When", "“b”" },
    { "[Template]\nName=x\n[Question a]\nName=x\nNeeds=b\n", "[Question a] Needs", "“b”" },
    { "[Template]\nName=x\n[Question name]\nName=x\n", "[Question name]", "duplicate" },
    { "[Template]\nName=x\n[Resource a]\nNamePattern=x\n", "[Resource a] Type", "missing" },
    { "[Template]\nName=x\n[Resource a]\nType=x\n", "[Resource a] NamePattern", "missing" },
    { "[Template]\nName=x\n[Resource a]\nType=x\nNamePattern={nmae}\n", "[Resource a] NamePattern", "{nmae}" },
    { "[Template]\nName=x\n[Resource a]\nType=x\nNamePattern={name:upper}\n", "[Resource a] NamePattern", "{name:upper}" },
    { "[Template]\nName=x\n[Resource a]\nType=x\nNamePattern=x\nDepends=a\n", "[Resource a] Depends", "“a”" },
    { "[Template]\nName=x\n[Resource a]\nType=x\nNamePattern=x\n[Common a]\nGroup=x\n", "[Common a] Group", "cannot" },
    { "[Template]\nName=x\n[Resource a]\nType=x\nNamePattern=x\n[Properties a]\nP={b}\n", "[Properties a] P", "{b}" },
    { "[Template]\nName=x\n[Properties a]\nP=b\n", "[Properties a]", "“a”" },
    { "[Template]\nName=x\n[Resource a]\nType=x\nNamePattern=x\n[Properties a more]\nP=b\n", "[Properties a more]", "label" },
    { "[Template]\nName=x\n[Rseource a]\nP=b\n", "[Rseource a]", "section" },
    { "[Template]\nName=x\n[Group]\nOwner=n1\n", "[Group] Owner", "cannot" },
    { "[Template]\nName=x\n[Group g]\nDependsOn=same-node\n", "[Group g] NamePattern", "missing" },
    { "[Template]\nName=x\n[Group g]\nNamePattern={b}\n", "[Group g] NamePattern", "{b}" },
    { "[Template]\nName=x\n[Resource a]\nType=x\nNamePattern=x\nGroup=g\n", "[Resource a] Group", "“g”" },
    { "[Template]\nName=x\n[Group g]\nNamePattern=g\n[Resource a]\nType=x\nNamePattern=a\n[Resource b]\nType=x\nNamePattern=b\nGroup=g\nDepends=a\n",
      "[Resource b] Depends", "another group" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (bad); i++)
    {
      g_autofree char *path = write_file ("bad.template", bad[i].text);
      g_autoptr(GError) error = NULL;
      g_autoptr(ClusterTemplate) template = cluster_template_read (path, NULL, &error);

      ck_assert_msg (template == NULL, "%s", bad[i].text);
      ck_assert_msg (strstr (error->message, "bad.template") != NULL && strstr (error->message, bad[i].section) != NULL && strstr (error->message, bad[i].what) != NULL,
                     "%s\n%s", bad[i].text, error->message);
    }
}
END_TEST

static GVariant *
make_clone (const char *reader,
            const char *command)
{
  g_autofree char *path = write_file ("clone.txt",
                                      "[Template]\nName=x\n[Question reader]\nName=x\n[Question command]\nName=x\nSecret=true\n"
                                      "[Group]\nClone=yes\nPrimaryCount=1\n"
                                      "[Group readers]\nNamePattern={name}-readers\nWhen=reader\nDependsOn=same-node\nPlacementRules=require a = {reader}\n"
                                      "[Resource r]\nType=ip\nNamePattern=r\nGroup=readers\n"
                                      "[Resource s]\nType=app\nNamePattern=s\nGenerate=Command\n[Common s]\nPrimaryOnly=yes\n[Properties s]\nCommand={command}\n");
  g_autoptr(ClusterTemplate) template = cluster_template_read (path, NULL, NULL);
  g_autoptr(GHashTable) answers = make_answers ("name", "db", "reader", reader, "command", command, NULL), types = make_types ();
  g_autoptr(ClusterBlueprint) blueprint = cluster_blueprint_new (template, answers, types, NULL);

  ck_assert (cluster_template_find_question (template, "command")->is_secret);
  return g_variant_ref_sink (cluster_blueprint_to_arguments (blueprint, g_variant_new_parsed ("{'PrimaryCount': <uint32 2>}")));
}

START_TEST (describes_a_clone_and_its_dependents)
{
  g_autoptr(GVariant) full = make_clone ("b", "given"), plain = make_clone ("", ""), again = make_clone ("", "");
  g_autofree char *full_text = g_variant_print (full, FALSE), *plain_text = g_variant_print (plain, FALSE);

  ck_assert_msg (strstr (full_text, "'Clone': <true>") != NULL && strstr (full_text, "'PrimaryCount': <uint32 2>") != NULL, "%s", full_text);
  ck_assert_msg (strstr (full_text, "[('db-readers', 'same-node', {'PlacementRules': <['require a = b']>}, [('r', 'ip',") != NULL, "%s", full_text);
  ck_assert_msg (g_str_has_suffix (full_text, "[('s', 'app', '', {'PrimaryOnly': <true>}, {'Command': <'given'>})])"), "%s", full_text);
  ck_assert_msg (strstr (plain_text, "Dependents") == NULL && strstr (plain_text, "'ip'") == NULL, "%s", plain_text);
  ck_assert_msg (g_regex_match_simple ("'Command': <'.{32}'>", plain_text, 0, 0), "%s", plain_text);
  ck_assert (!g_variant_equal (plain, again));
}
END_TEST

START_TEST (parts_have_parts)
{
  G_GNUC_UNUSED g_autofree char *inner = write_file ("inner.part", "[Question a]\nName=x\n");
  G_GNUC_UNUSED g_autofree char *outer = write_file ("outer.part", "[Template]\nParts=inner\n[Resource r]\nType=x\nNamePattern={a}\n");
  G_GNUC_UNUSED g_autofree char *ring = write_file ("ring.part", "[Template]\nParts=ring\n");
  g_autofree char *path = write_file ("whole.template", "[Template]\nName=x\nParts=outer\n");
  G_GNUC_UNUSED g_autofree char *useless = write_file ("useless.part", "[Template]\nRequired=a\n");
  g_autofree char *vain = write_file ("vain.template", "[Template]\nName=x\nParts=useless\n");
  g_autofree char *endless = write_file ("endless.template", "[Template]\nName=x\nParts=ring\n");
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterTemplate) template = cluster_template_read (path, NULL, &error), none = NULL;

  ck_assert_msg (template != NULL, "%s", error != NULL ? error->message : "");
  ck_assert_ptr_nonnull (cluster_template_find_question (template, "a"));
  none = cluster_template_read (endless, NULL, &error);
  ck_assert_ptr_null (none);
  ck_assert_msg (strstr (error->message, "ring.part") != NULL, "%s", error->message);
  g_clear_error (&error);
  none = cluster_template_read (vain, NULL, &error);
  ck_assert_ptr_null (none);
  ck_assert_msg (strstr (error->message, "[Template] Required") != NULL, "%s", error->message);
  ck_assert (g_unlink (path) == 0 && g_unlink (endless) == 0 && g_unlink (vain) == 0);
}
END_TEST

START_TEST (a_bad_file_does_not_hide_the_others)
{
  g_autoptr(GPtrArray) problems = g_ptr_array_new_with_free_func (g_free), templates = NULL;
  G_GNUC_UNUSED g_autofree char *one = write_file ("good.template", good), *other = write_file ("bad.template", "[Template]\n");
  g_autoptr(ClusterTemplate) found = NULL, missing = NULL;
  g_autoptr(GError) error = NULL;

  g_setenv ("CLUSTER_TEMPLATE_PATH", folder, TRUE);
  templates = cluster_template_list (problems);
  ck_assert_uint_eq (templates->len, 1);
  ck_assert_uint_eq (problems->len, 1);
  found = cluster_template_list_find ("good", NULL);
  ck_assert_ptr_nonnull (found);
  missing = cluster_template_list_find ("../good", &error);
  ck_assert_ptr_null (missing);
  ck_assert_ptr_nonnull (error);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("template file");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  g_autofree char *command = NULL;
  int failed;

  folder = g_dir_make_tmp ("templates-XXXXXX", NULL);
  tcase_add_test (all, answers_become_resources);
  tcase_add_test (all, wrong_answers_are_refused);
  tcase_add_test (all, the_command_says_the_same);
  tcase_add_test (all, bad_files_are_refused_by_name);
  tcase_add_test (all, describes_a_clone_and_its_dependents);
  tcase_add_test (all, parts_have_parts);
  tcase_add_test (all, a_bad_file_does_not_hide_the_others);
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  command = g_strdup_printf ("rm -r '%s'", folder);
  g_spawn_command_line_sync (command, NULL, NULL, NULL, NULL);
  g_free (folder);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
