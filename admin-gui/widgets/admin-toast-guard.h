/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

G_BEGIN_DECLS

void     admin_toast_guard         (AdwToastOverlay *toasts);
gboolean admin_toast_guard_is_busy (GtkWidget       *toasts);

G_END_DECLS
