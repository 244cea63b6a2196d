/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * AdminHistory:
 *
 * The places a window was at, and which of them it is at: back and forward, as in a browser.
 */
typedef struct _AdminHistory AdminHistory;

AdminHistory *admin_history_new     (void);
void          admin_history_free    (AdminHistory *self);
void          admin_history_visit   (AdminHistory *self,
                                     const char   *place);
const char   *admin_history_get     (AdminHistory *self,
                                     int           distance);
const char   *admin_history_go      (AdminHistory *self,
                                     int           distance);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminHistory, admin_history_free)

G_END_DECLS
