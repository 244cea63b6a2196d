/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-period.h"
#include "cluster.h"

G_BEGIN_DECLS

/* The service's record of outages, kept up to date. It emits `changed` when it has a new answer. */
#define ADMIN_TYPE_OUTAGES (admin_outages_get_type ())
G_DECLARE_FINAL_TYPE (AdminOutages, admin_outages, ADMIN, OUTAGES, GObject)

AdminOutages *admin_outages_new (ClusterClient *client, guint limit, gboolean has_periods);
void admin_outages_set_period (AdminOutages *self, const AdminPeriod *period);
AdminOutages *admin_outages_new_for_group (ClusterObject *group);
void admin_outages_set_watched (AdminOutages *self, gboolean is_watched);
GPtrArray *admin_outages_get_list (AdminOutages *self);
gboolean admin_outages_is_cut (AdminOutages *self);
GVariant *admin_outages_get_availability (AdminOutages *self);
gint64 admin_outages_get_time (AdminOutages *self);
const char *admin_outages_get_problem (AdminOutages *self);

GPtrArray *admin_outages_choose (GPtrArray *outages, guint count);
gint64 admin_outage_get_end (ClusterOutage *outage);
char *admin_outage_dup_title (ClusterOutage *outage);
char *admin_outage_dup_details (ClusterOutage *outage);

G_END_DECLS
