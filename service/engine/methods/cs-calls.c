/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-engine-private.h"
#include "cs-event.h"
#include "cs-gate.h"

/* Calls from the bus: found in tables, checked, made into a transaction (or a plan of it), answered when that is durable. */

static const CsCall *const tables[] = { cs_calls_common, cs_calls_cluster, cs_calls_application, cs_calls_node, cs_calls_member, cs_calls_group, cs_calls_move, cs_calls_resource, cs_calls_structure, cs_calls_checkpoint, cs_calls_fence, cs_calls_probe, cs_calls_quorum };

static const CsCall *
find_call (const char *interface,
           const char *method)
{
  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    for (const CsCall *call = tables[i]; call->method != NULL; call++)
      if (g_str_equal (call->method, method) && (call->interface == NULL || g_str_equal (call->interface, interface)))
        return call;
  return NULL;
}

gboolean
cs_calls_knows (CsRequest *request)
{
  guint64 decision;

  if (g_str_equal (request->method, "Explain") && g_variant_lookup (request->options, "decision", "t", &decision))
    return FALSE; /* recorded: the database knows */
  return request->kind != CS_OBJECT_DATABASE && find_call (request->interface, request->method) != NULL;
}

static gboolean
check_revision (CsEngine  *self,
                CsRequest *request)
{
  guint64 revision;

  if (request->expect_revision == 0)
    return TRUE;
  revision = cs_model_get_object_revision (self->model, request->kind, request->object_id);
  if (request->expect_revision == revision)
    return TRUE;
  cs_request_return_new_error (request, CLUSTER_ERROR_CONFLICT,
                               _("“%s” is at revision %" PRIu64 ", not %" PRIu64 ": somebody changed it meanwhile; look at it again and repeat"),
                               cs_model_get_name (self->model, request->kind, request->object_id), revision, request->expect_revision);
  return FALSE;
}

static void
run_call (CsEngine     *self,
          const CsCall *call,
          CsRequest    *request)
{
  if (request->kind != CS_OBJECT_CLUSTER && cs_model_get_name (self->model, request->kind, request->object_id) == NULL)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("There is no %s with the id “%s” any more"), cs_path_kind_to_string (request->kind),
                                   request->object_id);
      return;
    }
  if (!check_revision (self, request))
    return;
  call->handler (self, request);
}

static gboolean
may_begin (CsEngine     *self,
           const CsCall *call)
{
  return !self->is_exclusive_busy && (!call->is_exclusive || self->shared_busy == 0);
}

void
cs_calls_dispatch (CsEngine  *self,
                   CsRequest *request)
{
  const CsCall *call = find_call (request->interface, request->method);

  g_return_if_fail (call != NULL);
  if (!g_variant_is_of_type (request->parameters, G_VARIANT_TYPE (call->signature)))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s takes the arguments %s, not %s"), request->method, call->signature,
                                   g_variant_get_type_string (request->parameters));
      return;
    }
  if (!request->plan && ((call->is_exclusive && !may_begin (self, call)) || (call->is_shared && !g_queue_is_empty (&self->waiting))))
    {
      g_queue_push_tail (&self->waiting, cs_request_ref (request));
      return;
    }
  run_call (self, call, request);
}

/* Something came between: it is begun anew from how things are now. */
void
cs_calls_repeat (CsEngine  *self,
                 CsRequest *request)
{
  request->repeats++;
  cs_calls_dispatch (self, request);
}

/* A structural change has ended: the next may begin. */
void
cs_calls_go_on (CsEngine *self)
{
  while (!g_queue_is_empty (&self->waiting))
    {
      g_autoptr(CsRequest) request = NULL;
      CsRequest *next = g_queue_peek_head (&self->waiting);
      const CsCall *call = find_call (next->interface, next->method);

      if (!may_begin (self, call))
        return;
      request = g_queue_pop_head (&self->waiting);
      run_call (self, call, request);
    }
}

void
cs_calls_set (CsTransaction *change,
              CsObjectKind   kind,
              const char    *id,
              const char    *property,
              GVariant      *value)
{
  g_autofree char *key = cs_engine_key (kind, id, property);

  cs_transaction_set (change, key, value);
}

void
cs_calls_unset (CsTransaction *change,
                CsObjectKind   kind,
                const char    *id,
                const char    *property)
{
  g_autofree char *key = cs_engine_key (kind, id, property);

  cs_transaction_delete (change, key);
}

