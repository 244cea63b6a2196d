/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review-kind.h"

G_BEGIN_DECLS

typedef struct
{
  ClusterReviewKind kind;
  const char *name;
  const char *text;
} CsReviewItem;

/* The answer of a review, unpacked once. It can have thousands of items, and each search for problems reads it. */
typedef struct
{
  GVariant *value; /* CLUSTER_REVIEW_TYPE; it owns the strings */
  GVariant *facts; /* a{ss} */
  gsize n_items;
  CsReviewItem items[];
} CsReviewAnswer;

CsReviewAnswer *cs_review_answer_new (GVariant *value);
void cs_review_answer_free (CsReviewAnswer *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsReviewAnswer, cs_review_answer_free)

GVariant *cs_review_get_value (const CsReviewAnswer *answer);
gboolean cs_review_next (const CsReviewAnswer *answer, gsize *position, ClusterReviewKind kind, CsReviewItem *item);
const char *cs_review_find (const CsReviewAnswer *answer, ClusterReviewKind kind);
GVariant *cs_review_dup_items (const CsReviewAnswer *answer, ClusterReviewKind kind);
GVariant *cs_review_dup_facts (const CsReviewAnswer *answer);

G_END_DECLS
