/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-remark.h"

G_BEGIN_DECLS

/* What one card of the overview shows. It borrows its remarks. */
typedef struct
{
  AdminRemark *cause;
  GPtrArray *effects; /* (element-type AdminRemark): its consequences */
  GPtrArray *twins;   /* (element-type AdminIncident): the same problem of other objects */
} AdminIncident;

AdminIncident *admin_incident_new (AdminRemark *cause);
void admin_incident_free (AdminIncident *self);
GPtrArray *admin_incident_list (GPtrArray *problems);
ClusterObject *admin_incident_find_failure (const AdminIncident *self, AdminRemark **source);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminIncident, admin_incident_free)

G_END_DECLS
