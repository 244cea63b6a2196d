/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_COPY_PROGRESS (admin_copy_progress_get_type ())
G_DECLARE_FINAL_TYPE (AdminCopyProgress, admin_copy_progress, ADMIN, COPY_PROGRESS, GtkBox)

AdminCopyProgress *admin_copy_progress_new (void);
void admin_copy_progress_set_connection (AdminCopyProgress *self, AdminConnection *connection);

G_END_DECLS
