/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-fence-agents.h"
#include "cs-fence-targets.h"

/* Whether a fence device, as it is configured, powers off the node that it is asked to fence. */

/**
 * cs_fence_targets_has:
 * @device: a fence device
 * @node: a node
 *
 * Returns: whether a fence level of @node contains @device
 */
gboolean
cs_fence_targets_has (CsFenceDevice *device, CsNode *node)
{
  GVariant *levels = cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr (GVariant) level = g_variant_get_child_value (levels, i);
      g_autofree const char **ids = g_variant_get_strv (level, NULL);

      if (g_strv_contains (ids, device->id))
        return TRUE;
    }
  return FALSE;
}

static gboolean
has_key (GVariant *plugs, const char *key)
{
  return plugs != NULL && g_variant_lookup (plugs, key, "&s", NULL);
}

/* Returns the keys of @plugs that name no node and are not in @before (nullable), or NULL if there are none. */
static char *
list_unknown_keys (GPtrArray *nodes, GVariant *plugs, GVariant *before)
{
  g_autoptr (GString) keys = g_string_new (NULL);
  GVariantIter iter;
  const char *key;

  g_variant_iter_init (&iter, plugs);
  while (g_variant_iter_next (&iter, "{&s&s}", &key, NULL))
    {
      gboolean is_known = has_key (before, key);

      for (guint i = 0; i < nodes->len && !is_known; i++)
        is_known = g_str_equal (cs_node_get_name (nodes->pdata[i]), key);
      if (!is_known)
        g_string_append_printf (keys, "%s“%s”", keys->len > 0 ? ", " : "", key);
    }
  return keys->len > 0 ? g_strdup (keys->str) : NULL;
}

static const char *
get_agent (CsFenceDevice *device)
{
  return cs_properties_get_string (&device->properties, CS_FENCE_DEVICE_AGENT);
}

ClusterFenceProof
cs_fence_targets_get_proof (CsFenceDevice *device)
{
  return cluster_fence_agent_get_proof (get_agent (device));
}

/* Cached, because every node is compared with every other one. */
static const char *const *
get_targets (CsFenceDevice *device, CsNode *node)
{
  const char *plug = cs_fence_device_get_plug (device, cs_node_get_name (node));
  g_autoptr (GHashTable) parameters = NULL;
  GHashTableIter iter;
  gpointer name, value;

  if (!g_hash_table_contains (device->targets, plug))
    {
      parameters = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
      g_hash_table_iter_init (&iter, device->private_properties);
      while (g_hash_table_iter_next (&iter, &name, &value))
        g_hash_table_insert (parameters, name, cs_fence_device_to_parameter (value));
      g_hash_table_insert (device->targets, g_strdup (plug),
                           cluster_fence_agent_list_targets (get_agent (device), parameters, plug));
    }
  return g_hash_table_lookup (device->targets, plug);
}

/* Returns a device that switches one of @targets in order to fence @node, or NULL. */
static CsFenceDevice *
find_device_with_target (CsModel *model, CsNode *node, const char *const *targets)
{
  GVariant *levels = cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autofree const char **ids = NULL;

      g_variant_get_child (levels, i, "^a&s", &ids);
      for (guint j = 0; ids[j] != NULL; j++)
        {
          CsFenceDevice *device = cs_model_get_fence_device (model, ids[j]);

          for (guint k = 0; device != NULL && targets[k] != NULL; k++)
            if (g_strv_contains (get_targets (device, node), targets[k]))
              return device;
        }
    }
  return NULL;
}

static char *
find_shared_target (CsModel *model, CsFenceDevice *device, CsNode *node)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  const char *const *targets = get_targets (device, node);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *other = nodes->pdata[i];
      CsFenceDevice *rival = other != node ? find_device_with_target (model, other, targets) : NULL;

      if (rival != NULL)
        return g_strdup_printf (_ ("node “%s” has the same plug or management controller in device “%s”"),
                                cs_node_get_name (other), cs_fence_device_get_name (rival));
    }
  return NULL;
}

