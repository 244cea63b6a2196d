/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-site.h"

G_BEGIN_DECLS

/* The files that a node had in a directory before the import */

#define VOLUME_ORIGINALS_NOTE "README.cluster-volume"
#define VOLUME_ORIGINALS_SUFFIX ".before-cluster"

/* Returns the ID of the volume that has taken over the unmounted directory @path, or NULL. */
char *volume_originals_dup_successor (const char *path);
/* Whether that volume has the file system with the ID @serial. A later volume can have the same name. */
gboolean volume_originals_are_retired (const char *path, guint64 serial);
/* Fails with CLUSTER_ERROR_BUSY if a program would go on using @path below a mount. */
gboolean volume_originals_check_unused (const char *path, GError **error);
/* Moves the contents of @path aside, once, so that no server can serve them. */
gboolean volume_originals_retire (const VolumeSite *site, const char *path, guint64 serial, GError **error);

G_END_DECLS
