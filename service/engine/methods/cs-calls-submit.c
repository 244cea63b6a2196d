/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-calls.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-gate.h"
#include "cs-jobs.h"
#include "cs-names.h"
#include "cs-object-keys.h"
#include "cs-plan.h"
#include "cs-survivor.h"
#include "cs-unlogged.h"

/* Turns a handler's transaction into a plan or a commit. */

static void
answer_plan (CsEngine *self, CsRequest *request, CsTransaction *change, GPtrArray *afresh)
{
  GVariantDict result;

  if (self->calls->plan_sink != NULL)
    {
      g_string_append (self->calls->plan_summary, self->calls->plan_summary->len > 0 ? "; " : "");
      g_string_append (self->calls->plan_summary, change->summary != NULL ? change->summary : request->method);
      g_ptr_array_extend_and_steal (self->calls->plan_sink->changes, g_ptr_array_ref (change->changes));
      for (guint i = 0; afresh != NULL && i < afresh->len; i++)
        g_ptr_array_add (self->calls->plan_afresh, afresh->pdata[i]);
      cs_request_return (request, NULL);
      return;
    }
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert_value (&result, "plan", cs_plan_make (self, change, request, afresh));
  cs_request_return (request, g_variant_new ("(o@a{sv})", "/", g_variant_dict_end (&result)));
}

/* A script does not look at the plan first. */
static void
warn_of_losses (CsEngine *self, CsRequest *request, CsTransaction *change, GPtrArray *afresh)
{
  g_autoptr (GVariant) plan = g_variant_ref_sink (cs_plan_make (self, change, NULL, afresh));
  g_autofree const char **losses = NULL;

  g_variant_lookup (plan, "losses", "^a&s", &losses);
  for (guint i = 0; losses != NULL && losses[i] != NULL; i++)
    cs_request_add_warning (request, losses[i]);
}

static CsPending *
new_pending (CsEngine *self, CsRequest *request, CsTransaction *change)
{
  const CsCall *call = request->call;
  CsPending *pending = g_new0 (CsPending, 1);

  if (call->is_exclusive || call->is_shared)
    cs_names_mark_structure (self, change, request->new_id, call->is_exclusive);

  pending->request = cs_request_ref (request);
  pending->is_exclusive = call->is_exclusive;
  pending->is_shared = call->is_shared;
  return pending;
}

/* Resource types exist because of their modules, and networks because of the nodes' addresses. */
static gboolean
has_name_in_tree (CsObjectKind kind)
{
  return kind != CS_OBJECT_CLUSTER && kind != CS_OBJECT_RESOURCE_TYPE && kind != CS_OBJECT_NETWORK
         && kind != CS_OBJECT_NETWORK_INTERFACE;
}

/* The object must still exist, and be unchanged if the caller expects a revision. */
static void
add_conditions (CsTransaction *change, CsRequest *request)
{
  g_autofree char *name_key = cs_engine_key (request->kind, request->object_id, "Name");
  g_autofree char *key = cs_engine_key (request->kind, request->object_id, NULL);

  if (has_name_in_tree (request->kind))
    cs_transaction_add_condition (change, CS_CONDITION_EXISTS, name_key, NULL, 0);
  if (request->expect_revision != 0)
    cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, key, NULL, request->expect_revision);
}

/* Hands @change to Cluster.Apply, which passes all its parts through the gate together. */
static void
submit_part (CsEngine *self, CsRequest *request, CsTransaction *change)
{
  add_conditions (change, request);
  *self->calls->part = change;
  cs_request_return (request, NULL);
}

/* Takes ownership of @change. Answers with a plan, or commits it and answers with a job of @job_kind (nullable).
 * @afresh (nullable) lists the resources that a plan treats as restarted. */
