/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-fence-agents.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-protection.h"
#include "cs-safety.h"

/* A management controller loses power together with its node, and then cannot confirm that the node is off. */

/* All devices of a level must succeed, so one controller is enough to stop it. */
static gboolean
has_controller (CsModel *model, GVariant *levels, gsize level)
{
  g_autofree const char **ids = NULL;

  g_variant_get_child (levels, level, "^a&s", &ids);
  for (guint i = 0; ids[i] != NULL; i++)
    {
      CsFenceDevice *device = cs_model_get_fence_device (model, ids[i]);

      if (device != NULL
          && cluster_fence_agent_needs_node_power (
            cs_properties_get_string (&device->properties, CS_FENCE_DEVICE_AGENT)))
        return TRUE;
    }
  return FALSE;
}

/* Devices that have failed are a problem of their own. */
static gboolean
relies_on_controller (CsModel *model, CsNode *node)
{
  GVariant *levels = cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    if (!has_controller (model, levels, i))
      return FALSE;
  return cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST) && cs_protection_has_devices (model, node)
         && !cs_protection_is_trusted (model, node);
}

void
cs_find_controller_problems (CsProblemSet *set)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);
  g_autoptr (GString) names = g_string_new (NULL);
  CsProblem *problem = NULL;

  if (nodes->len < 2 || cs_safety_covers_cluster (set->engine->model)) /* safe groups do not wait for fencing */
    return;
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (!relies_on_controller (set->engine->model, node))
        continue;
      if (problem == NULL)
        problem = cs_problem_set_add_for_cluster (set, CS_PROBLEM_FENCING_NEEDS_POWER);
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", cs_node_get_name (node));
      g_ptr_array_add (problem->related, g_strdup (node->path));
    }
  if (problem == NULL)
    return;
  cs_problem_describe (
    problem,
    _ ("A management controller loses power together with its node. The groups are then blocked until "
       "you confirm that the node is powered off. Add a switched PDU as a second fence level, or use "
       "hardware watchdogs with a witness or a third node."),
    _ ("Fencing cannot handle a power failure of %s"), names->str);
  cs_problem_offer (problem, CS_REMEDY_ADD_FENCING);
  if (cs_find_needs_witness (set))
    cs_problem_offer (problem, CS_REMEDY_ADD_WITNESS);
}
