/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The guard of one unit. Several resources can have the same unit. */
typedef struct
{
  GPtrArray *permits;    /* names of which one must exist; empty: it may start without the cluster */
  GPtrArray *exceptions; /* names that must not exist */
  GPtrArray *storage;    /* the mount points that it needs after it has left the cluster */
  gboolean is_listed;    /* packages must find it enabled */
  gboolean is_restored;  /* it is enabled when it leaves the cluster */
} ServiceGuard;

GHashTable *service_guard_table_new (void);
ServiceGuard *service_guard_table_add (GHashTable *guards, const char *unit);
gboolean service_guard_files_exist (const char *unit);
[[nodiscard]] gboolean service_guard_files_write (GHashTable *guards, const char *permits, GError **error);

G_END_DECLS
