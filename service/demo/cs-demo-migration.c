/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-demo-migration.h"

#define STEP_MS 250
#define STEP_MIB 400
#define STEP_PERCENT 5

struct _CsDemoMigration
{
  CsMonitors *monitors; /* (unowned) */
  guint step_ms;
  GQueue orders; /* (owned): CsOrder, not answered yet */
  CsCopyState copy;
  guint percent;
  guint source_id;
};

static gboolean
step_cb (gpointer user_data)
{
  CsDemoMigration *self = user_data;
  const CsOrder *order = g_queue_peek_head (&self->orders);
  g_autoptr (CsReport) report = cs_report_new (CS_REPORT_MIGRATION_ANSWERED, order->resource_id, order->run);
  gboolean is_transfer = order->kind == CS_ORDER_MIGRATE_TO;

  if (is_transfer && (self->orders.length > 1 || self->copy != CS_COPY_RUNNING))
    report->message = g_strdup (_ ("the migration was canceled"));
  else if (is_transfer && self->percent < 100)
    {
      self->percent += STEP_PERCENT;
      report->kind = CS_REPORT_MIGRATION_PROGRESS;
      report->checkpoint = self->percent;
    }
  else if (is_transfer)
    self->copy = CS_COPY_DEPARTED;
  report->copy = self->copy;
  report->succeeded = report->message == NULL;
  if (report->kind == CS_REPORT_MIGRATION_ANSWERED)
    cs_order_free (g_queue_pop_head (&self->orders));
  self->source_id = self->orders.length > 0 ? g_timeout_add (self->step_ms, step_cb, self) : 0;
  g_signal_emit_by_name (self->monitors, "report", report);
  return G_SOURCE_REMOVE;
}

CsDemoMigration *
cs_demo_migration_new (CsMonitors *monitors)
{
  CsDemoMigration *self = g_new0 (CsDemoMigration, 1);

  self->monitors = monitors;
  return self;
}

void
cs_demo_migration_free (CsDemoMigration *self)
{
  cs_demo_migration_forget (self);
  g_free (self);
}

/* Takes a migration order, or notes an order that starts or stops the resource. @pace: percent of the usual time */
void
cs_demo_migration_give (CsDemoMigration *self, const CsOrder *order, gboolean is_online, guint pace)
{
  gboolean is_migration = cs_order_kind_is_migration (order->kind);
  g_autoptr (GVariant) values = order->kind == CS_ORDER_MIGRATE_TO
                                  ? g_variant_lookup_value (order->config, "Private", G_VARIANT_TYPE_VARDICT)
                                  : NULL;
  guint mib_per_s = 0;

  self->percent = 0;
  if (values != NULL)
    g_variant_lookup (values, "MigrationBandwidth", "u", &mib_per_s);
  self->step_ms = MAX (STEP_MS, mib_per_s > 0 ? STEP_MIB * 1000 / mib_per_s : 0) * pace / 100;
  if (!is_migration || self->copy != CS_COPY_DEPARTED)
    self->copy = is_migration && is_online ? CS_COPY_RUNNING : CS_COPY_ABSENT;
  if (!is_migration)
    return;
  g_queue_push_tail (&self->orders, cs_order_new (order->kind, order->resource_id, order->run, NULL));
  g_clear_handle_id (&self->source_id, g_source_remove);
  self->source_id = g_timeout_add (0, step_cb, self);
}

/* Drops the orders of a service that has ended. */
void
cs_demo_migration_forget (CsDemoMigration *self)
{
  g_clear_handle_id (&self->source_id, g_source_remove);
  g_queue_clear_full (&self->orders, (GDestroyNotify) cs_order_free);
}
