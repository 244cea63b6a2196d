/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

GtkWidget     *admin_object_choice_new (ClusterClient *client);
ClusterObject *admin_object_choice_get (GtkWidget     *choice);

G_END_DECLS
