/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-guest-checks.h"
#include "cs-inspector.h"
#include "cs-path.h"
#include "cs-port-poll.h"
#include "cs-subjects.h"

struct _CsInspector
{
  CsEngine *engine;
  CsModel *model;
  CsMonitors *monitors;
  CsAgentCalls *agents;
  const CsRoute *route;
  CsAgentCallsPass pass;
  gpointer user_data;
  GCancellable *cancellable;
  GPtrArray *changes; /* Inspection of a change, under way; not owned */
};

typedef struct
{
  CsInspector *inspector; /* not valid once @cancellable is cancelled */
  GCancellable *cancellable;
  CsRequest *request;
  GPtrArray *subjects;
  GArray *ports;    /* (nullable): CsProbePort, those that the change adds */
  GQueue held;      /* CsRequest: later calls of the same caller for the same resource */
  GVariant *answer; /* (nullable): aa{sv}, what the engine found */
} Inspection;

static Inspection *
inspection_new (CsInspector *inspector, CsRequest *request)
{
  Inspection *self = g_new0 (Inspection, 1);

  self->inspector = inspector;
  self->cancellable = g_object_ref (inspector->cancellable);
  self->request = cs_request_ref (request);
  return self;
}

static void
inspection_free (Inspection *self)
{
  cs_request_unref (self->request);
  g_queue_clear_full (&self->held, (GDestroyNotify) cs_request_unref);
  g_clear_pointer (&self->subjects, g_ptr_array_unref);
  g_clear_pointer (&self->ports, g_array_unref);
  g_clear_pointer (&self->answer, g_variant_unref);
  g_object_unref (self->cancellable);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Inspection, inspection_free)

static void
examine (Inspection *self, CsExaminationDone done)
{
  cs_examination_run (self->inspector->monitors, self->inspector->agents, self->subjects, self->cancellable, done,
                      self);
}

static void
refuse (CsRequest *request, const CsProblem *problem)
{
  const char *folder = problem->kind == CS_OBJECT_RESOURCE ? "/resources/" : "/fence-devices/";
  gboolean has_property = *problem->property != '\0';
  g_autofree char *key =
    g_strconcat (folder, problem->id, has_property ? "/private/" : "/Agent", problem->property, NULL);
  g_autoptr (GError) error =
    g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("%s of “%s” is invalid: %s"),
                 has_property ? problem->property : "Agent", problem->name, problem->message);

  if (problem->key != NULL)
    {
      g_clear_error (&error);
      g_set_error (&error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("Fence device “%s”: %s"), problem->name,
                   problem->message);
    }
  cs_request_refuse_key (request, problem->key != NULL ? problem->key : key, error);
}

/* Lets the later calls go ahead, once the call of @self has been refused or passed on. */
static void
release_held (Inspection *self)
{
  for (GList *l = self->held.head; l != NULL; l = l->next)
    cs_inspector_admit (self->inspector, l->data);
}

static void
change_examined_cb (GPtrArray *problems, gpointer user_data)
{
  g_autoptr (Inspection) self = user_data;
  CsInspector *inspector = self->inspector;

  if (problems == NULL)
    return;
  g_ptr_array_remove_fast (inspector->changes, self);
  self->request->inspect = NULL;
  if (problems->len > 0)
    refuse (self->request, problems->pdata[0]);
  else
    inspector->pass (self->request, inspector->user_data);
  release_held (self);
}

static void
ports_polled_cb (const char *key, const GError *error, gpointer user_data)
{
  g_autoptr (Inspection) self = user_data;

  if (g_cancellable_is_cancelled (self->cancellable))
    return;
  if (error == NULL)
    {
      examine (g_steal_pointer (&self), change_examined_cb);
      return;
    }
  g_ptr_array_remove_fast (self->inspector->changes, self);
  cs_request_refuse_key (self->request, key, error);
  release_held (self);
}

