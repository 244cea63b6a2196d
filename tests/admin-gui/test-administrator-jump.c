/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "admin-jump-list.h"
#include "admin-link.h"
#include "admin-match.h"
#include "admin-place.h"
#include "client-fixture.h"

static guint
rate (const char *title,
      const char *typed)
{
  g_autofree char *folded = admin_match_fold (title);
  g_auto(GStrv) words = admin_match_split (typed);

  return admin_match_rate (folded, "", words);
}

START_TEST (test_better_matches_rate_higher)
{
  ck_assert_uint_gt (rate ("web", "web"), rate ("web address", "web"));
  ck_assert_uint_gt (rate ("web address", "web"), rate ("the web", "web"));
  ck_assert_uint_gt (rate ("the web", "web"), rate ("cobweb", "web"));
  ck_assert_uint_gt (rate ("cobweb", "web"), 0);
  ck_assert_uint_eq (rate ("mail", "web"), 0);
  ck_assert_uint_eq (rate ("web address", "web disk"), 0);
  ck_assert_uint_gt (rate ("web address", "addr web"), 0);
  ck_assert_uint_gt (rate ("anything", "  "), 0);
}
END_TEST

START_TEST (test_any_script)
{
  ck_assert_uint_gt (rate ("Zürich", "zurich"), 0);
  ck_assert_uint_gt (rate ("ΑΘΉΝΑ", "αθηνα"), 0);
  ck_assert_uint_gt (rate ("قَاعِدَة", "قاعدة"), 0);
  ck_assert_uint_gt (rate ("東京データベース", "データ"), 0);
  ck_assert_uint_gt (rate ("한국", "하"), 0);
  ck_assert_uint_gt (rate ("Straße", "strasse"), 0);
  ck_assert_uint_eq (rate ("Москва", "спб"), 0);
}
END_TEST

static void
assert_link (const char *link,
             const char *cluster,
             const char *place)
{
  g_autofree char *there = NULL, *name = admin_link_parse (link, &there);

  ck_assert_msg (g_strcmp0 (name, cluster) == 0, "%s: %s", link, name);
  ck_assert_msg (g_strcmp0 (there, place) == 0, "%s: %s", link, there);
}

START_TEST (test_links)
{
  assert_link ("cluster:Finance/group/0a", "Finance", "/org/cluster/group/0a");
  assert_link ("cluster://Finance/group/0a", "Finance", "/org/cluster/group/0a");
  assert_link ("cluster:Z%C3%BCrich%20%2F%202/events", "Zürich / 2", "events");
  assert_link ("cluster:Finance", "Finance", ADMIN_PLACE_CLUSTER);
  assert_link ("cluster:Finance/Cluster", "Finance", ADMIN_PLACE_CLUSTER);
  assert_link ("cluster:", NULL, NULL);
  assert_link ("cluster:%zz/events", NULL, NULL);
  assert_link ("https://example.org/", NULL, NULL);
}
END_TEST

static AdminConnection *
open_connection (void)
{
  AdminConnection *connection = admin_connection_new (NULL);

  admin_connection_open (connection);
  while (admin_connection_get_client (connection) == NULL)
    g_main_context_iteration (NULL, TRUE);
  return connection;
}

static void
assert_first (AdminJumpList *list,
              const char    *typed,
              const char    *expected)
{
  g_autoptr(AdminJumpItem) first = NULL;

  admin_jump_list_set_text (list, typed);
  first = g_list_model_get_item (G_LIST_MODEL (list), 0);
  ck_assert_msg (first != NULL, "nothing for “%s”", typed);
  ck_assert_str_eq (admin_jump_item_get_title (first), expected);
}

START_TEST (test_best_first)
{
  g_autoptr(AdminConnection) connection = open_connection ();
  g_autoptr(GListStore) connections = g_list_store_new (ADMIN_TYPE_CONNECTION);
  g_autoptr(AdminJumpList) list = NULL;
  g_autoptr(AdminJumpItem) found = NULL;

  g_list_store_append (connections, connection);
  list = admin_jump_list_new (G_LIST_MODEL (connections));
  admin_jump_list_add (list, admin_jump_item_new_act ("win.move", "Move", "Move the group to another node.", "<Control>m"));
  assert_first (list, "", "Move");
  assert_first (list, "MOV", "Move");
  assert_first (list, "node", "Nodes");
  assert_first (list, "site", "site");
  assert_first (list, "web site", "site");
  found = g_list_model_get_item (G_LIST_MODEL (list), 0);
  ck_assert_str_eq (admin_jump_item_get_action (found), "app.show-object");
  ck_assert_str_eq (g_variant_get_string (admin_jump_item_get_target (found), NULL), "local /org/cluster/resource/00000000000000b1");
  admin_jump_list_set_text (list, "called like nothing");
  ck_assert_uint_eq (g_list_model_get_n_items (G_LIST_MODEL (list)), 0);
  admin_connection_close (connection);
}
END_TEST

