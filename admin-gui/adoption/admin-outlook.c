/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-outlook.h"

AdminOutlook *
admin_outlook_new (void)
{
  AdminOutlook *self = g_new (AdminOutlook, 1);

  self->refusals = g_ptr_array_new_with_free_func (g_free);
  self->steps = g_ptr_array_new_with_free_func (g_free);
  self->warnings = g_ptr_array_new_with_free_func (g_free);
  return self;
}

void
admin_outlook_free (AdminOutlook *self)
{
  g_ptr_array_unref (self->refusals);
  g_ptr_array_unref (self->steps);
  g_ptr_array_unref (self->warnings);
  g_free (self);
}

/* Several lines get bullets. */
char *
admin_outlook_join (GPtrArray *lines)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < lines->len; i++)
    g_string_append_printf (text, "%s%s%s", i > 0 ? "\n" : "", lines->len > 1 ? "• " : "", (char *) lines->pdata[i]);
  return g_string_free (text, FALSE);
}