static void
answer_plan (CsEngine      *self,
             CsRequest     *request,
             CsTransaction *change,
             GPtrArray     *afresh)
{
  GVariantDict result;

  if (self->plan_sink != NULL)
    {
      g_string_append (self->plan_summary, self->plan_summary->len > 0 ? "; " : "");
      g_string_append (self->plan_summary, change->summary != NULL ? change->summary : request->method);
      g_ptr_array_extend_and_steal (self->plan_sink->changes, g_ptr_array_ref (change->changes));
      for (guint i = 0; afresh != NULL && i < afresh->len; i++)
        g_ptr_array_add (self->plan_afresh, afresh->pdata[i]);
      cs_request_return (request, NULL);
      return;
    }
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert_value (&result, "plan", cs_plan_make (self, change, request, afresh));
  cs_request_return (request, g_variant_new ("(o@a{sv})", "/", g_variant_dict_end (&result)));
}

static CsPending *
new_pending (CsEngine      *self,
             CsRequest     *request,
             CsTransaction *change)
{
  const CsCall *call = find_call (request->interface, request->method);
  CsPending *pending = g_new0 (CsPending, 1);

  if (call->is_exclusive || call->is_shared)
    cs_calls_mark_structure (self, change, request->new_id, call->is_exclusive);

  pending->request = cs_request_ref (request);
  pending->is_exclusive = call->is_exclusive;
  pending->is_shared = call->is_shared;
  return pending;
}

/* Types are there because of their modules, networks because of the nodes' addresses. */
static gboolean
has_name_in_tree (CsObjectKind kind)
{
  return kind != CS_OBJECT_CLUSTER && kind != CS_OBJECT_RESOURCE_TYPE && kind != CS_OBJECT_NETWORK && kind != CS_OBJECT_NETWORK_INTERFACE;
}

/* The object called must still be there, and unchanged when the caller said so. */
static void
add_conditions (CsTransaction *change,
                CsRequest     *request)
{
  g_autofree char *name_key = cs_engine_key (request->kind, request->object_id, "Name");
  g_autofree char *key = cs_engine_key (request->kind, request->object_id, NULL);

  if (has_name_in_tree (request->kind))
    cs_transaction_add_condition (change, CS_CONDITION_EXISTS, name_key, NULL, 0);
  if (request->expect_revision != 0)
    cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, key, NULL, request->expect_revision);
}

/* Takes over @change. Answers with the plan, or commits and answers with a job (@job_kind) or none. @afresh: (nullable): for the plan, what begins anew. */
void
cs_calls_submit (CsEngine      *self,
                 CsRequest     *request,
                 CsTransaction *change,
                 const char    *job_kind,
                 GPtrArray     *afresh,
                 CsCallAfter    after)
{
  g_autoptr(CsTransaction) owned = change;
  CsPending *pending;

  if (!cs_gate_admit (self, request, change))
    return;
  if (request->plan)
    {
      answer_plan (self, request, change, afresh);
      return;
    }
  pending = new_pending (self, request, change);
  pending->job_kind = g_strdup (job_kind);
  pending->counts = g_strcmp0 (job_kind, "restart") == 0 ? cs_jobs_note_counts (self, request->object_id) : NULL;
  pending->after = after;
  add_conditions (change, request);
  cs_engine_commit (self, g_steal_pointer (&owned), pending);
}

/* Likewise for a change that gives a name, which is taken from now on; @made: (nullable): path of the object that it makes. */
void
cs_calls_submit_named (CsEngine      *self,
                       CsRequest     *request,
                       CsTransaction *change,
                       CsObjectKind   kind,
                       const char    *name,
                       const char    *made)
{
  g_autoptr(CsTransaction) owned = change;
  const char *made_id = made != NULL ? strrchr (made, '/') + 1 : request->object_id;
  CsPending *pending;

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
    cs_calls_take_name (self, change, kind, name, made_id);
  add_conditions (change, request);
  cs_engine_commit (self, g_steal_pointer (&owned), pending);
}

/* Likewise for a change that makes an object. */
void
cs_calls_submit_new (CsEngine      *self,
                     CsRequest     *request,
                     CsTransaction *change,
                     CsObjectKind   made,
                     const char    *name)
{
  g_autofree char *path = cs_path_build (made, made == CS_OBJECT_RESOURCE_TYPE ? name : request->new_id);

  cs_calls_submit_named (self, request, change, made, name, path);
}

CsNode *
cs_calls_find_node (CsEngine   *self,
                    CsRequest  *request,
                    const char *path)
{
  g_autofree char *id = NULL;
  CsObjectKind kind;
  CsNode *node = cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_NODE ? cs_model_get_node (self->model, id) : NULL;

  if (node == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("There is no node at %s"), path);
  return node;
}

