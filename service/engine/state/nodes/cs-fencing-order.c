/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-fence-parameters.h"
#include "cs-fence-targets.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-presence.h"

/* What is to be asked of fence devices, complete, so that whoever carries it out needs nothing else. */

#define BASE_MS 30000     /* for what is not the agents' time */
#define DEVICE_MS 400000  /* more than cluster-fence gives an agent beyond the device's own delays and timeouts */

static CsFenceDevice *
find_device (CsEngine   *self,
             const char *id)
{
  return cs_model_get_fence_device (self->model, id);
}

static GVariant *
get_levels (CsNode *node)
{
  return cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS);
}

/* Returns why a device of @level must not be asked to fence @node, or NULL. */
static char *
find_hazard (CsEngine *self,
             CsNode   *node,
             GVariant *level)
{
  g_autofree const char **ids = g_variant_get_strv (level, NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      CsFenceDevice *device = find_device (self, ids[i]);
      g_autofree char *hazard = device != NULL ? cs_fence_targets_find_hazard (self->model, device, node) : NULL;

      if (hazard == NULL && device != NULL && cs_fence_targets_get_proof (device) == CLUSTER_FENCE_PROOF_SBD && cs_fencing_get_return (self, node->id) != 0)
        hazard = g_strdup (_("Corosync was stopped on the node, which also stops sbd"));
      if (hazard != NULL)
        return g_strdup_printf (_("fence device “%s” cannot be used: %s"), cs_fence_device_get_name (device), hazard);
    }
  return NULL;
}

/* A device that is gone or hazardous makes its level useless: all of a level must succeed. */
static gboolean
is_whole (CsEngine *self,
          CsNode   *node,
          GVariant *level)
{
  g_autofree const char **ids = g_variant_get_strv (level, NULL);
  g_autofree char *hazard = find_hazard (self, node, level);

  for (guint i = 0; ids[i] != NULL; i++)
    if (find_device (self, ids[i]) == NULL)
      return FALSE;
  return ids[0] != NULL && hazard == NULL;
}

/* Returns why @node cannot be fenced although it has fence devices, or NULL. */
char *
cs_fencing_describe_hazard (CsEngine *self,
                            CsNode   *node)
{
  g_autoptr(GVariant) first = g_variant_n_children (get_levels (node)) > 0 ? g_variant_get_child_value (get_levels (node), 0) : NULL;

  return first == NULL || cs_fencing_has_levels (self, node) ? NULL : find_hazard (self, node, first);
}

gboolean
cs_fencing_has_levels (CsEngine *self,
                       CsNode   *node)
{
  GVariant *levels = get_levels (node);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);

      if (is_whole (self, node, level))
        return TRUE;
    }
  return FALSE;
}

static GVariant *
make_parameters (CsFenceDevice *device)
{
  g_autoptr(GList) names = g_list_sort (g_hash_table_get_keys (device->private_properties), (GCompareFunc) g_strcmp0);
  GVariantBuilder parameters;

  g_variant_builder_init (&parameters, G_VARIANT_TYPE ("a{ss}"));
  for (GList *l = names; l != NULL; l = l->next)
    {
      g_autofree char *text = cs_fence_device_to_parameter (g_hash_table_lookup (device->private_properties, l->data));

      if (text != NULL)
        g_variant_builder_add (&parameters, "{ss}", l->data, text);
    }
  return g_variant_builder_end (&parameters);
}

static GVariant *
make_device (CsFenceDevice *device,
             CsNode        *target)
{
  const char *plug = target != NULL ? cs_fence_device_get_plug (device, cs_node_get_name (target)) : "";

  return g_variant_new ("(ssssu@a{ss})", cs_fence_device_get_name (device), cs_properties_get_string (&device->properties, CS_FENCE_DEVICE_AGENT), plug,
                        cs_properties_get_string (&device->properties, CS_FENCE_DEVICE_ACTION), cs_properties_get_uint (&device->properties, CS_FENCE_DEVICE_DELAY),
                        make_parameters (device));
}

/* (transfer floating): all levels of a node that can be used */
GVariant *
cs_fencing_make_levels (CsEngine *self,
                        CsNode   *target)
{
  GVariant *levels = get_levels (target);
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE (CS_FENCE_LEVELS_TYPE));
  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);
      g_autofree const char **ids = g_variant_get_strv (level, NULL);

      if (!is_whole (self, target, level))
        continue;
      g_variant_builder_open (&builder, G_VARIANT_TYPE (&CS_FENCE_LEVELS_TYPE[1]));
      for (guint j = 0; ids[j] != NULL; j++)
        g_variant_builder_add_value (&builder, make_device (find_device (self, ids[j]), target));
      g_variant_builder_close (&builder);
    }
  return g_variant_builder_end (&builder);
}

/* (transfer floating): that device alone; @target: (nullable) */
GVariant *
cs_fencing_make_level_of (CsFenceDevice *device,
                          CsNode        *target)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE (CS_FENCE_LEVELS_TYPE));
  g_variant_builder_open (&builder, G_VARIANT_TYPE (&CS_FENCE_LEVELS_TYPE[1]));
  g_variant_builder_add_value (&builder, make_device (device, target));
  g_variant_builder_close (&builder);
  return g_variant_builder_end (&builder);
}