static gboolean
has_items (gpointer list)
{
  return g_list_model_get_n_items (list) > 0;
}

/* Two words are enough to do something to an object that is not even shown. */
START_TEST (test_act_on_an_object)
{
  g_autoptr(AdminConnection) connection = open_connection ();
  g_autoptr(GListStore) connections = g_list_store_new (ADMIN_TYPE_CONNECTION);
  g_autoptr(AdminJumpList) list = NULL;
  g_autoptr(AdminJumpItem) found = NULL;
  const char *action, *path;

  g_list_store_append (connections, connection);
  list = admin_jump_list_new (G_LIST_MODEL (connections));
  assert_first (list, "web", "web");
  admin_jump_list_set_text (list, "rename web");
  ck_assert_uint_eq (g_list_model_get_n_items (G_LIST_MODEL (list)), 0);
  admin_jump_list_set_client (list, admin_connection_get_client (connection));
  assert_first (list, "web ren", "Rename: web");
  found = g_list_model_get_item (G_LIST_MODEL (list), 0);
  ck_assert_str_eq (admin_jump_item_get_action (found), "win.act-on");
  g_variant_get (admin_jump_item_get_target (found), "(&s&s)", &action, &path);
  ck_assert_str_eq (action, "rename");
  ck_assert_str_eq (path, "/org/cluster/group/00000000000000a1");
  admin_connection_close (connection);
}
END_TEST

START_TEST (test_follows_the_cluster)
{
  g_autoptr(AdminConnection) connection = open_connection ();
  g_autoptr(GListStore) connections = g_list_store_new (ADMIN_TYPE_CONNECTION);
  g_autoptr(AdminJumpList) list = NULL;

  g_list_store_append (connections, connection);
  list = admin_jump_list_new (G_LIST_MODEL (connections));
  admin_jump_list_set_text (list, "newcomer");
  ck_assert (!has_items (list));
  fixture_tell ("Add", g_variant_new_parsed ("('/org/cluster/node/3', 'org.cluster.Node', {'Id': <'3'>, 'Name': <'newcomer'>, 'State': <'up'>})"));
  fixture_wait (has_items, list);
  admin_connection_close (connection);
}
END_TEST

/* A letter more is answered before the next is typed. */
START_TEST (test_ten_thousand)
{
  g_autoptr(GListStore) connections = g_list_store_new (ADMIN_TYPE_CONNECTION);
  g_autoptr(AdminJumpList) list = admin_jump_list_new (G_LIST_MODEL (connections));
  gint64 start;

  for (guint i = 0; i < 10000; i++)
    {
      g_autofree char *title = g_strdup_printf ("resource-%05u", i);

      admin_jump_list_add (list, admin_jump_item_new_act ("win.nothing", title, "one of many", NULL));
    }
  start = g_get_monotonic_time ();
  assert_first (list, "r", "resource-00000");
  assert_first (list, "09999", "resource-09999");
  ck_assert_int_lt (g_get_monotonic_time () - start, 200 * 1000);
  ck_assert_uint_eq (g_list_model_get_n_items (G_LIST_MODEL (list)), 1);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-jump");
  TCase *tcase = fixture_add_case (suite, "jump"), *alone = tcase_create ("alone");

  tcase_add_test (tcase, test_best_first);
  tcase_add_test (tcase, test_act_on_an_object);
  tcase_add_test (tcase, test_follows_the_cluster);
  tcase_add_test (alone, test_better_matches_rate_higher);
  tcase_add_test (alone, test_any_script);
  tcase_add_test (alone, test_links);
  tcase_add_test (alone, test_ten_thousand);
  suite_add_tcase (suite, alone);
  return fixture_run (suite);
}
