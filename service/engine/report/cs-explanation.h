/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-why.h"

G_BEGIN_DECLS

#define CS_EXPLAIN_SUMMARY_MAX 3 /* sentences */

/* An explanation under construction. No sentence or hint appears twice. */
typedef struct
{
  GPtrArray *summary;
  GPtrArray *details;
  GPtrArray *advice;
  GArray *commands; /* guint32: the places in @advice of the hints that only give a command */
  GPtrArray *steps;
  guint room;        /* how many more sentences may go into the summary */
  gboolean restates; /* the first sentence of the summary says only the state and the node */
} CsExplanation;

void cs_explanation_init (CsExplanation *explanation);
GVariant *cs_explanation_end (CsExplanation *explanation, const char *state, gint64 since_us, GVariant *decision);
void cs_explain_lead (CsExplanation *explanation, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cs_explain_state (CsExplanation *explanation, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cs_explain_say (CsExplanation *explanation, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cs_explain_advise (CsExplanation *explanation, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cs_explain_advise_command (CsExplanation *explanation, const char *format, ...) G_GNUC_PRINTF (2, 3);
char *cs_explain_take_cause (CsExplanation *explanation, const CsWhy *why);
char *cs_explain_dup_detail (const CsResource *resource);

G_END_DECLS
