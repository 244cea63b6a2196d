/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-event-list.h"
#include "admin-event-words.h"
#include "client-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"
#define HOUR_US (3600 * (gint64) G_USEC_PER_SEC)

static void
tell_event (guint64     id,
            const char *severity,
            const char *path,
            const char *message)
{
  fixture_tell ("Event", g_variant_new_parsed ("({'id': <%t>, 'time': <uint64 1700000000000000>, 'severity': <%s>, 'kind': <'test'>, 'object': <%o>,"
                                               " 'name': <'web'>, 'message': <%s>},)", id, severity, path, message));
}

typedef struct
{
  gpointer list;
  guint n;
} Length;

static gboolean
has_length (gpointer data)
{
  Length *length = data;

  return g_list_model_get_n_items (length->list) == length->n;
}

static guint64
get_id (AdminEventList *list,
        guint           position)
{
  g_autoptr(ClusterEvent) event = g_list_model_get_item (G_LIST_MODEL (list), position);

  return event != NULL ? cluster_event_get_id (event) : 0;
}

START_TEST (test_newest_first_and_live)
{
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(AdminEventList) list = NULL;

  tell_event (1, "info", GROUP, "was there");
  client = fixture_connect ();
  list = admin_event_list_new (client, NULL);
  fixture_wait (has_length, &(Length) { list, 1 });
  tell_event (2, "info", GROUP, "happens now");
  fixture_wait (has_length, &(Length) { list, 2 });
  ck_assert_uint_eq (get_id (list, 0), 2);
  ck_assert_uint_eq (get_id (list, 1), 1);
}
END_TEST

START_TEST (test_older_ones_when_asked_for)
{
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(AdminEventList) list = NULL;

  for (guint64 id = 1; id <= 250; id++)
    tell_event (id, "info", GROUP, "one of many");
  client = fixture_connect ();
  list = admin_event_list_new (client, NULL);
  fixture_wait (has_length, &(Length) { list, 200 });
  ck_assert (!admin_event_list_is_complete (list));
  ck_assert_uint_eq (get_id (list, 199), 51);
  admin_event_list_load_older (list);
  fixture_wait (has_length, &(Length) { list, 250 });
  ck_assert (admin_event_list_is_complete (list));
  ck_assert_uint_eq (get_id (list, 200), 50);
  ck_assert_uint_eq (get_id (list, 249), 1);
}
END_TEST

START_TEST (test_only_what_is_wanted)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterObject *group = CLUSTER_OBJECT (cluster_client_find_group (client, "web"));
  g_autoptr(AdminEventList) of_group = admin_event_list_new (client, group), bad = admin_event_list_new (client, NULL);

  admin_event_list_set_severity (bad, "error");
  tell_event (1, "error", "/org/cluster/node/1", "bad, and of a node");
  tell_event (2, "warning", GROUP, "not so bad, and of the group");
  tell_event (3, "critical", GROUP, "bad, and of the group");
  fixture_wait (has_length, &(Length) { of_group, 2 });
  fixture_wait (has_length, &(Length) { bad, 2 });
  ck_assert_uint_eq (get_id (of_group, 1), 2);
  ck_assert_uint_eq (get_id (bad, 0), 3);
  ck_assert_uint_eq (get_id (bad, 1), 1);
}
END_TEST

static ClusterEvent *
new_event (const char *fields)
{
  return cluster_event_new (g_variant_new_parsed (fields));
}

static void
assert_when (ClusterEvent *event,
             gint64        age_us,
             const char   *expected)
{
  g_autofree char *when = admin_event_dup_when (event, (gint64) cluster_event_get_time_us (event) + age_us);

  ck_assert_msg (g_str_has_prefix (when, expected), "%s", when);
}

START_TEST (test_words)
{
  g_autoptr(ClusterEvent) terse = new_event ("{'time': <uint64 1700000000000000>, 'name': <'site'>, 'message': <'is online'>}");
  g_autoptr(ClusterEvent) whole = new_event ("{'name': <'web'>, 'message': <'Group “web” moves'>, 'rule': <'Failover'>, 'inputs': <{'failures': <uint32 1>}>}");
  g_autofree char *text = admin_event_dup_text (terse), *other = admin_event_dup_text (whole);
  g_autofree char *why = admin_event_dup_why (whole, NULL), *no_reason = admin_event_dup_why (terse, NULL);

  ck_assert_str_eq (text, "site: is online");
  ck_assert_str_eq (other, "Group “web” moves");
  ck_assert_str_eq (why, "Rule: Failover (failures: 1)");
  ck_assert_ptr_null (no_reason);
  ck_assert (admin_event_mentions (terse, "site"));
  ck_assert (!admin_event_mentions (terse, "web"));
  assert_when (terse, -HOUR_US, "Just now · ");
  assert_when (terse, HOUR_US / 2, "30 min ago · ");
  assert_when (terse, 5 * HOUR_US, "5 h ago · ");
  assert_when (terse, 49 * HOUR_US, "2 d ago · ");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-event-list");
  TCase *live = fixture_add_case (suite, "live"), *plain = tcase_create ("plain");

  tcase_add_test (live, test_newest_first_and_live);
  tcase_add_test (live, test_older_ones_when_asked_for);
  tcase_add_test (live, test_only_what_is_wanted);
  tcase_add_test (plain, test_words);
  suite_add_tcase (suite, plain);
  return fixture_run (suite);
}
