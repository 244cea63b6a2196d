/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-interface-info.h"
#include "fake-model.h"

static const GDBusInterfaceInfo *
find_info (const char *interface)
{
  const GDBusInterfaceInfo *infos[] = {
    &org_cluster_cluster_interface, &org_cluster_quorum_interface, &org_cluster_database_interface, &org_cluster_node_interface,
    &org_cluster_group_interface, &org_cluster_resource_interface, &org_cluster_resource_type_interface, &org_cluster_job_interface,
    &org_cluster_network_interface, &org_cluster_network_interface_interface, &org_cluster_fence_device_interface, &org_cluster_alert_interface, &org_cluster_setup_interface,
  };

  for (guint i = 0; i < G_N_ELEMENTS (infos); i++)
    if (g_str_equal (infos[i]->name, interface))
      return infos[i];
  g_error ("the fake has no %s", interface);
}

static GVariant *
new_zero (const char *signature)
{
  static const struct { const char *signature; const char *text; } zeros[] = {
    { "s", "''" }, { "o", "'/'" }, { "b", "false" }, { "u", "0" }, { "t", "0" }, { "d", "0.0" }, { "(ii)", "(-1, -1)" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (zeros); i++)
    if (g_str_equal (zeros[i].signature, signature))
      return g_variant_parse (G_VARIANT_TYPE (signature), zeros[i].text, NULL, NULL, NULL);
  return g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE (signature + 1), NULL, 0));
}

/* @values: a{sv} of what differs from zero */
static GVariant *
complete (const char *interface,
          GVariant   *values)
{
  const GDBusInterfaceInfo *info = find_info (interface);
  GVariantDict dict;

  g_variant_dict_init (&dict, values);
  for (guint i = 0; info->properties[i] != NULL; i++)
    {
      g_autoptr(GVariant) zero = new_zero (info->properties[i]->signature);

      /* Until a test sets Problems, clients derive them from the states, as for a past state. */
      if (!g_variant_dict_contains (&dict, info->properties[i]->name) && !g_str_equal (info->properties[i]->name, "Problems"))
        g_variant_dict_insert_value (&dict, info->properties[i]->name, zero);
    }
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

FakeModel *
fake_model_new (GDBusConnection *connection)
{
  FakeModel *self = g_new0 (FakeModel, 1);

  self->connection = connection;
  self->objects = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_hash_table_unref);
  return self;
}

void
fake_model_free (FakeModel *self)
{
  g_hash_table_unref (self->objects);
  g_free (self);
}

/* @values: text of an a{sv}, with printf places */
void
fake_model_add (FakeModel  *self,
                const char *path,
                const char *interface,
                const char *values,
                ...)
{
  GHashTable *interfaces = g_hash_table_lookup (self->objects, path);
  g_autoptr(GVariant) parsed = NULL;
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, values);
  text = g_strdup_vprintf (values, arguments);
  va_end (arguments);
  parsed = g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, NULL);
  g_assert_nonnull (parsed);
  if (interfaces == NULL)
    {
      interfaces = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
      g_hash_table_insert (self->objects, g_strdup (path), interfaces);
    }
  g_hash_table_insert (interfaces, g_strdup (interface), complete (interface, parsed));
}

void
fake_model_add_default (FakeModel *self)
{
  fake_model_add (self, "/org/cluster/Cluster", "org.cluster.Cluster",
                  "{'Name': <'demo'>, 'Id': <'7d0c'>, 'LocalNode': <objectpath '/org/cluster/node/1'>, 'Revision': <uint64 7>}");
  fake_model_add (self, "/org/cluster/Cluster", "org.cluster.Quorum", "{'Quorate': <true>, 'Votes': <uint32 2>}");
  fake_model_add (self, "/org/cluster/Database", "org.cluster.Database", "{'Revision': <uint64 7>}");
  fake_model_add (self, "/org/cluster/node/1", "org.cluster.Node", "{'Id': <'1'>, 'Name': <'a'>, 'State': <'up'>}");
  fake_model_add (self, "/org/cluster/node/2", "org.cluster.Node", "{'Id': <'2'>, 'Name': <'b'>, 'State': <'up'>}");
  fake_model_add (self, "/org/cluster/resource_type/generic_2dapplication", "org.cluster.ResourceType",
                  "{'Name': <'generic-application'>, 'DisplayName': <'Generic Application'>}");
  fake_model_add (self, "/org/cluster/group/00000000000000a1", "org.cluster.Group",
                  "{'Id': <'00000000000000a1'>, 'Name': <'web'>, 'State': <'offline'>, 'OwnerNode': <objectpath '/org/cluster/node/1'>,"
                  " 'Resources': <[objectpath '/org/cluster/resource/00000000000000b1']>, 'FailoverPeriodMs': <uint64 21600000>,"
                  " 'Revision': <uint64 5>, 'NewerThanTheLibrary': <'yes'>}");
  fake_model_add (self, "/org/cluster/resource/00000000000000b1", "org.cluster.Resource",
                  "{'Id': <'00000000000000b1'>, 'Name': <'site'>, 'State': <'offline'>,"
                  " 'Group': <objectpath '/org/cluster/group/00000000000000a1'>, 'OwnerNode': <objectpath '/org/cluster/node/1'>,"
                  " 'Type': <'generic-application'>}");
}

