/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-bus.h"
#include "cluster-backup-client.h"
#include "cluster-volume-record.h"

#define TIMEOUT_MS 600000

static GVariant *
call (BackupTask *task,
      const char *path,
      const char *interface,
      const char *method,
      GVariant *arguments,
      GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (arguments), reply = NULL;

  if (task->bus == NULL)
    task->bus = g_bus_get_sync (G_BUS_TYPE_SYSTEM, NULL, error);
  if (task->bus != NULL)
    reply = g_dbus_connection_call_sync (task->bus, "org.cluster.Service", path, interface, method, owned, NULL,
                                         G_DBUS_CALL_FLAGS_NO_AUTO_START, TIMEOUT_MS, NULL, error);
  if (reply == NULL && error != NULL)
    g_dbus_error_strip_remote_error (*error);
  return reply != NULL ? g_variant_get_child_value (reply, g_variant_n_children (reply) - 1) : NULL;
}

/* Returns a table of all objects, as lists by their interface. */
static GVariant *
sort_objects (GVariant *managed)
{
  static const char *const kinds[] = { "Cluster", "Node", "Group", "Resource", "ResourceType" };
  g_auto (GVariantDict) sorted = G_VARIANT_DICT_INIT (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autofree char *interface = g_strconcat ("org.cluster.", kinds[i], NULL);
      GVariantBuilder objects = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
      GVariant *interfaces;
      GVariantIter iter;
      const char *path;

      for (g_variant_iter_init (&iter, managed); g_variant_iter_loop (&iter, "{&o@a{sa{sv}}}", &path, &interfaces);)
        {
          g_autoptr (GVariant) properties = g_variant_lookup_value (interfaces, interface, NULL);
          g_auto (GVariantDict) object = G_VARIANT_DICT_INIT (properties);

          g_variant_dict_insert (&object, "path", "o", path);
          if (properties != NULL)
            g_variant_builder_add_value (&objects, g_variant_dict_end (&object));
        }
      g_variant_dict_insert_value (&sorted, kinds[i], g_variant_builder_end (&objects));
    }
  return g_variant_dict_end (&sorted);
}

gboolean
backup_bus_load (BackupTask *task, GError **error)
{
  g_autoptr (GVariant) managed =
    call (task, "/org/cluster", "org.freedesktop.DBus.ObjectManager", "GetManagedObjects", g_variant_new ("()"), error);

  if (managed == NULL)
    return FALSE;
  task->objects = backup_task_hold (task, sort_objects (managed));
  return (backup_bus_get_cluster (task) != NULL && backup_bus_get_local_node (task) != NULL)
         || backup_fail (error, CLUSTER_ERROR_NOT_READY, "%s", _ ("This node has not joined the cluster yet"));
}

GVariant **
backup_bus_list (BackupTask *task, const char *interface)
{
  return backup_task_list_entries (task, task->objects, interface);
}

const char *
backup_bus_get_path (GVariant *object, const char *key)
{
  const char *path = "/";

  g_variant_lookup (object, key, "&o", &path);
  return path;
}

GVariant *
backup_bus_find (BackupTask *task, const char *interface, const char *key, const char *value)
{
  BACKUP_EACH_ENTRY (object, task, task->objects, interface)
  if (g_str_equal (g_str_equal (key, "path") ? backup_bus_get_path (*object, key) : cluster_lookup_text (*object, key),
                   value))
    return *object;
  return NULL;
}

GVariant *
backup_bus_get_cluster (BackupTask *task)
{
  return *backup_bus_list (task, "Cluster");
}

GVariant *
backup_bus_get_local_node (BackupTask *task)
{
  return backup_bus_find (task, "Node", "path", backup_bus_get_path (backup_bus_get_cluster (task), "LocalNode"));
}

GVariant **
backup_bus_list_resources (BackupTask *task, GVariant *group)
{
  GPtrArray *resources = g_ptr_array_new ();

  BACKUP_EACH_ENTRY (resource, task, task->objects, "Resource")
  if (g_str_equal (backup_bus_get_path (*resource, "Group"), backup_bus_get_path (group, "path")))
    g_ptr_array_add (resources, *resource);
  g_ptr_array_add (resources, NULL);
  return backup_task_keep (task, g_ptr_array_free (resources, FALSE));
}

