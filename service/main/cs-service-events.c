/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-database-cluster.h"
#include "cs-event.h"
#include "cs-gate.h"
#include "cs-journal.h"
#include "cs-level.h"
#include "cs-monitors.h"
#include "cs-service-private.h"
#include "cs-severity.h"

/* What the database, the resource monitors and the bus say, handed to the engine and the model. */

void
cs_service_show_database (CsService *self)
{
  g_autofree char *digest = cs_database_get_digest (self->database);

  cs_level_set (self->model, cs_database_get_level (self->database));
  cs_bus_set_fact (self->bus, "org.cluster.Database", "Digest", g_variant_new_string (digest));
  cs_bus_set_fact (self->bus, "org.cluster.Cluster", "ProtocolLevel", g_variant_new_uint32 (cs_database_get_level (self->database)));
}

static void
tell_changed (CsService *self,
              CsApplied *applied)
{
  g_autoptr(GPtrArray) keys = g_ptr_array_new ();

  for (guint i = 0; i < applied->changes->len; i++)
    g_ptr_array_add (keys, ((CsAppliedChange *) applied->changes->pdata[i])->key);
  g_ptr_array_add (keys, NULL);
  cs_service_show_database (self);
  cs_bus_emit_changed (self->bus, applied->index, (const char *const *) keys->pdata);
}

/* Takes over a reference to the list. */
static gboolean
write_journal_cb (gpointer user_data)
{
  g_autoptr(GPtrArray) events = user_data;

  for (guint i = 0; i < events->len; i++)
    cs_journal_write_event (events->pdata[i]);
  g_ptr_array_set_size (events, 0);
  return G_SOURCE_REMOVE;
}

/* What was decided is done first, and written down with what the bus is told. What went wrong is written at once, behind all before it: it may be
 * the last that this machine writes. */
static void
put_into_journal (CsService *self,
                  GVariant  *event)
{
  g_autoptr(GVariant) severity = g_variant_lookup_value (event, "severity", G_VARIANT_TYPE_STRING);

  g_ptr_array_add (self->unwritten, g_variant_ref (event));
  if (self->bus == NULL || severity == NULL || cs_severity_from_string (g_variant_get_string (severity, NULL)) >= cs_severity_from_string (CS_EVENT_ERROR))
    write_journal_cb (g_ptr_array_ref (self->unwritten));
  else if (self->unwritten->len == 1)
    cs_bus_run_later (self->bus, write_journal_cb, g_ptr_array_ref (self->unwritten));
}

/* Both would act on a missing object, so they wait until the database has caught up. */
static void
follow_units (CsService *self)
{
  if (self->guard_sync == NULL || !self->are_types_known || !self->is_running || !cs_database_is_synced (self->database))
    return;
  cs_guard_sync_update (self->guard_sync);
  if (!self->follows_units)
    cs_service_clean_up_adoptions (self);
  self->follows_units = TRUE;
}

static void
applied_cb (CsDatabase *database,
            CsApplied  *applied,
            CsService  *self)
{
  CsClock now = cs_service_read_clock ();
  gboolean is_raised = !cs_level_is_reached (self->model, cs_database_get_level (database));

  cs_level_set (self->model, cs_database_get_level (database));
  cs_loop_apply (&self->loop, applied, &now);
  if (is_raised) /* the level changes where groups may run */
    cs_engine_look (self->engine, &now);
  self->has_caught_up |= cs_database_is_synced (database);
  for (guint i = 0; i < applied->events->len; i++)
    {
      if (self->has_caught_up) /* else the journal would tell the past as if it happened now */
        put_into_journal (self, applied->events->pdata[i]);
      if (self->has_caught_up && self->statistics != NULL)
        cs_statistics_add_event (self->statistics, applied->events->pdata[i]);
      if (self->has_caught_up)
        cs_service_explain_outages (self, applied->events->pdata[i]);
      if (self->has_caught_up && self->failure_logs != NULL)
        cs_failure_logs_add_event (self->failure_logs, applied->events->pdata[i]);
      if (self->bus != NULL)
        cs_bus_emit_event (self->bus, applied->events->pdata[i]);
    }
  if (self->bus != NULL)
    tell_changed (self, applied);
  if (self->alerts != NULL)
    cs_alerts_applied (self->alerts, applied);
  if (self->probe_ports != NULL)
    cs_probe_ports_applied (self->probe_ports, applied);
  if (self->guest_list != NULL)
    cs_guest_list_update (self->guest_list);
  follow_units (self);
  if (self->checkpoint_sync != NULL)
    cs_checkpoint_sync_applied (self->checkpoint_sync, is_raised ? NULL : applied);
  cs_service_look_at_nodes (self, applied);
  cs_service_be_ready (self, applied);
  cs_service_look_whether_started (self, NULL); /* this also schedules a turn */
}