static const char *
find_voiding_parameter (CsFenceDevice *device)
{
  const char *found = NULL;
  GHashTableIter iter;
  gpointer name, value;

  g_hash_table_iter_init (&iter, device->private_properties);
  while (found == NULL && g_hash_table_iter_next (&iter, &name, &value))
    {
      g_autofree char *text = cs_fence_device_to_parameter (value);

      if (text != NULL && cluster_fence_parameter_voids_proof (get_agent (device), name, text)
          && !cluster_fence_parameter_is_withheld (get_agent (device), name))
        found = name;
    }
  return found;
}

/* Returns the key of @device in the property Sbd of @node. It changes with the disks and the plug. */
char *
cs_fence_targets_make_sbd_key (CsFenceDevice *device, CsNode *node)
{
  g_autofree char *targets = g_strjoinv ("\n", (char **) get_targets (device, node));

  return g_compute_checksum_for_string (G_CHECKSUM_SHA256, targets, -1);
}

static char *
find_sbd_fault (CsFenceDevice *device, CsNode *node)
{
  g_autofree char *key = cs_fence_targets_make_sbd_key (device, node);
  g_autoptr (GVariant) faults = NULL;
  const char *boot_id, *fault;

  g_variant_get (cs_properties_get (&node->properties, CS_NODE_SBD), "(&s@a{ss})", &boot_id, &faults);
  if (!g_str_equal (boot_id, cs_properties_get_string (&node->properties, CS_NODE_BOOT_ID))
      || !g_variant_lookup (faults, key, "&s", &fault))
    return g_strdup (_ ("the node has not confirmed that it runs sbd with a watchdog"));
  return *fault != '\0' ? g_strdup (fault) : NULL;
}

static char *
find_weak_sbd (CsModel *model, CsFenceDevice *device, CsNode *node)
{
  g_autoptr (GVariant) faults = g_variant_get_child_value (cs_properties_get (&node->properties, CS_NODE_SBD), 1);

  if (cs_fence_targets_get_proof (device) != CLUSTER_FENCE_PROOF_SBD || !has_key (faults, CS_SBD_WEAK)
      || cs_properties_get_boolean (cs_model_get_cluster (model), CS_CLUSTER_ALLOW_WEAK_WATCHDOG))
    return NULL;
  return g_strdup (
    _ ("sbd has a software or virtual watchdog, which does not reset a hung or paused node; to accept that, "
       "run: cluster cluster set AllowWeakWatchdog=yes"));
}

/**
 * cs_fence_targets_find_hazard:
 * @model: the model
 * @device: a fence device
 * @node: a node
 *
 * A device with a hazard is never asked to fence @node.
 *
 * Returns: (transfer full) (nullable): why @device could power off another node, or report success while @node runs
 */
char *
cs_fence_targets_find_hazard (CsModel *model, CsFenceDevice *device, CsNode *node)
{
  const char *parameter = find_voiding_parameter (device);
  char *hazard;

  if (!cluster_fence_agent_cuts_power (get_agent (device)))
    return g_strdup_printf (_ ("%s does not power off a machine"), get_agent (device));
  if (parameter != NULL)
    return g_strdup_printf (_ ("with “%s”, %s can report success while the node is running"), parameter,
                            get_agent (device));
  hazard = find_shared_target (model, device, node);
  if (hazard == NULL && cs_fence_targets_get_proof (device) == CLUSTER_FENCE_PROOF_SBD)
    return find_sbd_fault (device, node);
  return hazard;
}

/**
 * cs_fence_targets_find_fault:
 * @model: the model
 * @device: a fence device
 * @node: a node that has @device in a fence level
 *
 * Does not look at the result of the last test.
 *
 * Returns: (transfer full) (nullable): why @device cannot be relied on to power off @node
 */
