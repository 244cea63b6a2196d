/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-process-private.h"
#include "cs-entry-points.h"
#include "cs-hosted-private.h"

/* A pending operation that takes no longer is told by its outcome alone: a thousand quick resources are a thousand messages, not two. */
#define TELL_PENDING_US 50000
/* Checkpoints are for people: a module that reports more often is heard this often. */
#define CHECKPOINT_US 100000
/* Checks that are due at about the same time are made in one turn: within so much, or a sixtieth of their interval. A turn costs more
 * than a check when a thousand modules' sources are polled. */
#define CHECK_QUANTUM_US 100000
#define CHECK_QUANTUM_MAX_US 1000000

/* A process that is about to be killed must not run again. */
static void
set_frozen (CsHosted *self, gboolean is_frozen)
{
  ClusterResource *resource = self->instance.resource;

  if (self->state == CS_RESOURCE_OFFLINE || self->state == CS_RESOURCE_FAILED)
    self->is_frozen = FALSE;
  else if (is_frozen != self->is_frozen && !self->is_terminating)
    {
      self->is_frozen = is_frozen;
      cluster_process_tree_set_frozen (resource, is_frozen);
      cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s",
                            is_frozen ? _("Frozen, because this node is isolated and another node may take over")
                                      : _("No longer frozen"));
    }
}

static guint
get_number (GVariantDict *config,
            const char   *key,
            guint         of_type,
            guint         fallback)
{
  guint number = 0;

  g_variant_dict_lookup (config, key, "u", &number);
  if (number == 0)
    number = of_type;
  return number != 0 ? number : fallback;
}

static gint64
round_up (gint64 time,
          guint  interval_ms)
{
  gint64 quantum = CLAMP ((gint64) interval_ms * 1000 / 60, CHECK_QUANTUM_US, CHECK_QUANTUM_MAX_US);

  return (time / quantum + 1) * quantum;
}

static gint64
next_thorough (CsHosted *self,
               gint64    now,
               gdouble   part)
{
  guint interval_ms = (guint) g_atomic_int_get (&self->instance.resource->check_interval_ms);

  if (interval_ms == 0)
    interval_ms = self->is_alive_ms;
  return round_up (now + (gint64) (interval_ms * 1000.0 * part), interval_ms);
}

static gint64
next_quick (CsHosted *self,
            gint64    time)
{
  if (self->instance.table->looks_alive == NULL || self->has_source)
    return G_MAXINT64;
  return round_up (time, self->looks_alive_ms);
}

