/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-field-text.h"
#include "cluster-duration.h"
#include "cluster-plain-value.h"

/* Nobody writes more: 46 days in milliseconds, or a count that a number on the bus ends at */
#define ENDLESS G_GINT64_CONSTANT (4000000000)

static guint64
get_unit_ms (const AdminField *field)
{
  return g_str_equal (field->unit, "s") ? 1000 : 1;
}

/* The largest number of an unsigned type stands for never. */
static gboolean
is_never (GVariant *value)
{
  return (g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32) && g_variant_get_uint32 (value) == G_MAXUINT32)
         || (g_variant_is_of_type (value, G_VARIANT_TYPE_UINT64) && g_variant_get_uint64 (value) == G_MAXUINT64);
}

static char *
format_number (const AdminField *field,
               GVariant         *value)
{
  g_autofree char *digits = g_variant_print (value, FALSE);

  if (field->form != ADMIN_FIELD_DURATION || *digits == '-')
    return g_steal_pointer (&digits);
  if (is_never (value))
    return g_strdup (_("never"));
  return cluster_duration_format_spaced (g_ascii_strtoull (digits, NULL, 10) * get_unit_ms (field));
}

/* One a line, unless a text would get lost by that. */
static char *
format_lines (GVariant *value)
{
  g_autofree const char **words = g_variant_get_strv (value, NULL);

  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] == '\0' || strchr (words[i], '\n') != NULL || (i == 0 && *words[i] == '['))
      return g_variant_print (value, FALSE);
  return g_strjoinv ("\n", (char **) words);
}

static char *
format_hours (GVariant *value)
{
  int first, last;

  g_variant_get (value, "(ii)", &first, &last);
  return first < 0 && last < 0 ? g_strdup ("") : g_strdup_printf ("%d-%d", first, last);
}

static gboolean
is_table (GVariant *value)
{
  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE ("a{ss}"));
}

static char *
join_pairs (GVariant   *table,
            const char *sign,
            const char *separator)
{
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (table); i++)
    {
      const char *key, *value;

      g_variant_get_child (table, i, "{&s&s}", &key, &value);
      g_string_append_printf (text, "%s%s%s%s", i > 0 ? separator : "", key, sign, value);
    }
  return g_string_free (text, FALSE);
}

/* A common table is written as one NAME=VALUE per line. */
static gboolean
has_pairs (const AdminField *field)
{
  return field->road == ADMIN_ROAD_COMMON && g_str_equal (field->type, "a{ss}");
}

/* A table that such lines cannot express is GVariant text. */
static char *
format_pairs (GVariant *table)
{
  for (gsize i = 0; i < g_variant_n_children (table); i++)
    {
      const char *key, *value;

      g_variant_get_child (table, i, "{&s&s}", &key, &value);
      if (strchr ("{@ \t", *key) != NULL || strpbrk (key, "=\n") != NULL || strchr (value, '\n') != NULL
          || g_ascii_isspace (key[strlen (key) - 1]) || g_ascii_isspace (*value))
        return g_variant_print (table, FALSE);
    }
  return join_pairs (table, "=", "\n");
}

/**
 * admin_field_format:
 * @field: a property
 * @value: (nullable): its value; %NULL: it is not set
 *
 * Returns: (transfer full): what stands in its entry
 */
char *
admin_field_format (const AdminField *field,
                    GVariant         *value)
{
  if (value == NULL)
    value = field->fallback;
  if (value == NULL || field->form == ADMIN_FIELD_SECRET)
    return g_strdup ("");
  if (!g_variant_is_of_type (value, G_VARIANT_TYPE (field->type)))
    return g_variant_print (value, TRUE);
  if (*field->placeholder != '\0' && field->fallback != NULL && g_variant_equal (value, field->fallback))
    return g_strdup ("");
  switch (field->form)
    {
    case ADMIN_FIELD_TEXT:
    case ADMIN_FIELD_CHOICE:
      return g_variant_dup_string (value, NULL);
    case ADMIN_FIELD_SWITCH:
      return g_strdup (g_variant_get_boolean (value) ? "yes" : "no");
    case ADMIN_FIELD_NUMBER:
    case ADMIN_FIELD_DURATION:
      return format_number (field, value);
    case ADMIN_FIELD_LINES:
    case ADMIN_FIELD_NODES:
      return format_lines (value);
    case ADMIN_FIELD_HOURS:
      return format_hours (value);
    case ADMIN_FIELD_SECRET:
    case ADMIN_FIELD_OTHER:
      break;
    }
  return has_pairs (field) ? format_pairs (value) : g_variant_print (value, FALSE);
}

