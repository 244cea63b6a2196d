/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-request.h"

G_BEGIN_DECLS

AdminRequest *admin_remedy_request_new (ClusterClient *client, GVariant *remedy);
AdminRequest *admin_remedy_request_new_accept (ClusterObject *resource, const GPtrArray *differences);
AdminRequest *admin_remedy_request_new_control (ClusterObject *resource, const char *verb, const char *node);
AdminRequest *admin_remedy_request_new_acknowledge (ClusterClient *client, ClusterProblem *problem);

G_END_DECLS
