/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-setup-places.h"

G_BEGIN_DECLS

gboolean cs_setup_corosync_start        (const CsSetupPlaces *places, GError **error);
gboolean cs_setup_corosync_stop         (const CsSetupPlaces *places, GError **error);
gboolean cs_setup_corosync_restart      (const CsSetupPlaces *places, GError **error);
gboolean cs_setup_corosync_reload       (const CsSetupPlaces *places, GError **error);
gboolean cs_setup_corosync_meets_others (const CsSetupPlaces *places, guint timeout_ms);
char    *cs_setup_corosync_get_version  (const CsSetupPlaces *places, GError **error);
gboolean cs_setup_corosync_is_recent    (const char *version);
gboolean cs_setup_corosync_is_active (const CsSetupPlaces *places);

G_END_DECLS
