/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-sequence.h"
#include "cs-calls-submit.h"
#include "cs-calls-values.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-fence-drill.h"
#include "cs-fence-targets.h"
#include "cs-fence-time.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-fencing.h"
#include "cs-method-handlers.h"
#include "cs-names.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-syntax.h"

/* Calls about fence devices, and about cutting nodes off. */

/* Common properties, and among them the parameters of the agent as `PrivateProperties`. */
static gboolean
add_values (CsEngine       *self,
            CsTransaction  *change,
            const char     *id,
            GVariant       *values,
            GError        **error)
{
  g_autoptr(GVariant) parameters = g_variant_lookup_value (values, "PrivateProperties", G_VARIANT_TYPE_VARDICT), common = NULL;
  g_auto(GVariantDict) rest = G_VARIANT_DICT_INIT (values);

  if (parameters != NULL)
    g_variant_dict_remove (&rest, "PrivateProperties");
  common = g_variant_ref_sink (g_variant_dict_end (&rest));
  return cs_calls_add_properties (self, change, CS_OBJECT_FENCE_DEVICE, id, common, error) &&
         (parameters == NULL || cs_calls_add_private (self, change, CS_OBJECT_FENCE_DEVICE, id, NULL, parameters, error));
}

void
cs_method_cluster_create_fence_device (CsEngine  *self,
                                       CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GVariant) values = NULL;
  g_autoptr(GError) error = NULL;
  const char *name, *agent;

  g_variant_get (request->parameters, "(&s&s@a{sv})", &name, &agent, &values);
  if (!cs_calls_check_name (self, CS_OBJECT_FENCE_DEVICE, name, &error) || !cs_syntax_check_agent (agent, &error) ||
      !add_values (self, change, request->new_id, values, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  change->summary = g_strdup_printf (_("Fence device “%s” created"), name);
  cs_engine_set (change, CS_OBJECT_FENCE_DEVICE, request->new_id, "Name", g_variant_new_string (name));
  cs_engine_set (change, CS_OBJECT_FENCE_DEVICE, request->new_id, "Agent", g_variant_new_string (agent));
  cs_calls_submit_new (self, request, g_steal_pointer (&change), CS_OBJECT_FENCE_DEVICE, name);
}

static CsNode *
find_user (CsEngine      *self,
           CsFenceDevice *device)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    if (cs_fence_targets_has (device, nodes->pdata[i]))
      return nodes->pdata[i];
  return NULL;
}

void
cs_method_fence_device_delete (CsEngine  *self,
                               CsRequest *request)
{
  CsFenceDevice *device = cs_model_get_fence_device (self->model, request->object_id);
  g_autofree char *key = cs_engine_key (CS_OBJECT_FENCE_DEVICE, device->id, NULL);
  CsNode *user = find_user (self, device);
  g_autoptr(CsTransaction) change = NULL;

  if (user != NULL)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_EMPTY, _("Fence device “%s” is in the fence levels of "
                                                                       "node “%s”. Set the levels without it first: "
                                                                       "cluster node fence-levels %s DEVICE…"),
                                   cs_fence_device_get_name (device), cs_node_get_name (user),
                                                                     CS_WORD (cs_node_get_name (user)));
      return;
    }
  change = cs_engine_new_change (self, request);
  change->summary = g_strdup_printf (_("Fence device “%s” deleted"), cs_fence_device_get_name (device));
  cs_names_release (self, change, CS_OBJECT_FENCE_DEVICE, device->id);
  cs_transaction_delete_tree (change, key);
  if (cs_fence_time_read (self->model, device->id).revision != 0)
    cs_transaction_delete (change, CS_FORMAT (CS_FENCE_TIME_PREFIX "%s", device->id));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

