/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Tests and reloads this node's configuration files. These functions share nothing with the running instance. */

#include "cluster-review.h"

void redis_review_run (ClusterResource *resource, ClusterReview *review);
/* The entry point list_configuration. */
GVariant *redis_review_list_files (ClusterResource *resource);
/* Redis cannot read its files again, so this sends it the users and the settings that have changed. */
gboolean redis_review_reload (ClusterResource *resource, GError **error);
