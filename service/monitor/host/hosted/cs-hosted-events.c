/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <time.h>

#include "cluster-error.h"
#include "cluster-process-source.h"
#include "cs-hosted-private.h"
#include "cs-lease-record.h"
#include "cs-resource-log.h"

/* The longest value of a volatile property. */
#define STATUS_MAX 4096
/* Changes of health are collected for this long, which limits the traffic that a module can cause. */
#define HEALTH_GATHER_MS 250

typedef struct
{
  CsHosted *hosted;
  char *name;
  GVariant *value;
  char *message;
} DirectEvent;

/**
 * cs_hosted_drop_sources:
 * @self: a resource that leaves the online state
 *
 * Destroys the module's event sources: their callbacks do not run any more.
 */
void
cs_hosted_drop_sources (CsHosted *self)
{
  g_autoptr(GPtrArray) sources = NULL;

  g_mutex_lock (&self->events.lock);
  sources = self->events.sources;
  self->events.sources = g_ptr_array_new ();
  self->events.has_source = FALSE;
  g_mutex_unlock (&self->events.lock);
  for (guint i = 0; i < sources->len; i++)
    {
      g_source_destroy (g_ptr_array_index (sources, i));
      g_source_unref (g_ptr_array_index (sources, i));
    }
}

/**
 * cs_hosted_forget_events:
 * @self: a resource
 *
 * Forgets what the module has said in an earlier operation.
 */
void
cs_hosted_forget_events (CsHosted *self)
{
  g_mutex_lock (&self->events.lock);
  self->events.new_checkpoint = 0;
  self->events.is_completed = FALSE;
  self->events.is_certain = FALSE;
  g_clear_error (&self->events.completion_error);
  g_clear_pointer (&self->events.new_suspicion, g_free);
  g_clear_pointer (&self->events.progress, g_free);
  g_mutex_unlock (&self->events.lock);
}

/* Also forgets what the module has published. */
void
cs_hosted_reset_events (CsHosted *self)
{
  self->events.checkpoint = 0;
  g_clear_pointer (&self->events.status, g_tree_unref);
  cluster_resource_clear_health (self->instance.resource);
  cs_hosted_forget_events (self);
}

void
cs_hosted_init_events (CsHosted *self)
{
  self->events.sources = g_ptr_array_new ();
  g_mutex_init (&self->events.lock);
}

void
cs_hosted_clear_events (CsHosted *self)
{
  cs_hosted_forget_events (self);
  g_clear_pointer (&self->events.status, g_tree_unref);
  g_ptr_array_unref (self->events.sources);
  g_mutex_clear (&self->events.lock);
}

/* A call begins whose checkpoints count from 1. */
void
cs_hosted_reset_progress (CsHosted *self)
{
  g_mutex_lock (&self->events.lock);
  self->events.checkpoint = self->events.new_checkpoint = 0;
  g_mutex_unlock (&self->events.lock);
}

/* Counts progress that the monitor has observed itself. */
void
cs_hosted_count_progress (CsHosted *self)
{
  self->events.checkpoint++;
}

/* Returns: (nullable): the message of the module's last checkpoint */
char *
cs_hosted_dup_progress (CsHosted *self)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&self->events.lock);

  return g_strdup (self->events.progress);
}

/* Returns: (nullable): the failure that the module has signaled since the last call */
char *
cs_hosted_steal_suspicion (CsHosted *self, gboolean *is_certain)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&self->events.lock);

  *is_certain = self->events.is_certain;
  return g_steal_pointer (&self->events.new_suspicion);
}

