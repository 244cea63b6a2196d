/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

GtkWidget *admin_remedy_button_new (ClusterClient *client, GVariant *remedy);
GtkWidget *admin_remedy_button_new_control (ClusterObject *resource, const char *verb, const char *node);
GtkWidget *admin_remedy_button_new_acknowledge (ClusterClient *client, ClusterProblem *problem);
void admin_remedy_button_make_entry (GtkWidget *button, const char *hint);

G_END_DECLS
