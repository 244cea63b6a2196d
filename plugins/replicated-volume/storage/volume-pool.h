/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-site.h"

G_BEGIN_DECLS

/* The logical volumes below DRBD. Sizes are the property Size in bytes. */

typedef struct
{
  char *path;
  char *metadata_path;
  gboolean is_imported;
  gboolean is_blank; /* it has no metadata yet, although it may hold remains of a removed volume */
} VolumeBacking;

void volume_backing_free (VolumeBacking *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (VolumeBacking, volume_backing_free)

gboolean volume_pool_parse_size (const char *text, guint64 *size, GError **error);

/* Activates the logical volume, in whichever pool. CLUSTER_ERROR_NOT_FOUND: this node has none. */
VolumeBacking *volume_pool_find (const VolumeSite *site, GError **error);
/* The same, but creates a missing one in @pool: a volume group, an empty disk, or NULL for the pool file. */
VolumeBacking *volume_pool_provide (const VolumeSite *site, const char *pool, guint64 size, GError **error);
/* Ends is_blank. Call it after the metadata is written, and before the first attach. */
gboolean volume_pool_mark_initialized (const VolumeSite *site, GError **error);
/* Sets is_imported. Call it on each node once the import is recorded. */
gboolean volume_pool_mark_imported (const VolumeSite *site, GError **error);
/* Does nothing if it is large enough. */
gboolean volume_pool_extend (const VolumeSite *site, guint64 size, GError **error);
/* Creates a blank logical volume in @pool, and turns the detached one, if any, into a kept one. */
gboolean volume_pool_replace (const VolumeSite *site, const char *pool, guint64 size, GError **error);
/* Reports a deleted pool file, and moves the file's contents to a disk that the node names. Call it regularly. */
void volume_pool_tend (const VolumeSite *site);

/* Whether volume_pool_provide() could provide the volume @id. It changes nothing. @facts (nullable) receives
 * "free-bytes" in any case, "sector-bytes" if known, and the sentence "reservation" if the pool file would grow. */
gboolean volume_pool_check (const char *pool, const char *id, guint64 size, GVariantDict *facts, GError **error);

G_END_DECLS