/* A module finds what it has started by its properties: with a new MountPoint it would leave the old one mounted. */
static GVariant *
keep_started_properties (CsHosted *self,
                         GVariant *wanted)
{
  const ClusterPropertySpec *specs = self->instance.table->properties;
  GVariantDict dict;

  if (wanted != NULL && (self->started == NULL || g_variant_equal (self->started, wanted)))
    return g_variant_ref (wanted);
  g_variant_dict_init (&dict, wanted);
  for (const ClusterPropertySpec *spec = specs; self->started != NULL && spec != NULL && spec->name != NULL; spec++)
    if ((spec->flags & CLUSTER_PROPERTY_RESTART) != 0)
      {
        g_autoptr(GVariant) value = g_variant_lookup_value (self->started, spec->name, NULL);

        if (value != NULL)
          g_variant_dict_insert_value (&dict, spec->name, value);
        else
          g_variant_dict_remove (&dict, spec->name);
      }
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

static void
apply_properties (CsHosted *self,
                  GVariant *wanted)
{
  g_autoptr(GVariant) values = keep_started_properties (self, wanted), resolved = NULL;

  cs_hosted_secrets_take_config (self->secrets, self->config, self->state == CS_RESOURCE_OFFLINE || self->state == CS_RESOURCE_FAILED);
  resolved = cs_hosted_secrets_resolve (self->secrets, values);
  cluster_resource_set_properties (self->instance.resource, self->instance.table->properties, resolved);
}

/**
 * cs_hosted_apply_config:
 * @self: a resource whose configuration has changed
 *
 * Takes intervals, limits and the private properties that need no restart from it. A resource that leaves maintenance is checked at once.
 */
void
cs_hosted_apply_config (CsHosted *self)
{
  const ClusterResourceTable *table = self->instance.table;
  ClusterResource *resource = self->instance.resource;
  g_auto(GVariantDict) config = G_VARIANT_DICT_INIT (self->config); /* a lookup in the variant would decode every entry again */
  g_autoptr(GVariant) private_values = g_variant_dict_lookup_value (&config, "Private", G_VARIANT_TYPE_VARDICT);
  g_autoptr(GVariant) clone = g_variant_dict_lookup_value (&config, "Clone", G_VARIANT_TYPE_VARDICT);
  gboolean was_maintained = self->is_maintained;
  gboolean is_maintained = FALSE;

  set_frozen (self, g_variant_dict_contains (&config, "Frozen"));
  g_variant_dict_lookup (&config, "Maintenance", "b", &is_maintained);
  cluster_resource_set_clone (resource, clone);
  cs_checkpoints_configure (self->instance.checkpoints, self->config);
  self->is_maintained = is_maintained;
  if (is_maintained || was_maintained)
    g_atomic_int_set (&self->instance.resource->maintained_until_s, is_maintained ? G_MAXINT : (int) (g_get_monotonic_time () / G_USEC_PER_SEC) + 1);
  self->pending_timeout_ms = get_number (&config, "PendingTimeoutMs", table->pending_timeout_ms, 180000);
  self->deadlock_timeout_ms = get_number (&config, "DeadlockTimeoutMs", table->deadlock_timeout_ms, 300000);
  self->looks_alive_ms = get_number (&config, "LooksAlivePollIntervalMs", table->looks_alive_poll_ms, 5000);
  self->is_alive_ms = get_number (&config, "IsAlivePollIntervalMs", table->is_alive_poll_ms, 60000);
  apply_properties (self, private_values);
  g_mutex_lock (&resource->lock);
  resource->pending_timeout_ms = self->pending_timeout_ms;
  g_clear_pointer (&resource->brought_paths, g_strfreev);
  g_variant_dict_lookup (&config, "BroughtPaths", "^as", &resource->brought_paths);
  g_mutex_unlock (&resource->lock);
  if ((self->state == CS_RESOURCE_ONLINE && !self->is_terminating) || self->checks != NULL)
    cs_hosted_checks_configure (self);
  if (self->state != CS_RESOURCE_ONLINE || self->is_terminating)
    return;
  if (was_maintained && !is_maintained && self->suspicion == NULL)
    self->suspicion = g_strdup (_("maintenance has ended"));
  cs_hosted_watch (self);
  cs_hosted_advance (self);
}

/* Sets the alarm for the next check. A start is confirmed in a lull, because the starts that depend on it come first. */
void
cs_hosted_await_check (CsHosted *self)
{
  cs_hosted_wake_at (self, MIN (self->looks_alive_due, self->is_alive_due));
  if (self->is_unconfirmed)
    cs_alarms_set_for_lull (self->context->alarms, &self->alarm);
}

/**
 * cs_hosted_watch:
 * @self: a resource that is online
 *
 * Begins to check it. The first checks are spread over their interval, so that a thousand resources that came online together are not checked
 * together for ever.
 */
void
cs_hosted_watch (CsHosted *self)
{
  gint64 now = g_get_monotonic_time ();
  gdouble part = g_random_double_range (0.2, 1.0);

  self->looks_alive_due = next_quick (self, now + (gint64) (self->looks_alive_ms * 1000.0 * part));
  self->is_alive_due = next_thorough (self, now, part);
  cs_hosted_await_check (self);
}

/**
 * cs_hosted_unwatch:
 * @self: a resource that leaves the state it was in
 *
 * Ends checks and limits.
 */
void
cs_hosted_unwatch (CsHosted *self)
{
  cs_hosted_checks_end (self);
  self->looks_alive_due = 0;
  self->is_alive_due = 0;
  self->pending_deadline = 0;
  g_clear_pointer (&self->suspicion, g_free);
}

/**
 * cs_hosted_begin_pending:
 * @self: a resource that has just become pending
 *
 * Starts the limit between two reports, and forgets what earlier operations left.
 */
void
cs_hosted_begin_pending (CsHosted *self)
{
  self->began = g_get_monotonic_time ();
  self->pending_deadline = self->began + (gint64) self->pending_timeout_ms * 1000;
  self->is_pending_told = FALSE;
  self->is_checkpoint_due = FALSE;
  self->checkpoint = 0;
  self->verdict = CS_VERDICT_NONE;
  g_clear_pointer (&self->message, g_free);
  g_clear_pointer (&self->status, g_tree_unref);
  cluster_resource_clear_health (self->instance.resource);
  cs_hosted_forget_events (self);
  cluster_resource_note_process (self->instance.resource, 0, FALSE);
  cluster_resource_renew_cancellable (self->instance.resource);
  cs_hosted_wake_at (self, MIN (self->pending_deadline, self->began + TELL_PENDING_US));
}

/* A start or stop begins when its call gets a thread. The wait for one does not count against PendingTimeoutMs. */
void
cs_hosted_excuse_wait (CsHosted *self)
{
  if (self->pending_deadline == 0 || !self->is_operation)
    return;
  self->began = cs_call_get_began (self->call);
  self->pending_deadline = MAX (self->pending_deadline, self->began + (gint64) self->pending_timeout_ms * 1000);
}

static void
checked_cb (CsCall   *call,
            gpointer  user_data)
{
  CsHosted *self = user_data;

  self->call = NULL;
  if (self->is_unconfirmed && call->is_alive)
    cluster_resource_log (self->instance.resource, G_LOG_LEVEL_INFO, _("'%s' passed its first health check"), self->instance.resource->name);
  self->is_unconfirmed = FALSE;
  /* An offline that waits is as good as what a failure would bring. */
  if (!call->is_alive && self->state == CS_RESOURCE_ONLINE && !self->is_terminating && self->next == NULL && !self->is_closing)
    cs_hosted_fail (self, call->error->message);
  else if (call->role != CLUSTER_ROLE_NONE && self->state == CS_RESOURCE_ONLINE && !self->is_terminating)
    cs_hosted_report (self, CS_REPORT_STATE, self->message);
  cs_hosted_call_ended (self);
  cs_hosted_unref (self);
}

/**
 * cs_hosted_check:
 * @self: a resource that is online, with no call under way
 * @is_quick: looks_alive first
 *
 * Asks its module whether it is alive.
 */
void
cs_hosted_check (CsHosted *self,
                 gboolean  is_quick)
{
  gint64 now = g_get_monotonic_time ();
  guint rank = self->suspicion == NULL ? CS_RANK_PATIENT : CS_RANK_URGENT;
  CsCall *call;

  g_clear_pointer (&self->suspicion, g_free);
  self->looks_alive_due = next_quick (self, now + (gint64) self->looks_alive_ms * 1000);
  /* What is confirmed together keeps the time that it was spread to. */
  if (!is_quick && (!self->is_unconfirmed || now >= self->is_alive_due))
    self->is_alive_due = next_thorough (self, now, 1.0);
  call = cs_hosted_new_call (self, cs_entry_check, checked_cb);
  call->accepts_role = cs_hosted_get_role (self) != CS_ROLE_NONE && g_variant_lookup (self->config, "AcceptRole", "b", NULL);
  call->is_quick = is_quick;
  call->rank = rank;
  self->call = call;
  cs_call_pool_run (self->context->calls, call);
}

static gint64
tick_pending (CsHosted *self,
              gint64    now)
{
  cs_hosted_excuse_wait (self);
  if (now >= self->pending_deadline && self->is_awaiting_check)
    {
      cs_hosted_checks_time_out (self);
      return G_MAXINT64;
    }
  if (now >= self->pending_deadline)
    {
      gboolean is_online = self->state == CS_RESOURCE_ONLINE_PENDING;
      g_autofree char *message = g_strdup_printf (is_online ? _("the start timed out: no progress for %u ms (PendingTimeoutMs)")
                                                            : _("the stop timed out: no progress for %u ms (PendingTimeoutMs); the resource was terminated"),
                                                  self->pending_timeout_ms);

      cs_hosted_terminate (self, is_online ? CS_RESOURCE_FAILED : CS_RESOURCE_OFFLINE, message);
      return G_MAXINT64;
    }
  if (!self->is_pending_told && now < self->began + TELL_PENDING_US)
    return MIN (self->pending_deadline, self->began + TELL_PENDING_US);
  if (!self->is_pending_told)
    {
      self->is_pending_told = TRUE;
      cs_hosted_report (self, CS_REPORT_STATE, NULL);
    }
  if (self->is_checkpoint_due && now >= self->checkpoint_told + CHECKPOINT_US)
    {
      g_autofree char *progress = NULL;

      g_mutex_lock (&self->lock);
      progress = g_strdup (self->progress);
      g_mutex_unlock (&self->lock);
      self->is_checkpoint_due = FALSE;
      self->checkpoint_told = now;
      cs_hosted_report (self, CS_REPORT_CHECKPOINT, progress);
    }
  return self->is_checkpoint_due ? MIN (self->pending_deadline, self->checkpoint_told + CHECKPOINT_US) : self->pending_deadline;
}

/* A new clusterd does not know under which role the resource was frozen, so its first update would thaw it. */
void
cs_hosted_end_if_frozen (CsHosted *self)
{
  if (self->is_frozen)
    cs_hosted_abandon (self, _("terminated because the cluster service restarted while it was frozen"));
}

/**
 * cs_hosted_repeat:
 * @self: a resource
 *
 * There is a new clusterd, which may not have what the one before was told.
 */
void
cs_hosted_repeat (CsHosted *self)
{
  g_autoptr(GVariant) health = cluster_resource_dup_health (self->instance.resource);

  self->session++;
  cs_hosted_checks_repeat (self);
  cs_hosted_wake_at (self, g_get_monotonic_time ());
  if (health != NULL)
    cs_hosted_report_health (self->instance.resource);
  cs_hosted_forget_role_orders (self);
  cs_hosted_forget_migration_orders (self);
}

static void
tick_checks (CsHosted *self,
             gint64    now)
{
  gboolean is_confirmation_due = self->is_unconfirmed && now >= cs_alarms_get_lull (self->context->alarms);

  if (self->state != CS_RESOURCE_ONLINE || self->is_maintained || self->migration.is_unsettled || self->call != NULL || self->next != NULL)
    return;
  if (is_confirmation_due || now >= MIN (self->looks_alive_due, self->is_alive_due))
    cs_hosted_check (self, now < self->is_alive_due && !self->is_unconfirmed);
  else
    cs_hosted_await_check (self);
}

/* Does what is due: checks and timeouts. */
static void
tick_cb (gpointer user_data,
         gint64   now)
{
  CsHosted *self = user_data;

  cs_hosted_wake_at (self, cs_hosted_tick_role (self, now));
  cs_hosted_wake_at (self, cs_hosted_tick_migration (self, now));
  if (self->is_terminating)
    cs_hosted_wake_at (self, cs_hosted_tick_terminate (self, now));
  else if (self->pending_deadline != 0)
    cs_hosted_wake_at (self, tick_pending (self, now));
  else
    tick_checks (self, now);
}

/* Examines the resource's timeouts and checks at @time (monotonic microseconds) or earlier. %G_MAXINT64 means never. */
void
cs_hosted_wake_at (CsHosted *self,
                   gint64    time)
{
  self->alarm.ring = tick_cb;
  self->alarm.user_data = self;
  cs_alarms_set (self->context->alarms, &self->alarm, time);
}
