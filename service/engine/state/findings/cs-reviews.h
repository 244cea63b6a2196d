/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-review-answer.h"

G_BEGIN_DECLS

/* The last review of every resource on every node. Answers are kept by the id of the resource's definition, and a
 * node's answer about itself by this id. */
#define CS_REVIEW_OF_NODE ""
/* The name of the warning or advice which says that the review itself has failed. */
#define CS_REVIEW_FAILURE "failure"

/* What one node has reported. */
typedef struct
{
  guint64 incarnation;
  guint64 number;       /* of its last message */
  gboolean is_complete; /* no message has been missed since its last complete one */
  GHashTable *answers;  /* id -> CsReviewAnswer, never empty */
} CsReviewer;

typedef struct _CsReviews
{
  gboolean is_enabled;
  GHashTable *nodes;   /* node id -> CsReviewer */
  GHashTable *changed; /* ids whose answer the other nodes have not been sent yet */
  guint64 last_number;
  gint64 machine_changed_us; /* wall time at which this node last gained a link, an address or a disk */
} CsReviews;

CsReviews *cs_reviews_new (void);
void cs_reviews_free (CsReviews *self);
CsReviewer *cs_reviews_get_reviewer (CsEngine *self, const char *node);
gboolean cs_reviews_set (CsEngine *self, const char *node, const char *id, GVariant *answer);
void cs_reviews_forget (CsEngine *self, const char *id);

gboolean cs_reviews_apply (CsResource *resource, const CsNode *node);
gboolean cs_reviews_exist (CsEngine *self);
const CsReviewAnswer *cs_reviews_get (CsEngine *self, CsResource *resource, const CsNode *node);
gboolean cs_reviews_have_other_ids (CsEngine *self, CsGroup *group, const CsNode *node);
char *cs_reviews_find_shared_identity (CsEngine *self, CsResource *resource, const GPtrArray *nodes, guint index);

G_END_DECLS
