/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/*
 * What this node remembers about the cron jobs of each guarded resource, as an `a{sv}`:
 *
 *   setup     a{sv}: from the verb `guard`
 *   record    a{sv}: the record that it has applied last; see service-cron-record.h
 *   had       as: the keys of its jobs at that time
 */
#define SERVICE_CRON_STORE CLUSTER_STATE_DIR "-cron"

int service_cron_store_lock (GError **error);
char **service_cron_store_list (void);
GVariant *service_cron_store_read (const char *resource);
gboolean service_cron_store_write (const char *resource, GVariant *notes, GError **error);
void service_cron_store_remove (const char *resource);
