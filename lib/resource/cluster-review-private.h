/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-review-kind.h"
#include "cluster-review.h"

G_BEGIN_DECLS

typedef struct
{
  ClusterReviewKind kind;
  char *name;
  char *text;
} ClusterReviewItem;

struct _ClusterReview
{
  GVariant *config; /* of the order, see CsOrder */
  GArray *items;    /* ClusterReviewItem */
  GPtrArray *paths; /* to watch */
  char *unknown;    /* (nullable): why the review is incomplete */

  /* A module sets these if it knows more than the monitor about the running resource. Times are wall times. */
  gint64 started_us;     /* when the server started; 0: unknown */
  gint64 loaded_us;      /* when it last read its files, whoever caused that; 0: unknown */
  gboolean can_reload;   /* the verb `reload` would work */
  gboolean hides_reload; /* it can read its files again without a trace */
  /* (nullable): asks the server for its `loaded_us`, or returns 0. Blocks, and is only called after a file has changed.
   */
  gint64 (*ask_loaded) (ClusterResource *resource);

  guint again_ms; /* asks for another review after this time; 0: none */
};

ClusterReview *cluster_review_new (GVariant *config);
void cluster_review_free (ClusterReview *review);
void cluster_review_add (ClusterReview *review, ClusterReviewKind kind, const char *name, const char *text);
void cluster_review_add_remedy (ClusterReview *review, GVariant *remedy);
gboolean cluster_review_may_lack_path (ClusterReview *review, const char *path);
GVariant *cluster_review_dup_input (ClusterReview *review, ClusterResource *resource);
void cluster_review_add_problems (ClusterReview *review, GVariant *problems, ClusterReviewKind kind);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterReview, cluster_review_free)

G_END_DECLS
