/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "bus-check.h"
#include "cs-bus-past.h"
#include "signal-log.h"

#define PROPERTIES "org.freedesktop.DBus.Properties"
#define OBJECT_MANAGER "org.freedesktop.DBus.ObjectManager"
#define GROUP "org.cluster.Group"
#define RESOURCE "org.cluster.Resource"

static void
check_complete (const char *path,
                const char *interface,
                GVariant   *properties)
{
  const GDBusInterfaceInfo *const *interfaces = bus_fixture_list_interfaces ();
  guint n = 0;

  for (guint i = 0; interfaces[i] != NULL; i++)
    for (guint j = 0; g_str_equal (interfaces[i]->name, interface) && interfaces[i]->properties[j] != NULL; j++, n++)
      {
        const GDBusPropertyInfo *info = interfaces[i]->properties[j];
        g_autoptr(GVariant) value = g_variant_lookup_value (properties, info->name, NULL);

        ck_assert_msg (value != NULL, "%s: %s.%s is missing", path, interface, info->name);
        ck_assert_msg (g_variant_is_of_type (value, G_VARIANT_TYPE (info->signature)), "%s: %s.%s is '%s', not '%s'", path, interface,
                       info->name, g_variant_get_type_string (value), info->signature);
      }
  ck_assert_uint_gt (n, 0);
  ck_assert_msg (g_variant_n_children (properties) == n, "%s has properties beyond %s", path, interface);
}

START_TEST (every_property_is_there_and_no_other)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = NULL;
  g_autoptr(GVariant) objects = NULL;
  g_autoptr(GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  cs_model_add_job (fixture->model, cs_job_new (7, "online", GROUP_PATH, 5));
  reply = bus_fixture_call (fixture, "/org/cluster", OBJECT_MANAGER, "GetManagedObjects", NULL, G_DBUS_CALL_FLAGS_NONE, &error);
  ck_assert_fine (error);
  objects = g_variant_get_child_value (reply, 0);
  for (gsize i = 0; i < g_variant_n_children (objects); i++)
    {
      g_autoptr(GVariant) interfaces = NULL;
      const char *path;

      g_variant_get_child (objects, i, "{&o@a{sa{sv}}}", &path, &interfaces);
      for (gsize j = 0; j < g_variant_n_children (interfaces); j++)
        {
          g_autoptr(GVariant) properties = NULL;
          g_autoptr(GVariant) all = NULL;
          const char *interface;

          g_variant_get_child (interfaces, j, "{&s@a{sv}}", &interface, &properties);
          check_complete (path, interface, properties);
          all = bus_fixture_get_all (fixture, path, interface, &error);
          ck_assert_fine (error);
          ck_assert (g_variant_equal (all, properties));
          g_hash_table_add (seen, g_strdup (interface));
        }
    }
  ck_assert_uint_eq (g_hash_table_size (seen), 12);
}
END_TEST

START_TEST (all_objects_come_as_one_value_too)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) managed = bus_fixture_call (fixture, "/org/cluster", OBJECT_MANAGER, "GetManagedObjects", NULL, G_DBUS_CALL_FLAGS_NONE, &error);
  g_autoptr(GVariant) reply = bus_fixture_call (fixture, "/org/cluster/Cluster", "org.cluster.Cluster", "GetObjects", NULL, G_DBUS_CALL_FLAGS_NONE, &error);
  g_autoptr(GVariant) array = NULL;
  g_autoptr(GVariant) expected = NULL;
  g_autoptr(GVariant) objects = NULL;
  g_autoptr(GBytes) bytes = NULL;

  ck_assert_fine (error);
  expected = g_variant_get_child_value (managed, 0);
  array = g_variant_get_child_value (reply, 0);
  bytes = g_variant_get_data_as_bytes (array);
  objects = g_variant_ref_sink (g_variant_new_from_bytes (g_variant_get_type (expected), bytes, FALSE));
  ck_assert (g_variant_is_normal_form (objects));
  ck_assert (g_variant_equal (objects, expected));
}
END_TEST

static void
assert_reason (const char *text,
               const char *parts)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) all = bus_fixture_get_all (fixture, RESOURCE_PATH, RESOURCE, &error);
  g_autoptr(GVariant) value = g_variant_lookup_value (all, "ReasonParts", NULL);
  g_autofree char *shown = g_variant_print (value, FALSE);
  const char *reason = NULL;

  g_variant_lookup (all, "Reason", "&s", &reason);
  ck_assert_pstr_eq (reason, text);
  ck_assert_str_eq (shown, parts);
}

START_TEST (a_reason_comes_with_its_parts)
{
  CsResource *resource = cs_model_get_resource (fixture->model, RESOURCE_ID);
  g_autoptr(CsWhy) why = cs_why_new ("busy", "run: cluster status");

  assert_reason ("", "{}");
  cs_why_store (&resource->why, &resource->reason, why);
  resource->cannot_stop = TRUE;
  cs_model_touch (fixture->model, CS_OBJECT_RESOURCE, resource->id);
  assert_reason ("busy; run: cluster status", "{'cause': <'busy'>, 'remedy': <'run: cluster status'>, 'external': <false>, 'cannot-stop': <true>}");
}
END_TEST

