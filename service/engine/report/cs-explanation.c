/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-explanation.h"

/* Adds a sentence. */
void
cs_explain_say (CsExplanation *explanation, const char *format, ...)
{
  va_list arguments;

  if (explanation->text->len > 0)
    g_string_append_c (explanation->text, ' ');
  va_start (arguments, format);
  g_string_append_vprintf (explanation->text, format, arguments);
  va_end (arguments);
}

/* Adds a piece of advice. */
void
cs_explain_advise (CsExplanation *explanation, const char *what)
{
  g_variant_builder_add (&explanation->advice, "s", what);
}
