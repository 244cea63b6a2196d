/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* Announces that a certificate expires. Private to the monitor and the shipped resource types. */

/* The certificate that expires first. Zeroed memory means that there is none. */
typedef struct
{
  gboolean is_known;
  gint64 time; /* in seconds since 1970 */
  char subject[128];
} ClusterExpiry;

void cluster_expiry_add (ClusterExpiry *self, GTlsCertificate *certificate);
void cluster_expiry_add_pem (ClusterExpiry *self, const char *chain, const char *authorities);
void cluster_expiry_report (const ClusterExpiry *self,
                            ClusterResource *resource,
                            const char *prefix,
                            const char *place,
                            const char *advice);

G_END_DECLS
