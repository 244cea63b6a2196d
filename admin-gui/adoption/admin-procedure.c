/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-aim.h"
#include "admin-procedure.h"
#include "cluster-endpoint.h"
#include "cluster-shell.h"
#include "cluster-translate.h"
#include "cluster-volume-change.h"

/* Calls that are sent one after the other until one fails, and the commands that do the same. It runs once.
 * It bypasses the client's calls, because the copy to a new volume can outlast their time limit. */

#define TIMEOUT_MS (10 * 60 * 1000)
#define REPEAT_MS 500
#define MAX_REPEATS 600

typedef struct
{
  ClusterObject *object;
  const char *method;
  GVariant *parameters;
  AdminCallFlags flags;
  char *node; /* (nullable): the name of the node that a control command goes to */
} Call;

struct _AdminProcedure
{
  GObject parent_instance;

  ClusterClient *client; /* (nullable) */
  GPtrArray *calls;
  GPtrArray *replies;
  GString *commands;
  char *refusal;
  guint n_repeats;
};

G_DEFINE_FINAL_TYPE (AdminProcedure, admin_procedure, G_TYPE_OBJECT)

static void send_next (GTask *task);

static void
free_call (gpointer data)
{
  Call *call = data;

  g_object_unref (call->object);
  g_variant_unref (call->parameters);
  g_free (call->node);
  g_free (call);
}

/* Takes @task. */
static void
fail (GTask *task, const char *message)
{
  g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s", message);
  g_object_unref (task);
}

static char *
describe_error (GError *error)
{
  if (g_dbus_error_strip_remote_error (error) || error->domain == CLUSTER_ERROR)
    return g_strdup (error->message);
  return g_strdup_printf (_ ("The cluster did not reply: %s. A change that it has begun continues."), error->message);
}

/* Returns the last value of @reply as an a{sv}. A list is its entry `items`. */
static GVariant *
unpack (GVariant *reply)
{
  g_autoptr (GVariant) last = g_variant_get_child_value (reply, g_variant_n_children (reply) - 1);

  if (g_variant_is_of_type (last, G_VARIANT_TYPE_VARDICT))
    return g_steal_pointer (&last);
  return g_variant_ref_sink (g_variant_new_parsed ("{'items': %v}", last));
}

static char *
find_problem (const Call *call, GVariant *output)
{
  return call->node != NULL ? cluster_volume_describe_problem (call->node, output) : NULL;
}

static void
repeat_cb (gpointer task)
{
  send_next (task);
}

static void
replied_cb (GObject *source, GAsyncResult *result, gpointer task)
{
  AdminProcedure *self = g_task_get_source_object (task);
  const Call *call = self->calls->pdata[self->replies->len];
  gboolean has_messages = cluster_translate_is_for (cluster_object_get_interface (call->object), call->method);
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_endpoint_call_finish (G_DBUS_CONNECTION (source), result, has_messages, &error);
  g_autoptr (GVariant) output = reply != NULL ? unpack (reply) : g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  g_autofree char *problem = error != NULL ? describe_error (error) : find_problem (call, output);
  gboolean is_growing = FALSE;

  if ((call->flags & ADMIN_CALL_REPEATS) != 0)
    g_variant_lookup (output, "growing", "b", &is_growing);
  if (problem != NULL && (call->flags & ADMIN_CALL_IS_OPTIONAL) == 0)
    fail (task, problem);
  else if (is_growing && ++self->n_repeats > MAX_REPEATS)
    fail (task, _ ("The volume has not reached its new size yet. The overview lists any problem."));
  else if (is_growing)
    g_timeout_add_once (REPEAT_MS, repeat_cb, task);
  else
    {
      g_ptr_array_add (self->replies, g_steal_pointer (&output));
      send_next (task);
    }
}

static GVariant *
complete (AdminProcedure *self, const Call *call)
{
  g_autoptr (GVariant) input = NULL, options = NULL;
  const char *verb;

  if (call->node == NULL || self->replies->len == 0)
    return call->parameters;
  g_variant_get (call->parameters, "(&s@a{sv}@a{sv})", &verb, &input, &options);
  return g_variant_new ("(s@a{sv}@a{sv})", verb,
                        cluster_volume_complete_input (input, self->replies->pdata[self->replies->len - 1]), options);
}

