/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-layout.h"
#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_PICTURE (admin_picture_get_type ())
G_DECLARE_FINAL_TYPE (AdminPicture, admin_picture, ADMIN, PICTURE, GObject)

AdminPicture *admin_picture_new           (ClusterObject *object);
GListModel   *admin_picture_get_resources (AdminPicture  *self);
gboolean      admin_picture_is_clear      (AdminPicture  *self);
AdminLayout  *admin_picture_create_layout (AdminPicture  *self,
                                           AdminSpot      box);

G_END_DECLS
