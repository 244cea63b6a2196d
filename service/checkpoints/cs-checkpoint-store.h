/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint.h"
#include "cs-database-cluster.h"
#include "cs-model.h"

G_BEGIN_DECLS

/* Reads and writes the versions of a checkpoint in the database. model/cs-checkpoint.h describes the keys. */

typedef struct
{
  char *folder;
  guint64 revision;      /* 0: there is no head */
  guint64 serial;        /* changes with the newest files; 0: nothing was saved */
  char *node;            /* the id of the node whose files these were, or "" */
  GVariant *current;     /* the digests of its chunks, `as`; empty if nothing was saved */
  GVariant *good;        /* the same for the last version with which the resource ran */
  gboolean is_inherited; /* an earlier release saved it first */
} CsCheckpointHead;

CsCheckpointHead *cs_checkpoint_head_read (CsTree *tree, const char *resource_id, const char *path);
void cs_checkpoint_head_free (CsCheckpointHead *self);
GVariant *cs_checkpoint_head_dup_chunks (const CsCheckpointHead *self, CsTree *tree, GVariant *digests);
void cs_checkpoint_head_write (const CsCheckpointHead *self, CsTree *tree, GVariant *pinned, CsTransaction *change);

gboolean cs_checkpoint_store_check_room (const CsCheckpointHead *head, CsTree *tree, GVariant *chunks, GError **error);
gboolean
cs_checkpoint_store_add_chunks (const CsCheckpointHead *head, CsTree *tree, GVariant *chunks, CsTransaction *change);
void cs_checkpoint_store_require_list (CsTree *tree, const char *resource_id, CsTransaction *change);
CsTransaction *cs_checkpoint_store_new_sweep (CsModel *model);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsCheckpointHead, cs_checkpoint_head_free)

G_END_DECLS
