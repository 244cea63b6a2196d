/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "bus-check.h"
#include "signal-log.h"

#define GROUP "org.cluster.Group"

START_TEST (changes_of_a_turn_are_one_signal_of_what_differs)
{
  g_autoptr(GVariant) changed = NULL;
  LoggedSignal *signal;
  const char *description;
  guint count;

  signal_log_begin (fixture);
  for (guint i = 0; i < 50; i++)
    {
      g_autofree char *text = g_strdup_printf ("text %u", i);

      bus_fixture_set (fixture, "/groups/" GROUP_ID "/Description", g_variant_new_string (text));
    }
  bus_fixture_settle (fixture);
  signal = signal_log_find (GROUP_PATH, "PropertiesChanged", &count);
  ck_assert_uint_eq (count, 1);
  changed = g_variant_get_child_value (signal->arguments, 1);
  ck_assert_uint_eq (g_variant_n_children (changed), 2); /* Description and Revision */
  ck_assert (g_variant_lookup (changed, "Description", "&s", &description));
  ck_assert_str_eq (description, "text 49");
}
END_TEST

START_TEST (what_came_back_is_not_told)
{
  guint count;

  signal_log_begin (fixture);
  cs_model_touch (fixture->model, CS_OBJECT_GROUP, GROUP_ID);
  bus_fixture_settle (fixture);
  signal_log_find (GROUP_PATH, "PropertiesChanged", &count);
  ck_assert_uint_eq (count, 0);
}
END_TEST

START_TEST (objects_come_and_go)
{
  static const char path[] = "/org/cluster/group/00000000000000a2";
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) interfaces = NULL;
  g_autoptr(GVariant) gone = NULL;
  LoggedSignal *signal;
  const char *object;
  guint count;

  signal_log_begin (fixture);
  bus_fixture_set (fixture, "/groups/00000000000000a2/Name", g_variant_new_string ("mail"));
  bus_fixture_settle (fixture);
  signal = signal_log_find ("/org/cluster", "InterfacesAdded", &count);
  ck_assert_uint_eq (count, 1);
  g_variant_get (signal->arguments, "(&o@a{sa{sv}})", &object, &interfaces);
  ck_assert_str_eq (object, path);
  ck_assert_uint_eq (g_variant_n_children (interfaces), 1);

  cs_transaction_delete_tree (transaction, "/groups/00000000000000a2");
  bus_fixture_apply (fixture, transaction);
  bus_fixture_settle (fixture);
  signal = signal_log_find ("/org/cluster", "InterfacesRemoved", &count);
  ck_assert_uint_eq (count, 1);
  g_variant_get (signal->arguments, "(&oas)", &object, NULL);
  ck_assert_str_eq (object, path);
  gone = bus_fixture_get_all (fixture, path, GROUP, &error);
  ck_assert_refused (error, CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

START_TEST (what_nobody_saw_is_not_said_to_be_gone)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  guint added, removed;

  signal_log_begin (fixture);
  bus_fixture_set (fixture, "/groups/00000000000000a2/Name", g_variant_new_string ("mail"));
  cs_transaction_delete_tree (transaction, "/groups/00000000000000a2");
  bus_fixture_apply (fixture, transaction);
  bus_fixture_settle (fixture);
  signal_log_find ("/org/cluster", "InterfacesAdded", &added);
  signal_log_find ("/org/cluster", "InterfacesRemoved", &removed);
  ck_assert_uint_eq (added, 0);
  ck_assert_uint_eq (removed, 0);
}
END_TEST

START_TEST (a_new_owner_is_shown_by_all_it_concerns)
{
  g_autoptr(GVariant) node_changed = NULL, resource_changed = NULL, groups = NULL;
  LoggedSignal *signal;
  const char *owner;
  guint count;

  signal_log_begin (fixture);
  bus_fixture_set (fixture, "/groups/" GROUP_ID "/Owner", g_variant_new_string (""));
  bus_fixture_settle (fixture);
  signal = signal_log_find (NODE_PATH, "PropertiesChanged", &count);
  ck_assert_uint_eq (count, 1);
  node_changed = g_variant_get_child_value (signal->arguments, 1);
  groups = g_variant_lookup_value (node_changed, "Groups", NULL);
  ck_assert_uint_eq (g_variant_n_children (groups), 0);
  signal = signal_log_find (RESOURCE_PATH, "PropertiesChanged", &count);
  ck_assert_uint_eq (count, 1);
  resource_changed = g_variant_get_child_value (signal->arguments, 1);
  ck_assert (g_variant_lookup (resource_changed, "OwnerNode", "&o", &owner));
  ck_assert_str_eq (owner, "/");
}
END_TEST

