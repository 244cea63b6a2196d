/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-field-text.h"
#include "admin-property-hint.h"

/* So many values are told when objects differ. */
#define VALUES_MAX 3

/**
 * admin_property_describe_before:
 * @self: a property
 *
 * Returns: (transfer full): what the cluster has, for people; of several objects that differ, some of it
 */
char *
admin_property_describe_before (AdminProperty *self)
{
  g_autoptr(GPtrArray) seen = g_ptr_array_new_with_free_func (g_free);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < admin_property_get_n_objects (self) && seen->len <= VALUES_MAX; i++)
    {
      char *value = admin_field_describe (admin_property_get_field (self), admin_property_get_before (self, i));

      if (g_ptr_array_find_with_equal_func (seen, value, g_str_equal, NULL))
        {
          g_free (value);
          continue;
        }
      if (seen->len > 0)
        g_string_append (text, seen->len < VALUES_MAX ? ", " : ", …");
      if (seen->len < VALUES_MAX)
        g_string_append (text, value);
      g_ptr_array_add (seen, value);
    }
  return g_string_free (text, FALSE);
}

/**
 * admin_property_describe_after:
 * @self: a property that was edited, and has no problem
 *
 * Returns: (transfer full): what was written, for people
 */
char *
admin_property_describe_after (AdminProperty *self)
{
  return admin_field_describe (admin_property_get_field (self), admin_property_get_value (self));
}

/**
 * admin_property_describe:
 * @self: a property
 *
 * Returns: (transfer full): the line below its label: what is wrong, else what was there before, else what it is for
 */
char *
admin_property_describe (AdminProperty *self)
{
  const AdminField *field = admin_property_get_field (self);
  g_autofree char *before = NULL, *range = NULL;

  if (admin_property_get_problem (self) != NULL)
    return g_strdup (admin_property_get_problem (self));
  before = admin_property_describe_before (self);
  if (admin_property_is_edited (self) && (field->flags & ADMIN_FIELD_NEW) == 0)
    return g_strdup_printf (field->flags & ADMIN_FIELD_RESTART ? _("Previous value: %s. Takes effect at the next start.") : _("Previous value: %s"), before);
  if (admin_property_is_mixed (self))
    return g_strdup_printf (_("Multiple values: %s"), before);
  range = admin_field_list_range (field);
  if (range == NULL)
    return g_strdup (field->help);
  return *field->help != '\0' ? g_strdup_printf (_("%s (%s)"), field->help, range) : g_steal_pointer (&range);
}

/**
 * admin_property_get_placeholder:
 * @self: a property
 *
 * Returns: (transfer full): what its empty entry stands for; may be empty
 */
char *
admin_property_get_placeholder (AdminProperty *self)
{
  const AdminField *field = admin_property_get_field (self);

  if (admin_property_is_mixed (self) && !admin_property_is_edited (self))
    return g_strdup (_("multiple values"));
  if (field->form == ADMIN_FIELD_SECRET)
    return g_strdup (admin_property_get_before (self, 0) != NULL && !admin_property_is_edited (self) ? _("stored secret (unchanged)") : _("not set"));
  if (*field->placeholder != '\0')
    return g_strdup (field->placeholder);
  /* Translators: in the place of a text that has to be written */
  if ((field->flags & ADMIN_FIELD_NEW) && (field->flags & ADMIN_FIELD_REQUIRED) && field->fallback == NULL)
    return g_strdup (_("required"));
  return field->fallback != NULL ? admin_field_format (field, NULL) : g_strdup (field->road == ADMIN_ROAD_PRIVATE ? _("not set") : "");
}
