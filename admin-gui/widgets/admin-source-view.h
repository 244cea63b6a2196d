/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtksourceview/gtksource.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_SOURCE_VIEW (admin_source_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminSourceView, admin_source_view, ADMIN, SOURCE_VIEW, GtkSourceView)

G_END_DECLS
