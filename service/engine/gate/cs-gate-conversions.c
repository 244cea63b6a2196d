/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-object-keys.h"

/* Returns the definition file of the resource @object if it uses the agent VirtualDomain, or NULL. */
static char *
dup_agent_file (CsGate *gate, const char *object)
{
  g_autoptr(GVariant) values = cs_overlay_get_private (gate->after, object);
  g_autoptr(GVariant) parameters = g_variant_lookup_value (values, "Parameters", G_VARIANT_TYPE ("a{ss}"));
  const char *agent = "";
  char *file = NULL;

  g_variant_lookup (values, "Agent", "&s", &agent);
  if (parameters != NULL && g_str_has_suffix (agent, "heartbeat:VirtualDomain"))
    g_variant_lookup (parameters, "config", "s", &file);
  return file;
}

/* Refuses an undo that brings a converted VirtualDomain resource back next to its successor. Stopping either would
 * shut the guest down. */
gboolean
cs_gate_check_conversion (CsGate *gate, const CsKey *parts)
{
  g_autofree char *object = cs_engine_key (CS_OBJECT_RESOURCE, parts->id, NULL), *file = dup_agent_file (gate, object);
  const char *group_id = cs_overlay_get_string (gate->after, object, "Group");
  CsGroup *group = file != NULL && group_id != NULL ? cs_model_get_group (gate->engine->model, group_id) : NULL;

  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *other = group->resources->pdata[i];
      g_autofree char *other_object = cs_engine_key (CS_OBJECT_RESOURCE, other->id, NULL);
      g_autoptr(GVariant) values = cs_overlay_get_private (gate->after, other_object);
      const char *other_file;

      if (g_variant_lookup (values, "ConfigFile", "&s", &other_file) && g_str_equal (file, other_file))
        {
          g_set_error (
            &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
            _("“%s” controls this guest now. To return to the agent VirtualDomain, first take it offline and delete it"),
              cs_resource_get_name (other));
          return FALSE;
        }
    }
  return TRUE;
}
