/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

G_BEGIN_DECLS

GtkWidget *admin_page_header_new (AdwLeaflet     *leaflet,
                                  AdwWindowTitle *title);

G_END_DECLS
