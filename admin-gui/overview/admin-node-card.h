/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_NODE_CARD (admin_node_card_get_type ())
G_DECLARE_FINAL_TYPE (AdminNodeCard, admin_node_card, ADMIN, NODE_CARD, GtkBox)

GtkWidget *admin_node_card_new (ClusterNode *node);
ClusterNode *admin_node_card_get_node (AdminNodeCard *self);
void admin_node_card_update (AdminNodeCard *self, GPtrArray *groups, guint limit);

G_END_DECLS