/**
 * admin_field_describe:
 * @field: a property
 * @value: (nullable): its value; %NULL: it is not set
 *
 * Returns: (transfer full): it in a sentence or a table, never empty
 */
char *
admin_field_describe (const AdminField *field,
                      GVariant         *value)
{
  g_autofree char *text = admin_field_format (field, value);

  if (field->form == ADMIN_FIELD_SECRET)
    return g_strdup (value != NULL ? _("secret") : _("not set"));
  if (g_str_equal (field->type, "a{ss}") && (value == NULL || is_table (value)))
    return value != NULL && g_variant_n_children (value) > 0 ? join_pairs (value, ": ", ", ") : g_strdup (_("empty"));
  if (*text == '\0')
    return g_strdup (*field->placeholder != '\0' ? field->placeholder : value != NULL || field->fallback != NULL ? _("empty") : _("not set"));
  if (field->form == ADMIN_FIELD_SWITCH)
    return g_strdup (g_str_equal (text, "yes") ? _("on") : _("off"));
  for (guint i = 0; field->form == ADMIN_FIELD_CHOICE && field->choices[i] != NULL; i++)
    if (g_str_equal (text, field->choices[i]))
      return g_strdup (field->choice_labels[i]);
  if (field->form == ADMIN_FIELD_LINES || field->form == ADMIN_FIELD_NODES)
    {
      g_auto(GStrv) lines = g_strsplit (text, "\n", -1);

      return g_strjoinv (", ", lines);
    }
  return g_steal_pointer (&text);
}

/* `a,b,c`, which a shell takes without quotes, unless the command would read that as another list. */
static char *
join_words (GVariant *value)
{
  g_autofree const char **words = is_table (value) ? NULL : g_variant_get_strv (value, NULL);
  g_autofree char *text = words != NULL ? g_strjoinv (",", (char **) words) : join_pairs (value, "=", ",");
  g_autoptr(GVariant) again = cluster_plain_value_parse ("", g_variant_get_type_string (value), NULL, text, NULL);

  return again != NULL && g_variant_equal (again, value) ? g_steal_pointer (&text) : cluster_plain_value_format ("", NULL, value);
}

/**
 * admin_field_quote:
 * @field: a property
 * @value: a value of its type
 *
 * Returns: (transfer full): what the command takes for it, not quoted for a shell; for a secret the word that makes it ask
 */
char *
admin_field_quote (const AdminField *field,
                   GVariant         *value)
{
  char *text;

  if (field->form == ADMIN_FIELD_SECRET)
    return g_strdup ("?");
  if (field->form == ADMIN_FIELD_LINES || field->form == ADMIN_FIELD_NODES || (is_table (value) && g_variant_n_children (value) > 0))
    return join_words (value);
  if (field->form == ADMIN_FIELD_HOURS || field->form == ADMIN_FIELD_SWITCH)
    return cluster_plain_value_format (field->name, NULL, value);
  if (field->form == ADMIN_FIELD_DURATION)
    {
      g_auto(GStrv) parts = NULL;

      if (is_never (value))
        return g_strdup ("never");
      text = format_number (field, value);
      parts = g_strsplit (text, " ", -1);
      g_free (text);
      return g_strjoinv ("", parts);
    }
  return g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_dup_string (value, NULL) : g_variant_print (value, FALSE);
}

