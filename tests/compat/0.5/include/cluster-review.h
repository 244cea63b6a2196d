/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/**
 * SECTION:cluster-review
 * @title: Reviews
 * @short_description: tell the cluster whether a resource could start on this node
 *
 * The `review` entry point describes what it finds with these functions. Each review starts empty, so a finding ends
 * when the module no longer adds it. Messages give the cause and the fix, and do not name the resource or the node.
 * Call the functions only from the thread of the entry point. Since 0.4
 */

#include "cluster-resource.h"

G_BEGIN_DECLS

gboolean cluster_review_is_running (ClusterReview *review);
gboolean cluster_review_may_lack_storage (ClusterReview *review);
gboolean cluster_review_may_lack_providers (ClusterReview *review);

void cluster_review_add_obstacle (ClusterReview *review, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cluster_review_add_warning (ClusterReview *review, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cluster_review_add_advice (ClusterReview *review, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cluster_review_add_pending (ClusterReview *review, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cluster_review_add_fact (ClusterReview *review, const char *name, const char *value);
void cluster_review_add_identity (ClusterReview *review, const char *value, const char *message);
void cluster_review_watch_path (ClusterReview *review, const char *path);
void cluster_review_set_unknown (ClusterReview *review, const char *message);

G_END_DECLS