void
cs_calls_submit (CsEngine *self,
                 CsRequest *request,
                 CsTransaction *change,
                 const char *job_kind,
                 GPtrArray *afresh,
                 CsCallAfter after)
{
  g_autoptr (CsTransaction) owned = change;
  CsPending *pending;

  if (self->calls->part != NULL)
    {
      submit_part (self, request, g_steal_pointer (&owned));
      return;
    }
  if (!cs_gate_admit (self, request, change))
    return;
  if (request->plan)
    {
      answer_plan (self, request, change, afresh);
      return;
    }
  if (request->kind == CS_OBJECT_FENCE_DEVICE && !request->call->is_exclusive
      && cs_survivor_try_correction (self, request, change, request->call->handler))
    return;
  if (job_kind != NULL && cs_unlogged_exists (self->model))
    warn_of_losses (self, request, change, afresh);
  pending = new_pending (self, request, change);
  pending->job_kind = g_strdup (job_kind);
  pending->counts = g_strcmp0 (job_kind, "restart") == 0 ? cs_jobs_note_counts (self, request->object_id) : NULL;
  pending->after = after;
  add_conditions (change, request);
  cs_engine_commit (self, g_steal_pointer (&owned), pending);
}

/* Like cs_calls_submit(), and reserves @name. @made (nullable) is the path of a new object. */
void
cs_calls_submit_named (CsEngine *self,
                       CsRequest *request,
                       CsTransaction *change,
                       CsObjectKind kind,
                       const char *name,
                       const char *made)
{
  g_autoptr (CsTransaction) owned = change;
  const char *made_id = made != NULL ? strrchr (made, '/') + 1 : request->object_id;
  CsPending *pending;

  if (self->calls->part != NULL)
    {
      cs_names_take (self, change, kind, name, made_id);
      submit_part (self, request, g_steal_pointer (&owned));
      return;
    }
  if (!cs_gate_admit (self, request, change))
    return;
  if (request->plan)
    {
      answer_plan (self, request, change, NULL);
      return;
    }
  pending = new_pending (self, request, change);
  pending->object_path = g_strdup (made);
  pending->name_key = g_strdup_printf ("%u/%s", kind, name);
  if (g_strcmp0 (cs_model_get_name (self->model, kind, request->object_id), name) != 0)
    cs_names_take (self, change, kind, name, made_id);
  add_conditions (change, request);
  cs_engine_commit (self, g_steal_pointer (&owned), pending);
}

/* Like cs_calls_submit_named(), for a change that creates an object. */
void
cs_calls_submit_new (CsEngine *self, CsRequest *request, CsTransaction *change, CsObjectKind made, const char *name)
{
  g_autofree char *path = cs_path_build (made, made == CS_OBJECT_RESOURCE_TYPE ? name : request->new_id);

  cs_calls_submit_named (self, request, change, made, name, path);
}

CsNode *
cs_calls_find_node (CsEngine *self, CsRequest *request, const char *path)
{
  g_autofree char *id = NULL;
  CsObjectKind kind;
  CsNode *node =
    cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_NODE ? cs_model_get_node (self->model, id) : NULL;

  if (node == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _ ("Node %s does not exist"), path);
  return node;
}

/* Adds an event that records who asked for the change. A plan gets none. */
void
cs_calls_note_operator (CsEngine *self,
                        CsTransaction *change,
                        CsRequest *request,
                        const char *kind,
                        const char *message)
{
  g_autofree char *path = NULL;
  GVariantDict inputs;

  /* Only for the plan: a committed summary would make the request an entry of the history, and of undo. */
  if (request->plan && change->summary == NULL)
    change->summary =
      g_strdup_printf ("“%s”: %s", cs_model_get_name (self->model, request->kind, request->object_id), message);
  if (request->plan)
    return;
  path = cs_path_build (request->kind, request->object_id);
  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "author", "s", request->author != NULL ? request->author : "");
  g_variant_dict_insert (&inputs, "reason", "s", request->reason != NULL ? request->reason : "");
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, kind, path,
                                                  cs_model_get_name (self->model, request->kind, request->object_id),
                                                  "operator", g_variant_dict_end (&inputs), message));
}
