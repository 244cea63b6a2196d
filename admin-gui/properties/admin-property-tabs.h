/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-editor.h"

G_BEGIN_DECLS

GtkWidget *admin_property_tabs_new (AdminEditor *editor, GPtrArray *extensions);
void admin_property_tabs_reveal (GtkWidget *window, AdminProperty *property);

G_END_DECLS
