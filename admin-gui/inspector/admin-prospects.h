/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_PROSPECTS (admin_prospects_get_type ())
G_DECLARE_FINAL_TYPE (AdminProspects, admin_prospects, ADMIN, PROSPECTS, AdwPreferencesGroup)

GtkWidget *admin_prospects_new (ClusterGroup   *group);
void       admin_prospects_ask (AdminProspects *self);

G_END_DECLS
