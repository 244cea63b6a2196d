/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>
#include <cluster.h>

G_BEGIN_DECLS

void admin_node_names_offer (AdwComboRow *row, ClusterClient *client, const char *first, const char *except);
void admin_node_names_select (AdwComboRow *row, const char *name);
const char *admin_node_names_get_selected (AdwComboRow *row);

G_END_DECLS
