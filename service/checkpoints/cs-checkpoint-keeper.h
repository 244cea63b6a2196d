/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-model.h"

G_BEGIN_DECLS

/**
 * CsCheckpointKeeper:
 *
 * Brings what resource monitors save of checkpoints into the database, as long as their resources belong to this node.
 */
typedef struct _CsCheckpointKeeper CsCheckpointKeeper;

CsCheckpointKeeper *cs_checkpoint_keeper_new  (CsModel *model, CsDatabase *database);
void                cs_checkpoint_keeper_free (CsCheckpointKeeper *self);
void                cs_checkpoint_keeper_keep (CsCheckpointKeeper *self, const char *resource_id, const char *path, GVariant *files);
void                cs_checkpoint_keeper_hurry (CsCheckpointKeeper *self);

G_END_DECLS
