/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint-agent.h"

G_BEGIN_DECLS

/**
 * CsCheckpoints:
 *
 * The checkpoints of one resource on this node. They are restored before it starts, and saved when it has stopped. In between, clusterd has them polled.
 * Any thread may call; restoring and saving wait for the disk, the others never.
 */
typedef struct _CsCheckpoints CsCheckpoints;

CsCheckpoints *cs_checkpoints_new       (CsCheckpointAgent *agent, const char *resource_id);
void           cs_checkpoints_free      (CsCheckpoints *self);
void           cs_checkpoints_configure (CsCheckpoints *self, GVariant *config);
gboolean       cs_checkpoints_restore   (CsCheckpoints *self, GError **error);
void           cs_checkpoints_save_last (CsCheckpoints *self, guint timeout_ms);
void           cs_checkpoints_set_live  (CsCheckpoints *self, gboolean is_live);

G_END_DECLS
