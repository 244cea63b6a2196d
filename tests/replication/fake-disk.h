/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-replica.h"

G_BEGIN_DECLS

/**
 * FakeDisk:
 *
 * What a disk holds for a replica: an operation reaches it as a whole or not at all.
 */
typedef struct
{
  guint32 node;
  guint64 incarnation;
  char *database;
  guint64 generation;
  char *lineage;
  guint64 promised;
  guint64 commit;
  guint64 applied;
  guint64 next_event;
  CsDigest digest;
  guint64 base_index; /* of the entry before the first in the log */
  guint64 base_epoch;
  guint8 base_hash[CS_ENTRY_HASH_SIZE];
  gint64 base_time_us;
  GPtrArray *log;     /* CsEntry, from base_index + 1 */
  GHashTable *tree;   /* key -> GVariant */
  GHashTable *written; /* key -> revision */
  GPtrArray *requests; /* CsDedupItem */
  GVariant *voters;
  guint level;        /* of the protocol */
  guint understood;   /* by the program that is started on it; 0: by this version */
} FakeDisk;

FakeDisk       *fake_disk_new   (void);
FakeDisk       *fake_disk_copy  (FakeDisk *self);
void            fake_disk_free  (FakeDisk *self);
void            fake_disk_write (FakeDisk *self, const CsOperation *operation);
CsOutcome       fake_disk_do    (FakeDisk *self, CsOperation *operation);
void            fake_disk_compact (FakeDisk *self, guint64 index);
CsReplicaStart *fake_disk_read  (FakeDisk *self);
void            fake_disk_fill  (FakeDisk *self, CsTree *tree);
CsReplica      *fake_disk_start (FakeDisk *self, CsTree *tree);
void            fake_disk_check (FakeDisk *self);
CsEntry        *fake_disk_get   (FakeDisk *self, guint64 index);
guint64         fake_disk_get_last (FakeDisk *self);

G_END_DECLS
