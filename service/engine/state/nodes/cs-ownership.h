/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Node ids, ending with NULL. They are valid until the model changes. */
typedef struct
{
  const char *ids[3];
} CsHosts;

gboolean cs_ownership_is_mine (CsEngine *self, CsGroup *group);
guint64  cs_ownership_get_token    (CsEngine *engine, CsGroup *group);
void cs_ownership_note_owner (CsGroup *group);
void cs_ownership_end_cold_hold (CsGroup *group);
void cs_ownership_note_remote_cold_hold (CsGroup *group, gboolean is_held);
gboolean cs_ownership_is_cold_held (CsEngine *engine, CsGroup *group);
void     cs_ownership_arm_cold     (CsEngine *engine, CsGroup *group);
gboolean cs_ownership_is_free      (CsEngine *engine, CsGroup *group);
gboolean cs_ownership_is_moving    (CsGroup *group);
gboolean cs_ownership_is_released (CsGroup *group);
gboolean cs_ownership_is_stopped   (CsNode *node);
CsHosts cs_ownership_get_hosts (CsEngine *self, CsGroup *group);
gboolean cs_ownership_may_run_here (CsEngine *self, CsGroup *group);
GHashTable *cs_ownership_collect_hosts (CsEngine *self);
gboolean cs_ownership_is_cold_start (CsEngine *self);

G_END_DECLS
