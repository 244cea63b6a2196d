/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-field.h"

/**
 * admin_field_free:
 * @self: (transfer full): a field
 *
 * Frees it.
 */
void
admin_field_free (AdminField *self)
{
  g_free (self->name);
  g_free (self->type);
  g_free (self->label);
  g_free (self->help);
  g_free (self->section);
  g_free (self->placeholder);
  g_free (self->unit);
  g_clear_pointer (&self->fallback, g_variant_unref);
  g_strfreev (self->choices);
  g_strfreev (self->choice_labels);
  g_free (self);
}

/**
 * admin_field_make_label:
 * @name: a name as on the bus, `StopTimeoutMs`
 *
 * Returns: (transfer full): the same for people, `Stop timeout`; capitals in a row stay, as in `DNS server`
 */
char *
admin_field_make_label (const char *name)
{
  gboolean is_size = g_str_has_suffix (name, "Mb") && strlen (name) > 2;
  gsize length = strlen (name) - ((is_size || g_str_has_suffix (name, "Ms")) && strlen (name) > 2 ? 2 : 0);
  GString *label = g_string_new (NULL);

  for (gsize i = 0; i < length; i++)
    {
      gboolean is_capital = g_ascii_isupper (name[i]), begins_word = is_capital && i + 1 < length && g_ascii_islower (name[i + 1]);

      if (i > 0 && is_capital && (begins_word || !g_ascii_isupper (name[i - 1])))
        g_string_append_c (label, ' ');
      g_string_append_c (label, i > 0 && begins_word ? g_ascii_tolower (name[i]) : name[i]);
    }
  if (is_size)
    g_string_append (label, " (MiB)");
  return g_string_free (label, FALSE);
}

static gboolean
is_number (const char *type)
{
  return strlen (type) == 1 && strchr ("ynqiuxt", *type) != NULL;
}

/**
 * admin_field_choose_form:
 * @self: a field whose type, unit, choices and flags are known
 *
 * Finds out how it is written.
 */
void
admin_field_choose_form (AdminField *self)
{
  gboolean is_time = g_str_equal (self->unit, "ms") || g_str_equal (self->unit, "s");

  if (self->road == ADMIN_ROAD_PREFERRED || self->road == ADMIN_ROAD_POSSIBLE)
    self->form = ADMIN_FIELD_NODES;
  else if (self->flags & ADMIN_FIELD_HIDDEN)
    self->form = ADMIN_FIELD_SECRET;
  else if (g_str_equal (self->type, "s"))
    self->form = self->choices[0] != NULL ? ADMIN_FIELD_CHOICE : ADMIN_FIELD_TEXT;
  else if (g_str_equal (self->type, "b"))
    self->form = ADMIN_FIELD_SWITCH;
  else if (is_number (self->type))
    self->form = is_time ? ADMIN_FIELD_DURATION : ADMIN_FIELD_NUMBER;
  else if (g_str_equal (self->type, "as"))
    self->form = ADMIN_FIELD_LINES;
  else if (g_str_equal (self->type, "(ii)"))
    self->form = ADMIN_FIELD_HOURS;
  else
    self->form = ADMIN_FIELD_OTHER;
}

static char *
look_up_text (GVariant   *row,
              const char *key)
{
  const char *text = "";

  g_variant_lookup (row, key, "&s", &text);
  return g_strdup (text);
}

/* Empty words are no choices. */
static char **
look_up_choices (GVariant *row)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_auto(GStrv) words = NULL;

  g_variant_lookup (row, "choices", "^as", &words);
  for (guint i = 0; words != NULL && words[i] != NULL; i++)
    if (*words[i] != '\0')
      g_strv_builder_add (builder, words[i]);
  return g_strv_builder_end (builder);
}

static guint
look_up_flags (GVariant *row)
{
  static const struct { const char *word; guint flag; } known[] = {
    { "required", ADMIN_FIELD_REQUIRED }, { "secret", ADMIN_FIELD_HIDDEN }, { "restart-needed", ADMIN_FIELD_RESTART },
  };
  g_auto(GStrv) words = NULL;
  guint flags = 0;

  g_variant_lookup (row, "flags", "^as", &words);
  for (guint i = 0; words != NULL && i < G_N_ELEMENTS (known); i++)
    if (g_strv_contains ((const char *const *) words, known[i].word))
      flags |= known[i].flag;
  return flags;
}

static AdminField *
new_declared (GVariant   *row,
              const char *section)
{
  AdminField *self = g_new0 (AdminField, 1);

  self->name = look_up_text (row, "name");
  self->type = look_up_text (row, "type");
  self->help = look_up_text (row, "description");
  self->unit = look_up_text (row, "unit");
  self->label = admin_field_make_label (self->name);
  self->section = g_strdup (section);
  self->placeholder = g_strdup ("");
  self->fallback = g_variant_lookup_value (row, "default", NULL);
  g_variant_lookup (row, "minimum", "x", &self->minimum);
  g_variant_lookup (row, "maximum", "x", &self->maximum);
  self->choices = look_up_choices (row);
  self->choice_labels = g_strdupv (self->choices);
  self->flags = look_up_flags (row);
  self->road = ADMIN_ROAD_PRIVATE;
  admin_field_choose_form (self);
  return self;
}

/**
 * admin_field_list_declared:
 * @table: (nullable): Properties of a resource type, `aa{sv}`
 * @section: title for all of them
 *
 * Returns: (transfer full) (element-type AdminField): the private properties that resources of the type have; a row that this program cannot
 *   make sense of, from a newer service, is left out
 */
GPtrArray *
admin_field_list_declared (GVariant   *table,
                           const char *section)
{
  GPtrArray *fields = g_ptr_array_new_with_free_func ((GDestroyNotify) admin_field_free);

  if (table == NULL || !g_variant_is_of_type (table, G_VARIANT_TYPE ("aa{sv}")))
    return fields;
  for (gsize i = 0; i < g_variant_n_children (table); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (table, i);
      g_autoptr(AdminField) field = new_declared (row, section);

      if (*field->name != '\0' && g_variant_type_string_is_valid (field->type) && g_variant_type_is_definite (G_VARIANT_TYPE (field->type)))
        g_ptr_array_add (fields, g_steal_pointer (&field));
    }
  return fields;
}

/**
 * admin_field_new_undeclared:
 * @name: a property that nothing declares
 * @value: (nullable): its value, which says of what type it is; %NULL: a secret text
 * @road: what changes it
 * @section: title of its section
 *
 * Returns: (transfer full): a field for it
 */
AdminField *
admin_field_new_undeclared (const char     *name,
                            GVariant       *value,
                            AdminFieldRoad  road,
                            const char     *section)
{
  AdminField *self = g_new0 (AdminField, 1);

  self->name = g_strdup (name);
  self->type = g_strdup (value != NULL ? g_variant_get_type_string (value) : "s");
  self->label = g_strdup (name);
  self->help = g_strdup ("");
  self->section = g_strdup (section);
  self->placeholder = g_strdup ("");
  self->unit = g_strdup (g_str_has_suffix (name, "Ms") ? "ms" : "");
  self->choices = g_new0 (char *, 1);
  self->choice_labels = g_new0 (char *, 1);
  self->road = road;
  self->flags = (road == ADMIN_ROAD_PRIVATE ? ADMIN_FIELD_UNDECLARED : 0) | (value == NULL ? ADMIN_FIELD_HIDDEN : 0);
  admin_field_choose_form (self);
  return self;
}