static gboolean
begin_cb (gpointer user_data)
{
  Inspection *self = user_data;

  if (g_cancellable_is_cancelled (self->cancellable))
    inspection_free (self);
  else
    cs_port_poll_run (self->inspector->model, self->request, self->ports, self->inspector->route, ports_polled_cb,
                      self);
  return G_SOURCE_REMOVE;
}

/* Called inside the engine, which must not be entered again from here. */
static gboolean
inspect_cb (CsRequest *request, CsOverlay *after, gpointer user_data)
{
  CsInspector *self = user_data;
  g_autoptr (GPtrArray) subjects = cs_subjects_of_change (self->model, after, request);
  g_autoptr (GArray) ports = cs_probe_port_list_added (after);
  Inspection *inspection;

  /* A backup cannot be edited. The list of problems reports a port that cannot be opened. */
  if (g_str_equal (request->method, "Restore"))
    g_array_set_size (ports, 0);
  if (subjects->len == 0 && ports->len == 0)
    return TRUE;
  if (g_cancellable_is_cancelled (self->cancellable))
    return FALSE;
  inspection = inspection_new (self, request);
  inspection->subjects = g_steal_pointer (&subjects);
  inspection->ports = g_steal_pointer (&ports);
  g_ptr_array_add (self->changes, inspection);
  g_idle_add_full (G_PRIORITY_DEFAULT, begin_cb, inspection, NULL);
  return FALSE;
}

static GVariant *
render_problem (CsRequest *request, const CsProblem *problem)
{
  g_autofree char *path = cs_path_build (problem->kind, problem->id), *quoted = g_shell_quote (problem->name),
                  *what = NULL, *advice = NULL;

  if (request->kind == CS_OBJECT_RESOURCE)
    return g_variant_new_parsed ("{'property': <%s>, 'what': <%s>, 'advice': <%s>}", problem->property,
                                 problem->message, _ ("Correct the value."));
  what = g_strdup_printf (_ ("%s of “%s” is invalid: %s"), problem->property, problem->name, problem->message);
  advice = g_strdup_printf (_ ("Set a valid value: cluster resource set %s %s=VALUE"), quoted, problem->property);
  return g_variant_new_parsed ("{'object': <%o>, 'severity': <'error'>, 'what': <%s>, 'advice': <%s>}", path, what,
                               advice);
}

static void
query_examined_cb (GPtrArray *problems, gpointer user_data)
{
  g_autoptr (Inspection) self = user_data;
  const char *only_object = NULL;
  GVariantBuilder findings;

  if (problems == NULL)
    return;
  g_variant_builder_init (&findings, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (self->answer); i++)
    {
      g_autoptr (GVariant) finding = g_variant_get_child_value (self->answer, i);

      g_variant_builder_add_value (&findings, finding);
    }
  g_variant_lookup (self->request->options, "object", "&o", &only_object);
  if (self->request->kind == CS_OBJECT_CLUSTER)
    cs_guest_checks_add (self->inspector->engine, only_object, &findings);
  for (guint i = 0; i < problems->len; i++)
    g_variant_builder_add_value (&findings, render_problem (self->request, problems->pdata[i]));
  cs_request_return (self->request, g_variant_new ("(aa{sv})", &findings));
}

/* The values that are given, on top of the stored ones. Without any, the stored ones are examined. */
static GPtrArray *
choose_proposed (Inspection *self)
{
  CsModel *model = self->inspector->model;
  g_autoptr (GVariant) values = g_variant_get_child_value (self->request->parameters, 0);
  g_autofree char *path = cs_path_build (CS_OBJECT_RESOURCE, self->request->object_id);
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  g_autoptr (CsOverlay) after = NULL;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (g_variant_iter_init (&iter, values) == 0)
    return cs_subjects_of_model (model, path);
  /* A module runs as root, so it gets input only from callers who could set it. */
  if (g_variant_n_children (self->answer) > 0 || (self->request->unchecked & CS_RIGHT_CONFIGURE) != 0)
    return g_ptr_array_new ();
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    {
      g_autofree char *key = g_strconcat ("/resources/", self->request->object_id, "/private/", name, NULL);

      cs_transaction_set (change, key, value);
    }
  after = cs_overlay_new (cs_model_get_tree (model), change);
  return cs_subjects_of_change (model, after, self->request);
}

