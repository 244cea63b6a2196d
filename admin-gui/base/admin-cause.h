/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

char *admin_cause_dup (ClusterObject *object);
char *admin_cause_dup_reason (ClusterObject *object);
gboolean admin_cause_cannot_stop (ClusterObject *resource);
ClusterObject *admin_cause_find_resource (ClusterGroup *group, const char *state);

G_END_DECLS