GVariant *
backup_bus_get_group (BackupTask *task, gboolean is_here, GError **error)
{
  GVariant *group;
  const char *state;

  if (!backup_bus_load (task, error))
    return NULL;
  group = backup_bus_find (task, "Group", "Name", task->group);
  state = group != NULL ? cluster_lookup_text (group, "State") : "";
  if (group == NULL)
    backup_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("There is no group “%s”"), task->group);
  else if (is_here && cluster_lookup_flag (group, "Clone")
           && *backup_task_list_texts (task, group, "Primaries") == NULL)
    backup_fail (error, CLUSTER_ERROR_INVALID_STATE,
                 _ ("Group “%s” has no primary, so no node has the one copy of its data"), task->group);
  else if (is_here
           && (g_str_equal (state, "offline")
               || !g_str_equal (backup_bus_get_path (group, "OwnerNode"),
                                backup_bus_get_path (backup_bus_get_cluster (task), "LocalNode"))))
    backup_fail (error, CLUSTER_ERROR_INVALID_STATE, _ ("Group “%s” is not online on node “%s”"), task->group,
                 cluster_lookup_text (backup_bus_get_local_node (task), "Name"));
  else
    return group;
  return NULL;
}

static gpointer
look_up (gpointer task, const char *path, GVariant **type)
{
  GVariant *resource = backup_bus_find (task, "Resource", "path", path);

  *type = resource != NULL ? g_variant_lookup_value (resource, "Type", NULL) : NULL;
  return resource;
}

GVariant *
backup_bus_find_backup (BackupTask *task, GVariant *group)
{
  return cluster_backup_find_resource (g_variant_lookup_value (group, "Resources", NULL), look_up, task);
}

GVariant *
backup_bus_find_volume (BackupTask *task, GVariant *group)
{
  for (GVariant **resource = backup_bus_list_resources (task, group); *resource != NULL; resource++)
    {
      GVariant *type = backup_bus_find (task, "ResourceType", "Name", cluster_lookup_text (*resource, "Type"));

      if (type != NULL && cluster_volume_is_type (backup_task_get_map (task, type, "Properties", "aa{sv}")))
        return *resource;
    }
  return NULL;
}

/* Gives the options among the floating @arguments the reason of the job, which names the user. */
static GVariant *
add_reason (BackupTask *task, GVariant *arguments)
{
  const char *reason = cluster_lookup_text (task->input, "reason");
  gsize count = g_variant_n_children (backup_task_hold (task, arguments));
  g_autofree GVariant **values = g_new (GVariant *, count);

  for (gsize i = 0; i < count; i++)
    values[i] = backup_task_hold (task, g_variant_get_child_value (arguments, i));
  values[count - 1] = backup_task_merge (
    task, values[count - 1], g_variant_new_parsed ("{'reason': <%s>}", *reason != '\0' ? reason : "cluster backup"));
  return g_variant_new_tuple (values, count);
}

GVariant *
backup_bus_call (BackupTask *task,
                 const char *path,
                 const char *interface,
                 const char *method,
                 GVariant *arguments,
                 GError **error)
{
  /* The service refuses a reason for a method that changes nothing. */
  if (!g_regex_match_simple ("^(Compare|Control|Export|Get.*|List.*)$", method, 0, 0))
    arguments = add_reason (task, arguments);
  return backup_task_hold (
    task, call (task, path, backup_task_format (task, "org.cluster.%s", interface), method, arguments, error));
}

gboolean
backup_bus_change (BackupTask *task, GVariant *object, const char *method, GVariant *argument, GError **error)
{
  GVariant *values[] = { argument, g_variant_new ("a{sv}", NULL) };

  return backup_bus_call (task, backup_bus_get_path (object, "path"),
                          g_variant_lookup (object, "Group", "&o", NULL) ? "Resource" : "Group", method,
                          argument != NULL ? g_variant_new_tuple (values, 2) : g_variant_new_tuple (values + 1, 1),
                          error)
         != NULL;
}

GVariant *
backup_bus_control (BackupTask *task,
                    const char *type,
                    GVariant *node,
                    const char *verb,
                    GVariant *input,
                    GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (input);
  GVariant *object = backup_bus_find (task, "ResourceType", "Name", type), *output = NULL, *problem = NULL;

  node = node != NULL ? node : backup_bus_get_local_node (task);
  if (object == NULL)
    backup_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("This cluster has no resource type “%s”"), type);
  else
    output = backup_bus_call (task, backup_bus_get_path (object, "path"), "ResourceType", "Control",
                              g_variant_new_parsed ("(%s, %@a{sv}, {'node': <%o>, 'timeout-ms': <%u>})", verb, owned,
                                                    backup_bus_get_path (node, "path"), TIMEOUT_MS),
                              error);
  if (output != NULL)
    problem = *backup_task_list_entries (task, output, "problems");
  if (problem == NULL)
    return output;
  backup_fail (error, CLUSTER_ERROR_INVALID_STATE, "%s: %s",
               *cluster_lookup_text (problem, "property") != '\0' ? cluster_lookup_text (problem, "property")
                                                                  : cluster_lookup_text (node, "Name"),
               cluster_lookup_text (problem, "message"));
  return NULL;
}
