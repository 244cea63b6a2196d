/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "admin-changes.h"
#include "admin-log-line.h"
#include "admin-past.h"
#include "admin-plan.h"
#include "admin-revision.h"
#include "admin-versions.h"

/* What the database and the bus say, in words of people. */

static GVariant *
parse (const char *type,
       const char *text)
{
  g_autoptr(GError) error = NULL;
  GVariant *value = g_variant_parse (G_VARIANT_TYPE (type), text, NULL, NULL, &error);

  ck_assert_msg (value != NULL, "%s", error != NULL ? error->message : "");
  return value;
}

static char *
join (GPtrArray *differences)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < differences->len; i++)
    g_string_append_printf (text, "%s[%s]\n%s", i > 0 ? "\n" : "", admin_difference_get_title (differences->pdata[i]),
                            admin_difference_get_text (differences->pdata[i]));
  return g_string_free (text, FALSE);
}

static void
assert_changes (const char *changes,
                const char *expected)
{
  g_autoptr(AdminLexicon) lexicon = admin_lexicon_new (NULL);
  g_autoptr(GVariant) value = parse ("aa{sv}", changes);
  g_autoptr(GPtrArray) list = admin_changes_describe (value, lexicon);
  g_autofree char *text = join (list);

  ck_assert_str_eq (text, expected);
}

START_TEST (properties_have_the_words_of_the_properties_window)
{
  assert_changes ("[{'key': <'/groups/a1/Priority'>, 'before': <uint32 2000>, 'after': <uint32 3000>},"
                  " {'key': <'/groups/a1/AutoFailback'>, 'after': <true>},"
                  " {'key': <'/groups/a1/FailoverPeriodMs'>, 'before': <uint64 60000>},"
                  " {'key': <'/groups/a1/Revised'>, 'after': <uint64 7>},"
                  " {'key': <'/names/group/SQL'>, 'after': <'a1'>}]",
                  "[Group “a1”]\nPriority: 2000 → 3000\nAutomatic failback: off → on\nFailover period: 1 min → 6 h");
}
END_TEST

START_TEST (what_comes_and_goes_has_its_name)
{
  assert_changes ("[{'key': <'/groups/a1/Priority'>, 'after': <uint32 3000>}, {'key': <'/groups/a1/Name'>, 'after': <'SQL'>},"
                  " {'key': <'/groups/a1/Owner'>, 'after': <'1'>},"
                  " {'key': <'/resources/b1/Name'>, 'before': <'db'>}, {'key': <'/resources/b1/RestartThreshold'>, 'before': <uint32 9>}]",
                  "[Group “SQL”]\nCreated\nPriority: 3000\n[Resource “db”]\nDeleted");
}
END_TEST

/* One object speaks of another by its id. */
START_TEST (ids_become_names)
{
  assert_changes ("[{'key': <'/nodes/1/Name'>, 'before': <'alpha'>, 'after': <'beta'>},"
                  " {'key': <'/groups/a1/PreferredOwners'>, 'after': <['1']>}]",
                  "[Node “beta”]\nName: alpha → beta\n[Group “a1”]\nPreferred owners: no preference → beta");
}
END_TEST

/* Nobody has to know what the database leaves out. */
START_TEST (what_was_not_set_has_its_default)
{
  assert_changes ("[{'key': <'/nodes/1/Votes'>, 'after': <uint32 0>}, {'key': <'/nodes/1/Paused'>, 'before': <true>}]",
                  "[Node “1”]\nVotes: 1 → 0\nPaused: Yes → No");
}
END_TEST

START_TEST (secrets_and_data_are_told_apart)
{
  assert_changes ("[{'key': <'/resources/b1/private/Password'>, 'secret': <true>},"
                  " {'key': <'/applications/shop/color'>, 'before': <'blue'>, 'after': <'red'>}]",
                  "[Resource “b1”]\nPassword: changed (secret)\n[Application data]\nshop/color: blue → red");
  assert_changes ("[{'key': <'/resources/b1/Name'>, 'after': <'ip'>},"
                  " {'key': <'/resources/b1/private/Address'>, 'secret': <true>}]",
                  "[Resource “ip”]\nCreated\nAddress: value not shown");
}
END_TEST

#define CLUSTER "objectpath '/org/cluster/Cluster': {'org.cluster.Cluster': {'Name': <'demo'>, 'Settings': <{'EventsKept': <uint32 %s>}>}}"
#define GROUP "objectpath '/org/cluster/group/a1': {'org.cluster.Group': {'Name': <'%s'>, 'Priority': <uint32 %s>, 'Revision': <uint64 %s>}}"

