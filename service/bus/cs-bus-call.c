/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <time.h>

#include "cluster-error.h"
#include "cs-bus-kind.h"
#include "cs-bus-options.h"
#include "cs-bus-private.h"
#include "cs-bus-wire.h"

/* The road of every call: known to the table → who calls → the gate → the queue → options → the handler → the answer. */

/* An error may quote what the caller sent. */
#define ERROR_TEXT_MAX (1024 * 1024)

/* Counts a call against its user's quota until it begins. */
static gboolean
start_waiting (CsBusCall  *call,
               GError    **error)
{
  GVariant *parameters = g_dbus_method_invocation_get_parameters (call->invocation);
  gsize size = MAX (g_variant_get_size (parameters), CS_BUS_WAITING_CALL_MIN);

  if (!cs_bus_quota_take (call->bus->waiting, call->caller->uid, size))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                   _("Too many calls are waiting for authorization or for their turn. Wait for the answers to the calls of %s, then try again."), call->caller->author);
      return FALSE;
    }
  call->waiting_size = size;
  /* Serializing the arguments frees their tree of values. */
  g_variant_get_data (parameters);
  return TRUE;
}

static void
stop_waiting (CsBusCall *call)
{
  if (call->waiting_size > 0)
    cs_bus_quota_release (call->bus->waiting, call->caller->uid, call->waiting_size);
  call->waiting_size = 0;
}

static void
call_free (CsBusCall *call)
{
  stop_waiting (call);
  if (call->holds_lane)
    cs_bus_queue_free_lane (call->bus->queue, call->caller->uid, call->rule);
  call->caller->n_calls--;
  cs_bus_caller_unref (call->caller);
  g_free (call->id);
  g_clear_pointer (&call->result, g_variant_unref);
  g_clear_error (&call->error);
  g_object_unref (call->bus);
  g_free (call);
}

/* GDBus would log a result of the wrong type and leave the caller without any answer. */
static gboolean
result_fits (GDBusMethodInvocation *invocation,
             GVariant              *result)
{
  const GDBusMethodInfo *info = g_dbus_method_invocation_get_method_info (invocation);
  g_autoptr(GString) type = g_string_new ("(");

  if (info == NULL)
    return TRUE;
  for (guint i = 0; info->out_args != NULL && info->out_args[i] != NULL; i++)
    g_string_append (type, info->out_args[i]->signature);
  g_string_append_c (type, ')');
  return result == NULL ? g_str_equal (type->str, "()") : g_variant_is_of_type (result, G_VARIANT_TYPE (type->str));
}

static void
send_error (GDBusMethodInvocation *owned_invocation,
            const GError          *error)
{
  g_autofree char *text = g_utf8_make_valid (error->message, (gssize) strnlen (error->message, ERROR_TEXT_MAX));

  if (error->domain == CLUSTER_ERROR)
    g_dbus_method_invocation_return_error_literal (owned_invocation, CLUSTER_ERROR, error->code, text);
  else /* Whatever else went wrong has a name of ours too: clients know those. */
    g_dbus_method_invocation_return_dbus_error (owned_invocation, cluster_error_get_name (CLUSTER_ERROR_FAILED), text);
}

static gboolean
send_cb (gpointer user_data)
{
  CsBusCall *call = user_data;
  GDBusMethodInvocation *invocation = g_steal_pointer (&call->invocation);

  if (call->error == NULL && call->result != NULL && !cs_bus_wire_check (call->result, &call->error))
    g_prefix_error (&call->error, _("The reply to %s cannot be sent. Request less data at a time. Cause: "),
                    g_dbus_method_invocation_get_method_name (invocation));

  if (call->error != NULL)
    send_error (invocation, call->error);
  else if (result_fits (invocation, call->result))
    g_dbus_method_invocation_return_value (invocation, call->result);
  else
    g_dbus_method_invocation_return_error (invocation, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                                           _("%s succeeded, but its reply has the unexpected type “%s”. Report this "
                                             "bug, with the version of the cluster service."),
                                           g_dbus_method_invocation_get_method_name (invocation),
                                           call->result != NULL ? g_variant_get_type_string (call->result) : "");
  call_free (call);
  return G_SOURCE_REMOVE;
}

