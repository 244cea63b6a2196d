/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call.h"

G_BEGIN_DECLS

/* Calls of a module's probe entry point. All run on a worker thread. */

void cs_entry_probe (CsCall *call);
gboolean cs_entry_probe_before_online (CsCall *call);
gboolean cs_entry_probe_before_offline (CsCall *call);
void cs_entry_probe_health (CsCall *call);
void cs_entry_probe_online (CsCall *call);

G_END_DECLS
