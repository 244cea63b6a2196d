/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/*
 * A checkpoint of a resource is a file, or a folder with what is below it, that goes where the resource goes. Its files are: path below the
 * checkpoint (empty: itself), mode, owner, group, content or link target. Owner and group are names, since numbers differ between machines.
 */
#define CS_CHECKPOINT_FILES_TYPE "a(sussay)"
/* The saving node and the files, as releases 0.1 to 0.3 stored them; see cs_migrate_checkpoint(). */
#define CS_CHECKPOINT_SAVED_TYPE "(s" CS_CHECKPOINT_FILES_TYPE ")"

/* For a resource monitor: the paths. The other members are empty. */
#define CS_CHECKPOINT_GIVEN_TYPE "a(stb" CS_CHECKPOINT_FILES_TYPE ")"

/* The limits of one checkpoint. Names count toward its size. */
#define CS_CHECKPOINT_BYTES_MAX (16UL * 1024 * 1024)
#define CS_CHECKPOINT_FILES_MAX 10000
/* The limit of what is stored as one value, such as a module's state. */
#define CS_CHECKPOINT_VALUE_MAX (1000UL * 1024)
#define CS_CHECKPOINTS_MAX 16

/*
 * A checkpoint has a folder RESOURCE/HASH below each of these two keys. They are apart from the resource's other keys, so
 * that no change in the history holds them.
 *
 *   VERSIONS  head           CS_CHECKPOINT_HEAD_TYPE: serial number, saving node, the current and the good version, whether an earlier release saved it
 *             chunks/DIGEST  a piece of a serialized CS_CHECKPOINT_FILES_TYPE; a version is a list of digests
 *             nodes/ID       a{sv}: the node's record, with the index of the version that it last agreed with
 *             added-on       in a clone: the id of the node on which the checkpoint was added
 *   TROUBLES  nodes/ID       CS_CHECKPOINT_TROUBLES_TYPE: why it fails, why edits are not saved, and the path and cause of each kept copy
 */
#define CS_CHECKPOINT_VERSIONS "/checkpoints/versions/"
#define CS_CHECKPOINT_TROUBLES "/checkpoints/troubles/"
#define CS_CHECKPOINT_HEAD_TYPE "(tsasasb)"
#define CS_CHECKPOINT_TROUBLES_TYPE "(ssa(ss))"
/* Digest and contents. */
#define CS_CHECKPOINT_CHUNKS_TYPE "a(say)"
/* See cs-checkpoint-merge.h. */
#define CS_CHECKPOINT_INDEX_TYPE "a(tt)"
/* Path, cause, and the index of the changes that only the copy has. */
#define CS_CHECKPOINT_COPIES_TYPE "a(ss" CS_CHECKPOINT_INDEX_TYPE ")"
#define CS_CHECKPOINT_CHUNK_MAX (256UL * 1024)
#define CS_CHECKPOINT_CHUNKS_MAX 2048
/* Of the versions of all checkpoints together. */
#define CS_CHECKPOINT_TOTAL_MAX (128UL * 1024 * 1024)

/* The verb of ResourceMonitor.Control that runs a pass. */
#define CS_CHECKPOINT_VERB "org.cluster.checkpoints"

/* The occasion of a pass. The numbers are sent to monitors. */
typedef enum
{
  CS_CHECKPOINT_POLL,
  CS_CHECKPOINT_START,
  CS_CHECKPOINT_STOP,
  CS_CHECKPOINT_NOW,         /* a poll that does not wait for the files to stop changing */
  CS_CHECKPOINT_PUBLISH,     /* the same, and it also saves a standby's edits */
  CS_CHECKPOINT_USE_LOCAL,   /* the same, after it has put back the changes of a kept copy */
  CS_CHECKPOINT_USE_CLUSTER, /* it replaces all edits, and ends the problem of kept copies */
} CsCheckpointMode;

char     *cs_checkpoint_build_folder (const char *root, const char *resource_id, const char *path);
GVariant *cs_checkpoint_list_digests (GVariant *chunks);
char     *cs_checkpoint_build_key  (const char *resource_id, const char *path);
gboolean  cs_checkpoint_check_path (const char *path, GError **error);

G_END_DECLS
