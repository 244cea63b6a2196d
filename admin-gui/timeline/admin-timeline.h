/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_TIMELINE (admin_timeline_get_type ())
G_DECLARE_FINAL_TYPE (AdminTimeline, admin_timeline, ADMIN, TIMELINE, AdwBin)

GtkWidget *admin_timeline_new (ClusterClient *client);

G_END_DECLS