START_TEST (two_times_are_compared)
{
  g_autoptr(AdminLexicon) lexicon = admin_lexicon_new (NULL);
  g_autofree char *first = g_strdup_printf ("{" CLUSTER ", " GROUP "}", "1000", "SQL", "2000", "3");
  g_autofree char *second = g_strdup_printf ("{" CLUSTER ", " GROUP ", objectpath '/org/cluster/group/a2': {'org.cluster.Group': {'Name': <'web'>}}}",
                                             "5000", "SQL", "3000", "9");
  g_autoptr(GVariant) before = parse ("a{oa{sa{sv}}}", first), after = parse ("a{oa{sa{sv}}}", second);
  g_autoptr(GPtrArray) there = admin_past_compare (before, after, lexicon), back = admin_past_compare (after, before, lexicon);
  g_autoptr(GPtrArray) nothing = admin_past_compare (before, before, lexicon), all = admin_past_describe (after, lexicon);
  g_autofree char *there_text = join (there), *back_text = join (back), *all_text = join (all);

  ck_assert_str_eq (there_text, "[Cluster “demo”]\nEvents to keep: 1000 → 5000\n[Group “SQL”]\nPriority: 2000 → 3000\n[Group “web”]\nCreated");
  ck_assert_str_eq (back_text, "[Cluster “demo”]\nEvents to keep: 5000 → 1000\n[Group “SQL”]\nPriority: 3000 → 2000\n[Group “web”]\nDeleted");
  ck_assert_uint_eq (nothing->len, 0);
  /* What is as nobody set it says nothing. */
  ck_assert_str_eq (all_text, "[Cluster “demo”]\nEvents to keep: 5000\n[Group “SQL”]\nPriority: 3000\n[Group “web”]\n");
}
END_TEST

static void
add_revision (GListStore   *list,
              AdminLexicon *lexicon,
              const char   *fields)
{
  g_autoptr(GVariant) value = parse ("a{sv}", fields);
  g_autoptr(AdminRevision) revision = admin_revision_new (value, lexicon);

  g_list_store_append (list, revision);
}

START_TEST (later_changes_are_found)
{
  g_autoptr(AdminLexicon) lexicon = admin_lexicon_new (NULL);
  g_autoptr(GListStore) list = g_list_store_new (ADMIN_TYPE_REVISION);
  g_autoptr(AdminRevision) changed = NULL, described = NULL, later = NULL, first = NULL;
  g_autofree char *origin = NULL;

  add_revision (list, lexicon, "{'revision': <uint64 9>, 'changes': <[{'key': <'/groups/a1/Name'>, 'before': <'SQL'>}]>}");
  add_revision (list, lexicon, "{'revision': <uint64 8>, 'changes': <[{'key': <'/groups/a1/Priority'>, 'after': <uint32 3>}]>}");
  add_revision (list, lexicon, "{'revision': <uint64 7>, 'changes': <[{'key': <'/groups/a1/Description'>, 'after': <'x'>}]>}");
  add_revision (list, lexicon, "{'revision': <uint64 6>, 'author': <'uid 1000 (anna)'>, 'host': <'n1'>, 'time': <uint64 1700000000000000>, 'reason': <'Because'>,"
                               " 'summary': <'Properties changed'>, 'changes': <[{'key': <'/groups/a1/Priority'>, 'after': <uint32 2>}]>}");
  add_revision (list, lexicon, "{'revision': <uint64 5>, 'changes': <[{'key': <'/groups/a1/Priority'>, 'after': <uint32 3>}]>}");
  changed = g_list_model_get_item (G_LIST_MODEL (list), 3);
  described = g_list_model_get_item (G_LIST_MODEL (list), 2);
  first = g_list_model_get_item (G_LIST_MODEL (list), 4);
  later = admin_revision_find_later (changed, G_LIST_MODEL (list));
  ck_assert_ptr_nonnull (later);
  ck_assert_uint_eq (admin_revision_get_number (later), 8);
  ck_assert_ptr_null (admin_revision_find_later (described, G_LIST_MODEL (list)));
  /* Others changed it and changed it back. */
  ck_assert_ptr_null (admin_revision_find_later (first, G_LIST_MODEL (list)));

  /* The group is gone by now; the revision that deleted it knew its name. */
  ck_assert_str_eq (admin_difference_get_title (admin_revision_get_changes (changed)->pdata[0]), "Group “SQL”");
  origin = admin_revision_dup_origin (changed);
  ck_assert_msg (g_str_has_suffix (origin, " · anna on n1 · revision 6"), "%s", origin);
  ck_assert (admin_revision_mentions (changed, "because"));
  ck_assert (admin_revision_mentions (changed, "sql"));
  ck_assert (!admin_revision_mentions (changed, "web"));
}
END_TEST