START_TEST (a_job_tells_that_it_finished_once)
{
  static const char path[] = "/org/cluster/job/3";
  CsJob *job = cs_job_new (3, "online", GROUP_PATH, 5);
  LoggedSignal *signal;
  gboolean is_ok;
  const char *name, *message;
  guint count;

  signal_log_begin (fixture);
  cs_model_add_job (fixture->model, job);
  bus_fixture_settle (fixture);
  signal_log_find (path, "Finished", &count);
  ck_assert_uint_eq (count, 0);

  job->state = CS_JOB_FAILED;
  job->error = g_strdup ("org.cluster.Error.ModuleFailed");
  job->message = g_strdup ("it broke");
  cs_model_touch (fixture->model, CS_OBJECT_JOB, "3");
  bus_fixture_settle (fixture);
  job->progress = 1;
  cs_model_touch (fixture->model, CS_OBJECT_JOB, "3");
  bus_fixture_settle (fixture);
  signal = signal_log_find (path, "Finished", &count);
  ck_assert_uint_eq (count, 1);
  g_variant_get (signal->arguments, "(b&s&s)", &is_ok, &name, &message);
  ck_assert (!is_ok);
  ck_assert_str_eq (name, "org.cluster.Error.ModuleFailed");
  ck_assert_str_eq (message, "it broke");
}
END_TEST

START_TEST (a_job_ends_behind_what_it_was_about)
{
  CsJob *job = cs_job_new (3, "online", GROUP_PATH, 5);
  GPtrArray *signals;

  cs_model_add_job (fixture->model, job);
  bus_fixture_settle (fixture);
  signal_log_begin (fixture);
  cs_model_touch (fixture->model, CS_OBJECT_JOB, "3");
  cs_model_get_resource (fixture->model, RESOURCE_ID)->state = CS_RESOURCE_ONLINE;
  cs_model_touch (fixture->model, CS_OBJECT_RESOURCE, RESOURCE_ID);
  job->state = CS_JOB_DONE;
  cs_model_touch (fixture->model, CS_OBJECT_JOB, "3");
  bus_fixture_settle (fixture);
  signals = signal_log_get ();
  ck_assert_uint_eq (signals->len, 3);
  ck_assert_str_eq (((LoggedSignal *) signals->pdata[2])->signal, "Finished");
}
END_TEST

START_TEST (facts_are_shown)
{
  LoggedSignal *signal;
  g_autoptr(GVariant) changed = NULL;
  guint64 epoch;
  guint count;

  signal_log_begin (fixture);
  cs_bus_set_fact (fixture->bus, "org.cluster.Cluster", "Epoch", g_variant_new_uint64 (12));
  cs_bus_set_fact (fixture->bus, "org.cluster.Cluster", "Epoch", g_variant_new_uint64 (12));
  bus_fixture_settle (fixture);
  signal = signal_log_find (CLUSTER_PATH, "PropertiesChanged", &count);
  ck_assert_uint_eq (count, 1);
  changed = g_variant_get_child_value (signal->arguments, 1);
  ck_assert_uint_eq (g_variant_n_children (changed), 1);
  ck_assert (g_variant_lookup (changed, "Epoch", "t", &epoch));
  ck_assert_uint_eq (epoch, 12);
}
END_TEST