/* A terminate that reports progress does not hang. A failed resource is shown as stopping meanwhile. */
static void
take_terminate_progress (CsHosted *self,
                         guint     checkpoint)
{
  gboolean is_first = self->events.checkpoint == 0;

  self->events.checkpoint = checkpoint;
  if (self->termination.call != NULL)
    cs_call_touch (self->termination.call);
  if (self->call != NULL && self->is_operation)
    cs_call_touch (self->call);
  if (is_first && self->state == CS_RESOURCE_FAILED)
    {
      CsReport *report = cs_report_new (CS_REPORT_STATE, self->instance.resource->id, self->orders.run);

      report->state = CS_RESOURCE_OFFLINE_PENDING;
      report->message = g_strdup (self->message);
      self->context->report (report, self->context->user_data);
    }
}

static void
take_progress (CsHosted *self,
               guint     checkpoint)
{
  gint64 now = g_get_monotonic_time ();

  if (self->termination.is_active && checkpoint > self->events.checkpoint)
    take_terminate_progress (self, checkpoint);
  if (self->role.deadline != 0 && checkpoint > self->events.checkpoint)
    {
      self->events.checkpoint = checkpoint;
      cs_hosted_take_role_progress (self, now);
    }
  if (self->migration.deadline != 0 && checkpoint > self->events.checkpoint)
    {
      self->events.checkpoint = checkpoint;
      cs_hosted_take_migration_progress (self, now);
    }
  if (self->watch.pending_deadline == 0 || checkpoint <= self->events.checkpoint)
    return;
  self->events.checkpoint = checkpoint;
  cs_hosted_take_pending_progress (self, now);
}

static void
take_suspicion (CsHosted *self)
{
  g_autofree char *suspicion = NULL;
  gboolean is_certain;

  if (self->is_awaiting_check)
    cs_hosted_checks_wake (self);
  /* One that came while the resource was still starting is looked at when it has come online. */
  if (self->state != CS_RESOURCE_ONLINE || self->termination.is_active || self->migration.is_unsettled)
    return;
  suspicion = cs_hosted_steal_suspicion (self, &is_certain);
  if (suspicion == NULL)
    return;
  if (is_certain && self->orders.next == NULL && !self->orders.is_closing)
    {
      cs_hosted_fail (self, suspicion);
      return;
    }
  cs_hosted_suspect (self);
  cs_hosted_advance (self);
}

/* Ends the pending operation if the module has completed it. */
void
cs_hosted_take_completion (CsHosted *self)
{
  gboolean is_completed;

  g_mutex_lock (&self->events.lock);
  is_completed = self->events.is_completed;
  g_mutex_unlock (&self->events.lock);
  if (is_completed && self->is_waiting && !self->termination.is_active)
    cs_hosted_finish (self, self->events.completion, self->events.completion_error);
}

static gboolean
events_cb (gpointer user_data)
{
  CsHosted *self = user_data;
  guint checkpoint;

  g_mutex_lock (&self->events.lock);
  self->events.is_told = FALSE;
  checkpoint = self->events.new_checkpoint;
  g_mutex_unlock (&self->events.lock);
  take_progress (self, checkpoint);
  cs_hosted_take_completion (self);
  take_suspicion (self);
  return G_SOURCE_REMOVE;
}

static void
unref_hosted (gpointer data)
{
  cs_hosted_unref (data);
}

/* With the lock held. However often a module calls, one event at a time is on its way. */
static void
tell_main_loop (CsHosted *self)
{
  if (self->events.is_told)
    return;
  self->events.is_told = TRUE;
  g_idle_add_full (G_PRIORITY_DEFAULT, events_cb, cs_hosted_ref (self), unref_hosted);
}

static void
host_log (ClusterResource *resource,
          GLogLevelFlags   level,
          const char      *message)
{
  CsHosted *self = resource->host_data;
  g_autofree char *scrubbed = cs_hosted_secrets_scrub (self->secrets, message);

  cs_resource_log_write (resource, level, scrubbed);
}