static void
engine_answered_cb (CsRequest *inner, GVariant *result, const GError *error, gpointer user_data)
{
  g_autoptr (Inspection) self = user_data;
  const char *only_object = NULL;

  if (error != NULL || g_cancellable_is_cancelled (self->cancellable))
    {
      if (error != NULL)
        cs_request_return_error (self->request, error);
      return;
    }
  self->answer = g_variant_get_child_value (result, 0);
  g_variant_lookup (inner->options, "object", "&o", &only_object);
  self->subjects = inner->kind == CS_OBJECT_RESOURCE ? choose_proposed (self)
                                                     : cs_subjects_of_model (self->inspector->model, only_object);
  examine (g_steal_pointer (&self), query_examined_cb);
}

/* Answers Validate or ValidatePrivateProperties with the findings of @answer, followed by those of the modules. */
void
cs_inspector_query (CsInspector *self, CsRequest *request, CsAgentCallsPass answer)
{
  g_autoptr (CsRequest) inner = NULL;

  request->is_need_optional = TRUE;
  if (request->kind == CS_OBJECT_RESOURCE && !cs_request_require (request, CS_RIGHT_CONFIGURE & ~request->denied))
    return;
  inner = cs_request_new (request->kind, request->object_id, request->interface, request->method, request->parameters,
                          request->options, engine_answered_cb, inspection_new (self, request));
  inner->caller = g_strdup (request->caller);
  inner->author = g_strdup (request->author);
  inner->uid = request->uid;
  inner->new_id = g_strdup (request->new_id);
  inner->time_us = request->time_us;
  answer (inner, self->user_data);
}

/* Calls of one caller for one resource are carried out in the order in which they arrived. */
static gboolean
hold (CsInspector *self, CsRequest *request)
{
  for (guint i = 0; request->kind == CS_OBJECT_RESOURCE && i < self->changes->len; i++)
    {
      Inspection *earlier = self->changes->pdata[i];

      if (earlier->request->kind != request->kind || !g_str_equal (earlier->request->object_id, request->object_id)
          || g_strcmp0 (earlier->request->caller, request->caller) != 0)
        continue;
      g_queue_push_tail (&earlier->held, cs_request_ref (request));
      return TRUE;
    }
  return FALSE;
}

/* @engine, @monitors, @agents and @route must outlive the inspector. @pass carries out a call. */
CsInspector *
cs_inspector_new (CsEngine *engine,
                  CsMonitors *monitors,
                  CsAgentCalls *agents,
                  const CsRoute *route,
                  CsAgentCallsPass pass,
                  gpointer user_data)
{
  CsInspector *self = g_new0 (CsInspector, 1);

  *self = (CsInspector){ engine,    cs_engine_get_model (engine), monitors,          agents, route, pass,
                         user_data, g_cancellable_new (),         g_ptr_array_new () };
  return self;
}

/* Calls that are being examined fail, and so do later ones that would need it. Monitors and agents are no longer used.
 */
void
cs_inspector_cancel (CsInspector *self)
{
  g_cancellable_cancel (self->cancellable);
}

void
cs_inspector_free (CsInspector *self)
{
  cs_inspector_cancel (self);
  g_object_unref (self->cancellable);
  g_ptr_array_unref (self->changes);
  g_free (self);
}

/* Passes any call on, now or later, or refuses it. */
void
cs_inspector_admit (CsInspector *self, CsRequest *request)
{
  if (hold (self, request))
    return;
  request->inspect = inspect_cb;
  request->inspect_data = self;
  self->pass (request, self->user_data);
}
