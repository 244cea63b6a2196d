/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_SECTION (admin_section_get_type ())
G_DECLARE_FINAL_TYPE (AdminSection, admin_section, ADMIN, SECTION, GObject)

void         admin_section_fill          (GListStore    *store,
                                          ClusterClient *client);

const char  *admin_section_get_name      (AdminSection  *self);
const char  *admin_section_get_title     (AdminSection  *self);
const char  *admin_section_get_nth_title (guint          position);
const char  *admin_section_get_icon_name (AdminSection  *self);
gboolean     admin_section_is_rare       (AdminSection  *self);
GListModel  *admin_section_get_objects   (AdminSection  *self);

G_END_DECLS
