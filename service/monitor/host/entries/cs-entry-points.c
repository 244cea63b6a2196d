/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-process-private.h"
#include "cluster-reach.h"
#include "cluster-resource-private.h"
#include "cs-entry-points.h"
#include "cs-entry-probe.h"
#include "cs-entry-role.h"
#include "cs-monitor-wire.h"
#include "cs-observation.h"
#include "cs-outside-request.h"
#include "cs-unit-inspection.h"

/* A control's answer goes through clusterd to whoever asked: a bound on what a module can make them carry. */
#define OUTPUT_MAX (1024 * 1024)
/* How long a termination waits for its checkpoints to be saved. */
#define LAST_SAVE_MS 2000

static void
set_failure (CsCall     *call,
             const char *entry_point)
{
  call->result = CLUSTER_RESOURCE_FAILED;
  if (call->error == NULL)
    g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the module's '%s' call failed without an error message"), entry_point);
}

/* An answer that the entry point may give stays; everything else is a failure. */
static void
take_result (CsCall                *call,
             const char            *entry_point,
             ClusterResourceResult  result)
{
  call->result = result;
  if (result == CLUSTER_RESOURCE_DONE || result == CLUSTER_RESOURCE_PENDING)
    {
      g_clear_error (&call->error);
      return;
    }
  if (result != CLUSTER_RESOURCE_FAILED && result != CLUSTER_RESOURCE_NOT_ON_THIS_NODE && result != CLUSTER_RESOURCE_NOT_ON_ANY_NODE)
    {
      g_clear_error (&call->error);
      g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the module's '%s' call returned the invalid result %d"), entry_point, (int) result);
    }
  if (call->error == NULL || result > CLUSTER_RESOURCE_NOT_ON_ANY_NODE)
    {
      ClusterResourceResult kept = result <= CLUSTER_RESOURCE_NOT_ON_ANY_NODE ? result : CLUSTER_RESOURCE_FAILED;

      set_failure (call, entry_point);
      call->result = kept;
    }
}

/* Opens the resource unless it is open. Returns: %FALSE if that failed, and with it @call */
gboolean
cs_entry_open (CsCall *call)
{
  CsInstance *instance = call->instance;

  if (g_atomic_int_get (&instance->is_open))
    return TRUE;
  cs_call_enter (call, "open");
  instance->resource->instance = instance->table->open (instance->resource, &call->error);
  cs_call_leave (call);
  if (instance->resource->instance == NULL)
    {
      set_failure (call, "open");
      return FALSE;
    }
  g_clear_error (&call->error);
  g_atomic_int_set (&instance->is_open, TRUE);
  return TRUE;
}

/* As cs_entry_open(). If that fails for a copy that was found, terminate tries again and reports that the copy remains. */
static gboolean
ensure_open_for_order (CsCall *call)
{
  if (cs_entry_open (call))
    return TRUE;
  if (call->instance->found != NULL)
    {
      g_atomic_int_set (&call->instance->resource->was_started, TRUE);
      g_atomic_int_set (&call->instance->is_left, TRUE);
    }
  return FALSE;
}

/* Fails an online before the module's entry point. The module still locates a copy that was found, so that terminate stops it. */
static void
refuse_online (CsCall                *call,
               ClusterResourceResult  result,
               GError                *error)
{
  if (call->instance->found != NULL && ensure_open_for_order (call))
    cs_entry_probe_before_online (call);
  g_clear_error (&call->error);
  call->error = error;
  call->result = result;
}

/**
 * cs_entry_online:
 * @call: the call
 *
 * Opens the resource if it is not, and starts it, unless it was cancelled meanwhile.
 */
void
cs_entry_online (CsCall *call)
{
  ClusterResource *resource = call->instance->resource;
  GError *error = NULL;

  if (call->instance->refusal != NULL)
    {
      refuse_online (call, call->instance->refusal_result, g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_FAILED, call->instance->refusal));
      return;
    }
  if (!cs_checkpoints_restore (call->instance->checkpoints, &error))
    {
      refuse_online (call, CLUSTER_RESOURCE_NOT_ON_THIS_NODE, error);
      return;
    }
  if (!ensure_open_for_order (call) || (call->instance->found != NULL && !cs_entry_probe_before_online (call)))
    return;
  if (cluster_resource_is_cancelled (resource))
    {
      call->result = CLUSTER_RESOURCE_FAILED;
      g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("the start was canceled before it began"));
      return;
    }
  cs_call_enter (call, "online");
  call->result = call->table->online (resource, &call->error);
  cs_call_leave (call);
  take_result (call, "online", call->result);
  if (call->result == CLUSTER_RESOURCE_DONE)
    g_atomic_int_set (&resource->was_started, TRUE);
}