static char *
format_bound (const AdminField *field,
              gint64            bound)
{
  return field->form == ADMIN_FIELD_DURATION ? cluster_duration_format_spaced ((guint64) bound * get_unit_ms (field))
                                             : g_strdup_printf ("%" G_GINT64_FORMAT, bound);
}

/**
 * admin_field_list_range:
 * @field: a property
 *
 * Returns: (transfer full) (nullable): its bounds, `1 s to 10 min`; %NULL when there are none worth a word
 */
char *
admin_field_list_range (const AdminField *field)
{
  g_autofree char *first = format_bound (field, field->minimum), *last = format_bound (field, field->maximum);

  if ((field->form != ADMIN_FIELD_DURATION && field->form != ADMIN_FIELD_NUMBER) || (field->minimum == 0 && field->maximum == 0))
    return NULL;
  if (field->maximum >= ENDLESS)
    return field->minimum > 0 ? g_strdup_printf (_("at least %s"), first) : NULL;
  return g_strdup_printf (_("%s to %s"), first, last);
}

static GVariant *
refuse_number (const AdminField  *field,
               const char        *text,
               char             **problem)
{
  g_autofree char *range = admin_field_list_range (field);

  if (range != NULL)
    *problem = g_strdup_printf (field->form == ADMIN_FIELD_DURATION ? _("“%s” is not a duration in the range %s. "
                                                                        "Include a unit, for example 10 s or 5 min.")
                                                                    : _("“%s” is not a whole number in the range %s."), text, range);
  else
    *problem = g_strdup_printf (field->form == ADMIN_FIELD_DURATION ? _("“%s” is not a valid duration. Include a unit, "
                                                                        "for example 10 s or 5 min.")
                                                                    : _("“%s” is not a whole number or is too large."), text);
  return NULL;
}

static GVariant *
parse_number (const AdminField  *field,
              const char        *text,
              char             **problem)
{
  g_autofree char *digits = g_strstrip (g_strdup (text));
  g_autoptr(GVariant) value = NULL;
  gint64 number;

  if (field->form == ADMIN_FIELD_DURATION)
    {
      guint64 span_ms;

      if ((g_str_equal (digits, "never") || g_str_equal (digits, _("never"))) && (*field->type == 'u' || *field->type == 't'))
        return *field->type == 'u' ? g_variant_new_uint32 (G_MAXUINT32) : g_variant_new_uint64 (G_MAXUINT64);
      if (!cluster_duration_parse_entry (text, &span_ms) || span_ms % get_unit_ms (field) != 0)
        return refuse_number (field, text, problem);
      g_free (digits);
      digits = g_strdup_printf ("%" G_GUINT64_FORMAT, span_ms / get_unit_ms (field));
    }
  if (digits[strspn (digits, "-0123456789")] == '\0' && *digits != '\0')
    value = cluster_plain_value_parse_variant (field->type, digits, NULL);
  number = g_ascii_strtoll (digits, NULL, 10);
  if (value == NULL || ((field->minimum != 0 || field->maximum != 0) && (number < field->minimum || number > field->maximum)))
    return refuse_number (field, text, problem);
  return g_steal_pointer (&value);
}

static GVariant *
parse_lines (const AdminField *field,
             const char       *text)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_auto(GStrv) lines = g_strsplit (text, "\n", -1), words = NULL;
  GVariant *written = *text == '[' ? g_variant_parse (G_VARIANT_TYPE_STRING_ARRAY, text, NULL, NULL, NULL) : NULL;

  if (written != NULL)
    return written;
  for (guint i = 0; lines[i] != NULL; i++)
    if (*lines[i] != '\0')
      g_strv_builder_add (builder, lines[i]);
  words = g_strv_builder_end (builder);
  return g_variant_new_strv ((const char *const *) words, -1);
}

