/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-process-private.h"
#include "cs-entry-points.h"
#include "cs-hosted-private.h"
#include "cs-monitor-ask.h"

/**
 * cs_hosted_new_call:
 * @self: a resource
 * @run: what to do on a worker thread
 * @done: called afterwards
 *
 * Returns: (transfer full): a call for the resource; its data is a reference of @self, which @done drops
 */
CsCall *
cs_hosted_new_call (CsHosted *self,
                    void    (*run) (CsCall *call),
                    void    (*done) (CsCall *call, gpointer user_data))
{
  CsCall *call = cs_call_new (run, done, cs_hosted_ref (self));

  call->instance = &self->instance;
  call->table = self->instance.table;
  call->deadlock_timeout_ms = self->config.deadlock_timeout_ms;
  return call;
}

/* Makes @call the one call under way. A call that already has an error is refused, and ends at once. */
void
cs_hosted_run_call (CsHosted *self, CsCall *call, gboolean is_operation)
{
  self->call = call;
  self->is_operation = is_operation;
  if (call->error == NULL)
    {
      cs_call_pool_run (self->context->calls, call);
      return;
    }
  call->done (call, call->user_data);
  cs_call_free (call);
}

/* The call under way has returned. */
void
cs_hosted_release_call (CsHosted *self)
{
  self->call = NULL;
  self->is_operation = FALSE;
}

/**
 * cs_hosted_start_call:
 * @self: a resource with no call under way
 * @run: what to do on a worker thread
 * @done: called afterwards with a reference of @self, which it drops
 *
 * Makes @run the one call under way.
 */
void
cs_hosted_start_call (CsHosted *self,
                      void    (*run) (CsCall *call),
                      void    (*done) (CsCall *call, gpointer user_data))
{
  CsCall *call = cs_hosted_new_call (self, run, done);

  if (run == cs_entry_online)
    call->rank = self->orders.start_rank;
  cs_hosted_run_call (self, call, run == cs_entry_online || run == cs_entry_offline);
}

/**
 * cs_hosted_report:
 * @self: a resource
 * @kind: what is reported
 * @message: (nullable): why, for people
 *
 * Tells clusterd.
 */
void
cs_hosted_report (CsHosted     *self,
                  CsReportKind  kind,
                  const char   *message)
{
  CsReport *report = cs_report_new (kind, self->instance.resource->id, self->orders.run);

  report->state = self->state;
  report->verdict = kind == CS_REPORT_STATE && self->state == CS_RESOURCE_FAILED ? self->verdict : CS_VERDICT_NONE;
  report->checkpoint = self->events.checkpoint;
  if (kind != CS_REPORT_CHECKPOINT && self->state == CS_RESOURCE_ONLINE)
    {
      report->role = cs_hosted_get_role (self);
      report->wants_notify = cs_hosted_wants_notify (self);
    }
  report->message = cs_hosted_secrets_scrub (self->secrets, message);
  self->context->report (report, self->context->user_data);
}

/**
 * cs_hosted_enter:
 * @self: a resource
 * @state: the state it is in now
 * @message: (nullable): why; of one that is online, what its module publishes if there is nothing else to say
 *
 * Enters @state and tells clusterd.
 */
void
cs_hosted_enter (CsHosted        *self,
                 CsResourceState  state,
                 const char      *message)
{
  g_autofree char *owned = message == NULL && state == CS_RESOURCE_ONLINE ? cs_hosted_dup_status (self) : g_strdup (message);

  if ((state == CS_RESOURCE_ONLINE) != (self->state == CS_RESOURCE_ONLINE))
    cs_configuration_review_note_state (self->context->configuration, cs_hosted_get_id (self), state == CS_RESOURCE_ONLINE);
  self->state = state;
  g_atomic_int_set (&self->instance.resource->was_started, state == CS_RESOURCE_ONLINE);
  g_atomic_int_set (&self->instance.resource->was_found, FALSE);
  if (state != CS_RESOURCE_ONLINE)
    {
      cs_hosted_set_role (self, CLUSTER_ROLE_NONE);
      cluster_resource_set_check_interval (self->instance.resource, 0);
      cluster_resource_set_wants_notify (self->instance.resource, TRUE);
    }
  g_free (self->message);
  self->message = cs_hosted_secrets_scrub (self->secrets, owned);
  cs_hosted_report (self, CS_REPORT_STATE, owned);
}

