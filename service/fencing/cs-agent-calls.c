/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-fence-agents.h"
#include "cs-agent-calls.h"
#include "cs-fence-check.h"
#include "cs-fence-client.h"
#include "cs-fence-operations.h"

/* One question at a time, on a connection of its own: however many people ask, they take nothing that is needed to cut a node off. */

#define QUESTIONS_MAX 32

typedef struct
{
  CsRequest *request;
  GQueue devices;     /* ids of those that are still to be looked at */
  char *agent;        /* (nullable): that is asked next */
} Call;

struct _CsAgentCalls
{
  CsFenceClient *client;
  CsModel *model;
  CsAgentCallsPass pass;
  gpointer user_data;
  GCancellable *cancellable;
  GQueue calls;       /* Call; cluster-fence works for the first */
};

typedef struct
{
  CsFenceClient *client;
  GVariant *message;
} Question;

static void ask (CsAgentCalls *self);

static void
call_free (gpointer data)
{
  Call *call = data;

  cs_request_unref (call->request);
  g_queue_clear_full (&call->devices, g_free);
  g_free (call->agent);
  g_free (call);
}

static void
question_free (gpointer data)
{
  Question *question = data;

  cs_fence_client_unref (question->client);
  g_variant_unref (question->message);
  g_free (question);
}

static gboolean
is (CsRequest  *request,
    const char *method)
{
  return g_str_equal (request->method, method);
}

static gboolean
only_reads (CsRequest *request)
{
  return is (request, "ListFenceAgents") || is (request, "DescribeFenceAgent");
}

/* Returns: whether a device is left */
static gboolean
choose_agent (CsAgentCalls *self,
              Call         *call)
{
  g_clear_pointer (&call->agent, g_free);
  while (call->agent == NULL && !g_queue_is_empty (&call->devices))
    {
      CsFenceDevice *device = cs_model_get_fence_device (self->model, g_queue_peek_head (&call->devices));

      if (device != NULL)
        call->agent = g_strdup (cs_properties_get_string (&device->properties, CS_FENCE_DEVICE_AGENT));
      else
        g_free (g_queue_pop_head (&call->devices));
    }
  return call->agent != NULL;
}

static void
add_levels (CsAgentCalls *self,
            Call         *call)
{
  g_autoptr(GVariant) levels = g_variant_get_child_value (call->request->parameters, 0);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_auto(GStrv) names = NULL;

      g_variant_get_child (levels, i, "^as", &names);
      for (guint j = 0; names[j] != NULL; j++)
        {
          char *id = cs_model_find (self->model, CS_OBJECT_FENCE_DEVICE, names[j]);

          if (id != NULL)
            g_queue_push_tail (&call->devices, id);
        }
    }
}

/* Returns: whether there is something to ask. What names no agent or no device is refused by the engine. */
static gboolean
prepare (CsAgentCalls *self,
         Call         *call)
{
  CsRequest *request = call->request;

  if (is (request, "DescribeFenceAgent"))
    g_variant_get (request->parameters, "(s)", &call->agent);
  if (only_reads (request))
    return TRUE;
  if (is (request, "CreateFenceDevice"))
    {
      g_variant_get_child (request->parameters, 1, "s", &call->agent);
      return cs_fence_device_is_agent_name (call->agent) && cluster_fence_agent_cuts_power (call->agent);
    }
  if (is (request, "SetFenceLevels"))
    add_levels (self, call);
  else
    g_queue_push_tail (&call->devices, g_strdup (request->object_id));
  return choose_agent (self, call);
}

/* Without any parameter a device may be made, to be filled in later. */
static gboolean
check_new (Call      *call,
           GVariant  *rows,
           GError   **error)
{
  g_autoptr(GVariant) common = NULL, values = NULL;
  const char *name;

  g_variant_get (call->request->parameters, "(&s&s@a{sv})", &name, NULL, &common);
  values = g_variant_lookup_value (common, "PrivateProperties", G_VARIANT_TYPE_VARDICT);
  return values == NULL || (cs_fence_check_values (call->agent, rows, NULL, values, error) && cs_fence_check_complete (call->agent, rows, NULL, values, name, error));
}

