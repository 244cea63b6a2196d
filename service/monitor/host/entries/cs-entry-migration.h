/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call.h"

G_BEGIN_DECLS

/* These run on a worker thread. The call's input is the configuration of its order. */
void cs_entry_migrate_prepare (CsCall *call);
void cs_entry_migrate_to (CsCall *call);
void cs_entry_migrate_from (CsCall *call);
void cs_entry_migrate_settle (CsCall *call);

G_END_DECLS