static gboolean
host_report (ClusterResource *resource,
             guint            checkpoint,
             const char      *message)
{
  CsHosted *self = resource->host_data;

  g_mutex_lock (&self->events.lock);
  if (checkpoint > self->events.new_checkpoint)
    {
      self->events.new_checkpoint = checkpoint;
      g_free (self->events.progress);
      self->events.progress = g_strdup (message);
      tell_main_loop (self);
    }
  g_mutex_unlock (&self->events.lock);
  return !cluster_resource_is_cancelled (resource);
}

static void
host_complete (ClusterResource       *resource,
               ClusterResourceResult  result,
               const GError          *error)
{
  CsHosted *self = resource->host_data;

  g_mutex_lock (&self->events.lock);
  if (!self->events.is_completed)
    {
      self->events.is_completed = TRUE;
      self->events.completion = result;
      if (result == CLUSTER_RESOURCE_PENDING || result > CLUSTER_RESOURCE_NOT_ON_ANY_NODE)
        self->events.completion = CLUSTER_RESOURCE_FAILED;
      if (self->events.completion != CLUSTER_RESOURCE_DONE)
        self->events.completion_error = error != NULL ? g_error_copy (error)
                                               : g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the module completed with result %d without an error message"), (int) result);
      tell_main_loop (self);
    }
  g_mutex_unlock (&self->events.lock);
}

static void
host_add_source (ClusterResource *resource,
                 GSource         *source)
{
  CsHosted *self = resource->host_data;

  g_mutex_lock (&self->events.lock);
  g_ptr_array_add (self->events.sources, g_source_ref (source));
  self->events.has_source = TRUE;
  g_mutex_unlock (&self->events.lock);
  cluster_process_source_attach (source);
}

static void
host_suspect (ClusterResource *resource,
              const char      *message,
              gboolean         certain)
{
  CsHosted *self = resource->host_data;

  g_mutex_lock (&self->events.lock);
  if (self->events.new_suspicion == NULL || (certain && !self->events.is_certain))
    {
      g_free (self->events.new_suspicion);
      self->events.new_suspicion = g_strdup (message);
      self->events.is_certain = certain;
    }
  tell_main_loop (self);
  g_mutex_unlock (&self->events.lock);
}

static void
direct_event_free (gpointer data)
{
  DirectEvent *event = data;

  cs_hosted_unref (event->hosted);
  g_free (event->name);
  g_free (event->message);
  g_clear_pointer (&event->value, g_variant_unref);
  g_free (event);
}

static int
compare_names (gconstpointer a,
               gconstpointer b,
               gpointer      user_data)
{
  return strcmp (a, b);
}

static gboolean
append_status (gpointer name,
               gpointer value,
               gpointer user_data)
{
  GString *text = user_data;

  g_string_append_printf (text, "%s%s: %s", text->len > 0 ? "; " : "", (const char *) name, (const char *) value);
  return FALSE;
}

/**
 * cs_hosted_dup_status:
 * @self: a resource
 *
 * Returns: (transfer full) (nullable): what its module publishes, in a line for people; %NULL: nothing
 */
char *
cs_hosted_dup_status (CsHosted *self)
{
  GString *text;

  if (self->events.status == NULL || g_tree_nnodes (self->events.status) == 0)
    return NULL;
  text = g_string_new (NULL);
  g_tree_foreach (self->events.status, append_status, text);
  return g_string_free (text, FALSE);
}

/* Before the resource is online it goes with the report that it is. */
static void
take_status (CsHosted   *self,
             const char *name,
             GVariant   *value)
{
  g_autofree char *text = NULL;

  if (self->events.status == NULL)
    self->events.status = g_tree_new_full (compare_names, NULL, g_free, g_free);
  if (value == NULL)
    g_tree_remove (self->events.status, name);
  else
    g_tree_insert (self->events.status, g_strdup (name),
                   g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_dup_string (value, NULL) : g_variant_print (value, FALSE));
  text = cs_hosted_dup_status (self);
  if (self->state != CS_RESOURCE_ONLINE || self->termination.is_active || g_strcmp0 (text, self->message) == 0)
    return;
  cs_hosted_report (self, CS_REPORT_CHECKPOINT, text);
  cs_hosted_enter_quietly (self, CS_RESOURCE_ONLINE, text);
}

