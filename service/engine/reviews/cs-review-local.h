/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-review-choice.h"

G_BEGIN_DECLS

/* The reviews of one resource on this node. */
typedef struct
{
  char *id;                /* of the definition */
  guint64 serial;          /* of the order that is under way; 0: none */
  guint64 run;             /* of the resource when the review began */
  GVariant *items;         /* (nullable): the module's part of the review that is under way */
  char *failure;           /* (nullable): why there is none */
  gint64 began_us;         /* steady time */
  gint64 blocked_since_us; /* wall time since which there is an obstacle; 0: there is none */
  gint64 standby_us;       /* wall time of the last review, if this node was a standby then; otherwise 0 */
  gint64 changed_us;       /* wall time after which its settings or its facts last changed */
  guint n_failures;        /* reviews in a row without an answer */
  guint n_unknown;         /* probes in a row without an answer */
  gboolean is_due;         /* something has changed since the last review began */
  gboolean is_routine;     /* the last one began without such a change */
  gboolean has_twin;
  guint n_escalations; /* real probes that were ordered since a review last found no copy */
  CsReviewChoice choice;
} CsReviewRun;

void cs_review_run_free (gpointer data);
CsResource *cs_review_get_part (CsEngine *self, CsResource *definition);
gboolean cs_review_begin (CsEngine *self, CsReviewRun *review);
gboolean cs_review_continue (CsEngine *self, CsReviewRun *review, const CsReport *report);
void cs_review_note_state (CsEngine *self, CsResource *resource);

G_END_DECLS
