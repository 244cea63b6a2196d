/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-probe.h"
#include "cs-calls-submit.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"

void
cs_method_resource_probe (CsEngine *self, CsRequest *request)
{
  CsResource *resource = cs_model_get_resource (self->model, request->object_id);
  const char *name = cs_resource_get_name (resource);
  CsTransaction *change;

  if (g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STRAY_COPY), "ignore"))
    {
      cs_request_return_new_error (
        request, CLUSTER_ERROR_INVALID_STATE,
        _ ("Probes are turned off for “%s”. To turn them on, run: cluster resource set %s OnStrayCopy=stop"), name,
        CS_WORD (name));
      return;
    }
  if (resource->type != NULL && resource->type->is_available && !resource->type->can_probe)
    {
      cs_request_return_new_error (
        request, CLUSTER_ERROR_UNSUPPORTED,
        _ ("The module of type “%s” on this node does not support probes, so “%s” cannot be probed"),
        resource->type->name, name);
      return;
    }
  change = cs_engine_new_change (self, request);
  cs_calls_note_operator (self, change, request, CS_PROBE_REQUESTED, _ ("Probe requested"));
  cs_calls_submit (self, request, change, "probe", NULL, NULL);
}

/* An operator's word replaces the answer of a node, until the next trigger. */
void
cs_calls_waive_probe (CsEngine *self, CsRequest *request, const char *node_path)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_RESOURCE, request->object_id, "Waived"), *message = NULL;
  GVariant *before = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
  CsNode *node = cs_calls_find_node (self, request, node_path);
  CsTransaction *change;
  GVariantDict waived;

  if (node == NULL)
    return;
  g_variant_dict_init (&waived,
                       before != NULL && g_variant_is_of_type (before, G_VARIANT_TYPE_VARDICT) ? before : NULL);
  g_variant_dict_insert (&waived, node->id, "t", cs_model_get_revision (self->model));
  message = g_strdup_printf (_ ("An operator confirmed that the resource is not running on node “%s”"),
                             cs_node_get_name (node));
  change = cs_engine_new_change (self, request);
  cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, request->object_id, "Waived");
  cs_transaction_set (change, key, g_variant_dict_end (&waived));
  cs_calls_note_operator (self, change, request, "offline-confirmed", message);
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}