static gboolean
direct_event_cb (gpointer user_data)
{
  DirectEvent *event = user_data;
  const CsHostedContext *context = event->hosted->context;

  if (event->name != NULL)
    take_status (event->hosted, event->name, event->value);
  else
    context->quorum_lost (cs_hosted_get_id (event->hosted), event->message, context->user_data);
  return G_SOURCE_REMOVE;
}

static void
host_quorum_lost (ClusterResource *resource,
                  const char      *message)
{
  DirectEvent *event = g_new0 (DirectEvent, 1);

  event->hosted = cs_hosted_ref (resource->host_data);
  event->message = cs_hosted_secrets_scrub (event->hosted->secrets, message);
  g_idle_add_full (G_PRIORITY_HIGH, direct_event_cb, event, direct_event_free);
}

static void
host_set_status (ClusterResource *resource,
                 const char      *name,
                 GVariant        *value)
{
  DirectEvent *event;

  if (strlen (name) > CLUSTER_RESOURCE_NAME_MAX || !g_utf8_validate (name, -1, NULL) || (value != NULL && g_variant_get_size (value) > STATUS_MAX))
    {
      cs_resource_log_write (resource, G_LOG_LEVEL_WARNING, _("ignoring a status entry because its name or value is too long"));
      return;
    }
  event = g_new0 (DirectEvent, 1);
  event->hosted = cs_hosted_ref (resource->host_data);
  event->name = g_strdup (name);
  event->value = value != NULL ? cs_hosted_secrets_scrub_string (event->hosted->secrets, value) : NULL;
  g_idle_add_full (G_PRIORITY_DEFAULT, direct_event_cb, event, direct_event_free);
}

static gboolean
host_is_urgent (ClusterResource *resource)
{
  CsHosted *self = resource->host_data;
  struct timespec now;

  clock_gettime (CLOCK_BOOTTIME, &now);
  return cs_lease_record_load_end (self->context->run_dir) <= now.tv_sec * G_TIME_SPAN_SECOND + now.tv_nsec / 1000;
}

static gboolean
health_cb (gpointer user_data)
{
  CsHosted *self = user_data;

  g_atomic_int_set (&self->events.is_health_due, FALSE);
  if (self->state == CS_RESOURCE_ONLINE || self->state == CS_RESOURCE_ONLINE_PENDING)
    {
      CsReport *report = cs_report_new (CS_REPORT_HEALTH, self->instance.resource->id, self->orders.run);

      report->health = cluster_resource_dup_health (self->instance.resource);
      self->context->report (report, self->context->user_data);
    }
  cs_hosted_unref (self);
  return G_SOURCE_REMOVE;
}

/* Sends the resource's degradations and figures to clusterd soon. Any thread may call this. */
void
cs_hosted_report_health (ClusterResource *resource)
{
  CsHosted *self = resource->host_data;

  if (g_atomic_int_compare_and_exchange (&self->events.is_health_due, FALSE, TRUE))
    g_timeout_add (HEALTH_GATHER_MS, health_cb, cs_hosted_ref (self));
}

static char *
host_scrub (ClusterResource *resource,
            const char      *text)
{
  CsHosted *self = resource->host_data;

  return cs_hosted_secrets_scrub (self->secrets, text);
}

const ClusterResourceHost cs_hosted_host = {
  .log = host_log,
  .report = host_report,
  .complete = host_complete,
  .add_source = host_add_source,
  .suspect = host_suspect,
  .quorum_lost = host_quorum_lost,
  .set_status = host_set_status,
  .is_urgent = host_is_urgent,
  .health_changed = cs_hosted_report_health,
  .scrub = host_scrub,
};
