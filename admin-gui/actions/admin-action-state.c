/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-action-state.h"
#include "admin-service.h"
#include "admin-standing.h"
#include "admin-cause.h"
#include "admin-clone.h"
#include "admin-health.h"
#include "admin-sequence.h"
#include "admin-volume.h"

/* What the state of an object allows. The service has the last word: these only keep from menus what it would surely refuse. */

static gboolean
has_word (ClusterObject *object,
          const char    *property,
          const char    *words)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, property);
  g_auto(GStrv) wanted = g_strsplit (words, " ", -1);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
         && g_strv_contains ((const char *const *) wanted, g_variant_get_string (value, NULL));
}

static gboolean
is_true (ClusterObject *object,
         const char    *property)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, property);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value);
}

static gboolean
is_held (ClusterObject *group)
{
  g_autoptr(GVariant) hold = cluster_object_get_value (group, "Hold");

  return hold != NULL && g_variant_n_children (hold) > 0;
}

/* Whether there is another node than this one. */
static gboolean
has_others (ClusterObject *object)
{
  ClusterClient *client = cluster_object_get_client (object);

  return client != NULL && g_list_model_get_n_items (cluster_client_get_nodes (client)) > 1;
}

static guint
get_votes (ClusterObject *node)
{
  g_autoptr(GVariant) votes = cluster_object_get_value (node, "Votes");

  return votes != NULL ? g_variant_get_uint32 (votes) : 0;
}

gboolean
admin_action_can_online (ClusterObject *object)
{
  return !has_word (object, "State", "online online-pending");
}

gboolean
admin_action_can_offline (ClusterObject *object)
{
  return !has_word (object, "State", "offline offline-pending") || is_true (object, "PersistentState");
}

gboolean
admin_action_can_fail (ClusterObject *object)
{
  return has_word (object, "State", "online");
}

gboolean
admin_action_can_move (ClusterObject *object)
{
  return has_others (object) && (!is_true (object, "Clone") || admin_clone_is_promotable (object));
}

gboolean
admin_action_can_promote (ClusterObject *group)
{
  return has_others (group) && admin_clone_is_promotable (group);
}

gboolean
admin_action_can_hold (ClusterObject *object)
{
  return !is_held (object);
}

gboolean
admin_action_can_release (ClusterObject *object)
{
  return is_held (object);
}

gboolean
admin_action_can_maintain (ClusterObject *object)
{
  return !is_true (object, "Maintenance");
}

gboolean
admin_action_can_end_maintenance (ClusterObject *object)
{
  return is_true (object, "Maintenance");
}

gboolean
admin_action_can_forget (ClusterObject *object)
{
  g_autoptr(GVariant) failures = cluster_object_get_value (object, "Failures");
  guint count = 0;

  if (failures != NULL)
    g_variant_lookup (failures, "count", "u", &count);
  return count > 0 || has_word (object, "State", "failed");
}

gboolean
admin_action_can_pause (ClusterObject *object)
{
  return has_word (object, "State", "up");
}

gboolean
admin_action_can_drain (ClusterObject *object)
{
  return has_word (object, "State", "up paused") && !has_word (object, "Drain", "draining drained") && has_others (object);
}

gboolean
admin_action_can_resume (ClusterObject *object)
{
  return has_word (object, "State", "paused");
}

gboolean
admin_action_can_stop (ClusterObject *object)
{
  return has_word (object, "State", "up paused") && has_others (object);
}

gboolean
admin_action_can_start (ClusterObject *object)
{
  return has_word (object, "State", "stopped");
}

/* The survivor of two nodes has no quorum, so it cannot record the other as unclean. */
gboolean
admin_action_can_confirm_down (ClusterObject *object)
{
  ClusterClient *client = cluster_object_get_client (object);

  if (client == NULL || !has_word (object, "State", "down"))
    return has_word (object, "State", "unclean");
  return admin_health_offers (object, "confirm-down")
         || (g_list_model_get_n_items (cluster_client_get_nodes (client)) == 2 && admin_action_can_force_quorum (object));
}

gboolean
admin_action_can_confirm_offline (ClusterObject *object)
{
  return admin_cause_cannot_stop (object);
}

gboolean
admin_action_can_fence (ClusterObject *object)
{
  g_autoptr(GVariant) levels = cluster_object_get_value (object, "FenceLevels");

  return !has_word (object, "State", "down") && levels != NULL && g_variant_n_children (levels) > 0 && has_others (object);
}

gboolean
admin_action_can_vote (ClusterObject *object)
{
  return get_votes (object) == 0;
}

gboolean
admin_action_can_lose_vote (ClusterObject *object)
{
  return get_votes (object) == 1 && has_others (object);
}

gboolean
admin_action_can_have_weight (ClusterObject *object)
{
  return has_others (object);
}

static ClusterObject *
get_quorum (ClusterObject *cluster)
{
  ClusterClient *client = cluster_object_get_client (cluster);

  return client != NULL ? CLUSTER_OBJECT (cluster_client_get_quorum (client)) : NULL;
}

/* One node alone has nobody to outvote. */
gboolean
admin_action_can_have_witness (ClusterObject *cluster)
{
  return has_others (cluster);
}

gboolean
admin_action_can_lose_witness (ClusterObject *cluster)
{
  ClusterObject *quorum = get_quorum (cluster);
  g_autoptr(GVariant) witness = quorum != NULL ? cluster_object_get_value (quorum, "Witness") : NULL;
  const char *kind = "none";

  if (witness != NULL)
    g_variant_lookup (witness, "kind", "&s", &kind);
  return !g_str_equal (kind, "none");
}

