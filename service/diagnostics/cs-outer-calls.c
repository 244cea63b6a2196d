/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-failure-logs.h"
#include "cs-former-values.h"
#include "cs-journal.h"
#include "cs-monitor-wire.h"
#include "cs-outer-calls.h"
#include "cs-resource-journal.h"

#define CONTROL_TIMEOUT_MS 60000

static void
control_done (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(CsRequest) request = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);

  if (output != NULL)
    cs_request_return (request, g_variant_new ("(@a{sv})", output));
  else
    cs_request_return_error (request, error);
}

/* The remedy of a degradation gets its node as input, so that the command names the node only once. */
static void
complete_remedy (CsOuterCalls  *self,
                 CsResource    *resource,
                 const char    *verb,
                 GVariant     **input)
{
  const char *here = cs_model_get_local_node_id (self->model), *remedy;
  g_auto(GVariantDict) words = G_VARIANT_DICT_INIT (*input);

  if (g_variant_dict_contains (&words, "node") || resource->degradations == NULL || !g_str_equal (cs_group_get_owner (resource->group), here))
    return;
  for (gsize i = 0; i < g_variant_n_children (resource->degradations); i++)
    {
      g_variant_get_child (resource->degradations, i, "(&s&s&s)", NULL, NULL, &remedy);
      if (g_str_equal (remedy, verb))
        g_variant_dict_insert (&words, "node", "s", cs_model_get_name (self->model, CS_OBJECT_NODE, here));
    }
  g_variant_unref (*input);
  *input = g_variant_ref_sink (g_variant_dict_end (&words));
}

/* Answers Control. */
void
cs_outer_calls_control (CsOuterCalls *self,
                        CsRequest    *request)
{
  CsResource *resource = request->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, request->object_id) : NULL;
  CsResourceType *type = request->kind == CS_OBJECT_RESOURCE_TYPE ? cs_model_get_type_by_name (self->model, request->object_id) : NULL;
  g_autoptr(GVariant) input = NULL, config = NULL;
  const char *verb;

  g_variant_get (request->parameters, "(&s@a{sv})", &verb, &input);
  if (g_str_equal (verb, CS_WIRE_CONFIGURATION_VERB))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_UNSUPPORTED, _("The control command “%s” is internal"), verb);
      return;
    }
  if (resource == NULL && type == NULL)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_UNSUPPORTED, _("A %s has no control command “%s”. Only "
                                                                         "resources and resource types have control "
                                                                         "commands"),
                                   cs_path_kind_to_string (request->kind), verb);
      return;
    }
  if (resource != NULL)
    {
      resource = cs_resource_get_part_on (resource, cs_model_get_local_node_id (self->model));
      if (g_variant_lookup (request->options, "node", "&o", NULL))
        complete_remedy (self, resource, verb, &input);
      type = resource->type;
      config = g_variant_ref_sink (cs_engine_get_config (self->engine, resource->id));
    }
  if (type != NULL && type->problem != NULL)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_MODULE_FAILED, _("The module of resource type “%s” cannot be "
                                                                           "used: %s"), type->name, type->problem);
      return;
    }
  if (type == NULL || !type->is_available)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_MODULE_FAILED, _("Resource type “%s” is not installed on this "
                                                                           "node"),
                                   resource != NULL ? cs_resource_get_type_name (resource) : request->object_id);
      return;
    }
  cs_monitors_control_async (self->monitors, type->name, resource != NULL ? resource->id : NULL, config, verb, input,
                             request->timeout_ms != 0 ? request->timeout_ms : CONTROL_TIMEOUT_MS, NULL, control_done, cs_request_ref (request));
}

typedef struct
{
  CsDatabase *database;
  CsRequest *request;
  GError *error;         /* (nullable): why the journal says nothing */
  char *node;            /* (nullable): the path of this node */
  CsModel *model;        /* (nullable) */
} LogReading;