/* Fails a start that has not reached the module. */
void
cs_hosted_refuse_start (CsHosted *self, CsVerdict verdict, const char *message)
{
  self->verdict = verdict;
  cs_hosted_enter (self, CS_RESOURCE_FAILED, message);
}

/* Enters @state without a report, and no longer waits for a pending operation. @message: (nullable) */
void
cs_hosted_enter_quietly (CsHosted *self, CsResourceState state, const char *message)
{
  g_free (self->message);
  self->message = cs_hosted_secrets_scrub (self->secrets, message);
  self->state = state;
  self->is_waiting = FALSE;
}

/* Begins a start or a stop, and forgets what earlier operations left. */
void
cs_hosted_begin_pending (CsHosted *self, CsResourceState state)
{
  cs_hosted_enter_quietly (self, state, NULL);
  self->verdict = CS_VERDICT_NONE;
  cs_hosted_reset_events (self);
  cluster_resource_note_process (self->instance.resource, 0, FALSE);
  cluster_resource_renew_cancellable (self->instance.resource);
  cs_hosted_watch_pending (self);
}

/**
 * cs_hosted_call_ended:
 * @self: a resource whose one call has ended
 *
 * Goes on with what waited for that.
 */
void
cs_hosted_call_ended (CsHosted *self)
{
  cs_hosted_release_call (self);
  if (self->termination.is_active)
    cs_hosted_finish_terminate (self);
  else
    cs_hosted_advance (self);
}

/**
 * cs_hosted_fail:
 * @self: a resource that is online
 * @message: what was found
 *
 * It has failed: tells clusterd and terminates it. In maintenance only the log is told.
 */
void
cs_hosted_fail (CsHosted   *self,
                const char *message)
{
  if (self->config.is_maintained)
    cluster_resource_log (self->instance.resource, G_LOG_LEVEL_WARNING, _("ignoring a failure during maintenance: %s"), message);
  else
    cs_hosted_fail_now (self, message);
}

/* As cs_hosted_fail(), also in maintenance. */
void
cs_hosted_fail_now (CsHosted   *self,
                    const char *message)
{
  self->verdict = CS_VERDICT_NONE;
  cluster_resource_log (self->instance.resource, G_LOG_LEVEL_WARNING, _("failed: %s"), message);
  cs_hosted_report (self, CS_REPORT_FAILED, message);
  cs_hosted_terminate (self, CS_RESOURCE_FAILED, message);
}

static void
finish_online (CsHosted              *self,
               ClusterResourceResult  result,
               const GError          *error)
{
  if (result != CLUSTER_RESOURCE_DONE)
    {
      self->verdict = result == CLUSTER_RESOURCE_NOT_ON_THIS_NODE ? CS_VERDICT_NOT_ON_THIS_NODE
                      : result == CLUSTER_RESOURCE_NOT_ON_ANY_NODE ? CS_VERDICT_NOT_ON_ANY_NODE
                      : g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT) ? CS_VERDICT_CONFLICT : CS_VERDICT_NONE;
      cs_hosted_terminate (self, CS_RESOURCE_FAILED, error->message);
      return;
    }
  if (cs_hosted_checks_begin (self))
    cs_hosted_advance (self);
  else
    cs_hosted_finish_start (self);
}