START_TEST (plans_tell_what_changes)
{
  g_autoptr(GVariant) some = parse ("a{sv}", "{'changes': <[{'key': <'/groups/a1/Priority'>, 'before': <uint32 2>, 'after': <uint32 3>}]>}");
  g_autoptr(GVariant) none = parse ("a{sv}", "{'changes': <@aa{sv} []>}");
  g_autoptr(AdminPlan) plan = admin_plan_new (some, NULL), empty = admin_plan_new (none, NULL);

  ck_assert_uint_eq (plan->changes->len, 1);
  ck_assert_str_eq (admin_difference_get_text (plan->changes->pdata[0]), "Priority: 2 → 3");
  ck_assert_uint_eq (empty->changes->len, 0);
  ck_assert_str_eq (empty->effects->pdata[0], "The configuration will not change.");
}
END_TEST

/* Each row is its two line numbers, with "!" for a change. */
static const struct
{
  const char *first;
  const char *second;
  gboolean is_whole;
  const char *rows;
} alignments[] = {
  { "a\nb\nc\n", "a\nx\ny\nc\n", TRUE, "1=1 2!2 0!3 3=4 " },
  { "", "a\nb", TRUE, "0!1 0!2 " },
  { "a\n", "", TRUE, "1!0 " },
  { "a\nb", "a\nb\n", TRUE, "1=1 2!2 " },
  { "-- a\n@@ -9 +9 @@\nc\n", "@@ -9 +9 @@\n++ b\nc\n", TRUE, "1!0 2=1 0!2 3=3 " },
  { "1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n", "1\n2\n3\n4\n5\n7\n8\n9\n10\n11\n", FALSE, "0=0 3=3 4=4 5=5 6!0 7=6 8=7 9=8 0=0 " },
};

START_TEST (versions_are_aligned)
{
  g_autoptr(GArray) rows = admin_versions_align (alignments[_i].first, alignments[_i].second, alignments[_i].is_whole, NULL);
  g_autoptr(GString) text = g_string_new (NULL);

  for (guint i = 0; i < rows->len; i++)
    {
      const AdminVersionsRow *row = &g_array_index (rows, AdminVersionsRow, i);

      g_string_append_printf (text, "%u%c%u ", row->numbers[0], row->is_changed ? '!' : '=', row->numbers[1]);
    }
  ck_assert_str_eq (text->str, alignments[_i].rows);
}
END_TEST

START_TEST (checks_are_told_from_clients)
{
  g_autoptr(GRegex) check = admin_log_line_match_checks ("http://:80/up?a=1#status=200", (const char *[]){ "192.0.2.9/24", NULL });

  ck_assert (g_regex_match (check, "T nginx: 10.0.0.2 - - [x] \"GET / HTTP/1.1\" 200 5 \"-\" \"cluster-health-check\"", 0, NULL));
  ck_assert (g_regex_match (check, "T haproxy: 127.0.0.1:4711 [x] web 200 5 \"GET /up?a=1 HTTP/1.1\"", 0, NULL));
  ck_assert (g_regex_match (check, "T python3: 192.0.2.9 - - [x] \"GET /up?a=1 HTTP/1.1\" 200 -", 0, NULL));
  ck_assert (!g_regex_match (check, "T haproxy: 192.0.2.99:4711 [x] web 200 5 \"GET /up?a=1 HTTP/1.1\"", 0, NULL));
  ck_assert (!g_regex_match (check, "T haproxy: 127.0.0.1:4711 [x] web 200 5 \"GET /shop HTTP/1.1\"", 0, NULL));
  ck_assert (!g_regex_match (check, "T nginx: 127.0.0.1 - - [x] \"GET /up?a=1 HTTP/1.1\" 200 5 \"-\" \"curl\"", 0, NULL));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-changes");
  TCase *tcase = tcase_create ("words");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_test (tcase, properties_have_the_words_of_the_properties_window);
  tcase_add_test (tcase, what_comes_and_goes_has_its_name);
  tcase_add_test (tcase, ids_become_names);
  tcase_add_test (tcase, what_was_not_set_has_its_default);
  tcase_add_test (tcase, secrets_and_data_are_told_apart);
  tcase_add_test (tcase, two_times_are_compared);
  tcase_add_test (tcase, later_changes_are_found);
  tcase_add_test (tcase, plans_tell_what_changes);
  tcase_add_loop_test (tcase, versions_are_aligned, 0, G_N_ELEMENTS (alignments));
  tcase_add_test (tcase, checks_are_told_from_clients);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