static void
log_reading_free (LogReading *self)
{
  g_object_unref (self->database);
  cs_request_unref (self->request);
  g_clear_error (&self->error);
  g_free (self->node);
  g_clear_object (&self->model);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (LogReading, log_reading_free)

static void
events_read (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(LogReading) reading = user_data;
  g_autoptr(GVariant) events = cs_database_events_finish (CS_DATABASE (source), result, NULL);
  g_auto(GStrv) lines = events != NULL ? cs_journal_format_events (reading->error->message, events) : NULL;

  if (lines != NULL)
    cs_request_return (reading->request, g_variant_new ("(^as)", lines));
  else
    cs_request_return_error (reading->request, reading->error);
}

static void
log_read (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  LogReading *reading = user_data;
  g_auto(GStrv) lines = cs_journal_read_finish (result, &reading->error);

  if (g_error_matches (reading->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    {
      cs_database_events_async (reading->database, cs_journal_make_events_filter (reading->request->options), events_read, reading);
      return;
    }
  if (lines != NULL)
    cs_request_return (reading->request, g_variant_new ("(^as)", lines));
  else
    cs_request_return_error (reading->request, reading->error);
  log_reading_free (reading);
}

/* Answers Node.ReadLog. */
void
cs_outer_calls_read_log (CsOuterCalls *self,
                         CsRequest    *request)
{
  LogReading *reading = g_new0 (LogReading, 1);

  reading->database = g_object_ref (self->database);
  reading->request = cs_request_ref (request);
  cs_journal_read_async (request->options, log_read, reading);
}

static void
resource_log_read (GObject      *source,
                   GAsyncResult *result,
                   gpointer      user_data)
{
  g_autoptr(LogReading) reading = user_data;
  g_autofree char *cursor = NULL;
  gboolean is_truncated;
  g_auto(GStrv) lines = cs_resource_journal_read_finish (result, &cursor, &is_truncated, &reading->error);

  if (lines != NULL)
    cs_request_return (reading->request, g_variant_new_parsed ("(%^as, {'node': <%o>, 'cursor': <%s>, 'truncated': <%b>})",
                                                               lines, reading->node, cursor, is_truncated));
  else
    cs_request_return_error (reading->request, reading->error);
}

static gboolean
wants_failures (CsRequest *request)
{
  gboolean is_wanted;

  return g_variant_lookup (request->options, "failures", "b", &is_wanted) && is_wanted;
}

static void
former_values_read (GObject      *source,
                    GAsyncResult *result,
                    gpointer      user_data)
{
  g_autoptr(LogReading) reading = user_data;
  g_autoptr(GVariant) former = cs_former_values_read_finish (result, &reading->error);
  CsRequest *request = reading->request;
  CsModel *model = reading->model;
  CsResource *resource = cs_model_get_resource (model, request->object_id);

  if (former == NULL)
    cs_request_return_error (request, reading->error);
  else if (resource == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("The resource no longer exists"));
  else if (wants_failures (request))
    cs_request_return (request, g_variant_new_parsed ("(@as [], {'failures': <%*>})", cs_failure_logs_list (model, resource, former)));
  else
    cs_resource_journal_read_async (resource, cs_resource_journal_list_secrets (model, resource, former), request->options, NULL,
                                    resource_log_read, g_steal_pointer (&reading));
}

/* Answers Resource.ReadLog. */
void
cs_outer_calls_read_resource_log (CsOuterCalls *self,
                                  CsRequest    *request)
{
  CsResource *resource = cs_model_get_resource (self->model, request->object_id);
  g_autofree char *here = cs_path_build (CS_OBJECT_NODE, cs_model_get_local_node_id (self->model));
  const char *node;

  if (resource == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("The resource no longer exists"));
  else if (!wants_failures (request) && g_variant_lookup (request->options, "node", "&o", &node) && !g_str_equal (node, here))
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("%s is not a node of this cluster"), node);
  else
    {
      LogReading *reading = g_new (LogReading, 1);

      *reading = (LogReading) { g_object_ref (self->database), cs_request_ref (request), .node = g_steal_pointer (&here),
                                .model = g_object_ref (self->model) };
      cs_former_values_read_async (self->database, resource->path, resource->revision, former_values_read, reading);
    }
}

static GVariant *
explanation_of (GVariant *event)
{
  const char *message = "", *kind = "", *rule = "";
  g_autoptr(GVariant) inputs = g_variant_lookup_value (event, "inputs", G_VARIANT_TYPE_VARDICT);
  guint64 time_us = 0;
  GVariantDict result;

  g_variant_lookup (event, "message", "&s", &message);
  g_variant_lookup (event, "kind", "&s", &kind);
  g_variant_lookup (event, "rule", "&s", &rule);
  g_variant_lookup (event, "time", "t", &time_us);
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert (&result, "text", "s", message);
  g_variant_dict_insert (&result, "state", "s", kind);
  g_variant_dict_insert (&result, "since", "t", time_us);
  g_variant_dict_insert (&result, "rule", "s", rule);
  g_variant_dict_insert_value (&result, "inputs", inputs != NULL ? inputs : g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0));
  g_variant_dict_insert_value (&result, "advice", g_variant_new_strv (NULL, 0));
  g_variant_dict_insert_value (&result, "steps", g_variant_new_array (G_VARIANT_TYPE_VARDICT, &event, 1));
  return g_variant_dict_end (&result);
}

static void
decision_read (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(CsRequest) request = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) events = cs_database_events_finish (CS_DATABASE (source), result, &error);
  g_autoptr(GVariant) event = NULL;
  guint64 wanted = 0, found = 0;

  if (events == NULL)
    {
      cs_request_return_error (request, error);
      return;
    }
  g_variant_lookup (request->options, "decision", "t", &wanted);
  if (g_variant_n_children (events) > 0)
    {
      event = g_variant_get_child_value (events, 0);
      g_variant_lookup (event, "id", "t", &found);
    }
  if (event == NULL || found != wanted)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("Event %" PRIu64 " does not exist. List the events with: cluster events"), wanted);
  else
    cs_request_return (request, g_variant_new ("(@a{sv})", explanation_of (event)));
}

