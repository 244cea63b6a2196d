/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

G_BEGIN_DECLS

AdwToast *admin_toast_new         (const char *text);
AdwToast *admin_toast_new_problem (const char *text);
void      admin_toast_show        (AdwToastOverlay *toasts, AdwToast *toast);

G_END_DECLS