/**
 * cs_bus_call_return:
 * @call: (transfer full): a call
 * @result: (nullable): the out arguments, a tuple; a floating reference is taken over
 * @error: (nullable): why not; one of the two is set
 *
 * Answers, behind the signals of what changed before.
 */
void
cs_bus_call_return (CsBusCall    *call,
                    GVariant     *result,
                    const GError *error)
{
  call->result = result != NULL ? g_variant_ref_sink (result) : NULL;
  call->error = error != NULL ? g_error_copy (error) : NULL;
  cs_bus_objects_run_after (call->bus->objects, send_cb, call);
}

static void carry_out (CsBusCall *call);

static void
answer_cb (CsRequest    *request,
           GVariant     *result,
           const GError *error,
           gpointer      user_data)
{
  if (request->needed != 0)
    cs_bus_call_ask_for_right (user_data, request, carry_out);
  else
    cs_bus_call_return (user_data, result, error);
}

static char *
new_id (void)
{
  return g_strdup_printf ("%08x%08x", g_random_int (), g_random_int ());
}

static gint64
read_cpu_time (void)
{
  struct timespec time;

  clock_gettime (CLOCK_THREAD_CPUTIME_ID, &time);
  return (gint64) time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
}

static void
hand_over (CsBusCall *call,
           GVariant  *arguments,
           GVariant  *options)
{
  GDBusMethodInvocation *invocation = call->invocation;
  g_autoptr(CsRequest) request = cs_request_new (call->kind, call->id, g_dbus_method_invocation_get_interface_name (invocation),
                                                  g_dbus_method_invocation_get_method_name (invocation), arguments, options,
                                                  answer_cb, call);

  request->caller = g_strdup (call->caller->name);
  request->author = g_strdup (call->caller->author);
  request->uid = call->caller->uid;
  request->unchecked = cs_bus_call_get_unchecked (call);
  request->denied = call->denied;
  request->new_id = new_id ();
  request->time_us = g_get_real_time ();
  request->read_cpu_time = read_cpu_time;
  call->bus->handler (request, call->bus->handler_data);
}

static gboolean
is_there (CsBusCall  *call,
          GError    **error)
{
  /* What is asked for all objects is answered also where there is no cluster: Setup is one. */
  if (call->id == NULL || cs_bus_objects_has (call->bus->objects, call->kind, call->id) || g_str_equal (call->rule->method, "GetObjects"))
    return TRUE;
  if (call->bus->is_alone)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                           _("This machine does not belong to a cluster. Create one with “cluster create NAME”, or join "
                             "one with “cluster join ADDRESS”"));
      return FALSE;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
               _("Object %s does not exist; it may have been deleted. List the objects with GetManagedObjects or Find."),
               g_dbus_method_invocation_get_object_path (call->invocation));
  return FALSE;
}

static void
carry_out (CsBusCall *call)
{
  GVariant *parameters = g_dbus_method_invocation_get_parameters (call->invocation);
  g_autoptr(GVariant) arguments = NULL;
  g_autoptr(GVariant) options = NULL;
  g_autoptr(GError) error = NULL;

  if (call->caller->granted_until_us[CS_BUS_ACTION_VIEW] != 0)
    cs_bus_signals_add_viewer (call->bus->signals, call->caller);
  if (!is_there (call, &error) || !cs_bus_options_check_depth (parameters, &error)
      || !cs_bus_options_split (call->rule, parameters, &arguments, &options, &error))
    {
      cs_bus_call_return (call, NULL, error);
      return;
    }
  if (call->rule->is_answered_here)
    cs_bus_call_answer_here (call);
  else
    hand_over (call, arguments, options);
}

static void
enqueue (CsBusCall *call)
{
  gboolean is_large = (call->rule->flags & CS_METHOD_LARGE) != 0;

  cs_bus_queue_push (call->bus->queue, call->caller->uid, is_large ? call->rule : NULL, call);
}

