/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-names.h"
#include "cs-node-references.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"

/* A warning names at most this many groups. */
#define NAMES_MAX 10

static void
set_checked (CsEngine *self,
             CsTransaction *change,
             CsObjectKind kind,
             const char *id,
             const char *property,
             GVariant *value)
{
  cs_ownership_require_same (self, change, kind, id, property);
  cs_engine_set (change, kind, id, property, value);
}

/* @successor: (nullable): takes the place of @node in the list */
static GVariant *
rewrite_list (const char *const *list, const char *node, const char *successor)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; list[i] != NULL; i++)
    if (!g_str_equal (list[i], node))
      g_ptr_array_add (ids, (char *) list[i]);
    else if (successor != NULL)
      g_ptr_array_add (ids, (char *) successor);
  return g_variant_new_strv ((const char *const *) ids->pdata, ids->len);
}

/* The failures of a machine that is gone count against no other machine. */
static void
forget_failovers (CsEngine *self, CsTransaction *change, CsGroup *group, const char *node)
{
  GVariant *failovers = cs_properties_get (&group->properties, CS_GROUP_FAILOVERS);
  g_autoptr (GPtrArray) kept = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (gsize i = 0; i < g_variant_n_children (failovers); i++)
    {
      g_autoptr (GVariant) failover = g_variant_get_child_value (failovers, i);
      const char *from;

      g_variant_get_child (failover, 1, "&s", &from);
      if (!g_str_equal (from, node))
        g_ptr_array_add (kept, g_steal_pointer (&failover));
    }
  if (kept->len < g_variant_n_children (failovers))
    set_checked (self, change, CS_OBJECT_GROUP, group->id, "Failovers",
                 g_variant_new_array (g_variant_type_element (g_variant_get_type (failovers)),
                                      (GVariant **) kept->pdata, kept->len));
}

static void
rewrite_group (CsEngine *self, CsTransaction *change, CsGroup *group, const char *node, const char *successor)
{
  static const guint single[] = { CS_GROUP_DRAINED_FROM, CS_GROUP_LAST_OWNER, CS_GROUP_CHOSEN_OWNER };
  g_autofree const char **preferred = cs_properties_get_strv (&group->properties, CS_GROUP_PREFERRED_OWNERS);

  if (g_strv_contains (preferred, node))
    set_checked (self, change, CS_OBJECT_GROUP, group->id, "PreferredOwners",
                 rewrite_list (preferred, node, successor));
  for (gsize i = 0; i < G_N_ELEMENTS (single); i++)
    {
      if (!g_str_equal (cs_properties_get_string (&group->properties, single[i]), node))
        continue;
      if (successor != NULL)
        set_checked (self, change, CS_OBJECT_GROUP, group->id, cs_group_specs[single[i]].name,
                     g_variant_new_string (successor));
      else
        cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, cs_group_specs[single[i]].name);
    }
  forget_failovers (self, change, group, node);
  for (guint i = 0; cs_group_is_clone (group) && i < group->primaries->len; i++)
    for (gsize j = 0; j < G_N_ELEMENTS (single); j++)
      if (g_str_equal (cs_properties_get_string (&((CsGroup *) group->primaries->pdata[i])->properties, single[j]),
                       node))
        cs_ownership_drop (self, change, CS_OBJECT_GROUP, ((CsGroup *) group->primaries->pdata[i])->id,
                           cs_group_specs[single[j]].name);
  if (cs_group_is_clone (group))
    {
      g_autofree char *key = cs_engine_key (CS_OBJECT_GROUP, cs_clone_get_instance (group, node)->id, NULL);

      cs_transaction_delete_tree (change, key);
    }
}

static void
rewrite_owners (CsEngine *self, CsTransaction *change, const char *node, const char *successor)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < groups->len; i++)
    rewrite_group (self, change, groups->pdata[i], node, successor);
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      g_autofree const char **possible = cs_properties_get_strv (&resource->properties, CS_RESOURCE_POSSIBLE_OWNERS);

      if (g_strv_contains (possible, node))
        set_checked (self, change, CS_OBJECT_RESOURCE, resource->id, "PossibleOwners",
                     rewrite_list (possible, node, successor));
    }
}