/* Resources of the group. */
void
fake_model_add_many (FakeModel *self,
                     guint      n)
{
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/resource/%016x", 0x10000 + i);

      fake_model_add (self, path, "org.cluster.Resource",
                      "{'Id': <'%s'>, 'Name': <'resource %u of many'>, 'State': <'online'>, 'Reason': <'asked for by the administrator'>,"
                      " 'Group': <objectpath '/org/cluster/group/00000000000000a1'>,"
                      " 'PrivateProperties': <{'CommandLine': <'/usr/bin/sleep 1000'>, 'User': <'www-data'>}>}", strrchr (path, '/') + 1, i);
    }
}

static GVariant *
build_interfaces (GHashTable *interfaces)
{
  GVariantBuilder builder;
  GHashTableIter iter;
  gpointer name, values;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{sa{sv}}"));
  g_hash_table_iter_init (&iter, interfaces);
  while (g_hash_table_iter_next (&iter, &name, &values))
    g_variant_builder_add (&builder, "{s@a{sv}}", name, values);
  return g_variant_builder_end (&builder);
}

void
fake_model_signal (FakeModel  *self,
                   const char *path,
                   const char *interface,
                   const char *name,
                   GVariant   *parameters)
{
  g_dbus_connection_emit_signal (self->connection, NULL, path, interface, name, parameters, NULL);
}

/* Tells that an object is there. */
void
fake_model_announce (FakeModel  *self,
                     const char *path)
{
  fake_model_signal (self, "/org/cluster", "org.freedesktop.DBus.ObjectManager", "InterfacesAdded",
                     g_variant_new ("(o@a{sa{sv}})", path, build_interfaces (g_hash_table_lookup (self->objects, path))));
}

gboolean
fake_model_remove (FakeModel  *self,
                   const char *path)
{
  GHashTable *interfaces = g_hash_table_lookup (self->objects, path);
  g_autofree char **names = NULL;

  if (interfaces == NULL)
    return FALSE;
  names = (char **) g_hash_table_get_keys_as_array (interfaces, NULL);
  fake_model_signal (self, "/org/cluster", "org.freedesktop.DBus.ObjectManager", "InterfacesRemoved", g_variant_new ("(o^as)", path, names));
  g_hash_table_remove (self->objects, path);
  return TRUE;
}

gboolean
fake_model_set (FakeModel  *self,
                const char *path,
                const char *interface,
                GVariant   *changes)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (changes);
  GHashTable *interfaces = g_hash_table_lookup (self->objects, path);
  GVariantDict dict;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (interfaces == NULL)
    return FALSE;
  g_variant_dict_init (&dict, g_hash_table_lookup (interfaces, interface));
  g_variant_iter_init (&iter, owned);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    g_variant_dict_insert_value (&dict, name, value);
  g_hash_table_insert (interfaces, g_strdup (interface), g_variant_ref_sink (g_variant_dict_end (&dict)));
  fake_model_signal (self, path, "org.freedesktop.DBus.Properties", "PropertiesChanged",
                     g_variant_new ("(s@a{sv}@as)", interface, owned, g_variant_new_strv (NULL, 0)));
  return TRUE;
}

/* Returns: (transfer none) (nullable): a{sv} */
GVariant *
fake_model_get (FakeModel  *self,
                const char *path,
                const char *interface)
{
  GHashTable *interfaces = g_hash_table_lookup (self->objects, path);

  return interfaces != NULL ? g_hash_table_lookup (interfaces, interface) : NULL;
}

/* Returns: (transfer floating): a{oa{sa{sv}}} */
GVariant *
fake_model_list (FakeModel *self)
{
  GVariantBuilder builder;
  GHashTableIter iter;
  gpointer path, interfaces;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{oa{sa{sv}}}"));
  g_hash_table_iter_init (&iter, self->objects);
  while (g_hash_table_iter_next (&iter, &path, &interfaces))
    g_variant_builder_add (&builder, "{o@a{sa{sv}}}", path, build_interfaces (interfaces));
  return g_variant_builder_end (&builder);
}

/* Returns: (transfer floating): (ay): the same as the bytes of one value */
GVariant *
fake_model_pack (FakeModel *self)
{
  g_autoptr(GVariant) objects = g_variant_ref_sink (fake_model_list (self));
  g_autoptr(GBytes) bytes = g_variant_get_data_as_bytes (objects);

  return g_variant_new ("(@ay)", g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, bytes, TRUE));
}
