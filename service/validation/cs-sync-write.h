/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-node-round.h"

G_BEGIN_DECLS

GArray *cs_sync_list_files (CsRoundNode *node);
gboolean cs_sync_must_reload (CsRoundNode *node);
void cs_sync_note_gap (CsNodeRound *round, char *message);
void cs_sync_conclude (CsNodeRound *round);
void cs_sync_write (CsNodeRound *round);

G_END_DECLS