static gboolean
check_device (Call           *call,
              CsFenceDevice  *device,
              GVariant       *rows,
              GError        **error)
{
  g_autoptr(GVariant) argument = g_variant_get_child_value (call->request->parameters, 0);
  g_autofree const char **names = is (call->request, "ResetProperties") ? g_variant_get_strv (argument, NULL) : NULL;

  if (names != NULL)
    return cs_fence_check_removal (call->agent, rows, device->private_properties, names, error);
  if (is (call->request, "SetPrivateProperties"))
    return cs_fence_check_values (call->agent, rows, device->private_properties, argument, error);
  return cs_fence_check_complete (call->agent, rows, device->private_properties, NULL, cs_fence_device_get_name (device), error);
}

static gboolean
shares_level (CsRequest     *request,
              CsFenceDevice *device)
{
  g_autoptr(GVariant) levels = g_variant_get_child_value (request->parameters, 0);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autofree const char **names = NULL;

      g_variant_get_child (levels, i, "^a&s", &names);
      if (g_strv_length ((char **) names) > 1 && (g_strv_contains (names, cs_fence_device_get_name (device)) || g_strv_contains (names, device->id)))
        return TRUE;
    }
  return FALSE;
}

/* A device is created or put into a level only if its agent can fence. @device is NULL for a new one. */
static gboolean
check_actions (Call           *call,
               CsFenceDevice  *device,
               GVariant       *schema,
               GError        **error)
{
  if (is (call->request, "SetFenceLevels"))
    return cs_fence_check_actions (call->agent, schema, device != NULL && shares_level (call->request, device), error);
  return !is (call->request, "CreateFenceDevice") || cs_fence_check_actions (call->agent, schema, FALSE, error);
}

/*
 * An agent that is missing here, or silent, gets no new device and no new parameter. All else goes on unchecked, as everything does when cluster-fence
 * cannot be reached: other nodes may well run the agent, and fencing may have to be mended in a hurry.
 */