/* Takes @task. */
static void
send_next (GTask *task)
{
  AdminProcedure *self = g_task_get_source_object (task);
  const Call *call = self->replies->len < self->calls->len ? self->calls->pdata[self->replies->len] : NULL;
  ClusterEndpoint endpoint = { NULL };

  if (call == NULL)
    {
      g_task_return_pointer (task, g_ptr_array_ref (self->replies), (GDestroyNotify) g_ptr_array_unref);
      g_object_unref (task);
      return;
    }
  endpoint.connection = cluster_client_get_connection (self->client);
  endpoint.is_interactive = cluster_client_get_interactive (self->client);
  endpoint.timeout_ms = (call->flags & ADMIN_CALL_IS_LONG) != 0 ? G_MAXINT : TIMEOUT_MS;
  if (endpoint.connection == NULL)
    fail (task, _ ("Not connected to the cluster. Your input has been kept."));
  else
    cluster_endpoint_call (&endpoint, cluster_object_get_path (call->object),
                           cluster_object_get_interface (call->object), call->method, complete (self, call), NULL,
                           g_task_get_cancellable (task), replied_cb, task);
}

static void
admin_procedure_finalize (GObject *object)
{
  AdminProcedure *self = ADMIN_PROCEDURE (object);

  g_clear_object (&self->client);
  g_ptr_array_unref (self->calls);
  g_ptr_array_unref (self->replies);
  g_string_free (self->commands, TRUE);
  g_free (self->refusal);
  G_OBJECT_CLASS (admin_procedure_parent_class)->finalize (object);
}

static void
admin_procedure_class_init (AdminProcedureClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_procedure_finalize;
}

static void
admin_procedure_init (AdminProcedure *self)
{
  self->calls = g_ptr_array_new_with_free_func (free_call);
  self->replies = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->commands = g_string_new (NULL);
}

/* Without a connected @client, the procedure is refused. */
AdminProcedure *
admin_procedure_new (ClusterClient *client)
{
  AdminProcedure *self = g_object_new (ADMIN_TYPE_PROCEDURE, NULL);

  if (client != NULL && cluster_client_get_cluster (client) != NULL)
    self->client = g_object_ref (client);
  else
    admin_procedure_refuse (self, "%s", _ ("Not connected to the cluster. Your input has been kept."));
  return self;
}

/* Returns NULL if it is not connected. */
ClusterClient *
admin_procedure_get_client (AdminProcedure *self)
{
  return self->client;
}

/* @object is NULL for the cluster. @method is static. @parameters is floating, and includes the options. */
void
admin_procedure_add (AdminProcedure *self,
                     gpointer object,
                     const char *method,
                     GVariant *parameters,
                     AdminCallFlags flags)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (parameters);
  Call call = { NULL, method, NULL, flags };

  if (self->client == NULL)
    return;
  call.object = g_object_ref (object != NULL ? object : cluster_client_get_cluster (self->client));
  call.parameters = g_steal_pointer (&owned);
  g_ptr_array_add (self->calls, g_memdup2 (&call, sizeof call));
}

/* Sends @verb to a resource or a type. @node may be NULL. A problem in the reply of a node is a failure. */
void
admin_procedure_add_control (AdminProcedure *self,
                             gpointer object,
                             gpointer node,
                             const char *verb,
                             GVariant *input,
                             AdminCallFlags flags)
{
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_insert (&options, "timeout-ms", "u", CLUSTER_VOLUME_CONTROL_TIMEOUT_MS);
  if (node != NULL)
    g_variant_dict_insert (&options, "node", "o", cluster_object_get_path (node));
  admin_procedure_add (self, object, "Control",
                       g_variant_new ("(s@a{sv}@a{sv})", verb, input, g_variant_dict_end (&options)), flags);
  if (node != NULL && self->client != NULL)
    ((Call *) self->calls->pdata[self->calls->len - 1])->node = g_strdup (cluster_object_get_name (node));
}

/* The procedure will fail without any call. The first reason counts. */
void
admin_procedure_refuse (AdminProcedure *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  if (self->refusal == NULL)
    self->refusal = g_strdup_vprintf (format, arguments);
  va_end (arguments);
}

/* @words follow `cluster`. */
void
admin_procedure_add_command (AdminProcedure *self, const char *const *words)
{
  g_string_append (self->commands, self->commands->len > 0 ? "\ncluster" : "cluster");
  for (; *words != NULL; words++)
    cluster_shell_append (self->commands, *words);
}

char *
admin_procedure_dup_commands (AdminProcedure *self)
{
  return admin_aim_commands (self->client, g_strdup (self->commands->str));
}

void
admin_procedure_run_async (AdminProcedure *self,
                           GCancellable *cancellable,
                           GAsyncReadyCallback callback,
                           gpointer user_data)
{
  GTask *task = g_task_new (self, cancellable, callback, user_data);

  if (self->refusal != NULL)
    fail (task, self->refusal);
  else
    send_next (task);
}

/* Returns: (element-type GVariant) (nullable): an a{sv} for each call. A reply that is a list has the key `items`. */
GPtrArray *
admin_procedure_run_finish (AdminProcedure *self, GAsyncResult *result, GError **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}
