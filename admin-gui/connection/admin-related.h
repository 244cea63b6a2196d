/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_RELATED (admin_related_get_type ())
G_DECLARE_FINAL_TYPE (AdminRelated, admin_related, ADMIN, RELATED, GObject)

GListModel *admin_related_new (ClusterObject *object,
                               const char    *property);

G_END_DECLS
