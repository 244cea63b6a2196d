/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-members.h"
#include "cs-peers.h"

G_BEGIN_DECLS

CsMembership *cs_roll_call_take (CsMembers *members, CsModel *model, CsDatabase *database, CsPeers *peers);

G_END_DECLS