char *
cs_fence_targets_find_fault (CsModel *model, CsFenceDevice *device, CsNode *node)
{
  GVariant *plugs = cs_properties_get (&device->properties, CS_FENCE_DEVICE_PLUGS);
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  g_autofree char *unknown = NULL;
  char *hazard;

  if (cs_fence_targets_get_proof (device) == CLUSTER_FENCE_PROOF_DUMMY)
    return g_strdup_printf (_ ("%s does not power off a machine"), get_agent (device));
  if (!has_key (plugs, cs_node_get_name (node)))
    unknown = list_unknown_keys (nodes, plugs, NULL);
  if (unknown != NULL)
    return g_strdup_printf (_ ("Plugs has no entry for the node, but has entries that match no node name: %s"),
                            unknown);
  hazard = cs_fence_targets_find_hazard (model, device, node);
  return hazard != NULL ? hazard : find_weak_sbd (model, device, node);
}

static gboolean
check_plugs (CsModel *model, GVariant *plugs, GVariant *before, GError **error)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  g_autofree char *unknown = list_unknown_keys (nodes, plugs, before);
  g_autoptr (GString) missing = g_string_new (NULL);

  for (guint i = 0; i < nodes->len; i++)
    {
      const char *name = cs_node_get_name (nodes->pdata[i]), *plug;

      if (!g_variant_lookup (plugs, name, "&s", &plug))
        g_string_append_printf (missing, "%s“%s”", missing->len > 0 ? ", " : "", name);
      else if (*plug == '\0')
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("The plug of node “%s” is empty. Give it a value, or remove the entry from Plugs"), name);
          return FALSE;
        }
    }
  if (unknown == NULL || missing->len == 0)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
    _ (
      "Plugs has entries that match no node name (%s) and no entry for %s, so fencing could miss the node. Use the names that “cluster node list” shows"),
    unknown, missing->str);
  return FALSE;
}

/**
 * cs_fence_targets_check_plugs:
 * @model: the model
 * @device_id: a fence device, which need not exist yet; the keys that it already has are accepted
 * @values: `a{sv}`, new common properties of the device
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * An entry for a node that has not joined yet is accepted only if every node has an entry. Otherwise it is probably a
 * misspelled name.
 *
 * Returns: whether Plugs, if it is among @values, can be set
 */
gboolean
cs_fence_targets_check_plugs (CsModel *model, const char *device_id, GVariant *values, GError **error)
{
  g_autoptr (GVariant) plugs = g_variant_lookup_value (values, "Plugs", G_VARIANT_TYPE ("a{ss}"));
  CsFenceDevice *device = cs_model_get_fence_device (model, device_id);

  return plugs == NULL
         || check_plugs (model, plugs,
                         device != NULL ? cs_properties_get (&device->properties, CS_FENCE_DEVICE_PLUGS) : NULL, error);
}

/* Returns the nodes that @device has failed to fence and has not fenced since. The latest comes first. */
GPtrArray *
cs_fence_targets_list_unfenced (CsModel *model, CsFenceDevice *device)
{
  g_autofree const char **ids = NULL;
  GPtrArray *nodes = g_ptr_array_new ();

  g_variant_lookup (cs_properties_get (&device->properties, CS_FENCE_DEVICE_LAST_TEST), "unfenced", "^a&s", &ids);
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    {
      CsNode *node = cs_model_get_node (model, ids[i]);

      if (node != NULL && cs_fence_targets_has (device, node))
        g_ptr_array_add (nodes, node);
    }
  return nodes;
}

/* No status query can disprove that a device has reported success without stopping the right machine. */
gboolean
cs_fence_targets_is_discredited (CsModel *model, CsFenceDevice *device)
{
  g_autoptr (GPtrArray) unfenced = cs_fence_targets_list_unfenced (model, device);

  return unfenced->len > 0
         && g_variant_lookup (cs_properties_get (&device->properties, CS_FENCE_DEVICE_LAST_TEST), "false-success", "b",
                              NULL);
}
