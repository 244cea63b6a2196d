/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "guest-nodes.h"

/* A guest is defined on its owner only, and no change to it is lost. */

START_TEST (the_definition_follows_an_offline_group_with_its_changes)
{
  guint64 before;

  define (UUID, "edited");
  ck_assert (g_file_set_contents (nvram, "edited", -1, NULL));
  sync_here ();
  owner = 1;
  sync_on (0);
  assert_definitions ("edited", NULL);
  move_to (1);
  assert_variables ("edited");
  assert_definitions (NULL, "edited");
  assert_variables ("edited");
  before = revision;
  move_to (1);
  ck_assert_uint_eq (revision, before);
  ck_assert (!g_variant_lookup (state, "former", "&s", NULL));
}
END_TEST

START_TEST (snapshots_follow_too)
{
  virDomain *domain = virDomainLookupByName (connection, "guest");
  virDomainSnapshot *current;

  virDomainSnapshotFree (virDomainSnapshotCreateXML (domain, "<domainsnapshot><name>z</name></domainsnapshot>", 0));
  virDomainSnapshotFree (virDomainSnapshotCreateXML (domain, "<domainsnapshot><name>a</name></domainsnapshot>", 0));
  virDomainFree (domain);
  sync_here ();
  owner = 1;
  sync_on (1);
  domain = virDomainLookupByName (connection, "guest");
  ck_assert_int_eq (virDomainSnapshotNum (domain, 0), 2);
  ck_assert_int_eq (virDomainSnapshotNum (domain, VIR_DOMAIN_SNAPSHOT_LIST_ROOTS), 1);
  current = virDomainSnapshotCurrent (domain, 0);
  ck_assert_str_eq (virDomainSnapshotGetName (current), "a");
  virDomainSnapshotFree (current);
  virDomainFree (domain);
}
END_TEST

START_TEST (a_returning_node_loses_its_outdated_definition)
{
  owner = 1;
  sync_on (1);
  define (UUID, "edited");
  sync_here ();
  owner = _i;
  sync_on (0);
  sync_on (1);
  assert_definitions (_i == 0 ? "edited" : NULL, _i == 1 ? "edited" : NULL);
  ck_assert_int_eq (trouble_of ("n0"), -1);
}
END_TEST

/* The conflict comes from a save that failed, from an edit on a node that was away, or from a new definition. */
START_TEST (an_edit_elsewhere_is_a_conflict)
{
  gboolean uses_local = _i % 2 == 1;

  if (_i / 2 == 0)
    {
      define (UUID, "rival");
      refuses_saves = TRUE;
      sync_here ();
      refuses_saves = FALSE;
    }
  owner = 1;
  sync_on (1);
  ck_assert (g_file_set_contents (nvram, "newest", -1, NULL));
  sync_here ();
  on (0);
  if (_i / 2 == 2)
    sync_here ();
  define (UUID, "rival");
  sync_here ();
  ck_assert_int_eq (trouble_of ("n0"), TRUE);
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_NOT_ON_ANY_NODE);
  assert_definitions ("rival", "first");
  ck_assert_int_eq (choose ("use-local", "{'node': <'n0'>}"), CLUSTER_RESOURCE_FAILED);
  on (0);
  ck_assert_int_eq (choose (uses_local ? "use-local" : "use-saved", "{'node': <'n0'>}"), CLUSTER_RESOURCE_DONE);
  ck_assert (has_backup_of (uses_local ? "<description>first" : "<description>rival"));
  move_to (1);
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
  assert_definitions (NULL, uses_local ? "rival" : "first");
  assert_variables ("newest");
}
END_TEST

START_TEST (the_conflict_of_an_absent_node_returns_with_it)
{
  on (1);
  define (UUID, "rival");
  sync_here ();
  on (0);
  ck_assert_int_eq (choose ("use-saved", "{'node': <'typo'>}"), CLUSTER_RESOURCE_FAILED);
  ck_assert_int_eq (choose ("use-saved", "{'node': <'n1'>}"), CLUSTER_RESOURCE_DONE);
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
  sync_on (1);
  ck_assert_int_eq (trouble_of ("n1"), TRUE);
  g_free (undefine ());
  sync_here ();
  ck_assert_int_eq (trouble_of ("n1"), -1);
}
END_TEST

/* It is made on the owner or on the standby. */
START_TEST (a_new_guest_under_the_old_name_is_a_conflict)
{
  gboolean uses_local = _i % 2 == 1;
  int node = _i / 2;
  const char *uuid;

  on (node);
  g_free (undefine ());
  sync_here ();
  define (OTHER_UUID, "new");
  ck_assert (g_file_set_contents (nvram, "new", -1, NULL));
  sync_here ();
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_NOT_ON_ANY_NODE);
  on (node);
  ck_assert_int_eq (choose (uses_local ? "use-local" : "use-saved", "@a{sv} {}"), CLUSTER_RESOURCE_DONE);
  move_to (0);
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
  assert_variables (uses_local ? "new" : "first");
  assert_definitions (uses_local ? "new" : "first", NULL);
  ck_assert (g_variant_lookup (state, "uuid", "&s", &uuid));
  ck_assert_str_eq (uuid, uses_local ? OTHER_UUID : UUID);
}
END_TEST

START_TEST (a_node_that_cannot_own_the_group_may_have_a_namesake)
{
  g_autoptr (ClusterReview) review = cluster_review_new (g_variant_new_parsed ("{'MayOwn': <false>}"));

  on (1);
  define (OTHER_UUID, "unrelated");
  module_host_get_table (host)->sync_definition (module_host_get_resource (host), review, TRUE);
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
  assert_definitions ("first", "unrelated");
}
END_TEST

