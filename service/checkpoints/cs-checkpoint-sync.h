/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint.h"
#include "cs-database.h"
#include "cs-model.h"
#include "cs-monitors.h"

G_BEGIN_DECLS

/* Has this node's monitors keep the checkpoints of its possible resources up to date. */
typedef struct _CsCheckpointSync CsCheckpointSync;

/* Returns the floating configuration of a resource, as in an order. */
typedef GVariant *(*CsCheckpointGetConfig) (const char *resource_id, gpointer user_data);

CsCheckpointSync *cs_checkpoint_sync_new (CsModel *model,
                                          CsDatabase *database,
                                          CsMonitors *monitors,
                                          CsCheckpointGetConfig get_config,
                                          gpointer user_data);
void cs_checkpoint_sync_free (CsCheckpointSync *self);
void cs_checkpoint_sync_applied (CsCheckpointSync *self, CsApplied *applied);
void cs_checkpoint_sync_note_order (CsCheckpointSync *self, const CsOrder *order);
void cs_checkpoint_sync_note_report (CsCheckpointSync *self, const CsReport *report);
void cs_checkpoint_sync_note_reload (CsCheckpointSync *self, const char *resource_id);
void cs_checkpoint_sync_cancel_reload (CsCheckpointSync *self, const char *resource_id);
gboolean cs_checkpoint_sync_answer (CsCheckpointSync *self, GDBusMethodInvocation *invocation);

void cs_checkpoint_sync_run_async (CsCheckpointSync *self,
                                   const char *resource_id,
                                   const char *path,
                                   CsCheckpointMode mode,
                                   guint64 revision,
                                   GAsyncReadyCallback callback,
                                   gpointer user_data);
gboolean cs_checkpoint_sync_run_finish (GAsyncResult *result, GError **error);

G_END_DECLS
