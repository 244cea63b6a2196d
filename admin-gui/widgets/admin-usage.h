/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

typedef struct
{
  double cpu; /* 0 to 1 */
  guint cpus;
  guint64 memory_used;
  guint64 memory_total;
  guint64 uptime_us;
} AdminUsageNow;

typedef struct
{
  gint64 time_us; /* on this computer's monotonic clock */
  double cpu;
  double memory; /* a share of the memory that it has now */
} AdminUsageSample;

/* The measured usage of a node or a resource. The signal `changed` follows each answer. */
#define ADMIN_TYPE_USAGE (admin_usage_get_type ())
G_DECLARE_FINAL_TYPE (AdminUsage, admin_usage, ADMIN, USAGE, GObject)

AdminUsage *admin_usage_new (ClusterObject *object, GtkWidget *widget, gboolean has_history);
const AdminUsageNow *admin_usage_get_now (AdminUsage *self);
GArray *admin_usage_dup_samples (AdminUsage *self);
char *admin_usage_format_cpu (const AdminUsageNow *now);
char *admin_usage_format_memory (const AdminUsageNow *now);
char *admin_usage_format_uptime (const AdminUsageNow *now);

G_END_DECLS
