/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What clients know about replicated volumes. The module keeps a record of each in a cluster-wide attribute. */

#define CLUSTER_VOLUME_TYPE "replicated-volume"
#define CLUSTER_VOLUME_POOL "volume-pool"
/* As the Size of a new volume, it lets the service choose. */
#define CLUSTER_VOLUME_AUTOMATIC_SIZE "auto"
#define CLUSTER_VOLUME_RECORD_PREFIX "volume."
#define CLUSTER_VOLUME_PORT_PREFIX "volume-port."

char *cluster_volume_record_get (const char *record, const char *key);

G_END_DECLS
