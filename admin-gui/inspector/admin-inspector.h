/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_INSPECTOR (admin_inspector_get_type ())
G_DECLARE_FINAL_TYPE (AdminInspector, admin_inspector, ADMIN, INSPECTOR, AdwPreferencesPage)

GtkWidget *admin_inspector_new (ClusterObject *object,
                                gboolean       has_details,
                                gboolean       has_state);

G_END_DECLS
