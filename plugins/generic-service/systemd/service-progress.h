/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* Observes whether the stop of a resource's units advances. Set the first two fields, and zero the others. */
typedef struct
{
  ClusterResource *resource;
  gboolean is_forced; /* the application was killed, so only the stop commands are left */

  gint64 advanced_at; /* monotonic microseconds, or 0 */
  gint64 sampled_at;
  guint64 disk_bytes;
  guint64 processor_ns;
} ServiceProgress;

gboolean service_progress_sample (ServiceProgress *self);
gboolean service_progress_is_dpkg_running (void);

G_END_DECLS
