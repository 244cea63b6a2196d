/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* A reason for users, with its parts as fields. It is not changed after it is built. */
typedef struct
{
  char *text;           /* the whole reason: the cause, then "; " and the remedy */
  char *cause;          /* without a remedy, the same as @text */
  char *remedy;         /* (nullable): advice that ends in a complete command */
  gboolean is_external; /* that command is not `cluster`, so a client cannot offer it as an action */
} CsWhy;

/* Sets the optional output parameter @out. @why is not evaluated if the caller needs no reason. */
#define CS_WHY_SET(out, why) ((out) != NULL ? (void) (*(out) = (why)) : (void) 0)

CsWhy *cs_why_new (const char *cause, const char *remedy);
CsWhy *cs_why_new_external (const char *cause, const char *remedy);
CsWhy *cs_why_printf (const char *format, ...) G_GNUC_PRINTF (1, 2);
CsWhy *cs_why_restate (const CsWhy *other, const char *format, ...) G_GNUC_PRINTF (2, 3);
CsWhy *cs_why_take (char *cause);
CsWhy *cs_why_copy (const CsWhy *self);
void cs_why_free (CsWhy *self);
char *cs_why_free_to_text (CsWhy *self);
const char *cs_why_get_text (const CsWhy *self);
gboolean cs_why_equal (const CsWhy *one, const CsWhy *other);
gboolean cs_why_store (CsWhy **field, const char **text, const CsWhy *why);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsWhy, cs_why_free)

G_END_DECLS