/**
 * cs_entry_offline:
 * @call: the call
 *
 * Demotes a primary and stops the resource; when that is done, what is left of its processes is killed.
 */
void
cs_entry_offline (CsCall *call)
{
  if (call->instance->found != NULL && !ensure_open_for_order (call))
    return;
  if (call->instance->found != NULL && !cs_entry_probe_before_offline (call))
    {
      cs_entry_kill (call);
      return;
    }
  if (!g_atomic_int_get (&call->instance->is_open) || g_atomic_pointer_get (&call->instance->handed_back) != NULL)
    {
      call->result = CLUSTER_RESOURCE_DONE;
      return;
    }
  if (call->role == CLUSTER_ROLE_PRIMARY || cluster_resource_get_role (call->instance->resource) == CLUSTER_ROLE_PRIMARY)
    {
      g_atomic_int_set (&call->instance->resource->role, CLUSTER_ROLE_UNKNOWN);
      cs_entry_demote (call);
      if (call->result != CLUSTER_RESOURCE_DONE)
        return;
      g_atomic_int_set (&call->instance->resource->role, CLUSTER_ROLE_REPLICA);
    }
  cs_call_enter (call, "offline");
  call->result = call->table->offline (call->instance->resource, &call->error);
  cs_call_leave (call);
  take_result (call, "offline", call->result);
  if (call->result == CLUSTER_RESOURCE_DONE)
    cs_entry_kill (call);
}

/**
 * cs_entry_terminate:
 * @call: the call
 *
 * Stops the resource at once and kills what is left of its processes.
 */
void
cs_entry_terminate (CsCall *call)
{
  if (g_atomic_pointer_get (&call->instance->handed_back) != NULL)
    g_debug ("leaving '%s' running", call->instance->resource->name);
  else if (g_atomic_int_get (&call->instance->is_left) ? cs_entry_open (call) : g_atomic_int_get (&call->instance->is_open))
    {
      cs_call_enter (call, "terminate");
      call->table->terminate (call->instance->resource);
      cs_call_leave (call);
    }
  else if (call->error != NULL && cluster_resource_was_started (call->instance->resource))
    cluster_resource_signal_remains (call->instance->resource, "%s", call->error->message);
  g_clear_error (&call->error);
  cs_entry_kill (call);
  if (call->error != NULL)
    cluster_resource_signal_remains (call->instance->resource, "%s", call->error->message);
}

/**
 * cs_entry_kill:
 * @call: the call
 *
 * Kills what is left of the resource's processes, and saves its checkpoints as they are then. It fails while one is there: that may still finish a write.
 */
void
cs_entry_kill (CsCall *call)
{
  cluster_process_tree_kill (call->instance->resource);
  cs_checkpoints_save_last (call->instance->checkpoints, call->run == cs_entry_terminate ? LAST_SAVE_MS : 0);
  if (cluster_process_tree_is_empty (call->instance->resource))
    return;
  call->result = CLUSTER_RESOURCE_FAILED;
  g_clear_error (&call->error);
  g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("the resource's processes were killed but have not exited; they are blocked on an unresponsive device or file "
                                                                            "server"));
}

/**
 * cs_entry_check:
 * @call: the call
 *
 * Asks whether the resource is alive: quickly first if that was asked for, thoroughly when that raises a suspicion.
 */
void
cs_entry_check (CsCall *call)
{
  ClusterResource *resource = call->instance->resource;

  if (call->is_quick)
    {
      cs_call_enter (call, "looks_alive");
      call->is_alive = call->table->looks_alive (resource);
      cs_call_leave (call);
      call->is_quiet = call->is_alive;
      if (call->is_alive)
        return;
    }
  cs_call_enter (call, "is_alive");
  call->is_alive = call->table->is_alive (resource, &call->error);
  cs_call_leave (call);
  if (call->is_alive)
    {
      g_clear_error (&call->error);
      call->is_alive = cs_entry_check_role (call);
    }
  else if (call->error == NULL)
    g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the thorough health check failed without an error message"));
  call->is_quiet = call->is_alive;
}

/**
 * cs_entry_close:
 * @call: the call
 *
 * Closes the resource.
 */
void
cs_entry_close (CsCall *call)
{
  if (g_atomic_int_get (&call->instance->is_open) && call->table->close != NULL)
    {
      cs_call_enter (call, "close");
      call->table->close (call->instance->resource);
      cs_call_leave (call);
    }
  g_atomic_int_set (&call->instance->is_open, FALSE);
  call->instance->resource->instance = NULL;
}

/**
 * cs_entry_cancel:
 * @call: the call
 *
 * Asks a pending online or offline to end early.
 */