/* A later node of the same name must not inherit the plug of this machine. */
static void
remove_plugs (CsEngine *self, CsTransaction *change, const char *node_name)
{
  g_autoptr (GPtrArray) devices = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);

  for (guint i = 0; i < devices->len; i++)
    {
      CsFenceDevice *device = devices->pdata[i];
      GVariant *plugs = cs_properties_get (&device->properties, CS_FENCE_DEVICE_PLUGS);
      const char *name, *plug;
      GVariantBuilder kept;
      GVariantIter iter;

      if (!g_variant_lookup (plugs, node_name, "&s", &plug))
        continue;
      g_variant_builder_init (&kept, G_VARIANT_TYPE ("a{ss}"));
      g_variant_iter_init (&iter, plugs);
      while (g_variant_iter_next (&iter, "{&s&s}", &name, &plug))
        if (!g_str_equal (name, node_name))
          g_variant_builder_add (&kept, "{ss}", name, plug);
      set_checked (self, change, CS_OBJECT_FENCE_DEVICE, device->id, "Plugs", g_variant_builder_end (&kept));
    }
}

static void
copy_private (CsTransaction *change, CsObjectKind kind, const char *id, GHashTable *properties)
{
  GHashTableIter iter;
  gpointer name, value;

  g_hash_table_iter_init (&iter, properties);
  while (g_hash_table_iter_next (&iter, &name, &value))
    {
      g_autofree char *property = g_strconcat ("private/", name, NULL);

      cs_engine_set (change, kind, id, property, value);
    }
}

static void
copy_property (CsEngine *self,
               CsTransaction *change,
               CsObjectKind kind,
               const char *from,
               const char *to,
               const char *property)
{
  g_autofree char *key = cs_engine_key (kind, from, property);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  cs_ownership_require_same (self, change, kind, from, property);
  if (value != NULL)
    cs_engine_set (change, kind, to, property, value);
}

/* The ID of an interface is that of its node followed by that of its network. */
static void
rewrite_interfaces (CsEngine *self, CsTransaction *change, CsNode *node, const char *successor)
{
  g_autoptr (GPtrArray) interfaces = cs_model_list_interfaces (self->model, node->id, NULL);

  for (guint i = 0; i < interfaces->len; i++)
    {
      CsNetworkInterface *interface = interfaces->pdata[i];
      g_autofree char *key = cs_engine_key (CS_OBJECT_NETWORK_INTERFACE, interface->id, NULL);
      g_autofree char *id = successor != NULL ? g_strconcat (successor, interface->network, NULL) : NULL;
      const char *name = cs_properties_get_string (&interface->properties, CS_NETWORK_INTERFACE_NAME);

      if (interface->revision == 0)
        continue;
      if (id != NULL && *name != '\0')
        cs_names_take (self, change, CS_OBJECT_NETWORK_INTERFACE, name, id);
      else
        cs_names_release (self, change, CS_OBJECT_NETWORK_INTERFACE, interface->id);
      if (id != NULL)
        {
          copy_property (self, change, CS_OBJECT_NETWORK_INTERFACE, interface->id, id, "Name");
          copy_property (self, change, CS_OBJECT_NETWORK_INTERFACE, interface->id, id, "Description");
          copy_private (change, CS_OBJECT_NETWORK_INTERFACE, id, interface->private_properties);
        }
      cs_transaction_delete_tree (change, key);
    }
}

/* Adds to @change what removes every reference to @node. */
void
cs_node_references_remove (CsEngine *engine, CsTransaction *change, CsNode *node)
{
  rewrite_owners (engine, change, node->id, NULL);
  rewrite_interfaces (engine, change, node, NULL);
  remove_plugs (engine, change, cs_node_get_name (node));
}

/* Adds to @change what gives the node with the ID @successor the name, the settings and the references of @node. Plugs
 * go by name. */