static GVariant *
parse_hours (const char  *text,
             char       **problem)
{
  g_autoptr(GVariant) value = cluster_plain_value_parse ("", "(ii)", NULL, text, NULL);
  int first = -1, last = -1;

  if (value != NULL)
    g_variant_get (value, "(ii)", &first, &last);
  if (first >= 0 && first <= 23 && last >= 0 && last <= 23)
    return g_steal_pointer (&value);
  *problem = g_strdup_printf (_("“%s” is not a valid range of hours. Enter the first and last hour, from 0 to 23, for "
                                "example 22-6."), text);
  return NULL;
}

static GVariant *
parse_other (const AdminField  *field,
             const char        *text,
             char             **problem)
{
  g_autoptr(GError) error = NULL;
  GVariant *value = cluster_plain_value_parse_variant (field->type, text, &error);

  if (value == NULL)
    *problem = g_strdup_printf (_("Invalid value for type “%s”: %s."), field->type, error->message);
  return value;
}

static GVariant *
parse_pairs (const char  *text,
             char       **problem)
{
  g_auto(GStrv) lines = g_strsplit (text, "\n", -1);
  g_auto(GVariantBuilder) table = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  for (guint i = 0; lines[i] != NULL; i++)
    {
      char *sign = strchr (g_strchug (lines[i]), '=');

      if (*lines[i] == '\0')
        continue;
      if (sign == NULL || sign == lines[i])
        {
          *problem = g_strdup_printf (_("“%s” is not of the form NAME=VALUE."), lines[i]);
          return NULL;
        }
      *sign = '\0';
      g_variant_builder_add (&table, "{ss}", g_strchomp (lines[i]), g_strchug (sign + 1));
    }
  return g_variant_builder_end (&table);
}

static GVariant *
parse (const AdminField  *field,
       const char        *text,
       char             **problem)
{
  switch (field->form)
    {
    case ADMIN_FIELD_TEXT:
    case ADMIN_FIELD_CHOICE:
      return g_variant_new_string (text);
    case ADMIN_FIELD_SECRET:
      return g_str_equal (field->type, "s") ? g_variant_new_string (text) : parse_other (field, text, problem);
    case ADMIN_FIELD_SWITCH:
      return g_variant_new_boolean (g_str_equal (text, "yes"));
    case ADMIN_FIELD_NUMBER:
    case ADMIN_FIELD_DURATION:
      return parse_number (field, text, problem);
    case ADMIN_FIELD_LINES:
    case ADMIN_FIELD_NODES:
      return parse_lines (field, text);
    case ADMIN_FIELD_HOURS:
      return parse_hours (text, problem);
    case ADMIN_FIELD_OTHER:
      break;
    }
  return has_pairs (field) && strchr ("{@", *text) == NULL ? parse_pairs (text, problem) : parse_other (field, text, problem);
}

/* Whether an empty text is a value of its own, other than the default. */
static gboolean
can_be_empty (const AdminField *field)
{
  return field->form == ADMIN_FIELD_TEXT && field->fallback != NULL && *g_variant_get_string (field->fallback, NULL) != '\0';
}

/**
 * admin_field_parse:
 * @field: a property
 * @text: what was written
 * @value: (out) (nullable) (transfer full): its value; %NULL: the default, which is what an empty text means
 * @problem: (out) (nullable) (transfer full): a sentence that says what is wrong and what to write
 *
 * Returns: whether it can be accepted
 */
gboolean
admin_field_parse (const AdminField  *field,
                   const char        *text,
                   GVariant         **value,
                   char             **problem)
{
  GVariant *parsed;

  *value = NULL;
  *problem = NULL;
  if (*text == '\0' && (field->flags & ADMIN_FIELD_REQUIRED))
    {
      *problem = g_strdup_printf (_("“%s” is required."), field->label);
      return FALSE;
    }
  if (*text == '\0' && !can_be_empty (field))
    return TRUE;
  parsed = parse (field, text, problem);
  if (parsed == NULL)
    return FALSE;
  *value = g_variant_take_ref (parsed);
  return TRUE;
}
