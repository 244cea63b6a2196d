/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

/* Makes the cron jobs of a unit follow its resource. The functions block. */

gboolean service_cron_guard (GVariant *input);
/* The verb `list-cron-jobs`: replies with the record of service-cron-record.h, for a backup. */
ClusterResourceResult service_cron_list (ClusterResource *resource, GVariant **output, GError **error);
void service_cron_review (ClusterResource *resource, ClusterReview *review);
