/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "site-notes.h"

SiteNotes *
site_notes_new (void)
{
  SiteNotes *self = g_new (SiteNotes, 1);

  *self = (SiteNotes){ g_ptr_array_new_with_free_func (g_free), g_ptr_array_new_with_free_func (g_free) };
  return self;
}

void
site_notes_free (SiteNotes *self)
{
  g_ptr_array_unref (self->notes);
  g_ptr_array_unref (self->warnings);
  g_free (self);
}

/* The text may quote a file in any encoding. */
void
site_notes_add (GPtrArray *list, const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_ptr_array_add (list, g_utf8_make_valid (text, -1));
}

void
site_notes_append (GString *list, const char *format, ...)
{
  va_list arguments;

  if (list->len > 0)
    g_string_append (list, ", ");
  va_start (arguments, format);
  g_string_append_vprintf (list, format, arguments);
  va_end (arguments);
}

GVariant *
site_notes_dup_output (const SiteNotes *self)
{
  return g_variant_ref_sink (
    g_variant_new_parsed ("{'has-unit': <%b>, 'notes': %v, 'warnings': %v}", self->has_unit,
                          g_variant_new_strv ((const char *const *) self->notes->pdata, self->notes->len),
                          g_variant_new_strv ((const char *const *) self->warnings->pdata, self->warnings->len)));
}
