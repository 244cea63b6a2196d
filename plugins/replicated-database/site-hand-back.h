/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The verb hand-back. The server keeps running, and the site's files get the settings that it has. */

#include "replica-server.h"
#include "site-notes.h"

typedef struct
{
  gboolean is_plan; /* only refuse or describe */
  gboolean is_at_boot;
  gboolean is_primary;
  SiteNotes *notes;
} SiteHandBack;

/* The part that depends on the kind of server. After an error, the cluster continues to manage the server. */
typedef gboolean (*SiteHandBackFunc) (ReplicaServer *server, const SiteHandBack *order, GError **error);

gboolean site_hand_back_run (ClusterResource *resource,
                             SiteHandBackFunc func,
                             GVariant *input,
                             GVariant **output,
                             GError **error);
/* The last step: puts the server under the distribution's service, and says so. A failure is only a warning. */
void site_hand_back_use_unit (ReplicaServer *server, const SiteHandBack *order);
