/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

void admin_window_size_keep (GtkWindow *window);

G_END_DECLS
