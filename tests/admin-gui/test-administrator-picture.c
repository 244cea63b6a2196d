/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-needs.h"
#include "admin-picture.h"
#include "admin-projection.h"
#include "client-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/"

typedef struct
{
  AdminPicture *picture;
  const char *names;
} Expected;

static void
add (const char *id,
     const char *values)
{
  g_autofree char *path = g_strconcat (RESOURCE, id, NULL);

  fixture_tell ("Add", g_variant_new ("(ss@a{sv})", path, "org.cluster.Resource", g_variant_new_parsed (values)));
}

static void
set (const char *path,
     const char *interface,
     const char *values)
{
  fixture_tell ("Set", g_variant_new ("(ss@a{sv})", path, interface, g_variant_new_parsed (values)));
}

/* A server needs a disk, and one of two addresses; an agent needs the server; a clock stands alone. */
static void
add_all (void)
{
  add ("s", "{'Name': <'server'>, 'State': <'online'>, 'DependencyExpression': <'(one | \"the \\\\\"other\\\\\"\") & disk'>,"
            " 'Dependencies': <[objectpath '" RESOURCE "o', '" RESOURCE "p', '" RESOURCE "d']>, 'Dependents': <[objectpath '" RESOURCE "g']>}");
  add ("g", "{'Name': <'agent'>, 'State': <'online'>, 'DependencyExpression': <'server'>, 'Dependencies': <[objectpath '" RESOURCE "s']>}");
  add ("o", "{'Name': <'one'>, 'State': <'online'>, 'Dependents': <[objectpath '" RESOURCE "s']>}");
  add ("p", "{'Name': <'the \"other\"'>, 'State': <'offline'>, 'Dependents': <[objectpath '" RESOURCE "s']>}");
  add ("d", "{'Name': <'disk'>, 'State': <'online'>, 'Dependents': <[objectpath '" RESOURCE "s']>}");
  add ("c", "{'Name': <'clock'>, 'State': <'online'>}");
  set (GROUP, "org.cluster.Group",
       "{'Resources': <[objectpath '" RESOURCE "g', '" RESOURCE "s', '" RESOURCE "c', '" RESOURCE "d', '" RESOURCE "o', '" RESOURCE "p']>}");
}

static gboolean
shows (gpointer data)
{
  Expected *expected = data;
  GListModel *resources = admin_picture_get_resources (expected->picture);
  g_autoptr(GString) names = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr(ClusterObject) resource = g_list_model_get_item (resources, i);

      g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", cluster_object_get_name (resource));
    }
  return g_str_equal (names->str, expected->names);
}

static void
wait_for (AdminPicture *picture,
          const char   *names)
{
  fixture_wait (shows, &(Expected) { picture, names });
}

static ClusterObject *
get_resource (ClusterClient *client,
              const char    *id)
{
  g_autofree char *path = g_strconcat (RESOURCE, id, NULL);

  return cluster_client_get_object (client, path);
}

START_TEST (test_needs_in_words)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(AdminPicture) picture = admin_picture_new (CLUSTER_OBJECT (cluster_client_find_group (client, "web")));
  g_autoptr(GPtrArray) needs = NULL;
  g_autofree char *server = NULL, *clock = NULL;

  add_all ();
  wait_for (picture, "one, the \"other\", disk, server, agent, clock");
  needs = admin_needs_read (get_resource (client, "s"));
  ck_assert_uint_eq (needs->len, 2);
  ck_assert_uint_eq (((GPtrArray *) needs->pdata[0])->len, 2);
  server = admin_needs_speak (get_resource (client, "s"));
  clock = admin_needs_speak (get_resource (client, "c"));
  ck_assert_str_eq (server, "server, Online, depends on disk and either one or the \"other\", required by agent");
  ck_assert_str_eq (clock, "clock, Online, no dependencies");
}
END_TEST

/* What one needs is changed as lists, and written as the service reads it. */
START_TEST (test_needs_change)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(AdminPicture) picture = admin_picture_new (CLUSTER_OBJECT (cluster_client_find_group (client, "web")));
  g_autoptr(GPtrArray) needs = NULL;
  g_autofree char *both = NULL, *either = NULL, *less = NULL, *nothing = NULL;
  g_auto(GStrv) ways = NULL;

  add_all ();
  wait_for (picture, "one, the \"other\", disk, server, agent, clock");
  needs = admin_needs_read (get_resource (client, "g"));
  ways = admin_needs_list_ways (needs);
  ck_assert_uint_eq (g_strv_length (ways), 2);
  ck_assert (strstr (ways[1], "server") != NULL);
  admin_needs_add (needs, get_resource (client, "p"), 1);
  either = admin_needs_write (needs);
  ck_assert_str_eq (either, "server | \"the \\\"other\\\"\"");
  admin_needs_add (needs, get_resource (client, "d"), 0);
  both = admin_needs_write (needs);
  ck_assert_str_eq (both, "(server | \"the \\\"other\\\"\") & disk");
  admin_needs_remove (needs, get_resource (client, "p"));
  less = admin_needs_write (needs);
  ck_assert_str_eq (less, "server & disk");
  admin_needs_remove (needs, get_resource (client, "s"));
  admin_needs_remove (needs, get_resource (client, "d"));
  nothing = admin_needs_write (needs);
  ck_assert_str_eq (nothing, "");
}
END_TEST