static void
storage_full_cb (CsDatabase *database,
                 gboolean    full,
                 CsService  *self)
{
  g_warning ("%s", full ? _("The disk of the cluster database is full. Changes are refused until you free some space") : _("The disk of the cluster database has "
                                                                                                                     "free space again"));
  cs_service_look_whether_started (self, NULL);
}

static void
storage_failed_cb (CsDatabase *database,
                   const char *message,
                   CsService  *self)
{
  g_warning (_("The cluster database failed: %s. The cluster service exits and checks the database when it restarts. "
               "Resources keep running"), message);
  g_signal_emit_by_name (self, "ended", CS_EXIT_STORAGE);
}

static gboolean
is_any_group_moving (CsService *self)
{
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    if (*cs_properties_get_string (&((CsGroup *) groups->pdata[i])->properties, CS_GROUP_MOVING_TO) != '\0')
      return TRUE;
  return FALSE;
}

static void
report_cb (CsMonitors *monitors,
           CsReport   *report,
           CsService  *self)
{
  CsClock now = cs_service_read_clock ();

  /* Until its module has been asked, a guest would look unable to migrate, and be stopped. */
  if (report->kind == CS_REPORT_SETTLED && !self->are_types_known && (is_any_group_moving (self) || cs_engine_needs_traits (self->engine)))
    {
      self->is_settling = TRUE;
      return;
    }
  if (self->bus != NULL && self->flush_id == 0) /* the first report of this turn */
    cs_bus_tell_step (self->bus);
  if (self->checkpoint_sync != NULL)
    cs_checkpoint_sync_note_report (self->checkpoint_sync, report);
  cs_engine_report (self->engine, report, &now);
  if (!self->follows_units)
    follow_units (self);
  cs_service_schedule (self);
}

static void
type_cb (CsMonitors *monitors,
         GVariant   *description,
         CsService  *self)
{
  CsClock now = cs_service_read_clock ();

  cs_model_describe_type (self->model, description);
  cs_service_tell_types (self);
  if (!self->is_running)
    return;
  cs_engine_look (self->engine, &now);
  cs_service_schedule (self);
}

static void
device_cb (gboolean is_link,
           gpointer user_data)
{
  CsService *self = user_data;
  CsClock now = cs_service_read_clock ();

  cs_engine_machine_changed (self->engine, !is_link, &now);
  cs_service_schedule (self);
}

void
cs_service_watch_devices (CsService *self)
{
  self->device_monitor = cs_device_monitor_new (device_cb, self);
}

gboolean
cs_service_admit (CsRequest     *request,
                  CsTransaction *transaction,
                  gpointer       user_data)
{
  return cs_gate_admit (CS_SERVICE (user_data)->engine, request, transaction);
}

GVariant *
cs_service_plan (CsTransaction *transaction,
                 gpointer       user_data)
{
  CsClock now = cs_service_read_clock ();

  return cs_engine_plan (CS_SERVICE (user_data)->engine, transaction, &now);
}

/* The façade's tree was replaced by another node's: everything is read anew. */
static void
replaced_cb (CsDatabase *database,
             CsService  *self)
{
  CsClock now = cs_service_read_clock ();

  if (self->is_running)
    cs_engine_reload (self->engine, cs_database_get_revision (database), &now);
  else
    cs_model_load (self->model, cs_database_get_revision (database));
  if (self->bus != NULL)
    cs_service_show_database (self);
  if (self->alerts != NULL)
    cs_alerts_reload (self->alerts);
  if (self->probe_ports != NULL)
    cs_probe_ports_applied (self->probe_ports, NULL);
  if (self->guest_list != NULL)
    cs_guest_list_update (self->guest_list);
  follow_units (self);
  if (self->checkpoint_sync != NULL)
    cs_checkpoint_sync_applied (self->checkpoint_sync, NULL);
  cs_service_be_ready (self, NULL);
  cs_service_schedule (self);
}

