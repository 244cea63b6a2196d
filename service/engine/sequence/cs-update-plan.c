/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-group-steps.h"
#include "cs-node-steps.h"
#include "cs-readiness.h"
#include "cs-update-plan.h"

/* The steps of an update, and the order of its nodes. Groups return before the next node is drained, so each moves
 * twice in any order, and no guest migrates from an updated hypervisor to an old one. */

#define MOVE_TIMEOUT_MS (15 * 60 * 1000)
/* The node enforces the timeout of the command, and needs time to report it. */
#define REPORT_MS (2 * 60 * 1000)

static gboolean
is_available (CsEngine *self, CsNode *node)
{
  return cs_node_is_admitted (node) && !cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED)
         && (!cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED) || cs_step_owns_pause (self, node));
}

/* The node of a failed update comes first. Then a bad update hits the least used node, and replicas before primaries.
 */
static guint64
rank (CsEngine *self, CsNode *node)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  guint64 load = 1;

  if (!is_available (self, node))
    return G_MAXUINT64;
  if (cs_step_owns_pause (self, node))
    return 0;
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (g_str_equal (cs_group_get_owner (group), node->id) && cs_group_is_desired (group))
        load += group->part == CS_PART_PRIMARY ? groups->len : 1;
    }
  return load;
}

static int
compare_nodes (gconstpointer a, gconstpointer b, gpointer engine)
{
  guint64 first = rank (engine, *(CsNode *const *) a), second = rank (engine, *(CsNode *const *) b);

  return (first > second) - (first < second);
}

/* Refuses an update that would stop halfway. */
static gboolean
check_nodes (CsEngine *self, const GPtrArray *nodes, gboolean allows_downtime, GError **error)
{
  if (!is_available (self, nodes->pdata[0]))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                           _ ("No node can be updated, because all are paused, stopped or down"));
      return FALSE;
    }
  for (guint i = 0; i < nodes->len && is_available (self, nodes->pdata[i]); i++)
    {
      g_auto (GStrv) obstacles = cs_readiness_list_obstacles (self, nodes->pdata[i], allows_downtime);

      if (obstacles[0] != NULL)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _ ("Node “%s” cannot be updated: %s"),
                       cs_node_get_name (nodes->pdata[i]), obstacles[0]);
          return FALSE;
        }
      if (cs_step_owns_pause (self, nodes->pdata[i]))
        break; /* the others cannot be ready before this one is back */
    }
  return TRUE;
}

/* Names the nodes that the groups of @node keep away from. */
static void
describe_drain (CsEngine *self, CsStep *drain, CsNode *node)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < groups->len; i++)
    for (guint j = 0; j < placement->nodes->len; j++)
      {
        CsGroup *group = groups->pdata[i];
        CsNode *other = placement->nodes->pdata[j];
        g_autofree char *why = NULL;

        if (other != node && !cs_parts[group->part].is_pinned && g_str_equal (cs_group_get_owner (group), node->id))
          why = cs_step_find_obstacle (placement, group, other);
        if (why == NULL)
          continue;
        g_string_append (text, text->len > 0 ? "; " : "");
        g_string_append_printf (text, _ ("“%s” cannot move to node “%s”: %s"), cs_group_get_name (group),
                                cs_node_get_name (other), why);
      }
  g_free (drain->message);
  drain->message = g_string_free (text, FALSE);
}

static void
add_node (CsEngine *self, CsSequence *sequence, CsNode *node, const CsUpdateOptions *options)
{
  guint recovery_ms = MAX (options->reboot_timeout_ms, CS_UPDATE_READY_MS);
  CsStep *ready;

  if (is_available (self, node) && *options->command == '\0')
    cs_sequence_add (sequence, "download", node, NULL, options->command_timeout_ms + REPORT_MS);
  ready = cs_sequence_add (sequence, "ready", node, NULL, CS_UPDATE_READY_MS);
  if (!is_available (self, node))
    {
      ready->state = CS_STEP_SKIPPED;
      g_free (ready->message);
      ready->message = g_strdup_printf (_ ("Node “%s” is not updated, because its state is %s"),
                                        cs_node_get_name (node), cs_node_get_state (node));
      return;
    }
  if (cs_step_owns_pause (self, node))
    g_variant_dict_insert (ready->data, "was-paused", "b", TRUE);
  describe_drain (self, cs_sequence_add (sequence, "drain", node, NULL, MOVE_TIMEOUT_MS), node);
  cs_sequence_add (sequence, "check", node, NULL, MOVE_TIMEOUT_MS);
  cs_sequence_add (sequence, "command", node, NULL, options->command_timeout_ms + REPORT_MS);
  if (!g_str_equal (options->reboot, "never"))
    cs_sequence_add (sequence, "reboot", node, NULL, options->reboot_timeout_ms);
  cs_sequence_add (sequence, "rejoin", node, NULL, CS_UPDATE_READY_MS);
  cs_sequence_add (sequence, "resume", node, NULL, CS_UPDATE_READY_MS);
  cs_sequence_add (sequence, "health", node, NULL, recovery_ms);
  cs_sequence_add (sequence, "return", node, NULL, MOVE_TIMEOUT_MS);
  cs_sequence_add (sequence, "check", node, NULL, MOVE_TIMEOUT_MS);
}

/* Groups that an unfinished update has moved keep the homes that they had then. */
static void
note_homes (CsEngine *self, CsSequence *sequence)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  g_autoptr (CsSequence) last = cs_sequence_read (cs_model_get_tree (self->model), CS_SEQUENCE_UPDATE_KEY);

  for (guint i = 0; i < groups->len; i++)
    if (((CsGroup *) groups->pdata[i])->part != CS_PART_INSTANCE)
      cs_step_note_home (self, sequence, groups->pdata[i],
                         last != NULL && cs_sequence_is_stopping (last) ? last : NULL);
}

/* Returns an update that has not started, or NULL if a node is not ready. */
CsSequence *
cs_update_plan (CsEngine *self, const CsUpdateOptions *options, GError **error)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_auto (GStrv) risks = cs_readiness_list_risks (self);
  CsSequence *sequence;

  g_ptr_array_sort_with_data (nodes, compare_nodes, self);
  if (!check_nodes (self, nodes, options->allows_downtime, error))
    return NULL;
  sequence = cs_sequence_new (CS_SEQUENCE_UPDATE);
  cs_update_write_options (options, sequence->data);
  if (risks[0] != NULL)
    g_variant_dict_insert (sequence->data, "notes", "^as", risks);
  note_homes (self, sequence);
  for (guint i = 0; i < nodes->len; i++)
    add_node (self, sequence, nodes->pdata[i], options);
  cs_sequence_add (sequence, "return", NULL, NULL, MOVE_TIMEOUT_MS);
  cs_sequence_add (sequence, "health", NULL, NULL, CS_UPDATE_READY_MS);
  return sequence;
}
