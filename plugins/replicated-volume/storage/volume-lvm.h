/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-tool.h"

G_BEGIN_DECLS

/* The tags of a logical volume. The cluster touches none without one of the first two or the last. */
#define VOLUME_TAG_ID "cluster-volume="
#define VOLUME_TAG_METADATA "cluster-metadata"
#define VOLUME_TAG_BLANK "cluster-blank"
#define VOLUME_TAG_INCOMPLETE "cluster-incomplete"
#define VOLUME_TAG_REPLACED "cluster-replaced"
#define VOLUME_TAG_SNAPSHOT "cluster-snapshot="
#define VOLUME_SNAPSHOT_SUFFIX "-snap"

/* A logical volume that the cluster has created, and a second one for DRBD's metadata */
typedef struct
{
  char *path;
  char *group;
  char *id;
  char *metadata_path;
  guint64 metadata_size; /* 0 if it is missing */
  char *snapshot_unit;   /* the systemd unit that has taken its snapshot, or NULL */
  guint64 snapshot_size;
  gboolean is_snapshot_valid;
  gboolean is_snapshot_open;
  GStrv tags;
  guint64 size;
  gboolean is_active;
  gboolean is_open;
} VolumeStored;

/* @argv begins with a command of lvm(8). */
gboolean volume_lvm_run (const char *const *argv, GError **error);
/* Returns a GStrv for each row of pvs, vgs or lvs, in the order of the first column. Sizes are in bytes. */
GPtrArray *volume_lvm_report (const char *command, const char *columns, GError **error);
/* Returns each VolumeStored of this node, oldest first. It attaches the pool file, if there is one. */
GPtrArray *volume_lvm_list (GError **error);
/* Returns this node's copy of the volume @id, or NULL. */
VolumeStored *volume_lvm_pick (GPtrArray *list, const char *id);
gboolean volume_lvm_has_tag (const VolumeStored *stored, const char *tag);

G_END_DECLS
