/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-connection.h"
#include "admin-revision.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_PAST_WINDOW (admin_past_window_get_type ())
G_DECLARE_FINAL_TYPE (AdminPastWindow, admin_past_window, ADMIN, PAST_WINDOW, AdwWindow)

GtkWidget *admin_past_window_new (AdminConnection *connection,
                                  AdminRevision   *first,
                                  AdminRevision   *second,
                                  GtkWindow       *parent);

G_END_DECLS