/* The start has succeeded. The resource is online, unless its module has reported a failure meanwhile. */
void
cs_hosted_enter_online (CsHosted *self)
{
  g_autofree char *suspicion = NULL;
  gboolean is_certain;

  suspicion = cs_hosted_steal_suspicion (self, &is_certain);
  if (suspicion != NULL && is_certain)
    {
      self->verdict = CS_VERDICT_NONE;
      cs_hosted_terminate (self, CS_RESOURCE_FAILED, suspicion);
      return;
    }
  if (suspicion != NULL)
    cs_hosted_suspect (self);
  cs_hosted_enter (self, CS_RESOURCE_ONLINE, NULL);
  cs_hosted_watch (self);
  cs_hosted_advance (self);
}

static void
late_killed_cb (CsCall   *call,
                gpointer  user_data)
{
  CsHosted *self = user_data;

  if (call->error != NULL)
    cs_hosted_terminate (self, CS_RESOURCE_OFFLINE, call->error->message);
  else if (!self->termination.is_active)
    cs_hosted_enter (self, CS_RESOURCE_OFFLINE, NULL);
  cs_hosted_call_ended (self);
  cs_hosted_unref (self);
}

static void
finish_offline (CsHosted              *self,
                ClusterResourceResult  result,
                const GError          *error)
{
  g_autofree char *message = NULL;

  cs_hosted_drop_sources (self);
  if (result == CLUSTER_RESOURCE_DONE)
    {
      cs_hosted_start_call (self, cs_entry_kill, late_killed_cb);
      return;
    }
  message = g_strdup_printf (_("did not stop cleanly and was terminated: %s"), error->message);
  cluster_resource_log (self->instance.resource, G_LOG_LEVEL_WARNING, "%s", message);
  cs_hosted_terminate (self, CS_RESOURCE_OFFLINE, message);
}

/**
 * cs_hosted_finish:
 * @self: a resource with a pending operation and no call under way
 * @result: how it ended; not pending
 * @error: (nullable): why it failed
 *
 * Ends the pending online or offline.
 */
void
cs_hosted_finish (CsHosted              *self,
                  ClusterResourceResult  result,
                  const GError          *error)
{
  self->is_waiting = FALSE;
  cs_hosted_end_pending (self);
  if (self->state == CS_RESOURCE_ONLINE_PENDING)
    finish_online (self, result, error);
  else
    finish_offline (self, result, error);
}

/**
 * cs_hosted_operated:
 * @call: an online or offline that has returned
 * @user_data: a reference of the resource
 *
 * Goes on from there.
 */
void
cs_hosted_operated (CsCall   *call,
                    gpointer  user_data)
{
  CsHosted *self = user_data;
  gboolean is_direct_stop = call->run == cs_entry_offline && call->result == CLUSTER_RESOURCE_DONE;

  cs_hosted_excuse_wait (self);
  cs_hosted_release_call (self);
  if (self->termination.is_active)
    cs_hosted_finish_terminate (self);
  else if (call->result == CLUSTER_RESOURCE_PENDING)
    {
      self->is_waiting = TRUE;
      cs_hosted_take_completion (self);
    }
  else if (is_direct_stop)
    {
      cs_hosted_end_pending (self);
      cs_hosted_drop_sources (self);
      cs_hosted_enter (self, CS_RESOURCE_OFFLINE, NULL);
      cs_hosted_advance (self);
    }
  else
    cs_hosted_finish (self, call->result, call->error);
  cs_hosted_unref (self);
}

/**
 * cs_hosted_new_resource:
 * @self: a resource with a configuration
 * @id: its id
 *
 * Returns: (transfer full): the handle for its module
 */
ClusterResource *
cs_hosted_new_resource (CsHosted   *self,
                        const char *id)
{
  ClusterResource *resource = cluster_resource_new (&cs_hosted_host, self, id, cs_hosted_get_text (self->config.values, "Name"), self->instance.table->type_name,
                                                    cs_hosted_get_text (self->config.values, "Group"), cs_hosted_get_text (self->config.values, "Node"),
                                                    self->context->run_directory);

  resource->ask = self->context->uplink != NULL ? cs_monitor_ask : NULL;
  resource->ask_data = self->context->uplink;
  return resource;
}

