/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsWatchdog:
 *
 * The service's end of cluster-watchdog, which feeds the machine's watchdog until the time that is named here.
 */
typedef struct _CsWatchdog CsWatchdog;

CsWatchdog *cs_watchdog_new        (const char *path);
void        cs_watchdog_free       (CsWatchdog *self);
const char *cs_watchdog_get_kind   (CsWatchdog *self, guint *timeout_ms);
gboolean    cs_watchdog_feed_until (CsWatchdog *self, gint64 deadline_us);
gboolean    cs_watchdog_reboot     (CsWatchdog *self);
void        cs_watchdog_test       (CsWatchdog *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsWatchdog, cs_watchdog_free)

G_END_DECLS
