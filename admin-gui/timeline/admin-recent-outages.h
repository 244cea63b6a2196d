/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

/* A list of the latest outages. Each row leads to its group. */
#define ADMIN_TYPE_RECENT_OUTAGES (admin_recent_outages_get_type ())
G_DECLARE_FINAL_TYPE (AdminRecentOutages, admin_recent_outages, ADMIN, RECENT_OUTAGES, AdwBin)

GtkWidget *admin_recent_outages_new (ClusterClient *client, guint max_rows);

G_END_DECLS