/* The longest time that the devices of @levels wait before they act; @with_timeouts adds all that their agents may take afterwards. */
static guint
sum_waits_ms (GVariant *levels,
              gboolean  with_timeouts)
{
  guint64 sum_ms = 0;

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);

      for (gsize j = 0; j < g_variant_n_children (level); j++)
        {
          g_autoptr(GVariant) parameters = NULL;
          const char *delay = NULL;
          guint delay_ms;

          g_variant_get_child (level, j, "(&s&s&s&su@a{ss})", NULL, NULL, NULL, NULL, &delay_ms, &parameters);
          g_variant_lookup (parameters, "delay", "&s", &delay);
          sum_ms += delay_ms + (with_timeouts ? DEVICE_MS + cs_fence_parameters_get_wait_s (parameters) * 1000 : cs_fence_parameter_get_wait_s ("delay", delay) * 1000);
        }
    }
  return (guint) MIN (sum_ms, G_MAXINT / 8);
}

/* How long the fence devices of @target are configured to wait before they act. */
guint
cs_fencing_get_device_delay_ms (CsEngine *self,
                                CsNode   *target)
{
  g_autoptr(GVariant) levels = g_variant_ref_sink (cs_fencing_make_levels (self, target));

  return sum_waits_ms (levels, FALSE);
}

/* How long @device is configured to wait before it acts. */
guint
cs_fencing_get_own_delay_ms (CsFenceDevice *device)
{
  g_autoptr(GVariant) levels = g_variant_ref_sink (cs_fencing_make_level_of (device, NULL));

  return sum_waits_ms (levels, FALSE);
}

/* The order with @id is no longer needed. Its executor, which must be this node, then calls no further device. */
void
cs_fencing_withdraw_order (CsEngine   *self,
                           const char *id)
{
  cs_action_add (self, CS_ACTION_FENCE, g_variant_new_parsed ("{'withdrawn': <%s>}", id));
}

/* (transfer floating): `a{ss}`, the name and the plug of each node that the only device of @levels fences */
static GVariant *
make_plugs (CsEngine *self,
            GVariant *levels)
{
  g_autoptr(GVariant) level = g_variant_get_child_value (levels, 0), entry = g_variant_get_child_value (level, 0);
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autofree char *id = NULL;
  CsFenceDevice *device;
  GVariantBuilder plugs;
  const char *name;

  g_variant_get_child (entry, 0, "&s", &name);
  id = cs_model_find (self->model, CS_OBJECT_FENCE_DEVICE, name);
  device = id != NULL ? find_device (self, id) : NULL;
  g_variant_builder_init (&plugs, G_VARIANT_TYPE ("a{ss}"));
  for (guint i = 0; i < nodes->len && device != NULL; i++)
    if (cs_fence_targets_has (device, nodes->pdata[i]))
      g_variant_builder_add (&plugs, "{ss}", cs_node_get_name (nodes->pdata[i]), cs_fence_device_get_plug (device, cs_node_get_name (nodes->pdata[i])));
  return g_variant_builder_end (&plugs);
}

/* (transfer floating): `as`, the names of the nodes that are up and are not being fenced */
static GVariant *
make_running (CsEngine *self)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  GVariantBuilder names;

  g_variant_builder_init (&names, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autoptr(CsFencingIntent) intent = cs_fencing_find_intent (self, node->id);

      if (node->is_up && intent == NULL)
        g_variant_builder_add (&names, "s", cs_node_get_name (node));
    }
  return g_variant_builder_end (&names);
}

/* Returns: the longest time, in ms, that it can take. @target: (nullable); @levels: floating */
guint
cs_fencing_give_order (CsEngine   *self,
                       const char *id,
                       const char *verb,
                       const char *executor,
                       CsNode     *target,
                       GVariant   *levels)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (levels);
  GVariantDict order;

  g_variant_dict_init (&order, NULL);
  g_variant_dict_insert (&order, "id", "s", id);
  g_variant_dict_insert (&order, "verb", "s", verb);
  g_variant_dict_insert (&order, "executor", "s", executor);
  g_variant_dict_insert (&order, "target", "s", target != NULL ? cs_node_get_name (target) : "");
  g_variant_dict_insert_value (&order, "levels", owned);
  if (g_str_equal (verb, "monitor"))
    g_variant_dict_insert_value (&order, "plugs", make_plugs (self, owned));
  if (!g_str_equal (verb, "fence"))
    g_variant_dict_insert_value (&order, "running", make_running (self));
  cs_action_add (self, CS_ACTION_FENCE, g_variant_dict_end (&order));
  return BASE_MS + sum_waits_ms (owned, TRUE);
}

/* Returns: (nullable): the node that runs the agents against @target: this one first, and after failed @tries the others in turn */
const char *
cs_fencing_choose_executor (CsEngine   *self,
                            const char *target,
                            guint       tries)
{
  GPtrArray *members = self->presence->membership->members;
  const char *here = cs_model_get_local_node_id (self->model);
  g_autoptr(GPtrArray) able = g_ptr_array_new ();

  for (guint i = 0; i < members->len; i++)
    {
      CsMember *member = members->pdata[i];

      if (g_str_equal (member->node, target))
        continue;
      g_ptr_array_insert (able, g_str_equal (member->node, here) ? 0 : -1, member->node);
    }
  return able->len > 0 ? able->pdata[tries % able->len] : NULL;
}
