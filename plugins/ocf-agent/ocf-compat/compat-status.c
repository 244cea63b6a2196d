/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "compat-service.h"
#include "compat-status.h"

/* Reads single objects, because the list of all objects is large in a large cluster. */

#define NOTIFY_PREFIX "OCF_RESKEY_CRM_meta_notify_"
#define NODES_PATH "/org/cluster/node"

static void
node_free (gpointer data)
{
  CompatNode *node = data;

  g_free (node->path);
  g_free (node->name);
  g_free (node->state);
  g_free (node);
}

void
compat_status_free (CompatStatus *self)
{
  g_ptr_array_unref (self->nodes);
  g_array_unref (self->instances);
  g_free (self);
}

static int
compare_ids (gconstpointer a, gconstpointer b)
{
  const CompatNode *first = *(CompatNode *const *) a, *second = *(CompatNode *const *) b;

  return (first->id > second->id) - (first->id < second->id);
}

static char *
dup_text (GVariant *properties, const char *name)
{
  g_autoptr (GVariant) value = g_variant_lookup_value (properties, name, NULL);

  return value != NULL ? g_variant_dup_string (value, NULL) : g_strdup ("");
}

static gboolean
read_node (CompatStatus *self, const char *id, GError **error)
{
  g_autofree char *path = g_strconcat (NODES_PATH "/", id, NULL);
  g_autoptr (GVariant) properties = compat_service_get_all (path, "org.cluster.Node", error);
  CompatNode *node;

  if (properties == NULL)
    return FALSE;
  node = g_new0 (CompatNode, 1);
  node->id = g_ascii_strtoull (id, NULL, 10);
  node->path = g_steal_pointer (&path);
  node->name = dup_text (properties, "Name");
  node->state = dup_text (properties, "State");
  node->is_member = !g_str_equal (node->state, "down") && !g_str_equal (node->state, "unclean");
  g_ptr_array_add (self->nodes, node);
  return TRUE;
}

static gboolean
read_nodes (CompatStatus *self, GError **error)
{
  g_autoptr (GVariant) quorum = compat_service_get_all (COMPAT_CLUSTER_PATH, "org.cluster.Quorum", error), reply = NULL;
  g_autoptr (GDBusNodeInfo) folder = NULL;
  const char *xml;

  if (quorum == NULL)
    return FALSE;
  g_variant_lookup (quorum, "Quorate", "b", &self->has_quorum);
  reply =
    compat_service_call (NODES_PATH, "org.freedesktop.DBus.Introspectable", "Introspect", g_variant_new ("()"), error);
  if (reply == NULL)
    return FALSE;
  g_variant_get (reply, "(&s)", &xml);
  folder = g_dbus_node_info_new_for_xml (xml, error);
  for (guint i = 0; folder != NULL && folder->nodes[i] != NULL; i++)
    if (!read_node (self, folder->nodes[i]->path, error))
      return FALSE;
  g_ptr_array_sort (self->nodes, compare_ids);
  return folder != NULL;
}

/* A primary counts from the end of its promotion to the end of its demotion. */
static void
add_instance (CompatStatus *self, GVariant *values, const char *node_key, const char *state_key)
{
  g_autofree char *path = dup_text (values, node_key), *state = dup_text (values, state_key);
  g_autofree char *role = dup_text (values, "role");
  CompatInstance instance = { NULL, *role != '\0' ? "Unpromoted" : "Started", g_str_equal (state, "failed") };

  if (g_str_equal (role, "primary") || g_str_equal (role, "demoting"))
    instance.role = "Promoted";
  for (guint i = 0; i < self->nodes->len; i++)
    if (g_str_equal (((CompatNode *) self->nodes->pdata[i])->path, path))
      instance.node = self->nodes->pdata[i];
  if (instance.node != NULL
      && (instance.has_failed || g_str_equal (state, "online") || g_str_equal (state, "offline-pending")))
    g_array_append_val (self->instances, instance);
}

/* Whether the notification list @name of the agent's action has @node. */
static gboolean
is_listed (const char *name, const CompatNode *node)
{
  g_autofree char *variable = g_strconcat (NOTIFY_PREFIX, name, "_uname", NULL);
  const char *list = g_getenv (variable);
  g_auto (GStrv) nodes = g_strsplit (list != NULL ? list : "", " ", -1);

  return g_strv_contains ((const char *const *) nodes, node->name);
}

static gboolean
is_primary_in_transition (const CompatNode *node)
{
  const char *operation = g_getenv (NOTIFY_PREFIX "operation");

  if (g_strcmp0 (g_getenv (NOTIFY_PREFIX "type"), "post") == 0 && operation != NULL && is_listed (operation, node))
    return g_str_equal (operation, "promote");
  return is_listed ("master", node);
}

/* The state of another node's instance can arrive later than the notification about it, so during an action the roles
 * come from the action's own lists. */
static void
follow_transition (CompatStatus *self)
{
  for (guint i = 0; i < self->nodes->len; i++)
    {
      CompatInstance primary = { self->nodes->pdata[i], "Promoted", FALSE };
      gboolean is_missing = primary.node->is_member && is_primary_in_transition (primary.node);

      for (guint j = 0; j < self->instances->len; j++)
        {
          CompatInstance *instance = &g_array_index (self->instances, CompatInstance, j);

          if (instance->node != primary.node)
            continue;
          if (is_missing || g_str_equal (instance->role, "Promoted"))
            instance->role = is_missing ? "Promoted" : "Unpromoted";
          is_missing = FALSE;
        }
      if (is_missing)
        g_array_append_val (self->instances, primary);
    }
}

static gboolean
read_resource (CompatStatus *self, const char *name, GError **error)
{
  g_autofree char *path = compat_service_find ("resource", name, error);
  g_autoptr (GVariant) properties = path != NULL ? compat_service_get_all (path, "org.cluster.Resource", error) : NULL;
  g_autoptr (GVariant) states = NULL;

  if (properties == NULL)
    return FALSE;
  states = g_variant_lookup_value (properties, "InstanceStates", G_VARIANT_TYPE ("aa{sv}"));
  if (states == NULL || g_variant_n_children (states) == 0)
    add_instance (self, properties, "OwnerNode", "State");
  for (gsize i = 0; states != NULL && i < g_variant_n_children (states); i++)
    {
      g_autoptr (GVariant) values = g_variant_get_child_value (states, i);

      add_instance (self, values, "node", "state");
    }
  return TRUE;
}

/* @resource: (nullable): the name that an agent uses for a resource. Returns: (transfer full) (nullable) */
CompatStatus *
compat_status_read (const char *resource, GError **error)
{
  g_autoptr (CompatStatus) self = g_new0 (CompatStatus, 1);

  self->nodes = g_ptr_array_new_with_free_func (node_free);
  self->instances = g_array_new (FALSE, FALSE, sizeof (CompatInstance));
  if (!read_nodes (self, error)
      || (resource != NULL && !read_resource (self, compat_get_resource_name (resource), error)))
    return NULL;
  if (resource != NULL && g_strcmp0 (resource, g_getenv ("OCF_RESOURCE_INSTANCE")) == 0
      && g_getenv (NOTIFY_PREFIX "master_uname") != NULL
      && g_strcmp0 (g_getenv ("OCF_RESKEY_CRM_meta_name"), "monitor") != 0)
    follow_transition (self);
  return g_steal_pointer (&self);
}