START_TEST (test_picture_of_a_resource)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(AdminPicture) group = admin_picture_new (CLUSTER_OBJECT (cluster_client_find_group (client, "web")));
  g_autoptr(AdminPicture) server = NULL, one = NULL;

  add_all ();
  wait_for (group, "one, the \"other\", disk, server, agent, clock");
  server = admin_picture_new (get_resource (client, "s"));
  wait_for (server, "one, the \"other\", disk, server, agent");
  /* The other address would do as well; the disk is another matter. */
  one = admin_picture_new (get_resource (client, "o"));
  wait_for (one, "one, the \"other\", server, agent");
  set (RESOURCE "s", "org.cluster.Resource", "{'DependencyExpression': <'one'>, 'Dependencies': <[objectpath '" RESOURCE "o']>}");
  wait_for (one, "one, server, agent");
}
END_TEST

START_TEST (test_layout_follows)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(AdminPicture) picture = admin_picture_new (CLUSTER_OBJECT (cluster_client_find_group (client, "web")));
  g_autoptr(AdminLayout) layout = NULL;

  add_all ();
  wait_for (picture, "one, the \"other\", disk, server, agent, clock");
  ck_assert (admin_picture_is_clear (picture));
  layout = admin_picture_create_layout (picture, (AdminSpot) { 100, 50 });
  ck_assert_uint_eq (layout->boxes->len, 6);
  ck_assert_uint_eq (layout->lines->len, 4);
  for (guint i = 0; i < 4; i++)
    ck_assert_int_eq (g_array_index (layout->lines, AdminLayoutLine, i).is_choice, i < 2);
}
END_TEST

static gboolean
is_unclear (gpointer picture)
{
  return !admin_picture_is_clear (picture);
}

START_TEST (test_too_many)
{
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(AdminPicture) picture = NULL;
  g_autoptr(GString) paths = g_string_new (NULL);
  g_autofree char *values = NULL;

  fixture_tell ("AddMany", g_variant_new ("(u)", 2 * ADMIN_LAYOUT_BOXES_MAX));
  client = fixture_connect ();
  picture = admin_picture_new (CLUSTER_OBJECT (cluster_client_find_group (client, "web")));
  ck_assert (admin_picture_is_clear (picture));
  for (guint i = 0; i < 2 * ADMIN_LAYOUT_BOXES_MAX; i++)
    g_string_append_printf (paths, "%s'" RESOURCE "%016x'", i > 0 ? ", " : "objectpath ", 0x10000 + i);
  values = g_strdup_printf ("{'Resources': <[%s]>}", paths->str);
  set (GROUP, "org.cluster.Group", values);
  fixture_wait (is_unclear, picture);
}
END_TEST

/* What is needed is at the side where reading begins, or at the bottom. */
START_TEST (test_projection)
{
  g_autoptr(AdminLayout) layout = admin_layout_new (2, (AdminSpot) { 100, 50 });
  AdminProjection level = { layout, FALSE, FALSE }, mirrored = { layout, FALSE, TRUE }, upward = { layout, TRUE, FALSE };
  double x[2], y[2], width, height;

  admin_layout_add_need (layout, 1, (const guint[]) { 0 }, 1);
  ck_assert (admin_layout_arrange (layout));
  admin_projection_get_size (&level, &width, &height);
  for (guint i = 0; i < 2; i++)
    admin_projection_get_box (&level, i, &x[i], &y[i]);
  ck_assert (x[0] == 0 && x[1] + 100 == width && height == 50);
  for (guint i = 0; i < 2; i++)
    admin_projection_get_box (&mirrored, i, &x[i], &y[i]);
  ck_assert (x[1] == 0 && x[0] + 100 == width);
  admin_projection_get_size (&upward, &width, &height);
  for (guint i = 0; i < 2; i++)
    admin_projection_get_box (&upward, i, &x[i], &y[i]);
  ck_assert (y[1] == 0 && y[0] + 100 == height && width == 50);
  ck_assert_int_eq (admin_projection_get_way (&level, ADMIN_ARROW_RIGHT), ADMIN_LAYOUT_ON);
  ck_assert_int_eq (admin_projection_get_way (&mirrored, ADMIN_ARROW_RIGHT), ADMIN_LAYOUT_BACK);
  ck_assert_int_eq (admin_projection_get_way (&upward, ADMIN_ARROW_UP), ADMIN_LAYOUT_ON);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-picture");
  TCase *tcase = fixture_add_case (suite, "picture");

  tcase_add_test (tcase, test_needs_in_words);
  tcase_add_test (tcase, test_needs_change);
  tcase_add_test (tcase, test_picture_of_a_resource);
  tcase_add_test (tcase, test_layout_follows);
  tcase_add_test (tcase, test_too_many);
  tcase_add_test (tcase, test_projection);
  return fixture_run (suite);
}