static void
check_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  CsBusCall *call = user_data;
  g_autoptr(GError) error = NULL;

  if (cs_bus_gate_check_finish (CS_BUS_GATE (source), result, &error))
    enqueue (call);
  else
    cs_bus_call_return (call, NULL, error);
}

static void
authorize (CsBusCall *call)
{
  GDBusMessage *message = g_dbus_method_invocation_get_message (call->invocation);
  CsBusAction action = cs_bus_call_get_action (call);
  gboolean may_ask = (g_dbus_message_get_flags (message) & G_DBUS_MESSAGE_FLAGS_ALLOW_INTERACTIVE_AUTHORIZATION) != 0;
  gboolean is_open = cs_bus_gate_is_open (call->bus->gate, call->caller, action);
  g_autoptr(GError) error = NULL;

  if (!call->caller->is_trusted && !start_waiting (call, &error))
    cs_bus_call_return (call, NULL, error);
  else if (is_open)
    enqueue (call);
  else
    cs_bus_gate_check_async (call->bus->gate, call->caller, action, may_ask, cs_bus_call_get_details (call, action), check_cb, call);
}

static void
identify_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  CsBusCall *call = user_data;
  g_autoptr(GError) error = NULL;

  if (cs_bus_callers_identify_finish (CS_BUS_CALLERS (source), result, &error))
    authorize (call);
  else
    cs_bus_call_return (call, NULL, error);
}

/* What is refused without asking who calls. */
static gboolean
is_acceptable (CsBusCall  *call,
               GError    **error)
{
  GDBusMethodInvocation *invocation = call->invocation;

  if (call->rule == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                   _("%s.%s has no authorization rule, so the call is refused. Report this bug, with the version of the "
                     "cluster service."),
                   g_dbus_method_invocation_get_interface_name (invocation), g_dbus_method_invocation_get_method_name (invocation));
      return FALSE;
    }
  if (call->caller->n_calls > CS_BUS_CALLER_CALLS_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                   _("%s already has %d calls in flight, which is the limit for one caller. Wait for a reply, then try "
                     "again."),
                   call->caller->name, CS_BUS_CALLER_CALLS_MAX);
      return FALSE;
    }
  return cs_bus_options_check_size (g_dbus_method_invocation_get_parameters (invocation), error);
}

/* The function of the bus's queue. */
void
cs_bus_call_run (gpointer data)
{
  CsBusCall *call = data;

  call->holds_lane = (call->rule->flags & CS_METHOD_LARGE) != 0;
  /* CheckAccess needs no action, but waits for polkit itself. */
  if (call->rule->action != CS_BUS_ACTION_NONE)
    stop_waiting (call);
  carry_out (call);
}

void
cs_bus_call_refuse_queued (CsBus *self)
{
  g_autoptr(GError) error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                                                 _("The cluster service is stopping"));
  CsBusCall *call;

  while ((call = cs_bus_queue_steal (self->queue)) != NULL)
    cs_bus_call_return (call, NULL, error);
}

/**
 * cs_bus_call_begin:
 * @self: the bus
 * @invocation: (transfer full): a call whose arguments have the types of the contract
 *
 * Takes a call in. It is answered exactly once, whatever happens.
 */
void
cs_bus_call_begin (CsBus                 *self,
                   GDBusMethodInvocation *invocation)
{
  const char *path = g_dbus_method_invocation_get_object_path (invocation);
  CsBusCall *call = g_new0 (CsBusCall, 1);
  g_autoptr(GError) error = NULL;

  call->bus = g_object_ref (self);
  call->invocation = invocation;
  call->rule = cs_bus_rule_lookup (g_dbus_method_invocation_get_interface_name (invocation),
                                   g_dbus_method_invocation_get_method_name (invocation));
  cs_bus_kind_parse_path (path, &call->kind, &call->id);
  call->caller = cs_bus_caller_ref (cs_bus_callers_get (self->callers, g_dbus_method_invocation_get_sender (invocation)));
  call->caller->n_calls++;

  if (!is_acceptable (call, &error))
    cs_bus_call_return (call, NULL, error);
  else if (call->caller->is_known)
    authorize (call);
  else
    cs_bus_callers_identify_async (self->callers, call->caller, identify_cb, call);
}
