/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Counts how much of something each user holds, against a limit per user and a limit for all users. */
typedef struct _CsBusQuota CsBusQuota;

CsBusQuota *cs_bus_quota_new (gsize user_max, gsize total_max);
void cs_bus_quota_free (CsBusQuota *self);
gboolean cs_bus_quota_take (CsBusQuota *self, guint uid, gsize amount);
void cs_bus_quota_release (CsBusQuota *self, guint uid, gsize amount);

G_END_DECLS