gboolean
admin_action_can_force_quorum (ClusterObject *cluster)
{
  ClusterObject *quorum = get_quorum (cluster);

  return quorum != NULL && !is_true (quorum, "Quorate") && has_others (cluster)
         && !admin_standing_has (cluster_object_get_client (cluster), ADMIN_STANDING_MINORITY);
}

gboolean
admin_action_can_evict (ClusterObject *object)
{
  return has_others (object);
}

/* Whether a list that the object has is not empty. */
static gboolean
has_some (ClusterObject *object,
          const char    *property)
{
  g_autoptr(GVariant) list = cluster_object_get_value (object, property);

  return list != NULL && g_variant_n_children (list) > 0;
}

gboolean
admin_action_can_change_group (ClusterObject *resource)
{
  ClusterClient *client = cluster_object_get_client (resource);

  return client != NULL && g_list_model_get_n_items (cluster_client_get_groups (client)) > 1;
}

gboolean
admin_action_has_checkpoints (ClusterObject *resource)
{
  return has_some (resource, "Checkpoints");
}

/* Only the node knows whether a service unit, an agent or a vendor's module can reload. */
static gboolean
may_reload (ClusterObject *resource)
{
  g_autoptr(GVariant) values = cluster_object_get_value (resource, "PrivateProperties");
  const char *command = "", *signal = "none", *unit = "";

  if (values != NULL)
    {
      g_variant_lookup (values, "ReloadCommand", "&s", &command);
      g_variant_lookup (values, "ReloadSignal", "&s", &signal);
      g_variant_lookup (values, "ServiceName", "&s", &unit);
    }
  if (has_word (resource, "Type", "generic-application"))
    return *command != '\0' || !g_str_equal (signal, "none");
  if (has_word (resource, "Type", "generic-service"))
    return !g_regex_match_simple ("\\.(path|socket|target|timer)$", unit, 0, 0);
  return !has_word (resource, "Type", "file-share file-system generic-script ip-address network-name physical-disk virtual-machine")
         && admin_volume_find (resource) != resource;
}

/* Whether a reload of its group means @resource. An agent without a known configuration may be a mere disk or address. */
gboolean
admin_action_is_server (ClusterObject *resource)
{
  return may_reload (resource)
         && (has_word (resource, "Type", "generic-application generic-service postgresql-replicated redis-replicated")
             || has_some (resource, "ConfigurationPaths") || has_some (resource, "Checkpoints"));
}

gboolean
admin_action_can_reload (ClusterObject *resource)
{
  g_autoptr(GPtrArray) nodes = admin_service_list_nodes (resource);

  return may_reload (resource) && (has_word (resource, "State", "online") || nodes->len > 0);
}

gboolean
admin_action_can_compare (ClusterObject *resource)
{
  return has_some (resource, "ConfigurationPaths") || has_some (resource, "Packages") || has_some (resource, "Users");
}

gboolean
admin_action_has_providers (ClusterObject *group)
{
  return has_some (group, "DependsOn");
}

gboolean
admin_action_can_choose_fence (ClusterObject *node)
{
  ClusterClient *client = cluster_object_get_client (node);

  return client != NULL && g_list_model_get_n_items (cluster_client_get_fence_devices (client)) > 0;
}

gboolean
admin_action_can_delete (ClusterObject *object)
{
  if (CLUSTER_IS_ALERT (object))
    return TRUE;
  if (CLUSTER_IS_FENCE_DEVICE (object))
    return !has_some (object, "Nodes");
  if (CLUSTER_IS_GROUP (object) || CLUSTER_IS_RESOURCE_TYPE (object))
    return !has_some (object, "Resources");
  return has_word (object, "State", "offline failed unknown");
}

gboolean
admin_action_can_destroy (ClusterObject *object)
{
  return has_some (object, "Resources");
}

static guint
get_level (ClusterObject *object)
{
  g_autoptr(GVariant) level = cluster_object_get_value (object, "ProtocolLevel");

  return level != NULL ? g_variant_get_uint32 (level) : 0;
}

/* Once all nodes understand more than is spoken. */
gboolean
admin_action_can_raise_level (ClusterObject *cluster)
{
  ClusterClient *client = cluster_object_get_client (cluster);
  GListModel *nodes = client != NULL ? cluster_client_get_nodes (client) : NULL;

  for (guint i = 0; nodes != NULL && i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterObject) node = g_list_model_get_item (nodes, i);

      if (get_level (node) <= get_level (cluster))
        return FALSE;
    }
  return nodes != NULL;
}

/* A node that others count on is evicted instead. */
gboolean
admin_action_can_leave (ClusterObject *cluster)
{
  return !has_others (cluster) || admin_action_can_force_quorum (cluster);
}

/* The nodes have a load only if a group has demands. */
gboolean
admin_action_has_load (ClusterClient *client)
{
  GListModel *nodes = cluster_client_get_nodes (client);

  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterObject) node = g_list_model_get_item (nodes, i);
      g_autoptr(GVariant) load = cluster_object_get_value (node, "Load");

      if (load != NULL && g_variant_n_children (load) > 0)
        return TRUE;
    }
  return FALSE;
}

gboolean
admin_action_can_rebalance (ClusterObject *cluster)
{
  return has_others (cluster) && admin_action_has_load (cluster_object_get_client (cluster));
}

/* While another drill or update runs, the service's refusal names it. */
gboolean
admin_action_can_start_sequence (ClusterObject *object)
{
  return admin_sequence_is_supported (cluster_object_get_client (object));
}

gboolean
admin_action_can_drill (ClusterObject *group)
{
  return admin_action_can_start_sequence (group) && admin_action_can_move (group) && !has_word (group, "State", "offline failed");
}

gboolean
admin_action_can_drill_fence (ClusterObject *node)
{
  return admin_action_can_start_sequence (node) && admin_action_can_fence (node) && has_word (node, "State", "up paused");
}
