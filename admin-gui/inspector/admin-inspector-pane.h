/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_INSPECTOR_PANE (admin_inspector_pane_get_type ())
G_DECLARE_FINAL_TYPE (AdminInspectorPane, admin_inspector_pane, ADMIN, INSPECTOR_PANE, AdwBin)

GtkWidget *admin_inspector_pane_new      (AdwBin             *page,
                                          GListModel         *selection,
                                          AdwLeaflet         *leaflet);
AdwFlap   *admin_inspector_pane_get_flap (AdminInspectorPane *self);
void       admin_inspector_pane_set_open (AdminInspectorPane *self,
                                          gboolean            is_open,
                                          gboolean            takes_focus);

G_END_DECLS
