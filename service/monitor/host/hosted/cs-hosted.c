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
  call->deadlock_timeout_ms = self->deadlock_timeout_ms;
  return call;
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
  self->call = cs_hosted_new_call (self, run, done);
  self->is_operation = run == cs_entry_online || run == cs_entry_offline;
  if (run == cs_entry_online)
    self->call->rank = self->start_rank;
  cs_call_pool_run (self->context->calls, self->call);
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
  CsReport *report = cs_report_new (kind, self->instance.resource->id, self->run);

  report->state = self->state;
  report->verdict = kind == CS_REPORT_STATE && self->state == CS_RESOURCE_FAILED ? self->verdict : CS_VERDICT_NONE;
  report->checkpoint = self->checkpoint;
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

/**
 * cs_hosted_call_ended:
 * @self: a resource whose one call has ended
 *
 * Goes on with what waited for that.
 */
void
cs_hosted_call_ended (CsHosted *self)
{
  self->call = NULL;
  self->is_operation = FALSE;
  if (self->is_terminating)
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
  if (self->is_maintained)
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

  g_mutex_lock (&self->lock);
  suspicion = g_steal_pointer (&self->new_suspicion);
  is_certain = self->is_certain;
  g_mutex_unlock (&self->lock);
  if (suspicion != NULL && is_certain)
    {
      self->verdict = CS_VERDICT_NONE;
      cs_hosted_terminate (self, CS_RESOURCE_FAILED, suspicion);
      return;
    }
  self->suspicion = g_steal_pointer (&suspicion);
  cs_hosted_enter (self, CS_RESOURCE_ONLINE, NULL);
  self->is_unconfirmed = (self->instance.table->flags & CLUSTER_RESOURCE_FLAG_CONFIRM) != 0;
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
  else if (!self->is_terminating)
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
  self->pending_deadline = 0;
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
  self->call = NULL;
  self->is_operation = FALSE;
  if (self->is_terminating)
    cs_hosted_finish_terminate (self);
  else if (call->result == CLUSTER_RESOURCE_PENDING)
    {
      gboolean is_completed;

      self->is_waiting = TRUE;
      g_mutex_lock (&self->lock);
      is_completed = self->is_completed;
      g_mutex_unlock (&self->lock);
      if (is_completed)
        cs_hosted_finish (self, self->completion, self->completion_error);
    }
  else if (is_direct_stop)
    {
      self->pending_deadline = 0;
      cs_hosted_drop_sources (self);
      cs_hosted_enter (self, CS_RESOURCE_OFFLINE, NULL);
      cs_hosted_advance (self);
    }
  else
    cs_hosted_finish (self, call->result, call->error);
  cs_hosted_unref (self);
}

/**
 * cs_hosted_get_text:
 * @config: (nullable): a configuration
 * @key: one of its texts
 *
 * Returns: (transfer none): the text, empty when there is none
 */
const char *
cs_hosted_get_text (GVariant   *config,
                    const char *key)
{
  const char *text = "";

  if (config != NULL)
    g_variant_lookup (config, key, "&s", &text);
  return text;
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
  ClusterResource *resource = cluster_resource_new (&cs_hosted_host, self, id, cs_hosted_get_text (self->config, "Name"), self->instance.table->type_name,
                                                    cs_hosted_get_text (self->config, "Group"), cs_hosted_get_text (self->config, "Node"),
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
  self->config = config != NULL ? g_variant_ref_sink (config) : NULL;
  self->instance.table = table;
  self->instance.resource = cs_hosted_new_resource (self, id);
  self->instance.checkpoints = cs_checkpoints_new (context->checkpoints, id);
  self->state = CS_RESOURCE_OFFLINE;
  self->sources = g_ptr_array_new ();
  g_mutex_init (&self->lock);
  g_queue_init (&self->controls);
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
  CsResourceState state = self->is_terminating ? CS_RESOURCE_OFFLINE_PENDING : self->state; /* failed would mean down */
  guint64 run = self->next != NULL ? self->next->run : self->run;

  if (self->migration.is_unsettled && self->next == NULL && (state == CS_RESOURCE_OFFLINE || state == CS_RESOURCE_FAILED))
    run = 0; /* a copy may have arrived since that order stopped the resource */
  if (self->next != NULL) /* it waits behind a check, and its outcome is what will be told */
    state = self->next->kind == CS_ORDER_ONLINE ? CS_RESOURCE_ONLINE_PENDING : CS_RESOURCE_OFFLINE_PENDING;
  return g_variant_new ("(stus)", self->instance.resource->id, run, state, self->message != NULL ? self->message : "");
}

/* Returns: (transfer floating) (nullable): its entry of the signal Holding, or %NULL if it is not an instance of a clone */
GVariant *
cs_hosted_to_held_role (CsHosted *self)
{
  if (cluster_resource_get_max_instances (self->instance.resource) == 0)
    return NULL;
  return g_variant_new ("{s(ub)}", self->instance.resource->id, cs_hosted_get_role (self), cs_hosted_wants_notify (self));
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
  return (self->state == CS_RESOURCE_OFFLINE || self->state == CS_RESOURCE_FAILED) && self->call == NULL && !self->is_terminating && self->next == NULL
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

  cs_alarms_clear (self->context->alarms, &self->alarm);
  cs_hosted_drop_sources (self);
  cs_hosted_forget_events (self);
  cs_hosted_checks_end (self);
  g_clear_pointer (&self->instance.checks, g_ptr_array_unref);
  cs_hosted_forget_role_orders (self);
  cs_hosted_forget_migration_orders (self);
  g_ptr_array_unref (self->sources);
  cluster_process_forget (self->instance.resource);
  cluster_resource_free (self->instance.resource);
  cs_checkpoints_free (self->instance.checkpoints);
  g_clear_pointer (&self->config, g_variant_unref);
  g_clear_pointer (&self->instance.found, g_variant_unref);
  g_clear_pointer (&self->instance.handed_back, g_variant_unref);
  g_free (self->instance.refusal);
  g_clear_pointer (&self->started, g_variant_unref);
  g_clear_pointer (&self->next, cs_order_free);
  g_clear_pointer (&self->status, g_tree_unref);
  g_free (self->message);
  g_free (self->suspicion);
  cs_hosted_secrets_free (self->secrets);
  g_mutex_clear (&self->lock);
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

/* When maintenance ends, a resource that was handed back is treated like a copy that a probe has found. */
void
cs_hosted_take_back (CsHosted *self)
{
  g_autoptr(CsOrder) waiting = NULL;
  GVariantDict config;

  if (self->call != NULL || self->instance.handed_back == NULL || self->is_maintained
      || self->state != CS_RESOURCE_ONLINE || self->is_closing)
    return;
  waiting = g_steal_pointer (&self->next);
  g_variant_dict_init (&config, self->config);
  g_variant_dict_insert (&config, "Found", "b", TRUE);
  self->next = cs_order_new (waiting != NULL ? waiting->kind : CS_ORDER_ONLINE, self->instance.resource->id,
                             waiting != NULL ? waiting->run : self->run, g_variant_dict_end (&config));
  self->state = CS_RESOURCE_OFFLINE;
  cs_hosted_unwatch (self);
  cs_hosted_drop_sources (self);
}

/* An offline resource gets no updates, so a control command brings the current configuration. */
void
cs_hosted_refresh (CsHosted *self,
                   GVariant *config)
{
  if (self->state == CS_RESOURCE_OFFLINE && self->call == NULL && self->next == NULL && g_variant_n_children (config) > 0)
    cs_hosted_take_config (self, config);
}