void
cs_entry_cancel (CsCall *call)
{
  if (call->table->cancel == NULL || !g_atomic_int_get (&call->instance->is_open))
    return;
  cs_call_enter (call, "cancel");
  call->table->cancel (call->instance->resource);
  cs_call_leave (call);
}

/* D-Bus has no maybe types and no empty structures. GDBus would drop such a reply, and the caller would wait in vain. */
static gboolean
check_is_sendable (GVariant  *output,
                   GError   **error)
{
  g_autoptr(GDBusMessage) message = g_dbus_message_new_signal ("/", "org.cluster.Check", "Check");
  g_autofree guchar *blob = NULL;
  gsize size;

  g_dbus_message_set_body (message, g_variant_new_tuple (&output, 1));
  blob = g_dbus_message_to_blob (message, &size, G_DBUS_CAPABILITY_FLAGS_NONE, error);
  return blob != NULL;
}

static void
take_control_result (CsCall *call)
{
  g_autoptr(GError) problem = NULL;

  if (call->result == CLUSTER_RESOURCE_UNKNOWN_VERB)
    {
      g_clear_error (&call->error);
      g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("resource type '%s' does not support '%s'"), call->table->type_name, call->verb);
      return;
    }
  if (call->output != NULL)
    g_variant_ref_sink (call->output);
  if (call->result != CLUSTER_RESOURCE_DONE)
    {
      take_result (call, "control", call->result == CLUSTER_RESOURCE_PENDING ? CLUSTER_RESOURCE_UNKNOWN_VERB : call->result);
      return;
    }
  g_clear_error (&call->error);
  if (call->output != NULL && !g_variant_is_of_type (call->output, G_VARIANT_TYPE_VARDICT))
    g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the module's reply to '%s' has type '%s' instead of 'a{sv}'"), call->verb,
                 g_variant_get_type_string (call->output));
  else if (call->output != NULL && g_variant_get_size (call->output) > OUTPUT_MAX)
    g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the module's reply to '%s' has %zu bytes, and the limit is %d"), call->verb,
                 g_variant_get_size (call->output), OUTPUT_MAX);
  else if (call->output != NULL && !check_is_sendable (call->output, &problem))
    g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the module's reply to '%s' cannot be sent over D-Bus: %s"), call->verb,
                 problem->message);
  if (call->error != NULL)
    call->result = CLUSTER_RESOURCE_FAILED;
}

/**
 * cs_entry_control:
 * @call: the call
 *
 * Does what @verb says for the resource; `arbitrate` and `release` are the entry points of that name.
 */
void
cs_entry_control (CsCall *call)
{
  const ClusterResourceTable *table = call->table;
  ClusterResource *resource = call->instance->resource;
  gboolean arbitrates = table->arbitrate != NULL && g_str_equal (call->verb, "arbitrate");
  gboolean releases = table->release != NULL && g_str_equal (call->verb, "release");

  call->result = CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (!cs_entry_open (call))
    return;
  cs_call_enter (call, arbitrates ? "arbitrate" : releases ? "release" : "resource_control");
  if (arbitrates)
    call->result = table->arbitrate (resource, &call->error);
  else if (releases)
    call->result = table->release (resource, &call->error);
  else if (table->resource_control != NULL)
    call->result = table->resource_control (resource, call->verb, call->input, &call->output, &call->error);
  cs_call_leave (call);
  take_control_result (call);
}

/**
 * cs_entry_type_control:
 * @call: the call
 *
 * Does what @verb says for the type.
 */
void
cs_entry_type_control (CsCall *call)
{
  call->result = CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (g_str_equal (call->verb, CS_OBSERVE_REQUEST))
    {
      call->output = cs_outside_request_run (call->input, &call->error);
      call->result = call->output != NULL ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
    }
  else if (g_str_equal (call->verb, CS_WIRE_CHOOSE_CHECK_VERB))
    {
      call->output = cs_unit_inspection_choose_check (call->table, call->input, &call->error);
      call->result = call->output != NULL ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
    }
  else if (call->table->resource_type_control != NULL)
    {
      cs_call_enter (call, "resource_type_control");
      call->result = call->table->resource_type_control (call->table->type_name, call->verb, call->input, &call->output, &call->error);
      cs_call_leave (call);
    }
  /* For cs-file-servers.c, which works for any type. */
  if (call->result == CLUSTER_RESOURCE_UNKNOWN_VERB && g_str_equal (call->verb, CLUSTER_REACH_VERB))
    {
      g_clear_error (&call->error);
      call->result = cluster_reach_control (call->input, &call->output, &call->error);
    }
  take_control_result (call);
}
