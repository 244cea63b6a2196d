/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-site.h"

G_BEGIN_DECLS

typedef void (*VolumeProgressFunc) (guint percent, gpointer data);

/* The first or the last pass of the import, on the primary of a volume whose import is not recorded. Makes the file
 * system, copies the directories, syncs and unmounts. It changes no original and ends no process. The last pass needs
 * no first one, and fails with CLUSTER_ERROR_BUSY while the originals are in use. @progress may be NULL. */
gboolean volume_import_run (const VolumeSite *site,
                            gboolean is_last,
                            VolumeProgressFunc progress,
                            gpointer data,
                            GError **error);

/* The first pass for the site's directories, which the mounted volume does not have yet. */
gboolean
volume_import_begin_addition (const VolumeSite *site, VolumeProgressFunc progress, gpointer data, GError **error);
/* The last pass for further directories, each a VolumeDirectory. It needs no first one. */
gboolean volume_import_add (const VolumeSite *site, GPtrArray *directories, GError **error);

G_END_DECLS