START_TEST (a_namesake_that_runs_is_left_alone)
{
  virDomain *domain;

  on (1);
  define (OTHER_UUID, "new");
  domain = virDomainLookupByName (connection, "guest");
  virDomainCreate (domain);
  ck_assert_int_eq (choose (_i == 0 ? "use-local" : "use-saved", "@a{sv} {}"), CLUSTER_RESOURCE_FAILED);
  ck_assert_int_eq (virDomainIsActive (domain), 1);
  ck_assert_int_eq (virDomainIsPersistent (domain), 1);
  virDomainFree (domain);
}
END_TEST

START_TEST (a_guest_that_was_undefined_by_hand_is_reported)
{
  g_free (undefine ());
  sync_here ();
  assert_definitions (NULL, NULL);
  ck_assert_int_eq (trouble_of ("n0"), FALSE);
  on (0);
  if (_i == 0)
    ck_assert_int_eq (choose ("use-saved", "@a{sv} {}"), CLUSTER_RESOURCE_DONE);
  else
    ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
  assert_definitions ("first", NULL);
  ck_assert_int_eq (trouble_of ("n0"), -1);
}
END_TEST

/* The database is restored from a backup. The node that ran the guest since then answers before or after the start. */
START_TEST (a_backup_does_not_replace_newer_state)
{
  g_autoptr (GVariant) backup = g_variant_ref (state);

  for (int i = 0; i < 3; i++)
    move_to (1 - i % 2);
  on (1);
  define (UUID, "newer");
  ck_assert (g_file_set_contents (nvram, "newer", -1, NULL));
  sync_here ();
  g_variant_unref (state);
  state = g_steal_pointer (&backup);
  change_state ("from-backup", g_variant_new_boolean (TRUE));
  owner = 0;
  sync_on (0);
  assert_definitions (NULL, "newer");
  if (_i == 1)
    ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
  sync_on (1);
  move_to (0);
  assert_definitions (_i == 0 ? "newer" : "first", _i == 0 ? NULL : "newer");
  ck_assert_int_eq (trouble_of ("n1"), _i == 0 ? -1 : TRUE);
}
END_TEST

START_TEST (a_tpm_from_a_backup_needs_a_choice)
{
  g_free (undefine ());
  change_state ("definition", g_variant_new_string ("<domain><name>guest</name><uuid>" UUID "</uuid>" TPM "</domain>"));
  change_state ("tpm:2.0", g_variant_new_bytestring ("state"));
  change_state ("from-backup", g_variant_new_boolean (TRUE));
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_NOT_ON_ANY_NODE);
  ck_assert_int_eq (trouble_of ("n0"), TRUE);
}
END_TEST

/* The owner has no definition, the same one, another one, or the same one with other UEFI variables. */
START_TEST (the_first_start_does_not_guess)
{
  owner = 1;
  sync_on (0);
  on (1);
  if (_i > 0)
    define (UUID, _i == 2 ? "rival" : "first");
  if (_i == 3)
    ck_assert (g_file_set_contents (nvram, "rival", -1, NULL));
  sync_here ();
  expect (0, "first", __LINE__);
  ck_assert_int_eq (start_and_stop (), _i < 2 ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_NOT_ON_ANY_NODE);
  if (_i >= 2)
    {
      ck_assert_int_eq (choose ("use-local", "@a{sv} {}"), CLUSTER_RESOURCE_DONE);
      ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
    }
  assert_variables (_i == 3 ? "rival" : "first");
  sync_on (0);
  assert_definitions (NULL, _i == 2 ? "rival" : "first");
}
END_TEST

START_TEST (a_guest_may_be_created_again_before_its_first_start)
{
  sync_here ();
  g_free (undefine ());
  define (OTHER_UUID, "new");
  ck_assert_int_eq (start_and_stop (), CLUSTER_RESOURCE_DONE);
  assert_definitions ("new", NULL);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("guest-definition");
  TCase *tests = tcase_create ("known"), *first = tcase_create ("new");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, the_definition_follows_an_offline_group_with_its_changes);
  tcase_add_test (tests, snapshots_follow_too);
  tcase_add_loop_test (tests, a_returning_node_loses_its_outdated_definition, 0, 2);
  tcase_add_loop_test (tests, an_edit_elsewhere_is_a_conflict, 0, 6);
  tcase_add_test (tests, the_conflict_of_an_absent_node_returns_with_it);
  tcase_add_loop_test (tests, a_new_guest_under_the_old_name_is_a_conflict, 0, 4);
  tcase_add_loop_test (tests, a_namesake_that_runs_is_left_alone, 0, 2);
  tcase_add_loop_test (tests, a_guest_that_was_undefined_by_hand_is_reported, 0, 2);
  tcase_add_loop_test (tests, a_backup_does_not_replace_newer_state, 0, 2);
  tcase_add_test (tests, a_node_that_cannot_own_the_group_may_have_a_namesake);
  tcase_add_test (tests, a_tpm_from_a_backup_needs_a_choice);
  suite_add_tcase (suite, tests);
  tcase_add_checked_fixture (first, setup_new, teardown);
  tcase_set_timeout (first, 60);
  tcase_add_loop_test (first, the_first_start_does_not_guess, 0, 4);
  tcase_add_test (first, a_guest_may_be_created_again_before_its_first_start);
  suite_add_tcase (suite, first);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
