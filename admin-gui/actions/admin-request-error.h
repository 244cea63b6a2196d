/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-request.h"

G_BEGIN_DECLS

void admin_request_error_show (GtkWidget *label, AdminRequest *request, const GError *error);

G_END_DECLS
