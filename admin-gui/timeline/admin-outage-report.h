/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

GPtrArray *admin_outage_report_list_outages (GPtrArray *outages);
GPtrArray *admin_outage_report_list_availability (GVariant *availability);
char *admin_outage_report_export_outages (GPtrArray *outages);
char *admin_outage_report_export_availability (GVariant *availability);

G_END_DECLS
