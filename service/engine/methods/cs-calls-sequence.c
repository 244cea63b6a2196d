/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-sequence.h"
#include "cs-calls-submit.h"
#include "cs-commit.h"
#include "cs-drill.h"
#include "cs-engine-state.h"
#include "cs-maintenance.h"
#include "cs-method-handlers.h"
#include "cs-presence.h"
#include "cs-unlogged.h"

/* The whole record is written and sent to clients at every step. */
#define MAX_DRILL_STEPS 500

gboolean
cs_calls_may_start_sequence (CsEngine *self, CsRequest *request)
{
  g_autoptr (CsSequence) active = cs_sequence_read_active (cs_model_get_tree (self->model));

  if (active != NULL && active->kind == CS_SEQUENCE_UPDATE)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE,
                                 _ ("An update is running. To follow it, run: cluster update --status"));
  else if (active != NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE,
                                 _ ("A drill is running. To follow it, run: cluster drill --status"));
  else if (cs_cluster_is_maintained (cs_model_get_cluster (self->model)))
    cs_request_return_new_error (
      request, CLUSTER_ERROR_INVALID_STATE,
      _ ("The cluster is in maintenance mode, so no group can move. To end it, run: cluster maintenance off"));
  else
    return TRUE;
  return FALSE;
}

static gboolean
moves_group (const CsSequence *sequence, CsGroup *group)
{
  for (guint i = 0; i < sequence->steps->len; i++)
    {
      const CsStep *step = sequence->steps->pdata[i];

      if (step->state != CS_STEP_SKIPPED
          && ((g_str_equal (step->action, "move") && g_str_equal (step->group, group->id))
              || (g_str_equal (step->action, "drain") && g_str_equal (step->node, cs_group_get_owner (group)))))
        return TRUE;
    }
  return FALSE;
}

static GVariant *
show_with_warnings (CsEngine *self, const CsSequence *sequence)
{
  g_autoptr (GVariant) plain = g_variant_ref_sink (cs_sequence_show (sequence, self->model));
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  g_auto (GVariantDict) shown = G_VARIANT_DICT_INIT (plain);

  for (guint i = 0; i < groups->len; i++)
    if (((CsGroup *) groups->pdata[i])->part == CS_PART_PRIMARY && moves_group (sequence, groups->pdata[i]))
      cs_unlogged_warn (groups->pdata[i], warnings);
  if (warnings->len > 0)
    g_variant_dict_insert (&shown, "warnings", "^as", warnings->pdata);
  return g_variant_dict_end (&shown);
}

void
cs_calls_start_sequence (CsEngine *self, CsRequest *request, CsSequence *sequence)
{
  gboolean is_update = sequence->kind == CS_SEQUENCE_UPDATE;
  CsTransaction *change;

  g_free (sequence->id);
  sequence->id = g_strdup (request->new_id != NULL ? request->new_id : "");
  g_free (sequence->user);
  sequence->user = g_strdup (request->author != NULL ? request->author : "");
  sequence->started_us = self->now.wall_us;
  g_variant_dict_insert (sequence->data, "revision", "t", cs_model_get_revision (self->model));
  g_variant_dict_insert (sequence->data, "generation", "t", self->presence->membership->generation);
  cs_request_add_result (request, "sequence", show_with_warnings (self, sequence));
  if (request->plan)
    {
      cs_request_return_changed (request, NULL, 0, NULL);
      return;
    }
  change = cs_engine_new_change (self, request);
  cs_sequence_write (sequence, self->model, change);
  cs_calls_note_operator (self, change, request, is_update ? "update-started" : "drill-started",
                          is_update ? _ ("Update started") : _ ("Drill started"));
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

static gboolean
add_group (CsEngine *self, CsSequence *sequence, const char *path, GError **error)
{
  g_autofree char *id = NULL;
  CsObjectKind kind;
  CsGroup *group =
    cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, id) : NULL;

  if (group != NULL && group->part == CS_PART_NONE)
    return cs_drill_add_group (self, sequence, group, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("Group %s does not exist"), path);
  return FALSE;
}

void
cs_method_cluster_drill (CsEngine *self, CsRequest *request)
{
  g_autoptr (CsSequence) sequence = cs_sequence_new (CS_SEQUENCE_DRILL);
  g_autofree const char **paths = NULL;
  g_autoptr (GError) error = NULL;
  gboolean is_cold = FALSE;

  if (!cs_calls_may_start_sequence (self, request))
    return;
  g_variant_lookup (request->options, "cold", "b", &is_cold);
  if (is_cold)
    g_variant_dict_insert (sequence->data, "cold", "b", TRUE);
  g_variant_get (request->parameters, "(^a&o)", &paths);
  for (guint i = 0; paths[i] != NULL && error == NULL && sequence->steps->len <= MAX_DRILL_STEPS; i++)
    add_group (self, sequence, paths[i], &error);
  if (error != NULL)
    cs_request_return_error (request, error);
  else if (sequence->steps->len == 0)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("A drill needs at least one group"));
  else if (sequence->steps->len > MAX_DRILL_STEPS)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                 _ ("The drill would have more than %d steps. Drill fewer groups at a time"),
                                 MAX_DRILL_STEPS);
  else
    cs_calls_start_sequence (self, request, sequence);
}

void
cs_method_cluster_cancel_sequence (CsEngine *self, CsRequest *request)
{
  g_autoptr (CsSequence) sequence = cs_sequence_read_active (cs_model_get_tree (self->model));
  CsTransaction *change;

  if (sequence == NULL)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _ ("No drill or update is running"));
      return;
    }
  if (request->plan || sequence->is_cancelled)
    {
      cs_request_return_changed (request, NULL, 0, NULL);
      return;
    }
  sequence->is_cancelled = TRUE;
  change = cs_engine_new_change (self, request);
  cs_sequence_write (sequence, self->model, change);
  cs_calls_note_operator (self, change, request,
                          sequence->kind == CS_SEQUENCE_UPDATE ? "update-cancelling" : "drill-cancelling",
                          _ ("Cancellation requested"));
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}
