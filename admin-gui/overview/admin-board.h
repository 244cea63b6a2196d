/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_BOARD (admin_board_get_type ())
G_DECLARE_FINAL_TYPE (AdminBoard, admin_board, ADMIN, BOARD, AdwBin)

GtkWidget *admin_board_new    (ClusterClient *client,
                               gboolean       is_narrow);
void       admin_board_update (AdminBoard    *self,
                               GHashTable    *groups);

G_END_DECLS
