/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

#pragma GCC visibility push(default)

#define CLUSTER_TYPE_ADMIN_PAGE (cluster_admin_page_get_type ())
G_DECLARE_FINAL_TYPE (ClusterAdminPage, cluster_admin_page, CLUSTER, ADMIN_PAGE, GObject)

ClusterAdminPage *cluster_admin_page_new         (const char *title,
                                                  GtkWidget  *widget);
const char       *cluster_admin_page_get_title   (ClusterAdminPage *self);
GtkWidget        *cluster_admin_page_get_widget  (ClusterAdminPage *self);
const char       *cluster_admin_page_get_problem (ClusterAdminPage *self);
void              cluster_admin_page_set_problem (ClusterAdminPage *self,
                                                  const char       *sentence);

#pragma GCC visibility pop

G_END_DECLS