/* Keeps who asked for it, beside the change; of a plan nothing is kept. */
void
cs_calls_note_operator (CsEngine      *self,
                        CsTransaction *change,
                        CsRequest     *request,
                        const char    *kind,
                        const char    *message)
{
  g_autofree char *path = NULL;
  GVariantDict inputs;

  if (request->plan)
    return;
  path = cs_path_build (request->kind, request->object_id);
  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "author", "s", request->author != NULL ? request->author : "");
  g_variant_dict_insert (&inputs, "reason", "s", request->reason != NULL ? request->reason : "");
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, kind, path, cs_model_get_name (self->model, request->kind, request->object_id), "operator",
                                                  g_variant_dict_end (&inputs), message));
}

typedef struct
{
  GError *error;
} PlanOutcome;

static void
plan_answered (CsRequest    *request,
               GVariant     *result,
               const GError *error,
               gpointer      user_data)
{
  PlanOutcome *outcome = user_data;

  outcome->error = error != NULL ? g_error_copy (error) : NULL;
}

static gboolean
plan_call (CsEngine    *self,
           CsRequest   *outer,
           const char  *path,
           const char  *name,
           GVariant    *arguments,
           GError     **error)
{
  static const char *const interfaces[CS_N_OBJECT_KINDS] = {
    [CS_OBJECT_CLUSTER] = "org.cluster.Cluster", [CS_OBJECT_NODE] = "org.cluster.Node", [CS_OBJECT_GROUP] = "org.cluster.Group",
    [CS_OBJECT_RESOURCE] = "org.cluster.Resource", [CS_OBJECT_RESOURCE_TYPE] = "org.cluster.ResourceType", [CS_OBJECT_FENCE_DEVICE] = "org.cluster.FenceDevice",
    [CS_OBJECT_NETWORK] = "org.cluster.Network", [CS_OBJECT_NETWORK_INTERFACE] = "org.cluster.NetworkInterface",
  };
  const char *method = strrchr (name, '.') != NULL ? strrchr (name, '.') + 1 : name;
  g_autoptr(CsRequest) request = NULL;
  g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  g_autofree char *id = NULL;
  PlanOutcome outcome = { NULL };
  CsObjectKind kind;
  const CsCall *call;

  if (!cs_path_parse (path, &kind, &id) || interfaces[kind] == NULL || (call = find_call (interfaces[kind], method)) == NULL || g_str_equal (method, "Plan"))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s of %s cannot be planned; name a changing method of that object"), name, path);
      return FALSE;
    }
  for (gsize i = 0; i < g_variant_n_children (arguments); i++)
    {
      g_autoptr(GVariant) boxed = g_variant_get_child_value (arguments, i);

      g_ptr_array_add (values, g_variant_get_variant (boxed));
    }
  request = cs_request_new (kind, id, interfaces[kind], method, g_variant_new_tuple ((GVariant **) values->pdata, values->len), outer->options, plan_answered, &outcome);
  request->plan = TRUE;
  request->new_id = g_strdup (outer->new_id);
  request->author = g_strdup (outer->author);
  cs_calls_dispatch (self, request);
  if (outcome.error == NULL)
    return TRUE;
  g_propagate_prefixed_error (error, outcome.error, "%s: ", name);
  return FALSE;
}

/* @calls: a(osav). What they would do together. */
GVariant *
cs_calls_plan (CsEngine   *self,
               CsRequest  *outer,
               GVariant   *calls,
               GError    **error)
{
  g_autoptr(CsTransaction) sink = cs_transaction_new ();
  g_autoptr(GPtrArray) afresh = g_ptr_array_new ();
  gboolean is_fine = TRUE;

  self->plan_sink = sink;
  self->plan_summary = g_string_new (NULL);
  self->plan_afresh = afresh;
  for (gsize i = 0; i < g_variant_n_children (calls) && is_fine; i++)
    {
      g_autoptr(GVariant) arguments = NULL;
      const char *path, *name;

      g_variant_get_child (calls, i, "(&o&s@av)", &path, &name, &arguments);
      is_fine = plan_call (self, outer, path, name, arguments, error);
    }
  sink->summary = g_string_free (g_steal_pointer (&self->plan_summary), FALSE);
  self->plan_sink = NULL;
  self->plan_afresh = NULL;
  return is_fine ? cs_plan_make (self, sink, outer, afresh) : NULL;
}
