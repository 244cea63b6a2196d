/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-revision.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_REVISION_ROW (admin_revision_row_get_type ())
G_DECLARE_FINAL_TYPE (AdminRevisionRow, admin_revision_row, ADMIN, REVISION_ROW, GtkBox)

GtkWidget *admin_revision_row_new          (GListModel       *revisions);
void       admin_revision_row_set_revision (AdminRevisionRow *self,
                                            AdminRevision    *revision);
void       admin_revision_row_set_open     (AdminRevisionRow *self,
                                            gboolean          is_open);

G_END_DECLS
