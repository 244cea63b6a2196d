/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Tests this node's configuration files. These functions share nothing with the running instance. */

#include "cluster-review.h"

void postgresql_review_run (ClusterResource *resource, ClusterReview *review);
/* The entry point list_configuration. */
GVariant *postgresql_review_list_files (ClusterResource *resource);
/* Reloads the server, unless a file has an error. */
gboolean postgresql_review_reload (ClusterResource *resource, GError **error);
