/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <cluster-admin-form.h>
#include <gtk/gtk.h>

G_BEGIN_DECLS

#pragma GCC visibility push(default)

GtkWidget *cluster_admin_chooser_new (ClusterAdminForm *form,
                                      const char       *property,
                                      const char       *title);

#pragma GCC visibility pop

G_END_DECLS