static gboolean
check (CsAgentCalls  *self,
       Call          *call,
       GVariant      *schema,
       const GError  *problem,
       GError       **error)
{
  g_autoptr(GVariant) rows = schema != NULL ? g_variant_lookup_value (schema, "properties", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  g_autofree char *id = g_queue_pop_head (&call->devices);
  CsFenceDevice *device = id != NULL ? cs_model_get_fence_device (self->model, id) : NULL;

  if (problem != NULL && problem->domain == CLUSTER_ERROR && (id == NULL || is (call->request, "SetPrivateProperties")))
    {
      g_propagate_error (error, g_error_copy (problem));
      return FALSE;
    }
  if (problem != NULL && !call->request->plan)
    g_message ("the parameters of %s are not checked: %s", call->agent, problem->message);
  if (rows == NULL)
    return TRUE;
  if (!check_actions (call, device, schema, error))
    return FALSE;
  return id == NULL ? check_new (call, rows, error) : device == NULL || check_device (call, device, rows, error);
}

static void
tell (CsRequest    *request,
      GVariant     *answer,
      const GError *problem)
{
  g_autoptr(GVariant) agents = answer != NULL ? g_variant_lookup_value (answer, "agents", G_VARIANT_TYPE_STRING_ARRAY) : NULL;

  if (answer == NULL)
    cs_request_return_new_error (request, problem->domain == CLUSTER_ERROR ? problem->code : CLUSTER_ERROR_FAILED, "%s", problem->message);
  else if (is (request, "ListFenceAgents"))
    cs_request_return (request, g_variant_new ("(@as)", agents != NULL ? agents : g_variant_new_strv (NULL, 0)));
  else
    cs_request_return (request, g_variant_new ("(@a{sv})", answer));
}

static void
answered (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(GError) problem = NULL, error = NULL;
  g_autoptr(GVariant) answer = g_task_propagate_pointer (G_TASK (result), &problem);
  CsAgentCalls *self = user_data;
  Call *call;

  if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return; /* @self is gone */
  call = g_queue_peek_head (&self->calls);
  if (only_reads (call->request))
    tell (call->request, answer, problem);
  else if (!check (self, call, answer, problem, &error))
    cs_request_return_error (call->request, error);
  else if (choose_agent (self, call))
    {
      ask (self);
      return;
    }
  else
    self->pass (call->request, self->user_data);
  call_free (g_queue_pop_head (&self->calls));
  if (g_queue_is_empty (&self->calls))
    cs_fence_client_let_go (self->client);
  else
    ask (self);
}

static void
ask_in_thread (GTask        *task,
               gpointer      source,
               gpointer      data,
               GCancellable *cancellable)
{
  Question *question = data;
  GError *error = NULL;
  GVariant *answer = cs_fence_client_call (question->client, question->message, NULL, &error);

  if (answer != NULL)
    g_task_return_pointer (task, answer, (GDestroyNotify) g_variant_unref);
  else
    g_task_return_error (task, error);
}

static void
ask (CsAgentCalls *self)
{
  g_autoptr(GTask) task = g_task_new (NULL, self->cancellable, answered, self);
  const char *agent = ((Call *) g_queue_peek_head (&self->calls))->agent;
  Question *question = g_new0 (Question, 1);

  question->client = cs_fence_client_ref (self->client);
  question->message = g_variant_ref_sink (g_variant_new ("(ssssua{ss})", agent != NULL ? "metadata" : "agents", agent != NULL ? agent : "", "", "", 0, NULL));
  g_task_set_task_data (task, question, question_free);
  g_task_run_in_thread (task, ask_in_thread);
}

/**
 * cs_agent_calls_new:
 * @socket_path: (nullable): where cluster-fence listens; %NULL: the usual place
 * @model: the cluster; it must live longer
 * @pass: carries out a call that was checked
 * @user_data: for @pass
 *
 * Returns: (transfer full): what takes such calls
 */
CsAgentCalls *
cs_agent_calls_new (const char       *socket_path,
                    CsModel          *model,
                    CsAgentCallsPass  pass,
                    gpointer          user_data)
{
  CsAgentCalls *self = g_new0 (CsAgentCalls, 1);

  self->client = cs_fence_client_new (socket_path != NULL ? socket_path : CS_FENCE_SOCKET);
  self->model = model;
  self->pass = pass;
  self->user_data = user_data;
  self->cancellable = g_cancellable_new ();
  return self;
}

/**
 * cs_agent_calls_free:
 * @self: (transfer full): the calls
 *
 * Frees @self; calls that still wait fail.
 */
void
cs_agent_calls_free (CsAgentCalls *self)
{
  g_cancellable_cancel (self->cancellable);
  g_object_unref (self->cancellable);
  g_queue_clear_full (&self->calls, call_free);
  cs_fence_client_unref (self->client);
  g_free (self);
}

/**
 * cs_agent_calls_submit:
 * @self: the calls
 * @request: a call that the method table routes here, with arguments of the right type
 *
 * Answers it or passes it on, later.
 *
 * Returns: %FALSE when no agent has a say in it
 */
gboolean
cs_agent_calls_submit (CsAgentCalls *self,
                       CsRequest    *request)
{
  Call *call;

  if (only_reads (request) && self->calls.length >= QUESTIONS_MAX)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_READY, _("Too many fence agent requests are pending on this node. Try again in a few seconds"));
      return TRUE;
    }
  call = g_new0 (Call, 1);
  call->request = cs_request_ref (request);
  if (!prepare (self, call))
    {
      call_free (call);
      return FALSE;
    }
  g_queue_push_tail (&self->calls, call);
  if (self->calls.length == 1)
    ask (self);
  return TRUE;
}
