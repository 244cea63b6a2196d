/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"

G_BEGIN_DECLS

/* An explanation while it is made. */
typedef struct
{
  GString *text;
  GVariantBuilder advice;
  GVariantBuilder steps;
} CsExplanation;

/* cs-explain.c */
void cs_explain_say       (CsExplanation *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cs_explain_advise    (CsExplanation *self, const char *what);

/* cs-explain-place.c: where a group is and would go, what a node is doing */
void cs_explain_place     (CsEngine *engine, CsGroup *group, CsExplanation *explanation);
void cs_explain_node      (CsEngine *engine, CsNode *node, CsExplanation *explanation);

G_END_DECLS
