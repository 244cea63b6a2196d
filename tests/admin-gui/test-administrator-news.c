/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-news.h"
#include "client-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"

typedef struct
{
  char *title;
  char *text;
  char *visit;
  guint n_told;
  guint n_recovered;
} Heard;

static void
heard_clear (Heard *heard)
{
  g_free (heard->title);
  g_free (heard->text);
  g_free (heard->visit);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Heard, heard_clear)

static void
failed_cb (AdminNews  *news,
           const char *title,
           const char *text,
           const char *visit,
           Heard      *heard)
{
  heard_clear (heard);
  heard->title = g_strdup (title);
  heard->text = g_strdup (text);
  heard->visit = g_strdup (visit);
  heard->n_told++;
}

static void
recovered_cb (AdminNews *news,
              Heard     *heard)
{
  heard->n_recovered++;
}

static AdminConnection *
open_connection (void)
{
  AdminConnection *connection = admin_connection_new (NULL);

  admin_connection_open (connection);
  while (admin_connection_get_client (connection) == NULL)
    g_main_context_iteration (NULL, TRUE);
  return connection;
}

static AdminNews *
listen (AdminConnection *connection,
        Heard           *heard)
{
  AdminNews *news = admin_news_new (connection);

  g_signal_connect (news, "failed", G_CALLBACK (failed_cb), heard);
  g_signal_connect (news, "recovered", G_CALLBACK (recovered_cb), heard);
  return news;
}

static void
set_state (const char *path,
           const char *interface,
           const char *state)
{
  g_autofree char *values = g_strdup_printf ("{'State': <'%s'>}", state);

  fixture_tell ("Set", g_variant_new ("(ss@a{sv})", path, interface, g_variant_new_parsed (values)));
}

static gboolean
was_told (gpointer heard)
{
  return ((Heard *) heard)->n_told > 0;
}

static gboolean
has_recovered (gpointer heard)
{
  return ((Heard *) heard)->n_recovered > 0;
}

START_TEST (test_one_failure)
{
  g_autoptr(AdminConnection) connection = open_connection ();
  g_auto(Heard) heard = { NULL };
  G_GNUC_UNUSED g_autoptr(AdminNews) news = listen (connection, &heard);

  set_state (GROUP, "org.cluster.Group", "failed");
  fixture_wait (was_told, &heard);
  ck_assert_str_eq (heard.title, "Group “web” has failed");
  ck_assert_str_eq (heard.visit, "local " GROUP);
  ck_assert_ptr_nonnull (strstr (heard.text, "demo"));
  set_state (GROUP, "org.cluster.Group", "online");
  fixture_wait (has_recovered, &heard);
  ck_assert_uint_eq (heard.n_told, 1);
}
END_TEST

/* A network that fails takes much with it: one sentence tells it. */
START_TEST (test_several_are_one)
{
  g_autoptr(AdminConnection) connection = open_connection ();
  g_auto(Heard) heard = { NULL };
  G_GNUC_UNUSED g_autoptr(AdminNews) news = listen (connection, &heard);

  for (guint i = 10; i < 20; i++)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/node/%u", i), *name = g_strdup_printf ("n%u", i);
      g_autofree char *values = g_strdup_printf ("{'Id': <'%u'>, 'Name': <'%s'>, 'State': <'down'>}", i, name);

      fixture_tell ("Add", g_variant_new ("(ss@a{sv})", path, "org.cluster.Node", g_variant_new_parsed (values)));
    }
  fixture_wait (was_told, &heard);
  ck_assert_str_eq (heard.title, "demo: 10 new problems");
  ck_assert_str_eq (heard.visit, "local /org/cluster/Cluster");
  ck_assert_uint_eq (heard.n_told, 1);
}
END_TEST

/* What was so before is no news, and what somebody has seen is not told again. */
START_TEST (test_nothing_new)
{
  g_autoptr(AdminConnection) connection = open_connection ();
  g_auto(Heard) heard = { NULL };
  g_autoptr(AdminNews) news = NULL;

  set_state (GROUP, "org.cluster.Group", "failed");
  while (strcmp (cluster_group_get_state (cluster_client_find_group (admin_connection_get_client (connection), "web")), "failed") != 0)
    g_main_context_iteration (NULL, TRUE);
  news = listen (connection, &heard);
  fixture_tell ("Add", g_variant_new_parsed ("('/org/cluster/node/3', 'org.cluster.Node', {'Id': <'3'>, 'Name': <'c'>, 'State': <'down'>})"));
  fixture_wait (was_told, &heard);
  ck_assert_str_eq (heard.title, "Node “c” is down");
  admin_news_set_seen (news);
  set_state ("/org/cluster/node/3", "org.cluster.Node", "up");
  while (strcmp (cluster_node_get_state (cluster_client_find_node (admin_connection_get_client (connection), "c")), "up") != 0)
    g_main_context_iteration (NULL, TRUE);
  ck_assert_uint_eq (heard.n_recovered, 0);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-news");
  TCase *tcase = fixture_add_case (suite, "news");

  tcase_add_test (tcase, test_one_failure);
  tcase_add_test (tcase, test_several_are_one);
  tcase_add_test (tcase, test_nothing_new);
  return fixture_run (suite);
}
