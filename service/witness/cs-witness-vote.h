/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-peers.h"

G_BEGIN_DECLS

void cs_witness_vote_update (CsDatabase *database, CsPeers *peers, guint32 node);

G_END_DECLS