START_TEST (a_fence_device_keeps_its_secrets)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) device = bus_fixture_get_all (fixture, "/org/cluster/fence_device/f", "org.cluster.FenceDevice", &error);
  g_autoptr(GVariant) node = bus_fixture_get_all (fixture, NODE_PATH, "org.cluster.Node", &error);
  g_autoptr(GVariant) parameters = NULL, levels = NULL, nodes = NULL;
  g_autoptr(GVariant) secret = NULL;
  g_autofree char *shown = NULL, *text = NULL, *path = NULL;

  ck_assert_fine (error);
  parameters = g_variant_lookup_value (device, "PrivateProperties", G_VARIANT_TYPE_VARDICT);
  secret = g_variant_lookup_value (parameters, "password", NULL);
  ck_assert (g_variant_is_of_type (secret, G_VARIANT_TYPE_BOOLEAN));
  shown = g_variant_print (device, FALSE);
  ck_assert_ptr_null (strstr (shown, "hush"));
  ck_assert_ptr_nonnull (strstr (shown, "10.0.0.1"));
  nodes = g_variant_lookup_value (device, "Nodes", NULL);
  path = g_variant_print (nodes, FALSE);
  ck_assert_str_eq (path, "['" NODE_PATH "']");
  levels = g_variant_lookup_value (node, "FenceLevels", NULL);
  text = g_variant_print (levels, FALSE);
  ck_assert_str_eq (text, "[['ipmi']]");
}
END_TEST

START_TEST (a_node_is_shown_as_it_is)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) node = bus_fixture_get_all (fixture, NODE_PATH, "org.cluster.Node", &error);
  const char *drain = NULL;
  guint votes = 1;
  gboolean can_host = TRUE;

  ck_assert_fine (error);
  ck_assert (g_variant_lookup (node, "Drain", "&s", &drain));
  ck_assert_str_eq (drain, "drained");
  ck_assert (g_variant_lookup (node, "Votes", "u", &votes));
  ck_assert_uint_eq (votes, 0);
  ck_assert (g_variant_lookup (node, "CanHost", "b", &can_host));
  ck_assert (!can_host);
}
END_TEST

START_TEST (one_property_is_read_by_get)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GError) refusal = NULL;
  g_autoptr(GVariant) reply = bus_fixture_call (fixture, RESOURCE_PATH, PROPERTIES, "Get", g_variant_new ("(ss)", RESOURCE, "Name"),
                                                G_DBUS_CALL_FLAGS_NONE, &error);
  g_autoptr(GVariant) value = NULL;
  g_autoptr(GVariant) none = NULL;

  ck_assert_fine (error);
  g_variant_get (reply, "(v)", &value);
  ck_assert_str_eq (g_variant_get_string (value, NULL), "server");
  none = bus_fixture_call (fixture, RESOURCE_PATH, PROPERTIES, "Get", g_variant_new ("(ss)", RESOURCE, "Weight"), G_DBUS_CALL_FLAGS_NONE,
                           &refusal);
  ck_assert_ptr_null (none);
}
END_TEST

START_TEST (nothing_is_set_behind_the_methods)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply
    = bus_fixture_call (fixture, GROUP_PATH, PROPERTIES, "Set",
                        g_variant_new ("(ssv)", GROUP, "Description", g_variant_new_string ("x")), G_DBUS_CALL_FLAGS_NONE, &error);

  ck_assert_ptr_null (reply);
  ck_assert (g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_INVALID_ARGS));
  ck_assert_uint_eq (fixture->n_requests, 0);
}
END_TEST

static void
check_string (const char *path,
              const char *interface,
              const char *property,
              const char *expected)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) all = bus_fixture_get_all (fixture, path, interface, &error);
  const char *value = NULL;

  ck_assert_fine (error);
  if (!g_variant_lookup (all, property, "&s", &value))
    g_variant_lookup (all, property, "&o", &value);
  ck_assert_pstr_eq (value, expected);
}

START_TEST (a_read_is_never_behind)
{
  bus_fixture_set (fixture, "/groups/" GROUP_ID "/Description", g_variant_new_string ("new"));
  check_string (GROUP_PATH, GROUP, "Description", "new");
}
END_TEST

