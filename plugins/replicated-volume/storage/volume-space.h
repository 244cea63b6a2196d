/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-disk.h"
#include "volume-pool-file.h"
#include "volume-site.h"

G_BEGIN_DECLS

/* The room in a pool. A @pool is a volume group, the path of a disk, or NULL or empty for the pool file. Sizes are in
 * bytes. */

typedef struct
{
  char *name;     /* for messages */
  char *group;    /* NULL: the disk or the file has none yet */
  guint64 unused; /* without growth */
  guint64 growth; /* what the file can add to that */
  guint64 extent;
  guint sector_size; /* 0 if unknown */
  gboolean is_labeled;
  gboolean is_file;
  VolumeFileRoom room; /* if is_file */

  /* The physical volume in the node's file, whichever pool this is */
  struct
  {
    char *device; /* NULL if there is no file */
    char *group;  /* NULL if it has none */
    guint64 size;
    guint64 used;
    gboolean is_leaving; /* its contents move to a disk */
  } file;
} VolumeSpace;

void volume_space_clear (VolumeSpace *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (VolumeSpace, volume_space_clear)

/* @self must be zeroed. */
gboolean volume_space_read (VolumeSpace *self, const char *pool, GError **error);
/* Whether the pool has @bytes free, or can grow by enough. */
gboolean volume_space_check (const VolumeSpace *self, guint64 bytes, GError **error);
/* Returns what reserving @bytes takes from the file system, as a sentence for a plan, or NULL if it takes nothing. */
char *volume_space_describe (const VolumeSpace *self, guint64 bytes);

/* Keeps other threads and processes from changing this node's pools. */
VolumeLock volume_space_lock (GError **error);
/* Makes sure that @pool has @bytes free, and returns its volume group. It creates that group, and creates or enlarges
 * the file, as needed. Hold the lock until the space is allocated. */
char *volume_space_reserve (const char *pool, guint64 bytes, GError **error);

/* Takes the next step in moving the file's contents to @disk while they are in use, and removes the file at the end.
 * The copying continues in the background. */
gboolean volume_space_move (ClusterResource *resource, const char *disk, GError **error);
/* Removes the file if it holds no logical volume, and detaches each deleted file that holds none. */
gboolean volume_space_release (GError **error);

G_END_DECLS
