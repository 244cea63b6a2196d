/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-context.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_OUTPUT_WINDOW (admin_output_window_get_type ())
G_DECLARE_FINAL_TYPE (AdminOutputWindow, admin_output_window, ADMIN, OUTPUT_WINDOW, AdwWindow)

void admin_output_window_open (AdminContext *context, const char *node_path, const char *node_name);

G_END_DECLS
