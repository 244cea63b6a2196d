/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-action.h"
#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_JUMP_ITEM (admin_jump_item_get_type ())
G_DECLARE_FINAL_TYPE (AdminJumpItem, admin_jump_item, ADMIN, JUMP_ITEM, GObject)

AdminJumpItem *admin_jump_item_new_act    (const char       *action,
                                           const char       *title,
                                           const char       *detail,
                                           const char       *key);
AdminJumpItem *admin_jump_item_new_act_on (const AdminAction *action,
                                           ClusterObject    *object);
AdminJumpItem *admin_jump_item_new_place  (AdminConnection  *connection,
                                           GObject          *item);

GObject       *admin_jump_item_get_item   (AdminJumpItem    *self);
const char    *admin_jump_item_get_title  (AdminJumpItem    *self);
char          *admin_jump_item_dup_detail (AdminJumpItem    *self);
const char    *admin_jump_item_get_key    (AdminJumpItem    *self);
const char    *admin_jump_item_get_action (AdminJumpItem    *self);
GVariant      *admin_jump_item_get_target (AdminJumpItem    *self);
guint          admin_jump_item_rate       (AdminJumpItem    *self,
                                           char            **words);

G_END_DECLS
