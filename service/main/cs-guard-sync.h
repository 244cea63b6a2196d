/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-monitors.h"

G_BEGIN_DECLS

/* Keeps the start guards of this node's units as the cluster database demands. */
typedef struct _CsGuardSync CsGuardSync;

CsGuardSync *cs_guard_sync_new (CsEngine *engine, CsMonitors *monitors, const char *run_dir);
void cs_guard_sync_free (CsGuardSync *self);
void cs_guard_sync_update (CsGuardSync *self);
void cs_guard_sync_release_all (CsMonitors *monitors);

G_END_DECLS
