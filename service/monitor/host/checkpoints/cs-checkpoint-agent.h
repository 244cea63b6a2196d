/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint.h"

G_BEGIN_DECLS

/* Runs the passes over the checkpoints of this monitor's resources, one at a time for each path, and skips those that
 * would find nothing new. Any thread may use it. */
typedef struct _CsCheckpointAgent CsCheckpointAgent;

CsCheckpointAgent *cs_checkpoint_agent_new (const char *run_directory, GWeakRef *uplink);
gboolean cs_checkpoint_agent_run (CsCheckpointAgent *self,
                                  const char *resource_id,
                                  GVariant *config,
                                  CsCheckpointMode mode,
                                  guint timeout_ms,
                                  GError **error);
GVariant *cs_checkpoint_agent_control (CsCheckpointAgent *self, GVariant *config, GError **error);

G_END_DECLS
