/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-progress.h"

G_BEGIN_DECLS

/**
 * ServiceLimit:
 * @deadline: monotonic microseconds; 0 for none
 * @cancellable: (nullable): ends the wait
 * @resource: (nullable): a resource that is being terminated; the wait reports progress for it, and ends when it must
 *   stop at once
 * @progress: (nullable): of a stop, which is reported to the monitor
 * @patience_us: the wait outlasts @deadline until the stop has not advanced for this long
 *
 * How long to wait for systemd.
 */
typedef struct
{
  gint64 deadline;
  GCancellable *cancellable;
  ClusterResource *resource;
  ServiceProgress *progress;
  gint64 patience_us;
} ServiceLimit;

/* The longest time between two checks of a limit */
#define SERVICE_LIMIT_STEP_US (100 * G_TIME_SPAN_MILLISECOND)

gboolean service_limit_check (const ServiceLimit *limit, const char *unit, GError **error);
gboolean service_limit_pause (const ServiceLimit *limit, gint64 since, const char *unit, GError **error);

G_END_DECLS
