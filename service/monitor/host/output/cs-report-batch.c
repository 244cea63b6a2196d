/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-monitor-wire.h"
#include "cs-report-batch.h"

struct CsReportBatch
{
  GDBusConnection *connection; /* (nullable): set while there are reports */
  GPtrArray *reports;          /* GVariant, all of one type */
  guint source;
};

static const char *
get_signal (GVariant *report)
{
  if (g_variant_is_of_type (report, G_VARIANT_TYPE (CS_WIRE_HEALTH_REPORT)))
    return "HealthReported";
  if (g_variant_is_of_type (report, G_VARIANT_TYPE (CS_WIRE_CHECK_REPORT)))
    return "Checked";
  if (g_variant_is_of_type (report, G_VARIANT_TYPE (CS_WIRE_DIAGNOSIS_REPORT)))
    return "Diagnosed";
  if (g_variant_is_of_type (report, G_VARIANT_TYPE (CS_WIRE_MIGRATION_REPORT)))
    return "MigrationReported";
  if (g_variant_is_of_type (report, G_VARIANT_TYPE (CS_WIRE_PROBE_REPORT)))
    return "Probed";
  return g_variant_is_of_type (report, G_VARIANT_TYPE (CS_WIRE_ROLE_REPORT)) ? "RolesReported" : "Reported";
}

static void
flush (CsReportBatch *self)
{
  GVariant *reports = g_variant_new_array (NULL, (GVariant *const *) self->reports->pdata, self->reports->len);

  g_dbus_connection_emit_signal (self->connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE,
                                 get_signal (self->reports->pdata[0]), g_variant_new_tuple (&reports, 1), NULL);
  cs_report_batch_clear (self);
}

static gboolean
flush_cb (gpointer user_data)
{
  CsReportBatch *self = user_data;

  self->source = 0;
  flush (self);
  return G_SOURCE_REMOVE;
}

CsReportBatch *
cs_report_batch_new (void)
{
  CsReportBatch *self = g_new0 (CsReportBatch, 1);

  self->reports = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  return self;
}

/* Call cs_report_batch_clear() before @connection changes. */
void
cs_report_batch_add (CsReportBatch *self, GDBusConnection *connection, const CsReport *report)
{
  GVariant *wire = g_variant_ref_sink (cs_report_to_wire (report));

  /* The types travel in different signals and must stay in order. */
  if (self->reports->len > 0 && !g_variant_is_of_type (wire, g_variant_get_type (self->reports->pdata[0])))
    flush (self);
  g_set_object (&self->connection, connection);
  g_ptr_array_add (self->reports, wire);
  if (self->source == 0)
    self->source = g_idle_add_full (G_PRIORITY_DEFAULT, flush_cb, self, NULL);
}

/* Drops the reports that have not been sent. */
void
cs_report_batch_clear (CsReportBatch *self)
{
  g_clear_handle_id (&self->source, g_source_remove);
  g_clear_object (&self->connection);
  g_ptr_array_set_size (self->reports, 0);
}