/**
 * cs_hosted_new:
 * @context: what it may ask of the monitor, valid as long as it lives
 * @table: its type's entry points
 * @id: the resource
 * @config: (nullable): as in #CsOrder
 *
 * Returns: (transfer full): the resource, offline and not open
 */
CsHosted *
cs_hosted_new (const CsHostedContext      *context,
               const ClusterResourceTable *table,
               const char                 *id,
               GVariant                   *config)
{
  CsHosted *self = g_atomic_rc_box_new0 (CsHosted);

  self->context = context;
  self->secrets = cs_hosted_secrets_new ();
  cs_hosted_set_config (self, config);
  self->instance.table = table;
  self->instance.resource = cs_hosted_new_resource (self, id);
  self->instance.checkpoints = cs_checkpoints_new (context->checkpoints, id);
  self->state = CS_RESOURCE_OFFLINE;
  cs_hosted_init_events (self);
  cs_hosted_apply_config (self);
  return self;
}

/**
 * cs_hosted_to_held:
 * @self: a resource
 *
 * Returns: (transfer floating): `(stus)`: what a clusterd that comes back is told of it
 */
GVariant *
cs_hosted_to_held (CsHosted *self)
{
  CsResourceState state = self->termination.is_active ? CS_RESOURCE_OFFLINE_PENDING : self->state; /* failed would mean down */
  guint64 run = self->orders.next != NULL ? self->orders.next->run : self->orders.run;

  if (self->migration.is_unsettled && self->orders.next == NULL && (state == CS_RESOURCE_OFFLINE || state == CS_RESOURCE_FAILED))
    run = 0; /* a copy may have arrived since that order stopped the resource */
  if (self->orders.next != NULL) /* it waits behind a check, and its outcome is what will be told */
    state = self->orders.next->kind == CS_ORDER_ONLINE ? CS_RESOURCE_ONLINE_PENDING : CS_RESOURCE_OFFLINE_PENDING;
  return g_variant_new ("(stus)", self->instance.resource->id, run, state, self->message != NULL ? self->message : "");
}

/**
 * cs_hosted_is_idle:
 * @self: a resource
 *
 * Returns: whether it is offline or failed and nothing is under way
 */
gboolean
cs_hosted_is_idle (CsHosted *self)
{
  return cs_hosted_is_stopped (self) && self->call == NULL && !self->termination.is_active && self->orders.next == NULL
         && !self->migration.is_unsettled;
}

/**
 * cs_hosted_get_id:
 * @self: a resource
 *
 * Returns: (transfer none): its id
 */
const char *
cs_hosted_get_id (CsHosted *self)
{
  return self->instance.resource->id;
}

/**
 * cs_hosted_ref:
 * @self: a resource
 *
 * Returns: (transfer full): @self
 */
CsHosted *
cs_hosted_ref (CsHosted *self)
{
  return g_atomic_rc_box_acquire (self);
}

static void
hosted_clear (gpointer data)
{
  CsHosted *self = data;

  cs_hosted_drop_sources (self);
  cs_hosted_clear_watch (self);
  g_clear_pointer (&self->instance.checks, g_ptr_array_unref);
  cs_hosted_forget_role_orders (self);
  cs_hosted_forget_migration_orders (self);
  cluster_process_forget (self->instance.resource);
  cluster_resource_free (self->instance.resource);
  cs_checkpoints_free (self->instance.checkpoints);
  cs_hosted_clear_config (self);
  g_clear_pointer (&self->instance.found, g_variant_unref);
  g_clear_pointer (&self->instance.handed_back, g_variant_unref);
  g_free (self->instance.refusal);
  cs_hosted_drop_next (self);
  g_free (self->message);
  cs_hosted_secrets_free (self->secrets);
  cs_hosted_clear_events (self);
}

/**
 * cs_hosted_unref:
 * @self: (transfer full): a resource
 *
 * Drops a reference; with the last one it is freed. Only in the main loop.
 */
void
cs_hosted_unref (CsHosted *self)
{
  g_atomic_rc_box_release_full (self, hosted_clear);
}
