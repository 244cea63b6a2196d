/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* An explanation under construction. */
typedef struct
{
  GString *text;
  GVariantBuilder advice;
  GVariantBuilder steps;
} CsExplanation;

void cs_explain_say (CsExplanation *explanation, const char *format, ...);
void cs_explain_advise (CsExplanation *explanation, const char *what);

G_END_DECLS
