/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

G_BEGIN_DECLS

/* Warns about a MariaDB, PostgreSQL or Samba that keeps data in @directories and acknowledges writes without a sync. */
void volume_durability_review (const char *const *directories, ClusterReview *review);

G_END_DECLS
