/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-drift.h"
#include "cs-node-round.h"

G_BEGIN_DECLS

/* Fills CsNodeRound.differences, with items as in the reply of Resource.Compare. Texts have no secrets. */

void cs_round_ask_for_texts (CsNodeRound *round);
void cs_round_add_difference (CsRoundNode *node, const CsDifference *difference);
void cs_round_warn_of_newer_files (CsNodeRound *round);

void cs_round_ask_for_preview (CsRoundNode *node, const char *path, const char *version);
guint cs_round_add_preview (CsRoundNode *node, gboolean is_reference);
void cs_round_plan_copies (CsRoundNode *target);
char *cs_round_name_differences (CsNodeRound *round);

G_END_DECLS
