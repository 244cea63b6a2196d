/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_OBJECT_LABEL (admin_object_label_get_type ())
G_DECLARE_FINAL_TYPE (AdminObjectLabel, admin_object_label, ADMIN, OBJECT_LABEL, GtkBox)

GtkWidget  *admin_object_label_new        (void);
void        admin_object_label_set_object (AdminObjectLabel *self,
                                           ClusterObject    *object);
void        admin_object_label_set_text   (AdminObjectLabel *self,
                                           const char       *icon_name,
                                           const char       *text);
void        admin_object_label_set_old    (AdminObjectLabel *self,
                                           gboolean          is_old);

G_END_DECLS
