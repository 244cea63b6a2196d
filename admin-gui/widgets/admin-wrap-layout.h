/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_WRAP_LAYOUT (admin_wrap_layout_get_type ())
G_DECLARE_FINAL_TYPE (AdminWrapLayout, admin_wrap_layout, ADMIN, WRAP_LAYOUT, GtkLayoutManager)

GtkLayoutManager *admin_wrap_layout_new (int spacing);

G_END_DECLS
