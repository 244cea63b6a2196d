/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_TABLE (admin_table_get_type ())
G_DECLARE_FINAL_TYPE (AdminTable, admin_table, ADMIN, TABLE, AdwBin)

GtkWidget  *admin_table_new      (ClusterClient *client,
                                  GListModel    *objects,
                                  GType          item_type,
                                  const char    *title);
void        admin_table_hide     (AdminTable    *self,
                                  const char    *property);
GListModel *admin_table_get_rows (AdminTable    *self);
void        admin_table_find     (AdminTable    *self);

G_END_DECLS