/* Keeps something as an event that no change of the configuration goes with. @is_of_node: it is about this node, not about the cluster. */
void
cs_service_note (CsService  *self,
                 gboolean    is_of_node,
                 const char *severity,
                 const char *kind,
                 const char *message)
{
  CsTransaction *change = cs_transaction_new ();
  const char *id = cs_model_get_local_node_id (self->model);
  const char *name = cs_model_get_name (self->model, is_of_node ? CS_OBJECT_NODE : CS_OBJECT_CLUSTER, is_of_node ? id : "");
  g_autofree char *path = is_of_node ? cs_path_build (CS_OBJECT_NODE, id) : g_strdup (CS_PATH_ROOT "/Cluster");

  if (name == NULL && self->identity != NULL) /* its database is still empty */
    name = self->identity->node_name;
  g_message ("%s", message);
  change->summary = g_strdup (message);
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), severity, kind, path, name, NULL, NULL, message));
  cs_database_submit (self->database, change, 0, NULL, NULL);
}

/* Something the database did by itself. */
static void
notice_cb (CsDatabase *database,
           const char *severity,
           const char *kind,
           const char *message,
           CsService  *self)
{
  if (g_str_equal (kind, "database-recovered"))
    self->is_recovery_told = FALSE; /* it is recorded when this node has caught up */
  else
    cs_service_note (self, TRUE, severity, kind, message);
}

static void
types_known_cb (CsMonitors *monitors,
                CsService  *self)
{
  g_autoptr(CsReport) settled = self->is_settling ? cs_report_new (CS_REPORT_SETTLED, NULL, 0) : NULL;

  self->are_types_known = TRUE;
  self->is_settling = FALSE;
  if (settled != NULL)
    report_cb (monitors, settled, self);
  cs_service_tell_types (self);
  follow_units (self);
  cs_service_be_ready (self, NULL);
  cs_service_look_whether_started (self, NULL);
}

void
cs_service_watch_database (CsService *self)
{
  g_signal_connect_object (self->database, "applied", G_CALLBACK (applied_cb), self, 0);
  g_signal_connect_object (self->database, "replaced", G_CALLBACK (replaced_cb), self, 0);
  g_signal_connect_object (self->database, "notice", G_CALLBACK (notice_cb), self, 0);
  g_signal_connect_object (self->database, "storage-full", G_CALLBACK (storage_full_cb), self, 0);
  g_signal_connect_object (self->database, "failed", G_CALLBACK (storage_failed_cb), self, 0);
}

static void
quorum_lost_cb (CsMonitors *monitors,
                const char *resource_id,
                const char *message,
                CsService  *self)
{
  CsResource *resource = cs_model_get_resource (self->model, resource_id);
  g_autofree char *text = g_strdup_printf (_("This node has lost the quorum device “%s”: %s"), resource != NULL ? cs_resource_get_name (resource) : resource_id, message);

  cs_service_note (self, FALSE, CS_EVENT_CRITICAL, "quorum-device-lost", text);
}

static GVariant *
get_config_cb (const char *resource_id,
               gpointer    engine)
{
  return cs_engine_get_config (engine, resource_id);
}

void
cs_service_watch_monitors (CsService *self)
{
  if (CS_MONITORS_GET_CLASS (self->monitors)->is_real)
    self->checkpoint_sync = cs_checkpoint_sync_new (self->model, self->database, self->monitors, get_config_cb, self->engine);
  self->guest_list = cs_guest_list_new (self->model, self->options.state_dir);
  if (self->options.guards_units)
    self->guard_sync = cs_guard_sync_new (self->engine, self->monitors, self->options.run_dir);
  g_signal_connect_object (self->monitors, "asked", G_CALLBACK (cs_service_answer_module), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->monitors, "quorum-lost", G_CALLBACK (quorum_lost_cb), self, 0);
  g_signal_connect_object (self->monitors, "report", G_CALLBACK (report_cb), self, 0);
  g_signal_connect_object (self->monitors, "type", G_CALLBACK (type_cb), self, 0);
  g_signal_connect_object (self->monitors, "types-known", G_CALLBACK (types_known_cb), self, 0);
}
