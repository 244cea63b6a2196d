/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-jump-item.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_JUMP_LIST (admin_jump_list_get_type ())
G_DECLARE_FINAL_TYPE (AdminJumpList, admin_jump_list, ADMIN, JUMP_LIST, GObject)

AdminJumpList *admin_jump_list_new      (GListModel      *connections);
void           admin_jump_list_add      (AdminJumpList   *self,
                                         AdminJumpItem   *item);
void           admin_jump_list_set_client (AdminJumpList *self,
                                           ClusterClient *client);
void           admin_jump_list_set_text (AdminJumpList   *self,
                                         const char      *text);

G_END_DECLS
