/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* All that the service and its clients know about replicated volumes. The module keeps a record of each in a
 * cluster-wide attribute. */

#define CLUSTER_VOLUME_POOL "volume-pool"
/* As the Size of a new volume, it lets the service choose. */
#define CLUSTER_VOLUME_AUTOMATIC_SIZE "auto"
#define CLUSTER_VOLUME_RECORD_PREFIX "volume."
#define CLUSTER_VOLUME_PORT_PREFIX "volume-port."

typedef struct
{
  char *node; /* empty if there is no such copy */
  char *address;
  guint64 size_bytes;
  gboolean is_current;
} ClusterVolumeCopy;

typedef struct
{
  gboolean is_unfinished; /* the record exists, but the data has not been imported */
  gboolean is_ready;
  guint port;
  ClusterVolumeCopy copies[2];
} ClusterVolumeRecord;

gboolean cluster_volume_is_type (GVariant *declared);
ClusterVolumeRecord *cluster_volume_record_new (const char *text);
void cluster_volume_record_free (ClusterVolumeRecord *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterVolumeRecord, cluster_volume_record_free)

G_END_DECLS