/* Answers Explain for a recorded decision. */
void
cs_outer_calls_explain (CsOuterCalls *self,
                        CsRequest    *request)
{
  GVariantDict filter;
  guint64 decision = 0;

  g_variant_lookup (request->options, "decision", "t", &decision);
  g_variant_dict_init (&filter, NULL);
  g_variant_dict_insert (&filter, "after", "t", decision > 0 ? decision - 1 : 0);
  g_variant_dict_insert (&filter, "limit", "u", 1);
  cs_database_events_async (self->database, g_variant_dict_end (&filter), decision_read, cs_request_ref (request));
}

/* The node that option `node` names, or the owner of the group of what is called. */
static char *
node_of_control (CsOuterCalls *self,
                 CsRequest    *request)
{
  CsResource *resource = request->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, request->object_id) : NULL;
  const char *path = NULL;
  CsObjectKind kind;
  char *id = NULL;

  if (g_variant_lookup (request->options, "node", "&o", &path) && cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_NODE)
    return id;
  g_free (id);
  if (path == NULL && resource != NULL && resource->group != NULL && cs_resource_find_host (resource)[0] != '\0')
    return g_strdup (cs_resource_find_host (resource));
  return NULL;
}

/**
 * cs_outer_calls_get_node:
 * @self: what the calls need
 * @request: a call
 *
 * Returns: (transfer full) (nullable): id of the only node that can carry it out; %NULL: any can
 */
char *
cs_outer_calls_get_node (CsOuterCalls *self,
                         CsRequest    *request)
{
  if (g_str_equal (request->method, "Adopt") || g_str_equal (request->method, "ListCandidates"))
    return node_of_control (self, request);
  if (g_str_equal (request->method, "GetUsage"))
    return request->kind == CS_OBJECT_NODE ? g_strdup (request->object_id) : node_of_control (self, request);
  if (g_str_equal (request->method, "ReadLog") && request->kind == CS_OBJECT_RESOURCE)
    return wants_failures (request) ? NULL : node_of_control (self, request);
  if (g_str_equal (request->method, "ReadLog") || g_str_equal (request->method, "ReadUpdateLog")
      || g_str_equal (request->method, "FindUsedPorts"))
    return g_strdup (request->object_id);
  if (g_str_equal (request->method, "ResolveCheckpoint") && g_variant_lookup (request->options, "node", "&o", NULL))
    return node_of_control (self, request);
  return g_str_equal (request->method, "Control") || g_str_equal (request->method, "TakeStep") ? node_of_control (self, request) : NULL;
}
