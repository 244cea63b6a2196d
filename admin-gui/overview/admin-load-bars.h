/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>
#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *admin_load_bars_new (ClusterObject *node);
GtkWidget *admin_load_bars_new_summary (ClusterObject *node);

G_END_DECLS