static void
submit_test (CsEngine      *self,
             CsRequest     *request,
             CsTransaction *change)
{
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

void
cs_method_fence_device_test (CsEngine  *self,
                             CsRequest *request)
{
  CsFenceDevice *device = cs_model_get_fence_device (self->model, request->object_id);
  g_autofree char *hazard = NULL;
  CsNode *node;
  const char *path;

  g_variant_get (request->parameters, "(&o)", &path);
  node = cs_calls_find_node (self, request, path);
  if (node == NULL)
    return;
  if (cs_fence_targets_has (device, node))
    hazard = cs_fence_targets_find_hazard (self->model, device, node);
  if (hazard != NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_FAILED, _("Fence device “%s” does not protect node “%s”: %s"), cs_fence_device_get_name (device), cs_node_get_name (node), hazard);
  else if (request->plan)
    cs_calls_submit (self, request, cs_engine_new_change (self, request), NULL, NULL, NULL);
  else
    cs_fencing_test (self, request, device, node, submit_test);
}

/* (transfer floating) (nullable): names or ids as ids */
static GVariant *
resolve_level (CsEngine    *self,
               GVariant    *level,
               GError     **error)
{
  g_autofree const char **names = g_variant_get_strv (level, NULL);
  g_auto(GVariantBuilder) ids = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *id = cs_model_find (self->model, CS_OBJECT_FENCE_DEVICE, names[i]);

      if (id == NULL)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Fence device “%s” does not exist. List the "
                                                                        "devices with: cluster fence list"), names[i]);
          return NULL;
        }
      g_variant_builder_add (&ids, "s", id);
    }
  if (names[0] != NULL)
    return g_variant_builder_end (&ids);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A fence level needs at least one device"));
  return NULL;
}

void
cs_method_node_set_fence_levels (CsEngine  *self,
                                 CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  g_autoptr(GVariant) levels = g_variant_get_child_value (request->parameters, 0);
  g_auto(GVariantBuilder) resolved = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aas"));
  g_autoptr(GError) error = NULL;
  CsTransaction *change;

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);
      GVariant *ids = resolve_level (self, level, &error);

      if (ids == NULL)
        {
          cs_request_return_error (request, error);
          return;
        }
      g_variant_builder_add_value (&resolved, ids);
    }
  change = cs_engine_new_change (self, request);
  change->summary = g_strdup_printf (_("Fence levels of node “%s” changed"), cs_node_get_name (node));
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "FenceLevels", g_variant_builder_end (&resolved));
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

static gboolean
check_fence (CsEngine  *self,
             CsRequest *request,
             CsNode    *node)
{
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);
  g_autofree char *hazard = cs_fencing_describe_hazard (self, node);

  if (self->presence->membership->members->len < (node->is_up ? 2 : 1))
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Cannot fence node “%s”: no other node is up"), cs_node_get_name (node));
  else if (hazard != NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Cannot fence node “%s”: %s"), cs_node_get_name (node), hazard);
  else if (!cs_fencing_has_levels (self, node))
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE,
                                 _("Node “%s” has no fence device. Create one with “cluster fence create”, then run: "
                                   "cluster node fence-levels %s DEVICE"),
                                 cs_node_get_name (node), CS_WORD (cs_node_get_name (node)));
  else if (g_str_equal (membership, CS_MEMBERSHIP_DOWN) && cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) != 0)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE,
                                 _("Node “%s” owned no groups when it was lost, so the cluster does not fence it. "
                                   "If it is powered off, run: cluster node confirm-down %s"),
                                 cs_node_get_name (node), CS_WORD (cs_node_get_name (node)));
  else if (!g_str_equal (membership, CS_MEMBERSHIP_UP) && !g_str_equal (membership, CS_MEMBERSHIP_LOST))
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Node “%s” is already down and runs no "
                                                                         "resources"), cs_node_get_name (node));
  else
    return TRUE;
  return FALSE;
}

/* An operator wants the node cut off, whatever its state. */
void
cs_method_node_fence (CsEngine  *self,
                      CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  g_autoptr(CsTransaction) change = NULL;

  if (!check_fence (self, request, node))
    return;
  change = cs_engine_new_change (self, request);
  change->summary = g_strdup_printf (_("Fencing of node “%s” requested"), cs_node_get_name (node));
  cs_ownership_require_node (self, change, node);
  cs_fencing_intend (self, change, node, request->author != NULL && *request->author != '\0' ? request->author : "operator");
  cs_calls_note_operator (self, change, request, "fencing-wanted", change->summary);
  cs_calls_submit (self, request, g_steal_pointer (&change), "fence", NULL, NULL);
}

void
cs_method_node_drill_fence (CsEngine  *self,
                            CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  g_autoptr(CsSequence) sequence = NULL;
  g_autoptr(GError) error = NULL;
  gboolean tests_watchdog = FALSE;

  g_variant_lookup (request->options, "watchdog", "b", &tests_watchdog);
  if (!cs_calls_may_start_sequence (self, request) || (!tests_watchdog && !check_fence (self, request, node)))
    return;
  sequence = cs_fence_drill_plan (self, node, tests_watchdog, &error);
  if (sequence == NULL)
    cs_request_return_error (request, error);
  else
    cs_calls_start_sequence (self, request, sequence);
}