void
cs_node_references_transfer (CsEngine *engine, CsTransaction *change, CsNode *node, const char *successor)
{
  static const guint settings[] = {
    CS_NODE_NAME,         CS_NODE_DESCRIPTION, CS_NODE_VOTES, CS_NODE_CAN_HOST, CS_NODE_FENCE_LEVELS, CS_NODE_PAUSED,
    CS_NODE_PAUSE_REASON, CS_NODE_PAUSE_UNTIL, CS_NODE_DRAIN, CS_NODE_STOPPED,  CS_NODE_ATTRIBUTES,   CS_NODE_CAPACITY,
  };

  for (gsize i = 0; i < G_N_ELEMENTS (settings); i++)
    copy_property (engine, change, CS_OBJECT_NODE, node->id, successor, cs_node_specs[settings[i]].name);
  copy_private (change, CS_OBJECT_NODE, successor, node->private_properties);
  rewrite_owners (engine, change, node->id, successor);
  rewrite_interfaces (engine, change, node, successor);
}

/* By the configuration alone, whatever state the node is in */
static gboolean
may_own (CsNode *node, CsGroup *group)
{
  return cs_group_allows_owner (group, node->id) && cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST);
}

/* Returns: whether the group has at most one possible owner without @evicted; @left: (out) (nullable): that one */
static gboolean
loses_failover (CsGroup *group, GPtrArray *nodes, CsNode *evicted, CsNode **left)
{
  guint count = 0;

  *left = NULL;
  if (group->resources->len == 0 || !may_own (evicted, group))
    return FALSE;
  for (guint i = 0; i < nodes->len && count < 2; i++)
    if (nodes->pdata[i] != evicted && may_own (nodes->pdata[i], group))
      {
        *left = nodes->pdata[i];
        count++;
      }
  return count < 2;
}

/* @left: (nullable): the only node that can still run the groups */
static char *
describe_loss (GPtrArray *groups, CsNode *evicted, CsNode *left)
{
  g_autoptr (GString) names = g_string_new (NULL);
  g_autofree char *quoted = g_shell_quote (cs_node_get_name (evicted));
  const char *argument = strspn (cs_node_get_name (evicted), G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-")
                             == strlen (cs_node_get_name (evicted))
                           ? cs_node_get_name (evicted)
                           : quoted;

  for (guint i = 0; i < MIN (groups->len, NAMES_MAX); i++)
    g_string_append_printf (names, "%s“%s”", i > 0 ? ", " : "", cs_group_get_name (groups->pdata[i]));
  if (groups->len > NAMES_MAX)
    g_string_append (names, ", …");
  if (left == NULL)
    return g_strdup_printf (
      ngettext (
        "no other node can run group %s. To put another machine in its place, run instead: cluster node replace %s",
        "no other node can run groups %s. To put another machine in its place, run instead: cluster node replace %s",
        groups->len),
      names->str, argument);
  return g_strdup_printf (
    ngettext (
      "only “%s” can still run group %s, so it loses its failover. To put another machine in the place of the node, run instead: cluster node replace %s",
      "only “%s” can still run groups %s, so they lose their failover. To put another machine in the place of the node, run instead: cluster node replace %s",
      groups->len),
    cs_node_get_name (left), names->str, argument);
}

/* Returns: (transfer full) (element-type utf8): warnings about the groups that cannot fail over once @node is evicted
 */
GPtrArray *
cs_node_references_warn (CsEngine *engine, CsNode *node)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (engine->model, CS_OBJECT_NODE);
  g_autoptr (GPtrArray) groups = cs_model_list (engine->model, CS_OBJECT_GROUP);
  g_autoptr (GHashTable) losers =
    g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_ptr_array_unref); /* node that is left -> groups */
  GPtrArray *warnings = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < groups->len; i++)
    {
      CsNode *left;

      if (!loses_failover (groups->pdata[i], nodes, node, &left))
        continue;
      if (!g_hash_table_contains (losers, left))
        g_hash_table_insert (losers, left, g_ptr_array_new ());
      g_ptr_array_add (g_hash_table_lookup (losers, left), groups->pdata[i]);
    }
  for (guint i = 0; i <= nodes->len; i++)
    {
      CsNode *left = i > 0 ? nodes->pdata[i - 1] : NULL;

      if (g_hash_table_contains (losers, left))
        g_ptr_array_add (warnings, describe_loss (g_hash_table_lookup (losers, left), node, left));
    }
  return warnings;
}
