/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-calls-maintenance.h"
#include "cs-calls-move.h"
#include "cs-calls.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-kind.h"
#include "cs-method-handlers.h"
#include "cs-method.h"
#include "cs-phrase.h"
#include "cs-plan.h"
#include "cs-validate-reviews.h"

/* Calls from the bus: found in the method table, checked, and passed to their handlers. */

static const CsCall methods[] = {
#define ENGINE_METHOD(interface, method, arguments, action, flags, options, validation, handler) \
  { interface, method, arguments, handler, ((flags) & CS_METHOD_CHANGES) != 0, \
    ((flags) & CS_METHOD_EXCLUSIVE) != 0, ((flags) & CS_METHOD_SHARED) != 0 },
#include "cs-method-table.h"
};

static const CsCall *
find_call (const char *interface,
           const char *method)
{
  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    if (g_str_equal (methods[i].method, method) && g_str_equal (methods[i].interface, interface))
      return &methods[i];
  return NULL;
}

CsCalls *
cs_calls_new (void)
{
  return g_new0 (CsCalls, 1);
}

void
cs_calls_free (CsCalls *self)
{
  g_queue_clear_full (&self->waiting, (GDestroyNotify) cs_request_unref);
  g_free (self);
}

gboolean
cs_calls_knows (CsRequest *request)
{
  return find_call (request->interface, request->method) != NULL;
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
                               _("“%s” was changed by someone else (revision %s, expected %s). Review it and try again"),
                               cs_model_get_name (self->model, request->kind, request->object_id), CS_FORMAT ("%" PRIu64, revision),
                               CS_FORMAT ("%" PRIu64, request->expect_revision));
  return FALSE;
}

static void
run_call (CsEngine     *self,
          const CsCall *call,
          CsRequest    *request)
{
  const char *reviewed;

  if (request->kind != CS_OBJECT_CLUSTER && cs_model_get_name (self->model, request->kind, request->object_id) == NULL)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("The %s with the ID “%s” no longer exists"), cs_path_kind_to_string (request->kind),
                                   request->object_id);
      return;
    }
  if (!check_revision (self, request) || !cs_calls_pass_maintenance (self, request))
    return;
  reviewed = cs_calls_choose_review (self, request);
  if (reviewed != NULL && cs_validations_await (self, request, reviewed, cs_calls_dispatch))
    return;
  request->call = call;
  if (request->read_cpu_time != NULL)
    self->calls->began_cpu_us = request->read_cpu_time ();
  call->handler (self, request);
}

static gboolean
may_begin (CsEngine     *self,
           const CsCall *call)
{
  return !self->commits->is_exclusive_busy && (!call->is_exclusive || self->commits->shared_busy == 0);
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
  if (!request->plan && ((call->is_exclusive && !may_begin (self, call)) || (call->is_shared && !g_queue_is_empty (&self->calls->waiting))))
    {
      g_queue_push_tail (&self->calls->waiting, cs_request_ref (request));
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
  while (!g_queue_is_empty (&self->calls->waiting))
    {
      g_autoptr(CsRequest) request = NULL;
      CsRequest *next = g_queue_peek_head (&self->calls->waiting);
      const CsCall *call = find_call (next->interface, next->method);

      if (!may_begin (self, call))
        return;
      request = g_queue_pop_head (&self->calls->waiting);
      run_call (self, call, request);
    }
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
check_cpu_time (CsEngine   *self,
                CsRequest  *request,
                GError    **error)
{
  if (request->read_cpu_time == NULL
      || request->read_cpu_time () - self->calls->began_cpu_us <= CS_CALLS_CPU_MAX_MS * G_TIME_SPAN_MILLISECOND)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _("These calls need more than %d ms of processor time, which is the limit. Split the list"), CS_CALLS_CPU_MAX_MS);
  return FALSE;
}

static gboolean
check_wide_calls (GVariant  *calls,
                  GError   **error)
{
  guint count = 0;

  for (gsize i = 0; i < g_variant_n_children (calls) && count <= CS_CALLS_WIDE_MAX; i++)
    {
      g_autofree char *id = NULL;
      const char *path, *method;
      CsObjectKind kind;

      g_variant_get_child (calls, i, "(&o&sav)", &path, &method, NULL);
      if (cs_path_parse (path, &kind, &id) && (kind == CS_OBJECT_CLUSTER || kind == CS_OBJECT_NODE))
        count += !g_str_has_suffix (method, "CreateGroup");
    }
  if (count > CS_CALLS_WIDE_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("A plan can have at most %d calls on the cluster and its nodes. Split the list"), CS_CALLS_WIDE_MAX);
  return count <= CS_CALLS_WIDE_MAX;
}

/* Runs one call of Cluster.Plan or Cluster.Apply without committing it. @inner: (osav) */
gboolean
cs_calls_try (CsEngine   *self,
              CsRequest  *outer,
              GVariant   *inner,
              guint64     expect_revision,
              GError    **error)
{
  const char *path, *name, *method;
  g_autoptr(GVariant) arguments = NULL;
  g_autoptr(CsRequest) request = NULL;
  g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  g_autofree char *id = NULL;
  PlanOutcome outcome = { NULL };
  CsObjectKind kind;
  const CsCall *call;

  if (!check_cpu_time (self, outer, error))
    return FALSE;
  g_variant_get (inner, "(&o&s@av)", &path, &name, &arguments);
  method = strrchr (name, '.') != NULL ? strrchr (name, '.') + 1 : name;
  if (!cs_path_parse (path, &kind, &id) || cs_kinds[kind].interface == NULL || (call = find_call (cs_kinds[kind].interface, method)) == NULL || !call->is_changing || g_str_equal (method, "Apply"))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Cannot plan %s on %s. Only methods that "
                                                                           "change the object can be planned"), name, path);
      return FALSE;
    }
  for (gsize i = 0; i < g_variant_n_children (arguments); i++)
    {
      g_autoptr(GVariant) boxed = g_variant_get_child_value (arguments, i);

      g_ptr_array_add (values, g_variant_get_variant (boxed));
    }
  request = cs_request_new (kind, id, cs_kinds[kind].interface, method, g_variant_new_tuple ((GVariant **) values->pdata, values->len), outer->options, plan_answered, &outcome);
  request->plan = TRUE;
  request->expect_revision = expect_revision;
  request->new_id = g_strdup (outer->new_id);
  request->author = g_strdup (outer->author);
  cs_calls_dispatch (self, request);
  if (outcome.error == NULL)
    return TRUE;
  if (self->calls->plan_sink != NULL)
    g_prefix_error (&outcome.error, "%s: ", name);
  g_propagate_error (error, outcome.error);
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
  gboolean is_fine = check_wide_calls (calls, error);

  self->calls->plan_sink = sink;
  self->calls->plan_summary = g_string_new (NULL);
  self->calls->plan_afresh = afresh;
  for (gsize i = 0; i < g_variant_n_children (calls) && is_fine; i++)
    {
      g_autoptr(GVariant) inner = g_variant_get_child_value (calls, i);

      is_fine = cs_calls_try (self, outer, inner, 0, error);
    }
  sink->summary = g_string_free (g_steal_pointer (&self->calls->plan_summary), FALSE);
  self->calls->plan_sink = NULL;
  self->calls->plan_afresh = NULL;
  return is_fine ? cs_plan_make (self, sink, outer, afresh) : NULL;
}