static void
check_changed (const char *const *keys,
               const char        *expected)
{
  LoggedSignal *signal;
  const char *path;
  guint64 revision;
  guint count;

  g_ptr_array_set_size (signal_log_get (), 0);
  cs_bus_emit_changed (fixture->bus, 9, keys);
  bus_fixture_settle (fixture);
  signal = signal_log_find ("/org/cluster/Database", "Changed", &count);
  ck_assert_uint_eq (count, 1);
  g_variant_get (signal->arguments, "(&stas)", &path, &revision, NULL);
  ck_assert_str_eq (path, expected);
  ck_assert_uint_eq (revision, 9);
}

START_TEST (changed_names_the_nearest_key_above)
{
  signal_log_begin (fixture);
  check_changed ((const char *[]) { "/applications/shop/color", NULL }, "/applications/shop/color");
  check_changed ((const char *[]) { "/applications/shop/color", "/applications/shop/size", NULL }, "/applications/shop/");
  check_changed ((const char *[]) { "/applications/shop", "/applications/shop/size", NULL }, "/applications/");
  check_changed ((const char *[]) { "/applications/shop/a", "/applications/shopping/a", "/applications/s/a", NULL }, "/applications/");
  check_changed ((const char *[]) { "/a", "/b", NULL }, "/");
}
END_TEST

START_TEST (revisions_that_come_together_share_a_signal)
{
  g_autofree const char **keys = NULL;
  LoggedSignal *signal;
  const char *path;
  guint64 revision;
  guint count;

  signal_log_begin (fixture);
  cs_bus_emit_changed (fixture->bus, 9, (const char *[]) { "/applications/shop/color", "/applications/shop/size", NULL });
  cs_bus_emit_changed (fixture->bus, 10, (const char *[]) { "/applications/shop/color", NULL });
  bus_fixture_settle (fixture);
  signal = signal_log_find ("/org/cluster/Database", "Changed", &count);
  ck_assert_uint_eq (count, 1);
  g_variant_get (signal->arguments, "(&st^a&s)", &path, &revision, &keys);
  ck_assert_str_eq (path, "/applications/shop/");
  ck_assert_uint_eq (revision, 10);
  ck_assert_uint_eq (g_strv_length ((GStrv) keys), 2);
}
END_TEST

START_TEST (a_revision_without_keys_is_shown_all_the_same)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(GVariant) changed = NULL;
  LoggedSignal *signal;
  guint64 revision;
  guint count;

  signal_log_begin (fixture);
  bus_fixture_apply (fixture, transaction);
  cs_bus_emit_changed (fixture->bus, fixture->revision, (const char *[]) { NULL });
  bus_fixture_settle (fixture);
  signal_log_find ("/org/cluster/Database", "Changed", &count);
  ck_assert_uint_eq (count, 0);
  signal = signal_log_find ("/org/cluster/Database", "PropertiesChanged", &count);
  ck_assert_uint_eq (count, 1);
  changed = g_variant_get_child_value (signal->arguments, 1);
  ck_assert (g_variant_lookup (changed, "Revision", "t", &revision));
  ck_assert_uint_eq (revision, fixture->revision);
}
END_TEST

START_TEST (events_are_told)
{
  LoggedSignal *signal;
  guint count;

  signal_log_begin (fixture);
  cs_bus_emit_event (fixture->bus, g_variant_new_parsed ("{'id': <uint64 4>, 'message': <'it rains'>}"));
  bus_fixture_settle (fixture);
  signal = signal_log_find (CLUSTER_PATH, "Event", &count);
  ck_assert_uint_eq (count, 1);
  ck_assert (g_variant_is_of_type (signal->arguments, G_VARIANT_TYPE ("(a{sv})")));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    changes_of_a_turn_are_one_signal_of_what_differs,
    what_came_back_is_not_told,
    objects_come_and_go,
    what_nobody_saw_is_not_said_to_be_gone,
    a_new_owner_is_shown_by_all_it_concerns,
    a_job_tells_that_it_finished_once,
    a_job_ends_behind_what_it_was_about,
    facts_are_shown,
    changed_names_the_nearest_key_above,
    revisions_that_come_together_share_a_signal,
    a_revision_without_keys_is_shown_all_the_same,
    events_are_told,
  };

  return bus_check_run ("bus-signals", tests, G_N_ELEMENTS (tests), 30);
}