START_TEST (dependencies_are_shown_by_name)
{
  static const char other[] = "/org/cluster/resource/00000000000000b2";
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) all = NULL;
  g_autoptr(GVariant) dependents = NULL;

  bus_fixture_set (fixture, "/resources/00000000000000b2/Name", g_variant_new_string ("an address"));
  bus_fixture_set (fixture, "/resources/" RESOURCE_ID "/DependencyExpression", g_variant_new_string ("00000000000000b2"));
  check_string (RESOURCE_PATH, RESOURCE, "DependencyExpression", "\"an address\"");
  all = bus_fixture_get_all (fixture, other, RESOURCE, &error);
  dependents = g_variant_lookup_value (all, "Dependents", NULL);
  ck_assert_uint_eq (g_variant_n_children (dependents), 1);

  bus_fixture_set (fixture, "/resources/00000000000000b2/Name", g_variant_new_string ("address"));
  check_string (RESOURCE_PATH, RESOURCE, "DependencyExpression", "address");
}
END_TEST

START_TEST (secrets_stay_inside)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = NULL;
  g_autofree char *text = NULL;

  signal_log_begin (fixture);
  bus_fixture_set (fixture, "/resources/" RESOURCE_ID "/private/Color", g_variant_new_string ("blue"));
  bus_fixture_set (fixture, "/resources/" RESOURCE_ID "/private/Password", g_variant_new_string ("swordfish"));
  reply = bus_fixture_call (fixture, "/org/cluster", OBJECT_MANAGER, "GetManagedObjects", NULL, G_DBUS_CALL_FLAGS_NONE, &error);
  ck_assert_fine (error);
  text = g_variant_print (reply, FALSE);
  ck_assert_msg (strstr (text, "'Color': <'blue'>") != NULL, "%s", text);
  ck_assert_ptr_nonnull (strstr (text, "'Password': <true>"));
  ck_assert_ptr_null (strstr (text, "swordfish"));
  bus_fixture_settle (fixture);
  for (guint i = 0; i < signal_log_get ()->len; i++)
    {
      g_autofree char *signal = g_variant_print (((LoggedSignal *) signal_log_get ()->pdata[i])->arguments, FALSE);

      ck_assert_ptr_null (strstr (signal, "swordfish"));
    }
}
END_TEST

START_TEST (a_type_nobody_knows_shows_no_values)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) all = NULL;
  g_autofree char *text = NULL;

  bus_fixture_set (fixture, "/resources/" RESOURCE_ID "/Type", g_variant_new_string ("lost"));
  bus_fixture_set (fixture, "/resources/" RESOURCE_ID "/private/Password", g_variant_new_string ("swordfish"));
  all = bus_fixture_get_all (fixture, RESOURCE_PATH, RESOURCE, &error);
  text = g_variant_print (all, FALSE);
  ck_assert_ptr_null (strstr (text, "swordfish"));
}
END_TEST

START_TEST (the_past_is_shown_without_what_ran_and_without_secrets)
{
  g_autoptr(CsTree) past = cs_tree_new ();
  g_autoptr(GVariant) objects = NULL;
  g_autoptr(GVariant) group = NULL;
  g_autoptr(GVariant) state = NULL;
  g_autoptr(GVariant) properties = NULL;
  g_autofree char *text = NULL;
  const char *name;

  cs_tree_set (past, "/groups/00000000000000a9/Name", g_variant_new_string ("gone"), 1);
  cs_tree_set (past, "/resources/00000000000000b9/Name", g_variant_new_string ("old"), 1);
  cs_tree_set (past, "/resources/00000000000000b9/Type", g_variant_new_string ("test"), 1);
  cs_tree_set (past, "/resources/00000000000000b9/private/Color", g_variant_new_string ("blue"), 1);
  cs_tree_set (past, "/resources/00000000000000b9/private/Password", g_variant_new_string ("swordfish"), 1);
  objects = g_variant_ref_sink (cs_bus_past_render (fixture->model, past));
  ck_assert (g_variant_is_of_type (objects, G_VARIANT_TYPE ("a{oa{sa{sv}}}")));
  group = g_variant_lookup_value (objects, "/org/cluster/group/00000000000000a9", NULL);
  properties = g_variant_lookup_value (group, GROUP, NULL);
  ck_assert (g_variant_lookup (properties, "Name", "&s", &name));
  ck_assert_str_eq (name, "gone");
  state = g_variant_lookup_value (properties, "State", NULL);
  ck_assert_ptr_null (state);
  text = g_variant_print (objects, FALSE);
  ck_assert_ptr_nonnull (strstr (text, "'Color': <'blue'>"));
  ck_assert_ptr_null (strstr (text, "swordfish"));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    every_property_is_there_and_no_other, all_objects_come_as_one_value_too,
    one_property_is_read_by_get,
    nothing_is_set_behind_the_methods,
    a_read_is_never_behind,
    dependencies_are_shown_by_name,
    secrets_stay_inside,
    a_node_is_shown_as_it_is,
    a_reason_comes_with_its_parts,
    a_fence_device_keeps_its_secrets,
    a_type_nobody_knows_shows_no_values,
    the_past_is_shown_without_what_ran_and_without_secrets,
  };

  return bus_check_run ("bus-objects", tests, G_N_ELEMENTS (tests), 30);
}
