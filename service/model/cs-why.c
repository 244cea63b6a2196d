/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-why.h"

/* NULL stands for no reason. Every function that takes or returns a CsWhy passes NULL through. */

static CsWhy *
build (char *cause, const char *remedy, gboolean is_external)
{
  CsWhy *self = g_new (CsWhy, 1);

  self->cause = cause;
  self->remedy = g_strdup (remedy);
  self->text = remedy != NULL ? g_strconcat (cause, "; ", remedy, NULL) : cause;
  self->is_external = is_external;
  return self;
}

/* @remedy is nullable. It is a message of its own, because Explain shows it separately. */
CsWhy *
cs_why_new (const char *cause, const char *remedy)
{
  return build (g_strdup (cause), remedy, FALSE);
}

/* For a remedy that runs another program than `cluster`. */
CsWhy *
cs_why_new_external (const char *cause, const char *remedy)
{
  return build (g_strdup (cause), remedy, TRUE);
}

/* Returns a reason without a remedy. */
CsWhy *
cs_why_printf (const char *format, ...)
{
  va_list arguments;
  char *cause;

  va_start (arguments, format);
  cause = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  return build (cause, NULL, FALSE);
}

/* Returns a reason with a new cause and the remedy of @other, which must not be NULL. */
CsWhy *
cs_why_restate (const CsWhy *other, const char *format, ...)
{
  va_list arguments;
  char *cause;

  va_start (arguments, format);
  cause = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  return build (cause, other->remedy, other->is_external);
}

/* Returns a reason without a remedy. Takes @cause, which is nullable. */
CsWhy *
cs_why_take (char *cause)
{
  return cause != NULL ? build (cause, NULL, FALSE) : NULL;
}

CsWhy *
cs_why_copy (const CsWhy *self)
{
  return self != NULL ? build (g_strdup (self->cause), self->remedy, self->is_external) : NULL;
}

void
cs_why_free (CsWhy *self)
{
  g_free (cs_why_free_to_text (self));
}

/* Frees @self. Returns: (transfer full): its text */
char *
cs_why_free_to_text (CsWhy *self)
{
  char *text;

  if (self == NULL)
    return NULL;
  text = self->text;
  if (self->remedy != NULL)
    g_free (self->cause);
  g_free (self->remedy);
  g_free (self);
  return text;
}

const char *
cs_why_get_text (const CsWhy *self)
{
  return self != NULL ? self->text : NULL;
}

gboolean
cs_why_equal (const CsWhy *one, const CsWhy *other)
{
  if (one == NULL || other == NULL)
    return one == other;
  return g_str_equal (one->cause, other->cause) && g_strcmp0 (one->remedy, other->remedy) == 0
         && one->is_external == other->is_external;
}

/* Copies @why into the fields `why` and `reason` of a group or resource. Returns whether they have changed. */
gboolean
cs_why_store (CsWhy **field, const char **text, const CsWhy *why)
{
  if (cs_why_equal (*field, why))
    return FALSE;
  cs_why_free (*field);
  *field = cs_why_copy (why);
  *text = cs_why_get_text (*field);
  return TRUE;
}
