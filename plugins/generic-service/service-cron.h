/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

/* Makes the cron jobs of a unit follow its resource. Both functions block. */

gboolean service_cron_guard (GVariant *input);
void service_cron_review (ClusterResource *resource, ClusterReview *review);
