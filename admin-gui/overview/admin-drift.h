/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_DRIFT (admin_drift_get_type ())
G_DECLARE_FINAL_TYPE (AdminDrift, admin_drift, ADMIN, DRIFT, AdwWindow)

void admin_drift_show (AdminContext *context, ClusterObject *resource);

G_END_DECLS
