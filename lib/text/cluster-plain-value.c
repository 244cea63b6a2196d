/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-duration.h"
#include "cluster-error.h"
#include "cluster-plain-list.h"
#include "cluster-plain-value.h"
#include "cluster-spelling.h"

#define DIGITS "0123456789"

static gboolean
is_one_of (const char *words, const char *text)
{
  g_autofree char *found = cluster_spelling_find_choice (words, text);

  return found != NULL;
}

static gboolean
is_digits (const char *text)
{
  return *text != '\0' && text[strspn (text, DIGITS)] == '\0';
}

static gboolean
is_integer_type (const char *type)
{
  return strlen (type) == 1 && strchr ("ynqiuxt", *type) != NULL;
}

static gboolean
is_list_type (const char *type)
{
  return g_str_equal (type, "as") || g_str_equal (type, "aas") || g_str_equal (type, "a{ss}");
}

static GVariant *
parse_boolean (const char *name, const char *text, GError **error)
{
  gboolean is_on = is_one_of ("yes|y|true|on|1", text);

  if (is_on || is_one_of ("no|n|false|off|0", text))
    return g_variant_new_boolean (is_on);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("%s must be yes or no, not “%s”"), name, text);
  return NULL;
}

/* Returns the number of @unit_us in a duration, as digits. */
static char *
count_units (const char *name, gint64 unit_us, const char *text, GError **error)
{
  g_autofree char *step = NULL;
  gint64 duration_us;

  if (g_regex_match_simple ("^[1-9][0-9]{0,2}\\.[0-9]{3}( *ms)?$", text, 0, 0))
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
        _ ("%s: the dot in “%s” could be a decimal point or a thousands separator. Remove it, or add a unit"), name,
        text);
      return NULL;
    }
  if (!cluster_duration_parse (text, unit_us, &duration_us, error))
    {
      g_prefix_error (error, "%s: ", name);
      return NULL;
    }
  if (duration_us % unit_us == 0 && (duration_us != 0 || strpbrk (text, "123456789") == NULL))
    return g_strdup_printf ("%" G_GINT64_FORMAT, duration_us / unit_us);
  step = cluster_duration_format (unit_us);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("%s must be a multiple of %s, not “%s”"), name,
               step, text);
  return NULL;
}

static GVariant *
parse_integer (const char *name, const char *type, gint64 unit_us, const char *text, GError **error)
{
  g_autofree char *digits = NULL;
  GVariant *value;

  if ((*type == 'u' || *type == 't') && is_one_of ("never|unlimited", text))
    return *type == 'u' ? g_variant_new_uint32 (G_MAXUINT32) : g_variant_new_uint64 (G_MAXUINT64);
  digits = unit_us != 0 && !is_digits (text) ? count_units (name, unit_us, text, error) : g_strdup (text);
  if (digits == NULL)
    return NULL;
  value = cluster_plain_value_parse_variant (type, digits, NULL);
  if (value == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 strchr ("yqut", *type) != NULL
                   ? _ ("%s must be a whole number, 0 or more. “%s” is invalid or too large")
                   : _ ("%s must be a whole number. “%s” is invalid or too large"),
                 name, text);
  return value;
}

/* Reads `22` or `22:00`, and the blanks around it. */
static gboolean
scan_hour (const char **at, int *hour)
{
  const char *digits = *at + strspn (*at, " ");
  gsize length = strspn (digits, DIGITS);

  if (length == 0 || length > 4)
    return FALSE;
  *hour = (int) g_ascii_strtoll (digits, NULL, 10);
  *at = digits + length + (g_str_has_prefix (digits + length, ":00") ? strlen (":00") : 0);
  *at += strspn (*at, " ");
  return TRUE;
}

static GVariant *
parse_hours (const char *name, const char *text, GError **error)
{
  const char *at = text;
  int first = -1, last = -1;

  if (is_one_of ("none|-1--1", text)
      || (scan_hour (&at, &first) && *at++ == '-' && scan_hour (&at, &last) && *at == '\0'))
    return g_variant_new ("(ii)", first, last);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("%s must be a range of hours such as 22-6, or none. “%s” is invalid"), name, text);
  return NULL;
}

/* The result may be a floating reference or not. */
static GVariant *
parse_trimmed (const char *name, const char *type, const char *unit, const char *text, GError **error)
{
  GVariant *value;

  if (g_str_equal (type, "b"))
    return parse_boolean (name, text, error);
  if (is_integer_type (type))
    return parse_integer (name, type, cluster_plain_value_get_time_unit (name, unit), text, error);
  if (is_list_type (type) && *text != (type[1] == '{' ? '{' : '['))
    return cluster_plain_list_parse (name, type, text, error);
  if (g_str_equal (type, "(ii)") && *text != '(')
    return parse_hours (name, text, error);
  value = cluster_plain_value_parse_variant (type, text, NULL);
  if (value == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("%s: “%s” is not valid GVariant text of type “%s”"), name, text, type);
  return value;
}

/* Whether a `t` of this name is a point in time, in microseconds since 1970. */
gboolean
cluster_plain_value_is_timestamp (const char *name)
{
  static const char *const names[] = { "Started", "Deadline", "MaintenanceUntil",   "time",
                                       "since",   "until",    "acknowledged-until", "last",
                                       "started", "finished", "LastFenced",         "LastRan",
                                       NULL };

  return g_strv_contains (names, name);
}

/**
 * cluster_plain_value_parse_variant:
 * @type: a definite type
 * @text: GVariant text
 * @error: %G_VARIANT_PARSE_ERROR
 *
 * Like g_variant_parse(), but a leading zero does not make a number octal.
 *
 * Returns: (transfer full) (nullable): the value
 */
GVariant *
cluster_plain_value_parse_variant (const char *type, const char *text, GError **error)
{
  g_autoptr (GString) decimal = g_string_new (NULL);
  gboolean is_in_word = FALSE;
  char quote = '\0';

  for (const char *p = text; *p != '\0'; p++)
    {
      if (quote == '\0' && !is_in_word && *p == '0' && g_ascii_isdigit (p[1]))
        continue;
      g_string_append_c (decimal, *p);
      is_in_word = g_ascii_isalnum (*p) || *p == '.';
      if (quote != '\0' && *p == '\\' && p[1] != '\0')
        g_string_append_c (decimal, *++p);
      else if (*p == quote)
        quote = '\0';
      else if (quote == '\0' && (*p == '"' || *p == '\''))
        quote = *p;
    }
  return g_variant_parse (G_VARIANT_TYPE (type), decimal->str, NULL, NULL, error);
}

/**
 * cluster_plain_value_get_time_unit:
 * @name: a property
 * @unit: (nullable): its declared unit; without one, the end of @name decides
 *
 * Returns: the unit in microseconds if the property is a duration, otherwise 0
 */
gint64
cluster_plain_value_get_time_unit (const char *name, const char *unit)
{
  if (unit == NULL || *unit == '\0')
    {
      if (g_str_has_suffix (name, "Ms") || g_str_has_suffix (name, "-ms"))
        return G_TIME_SPAN_MILLISECOND;
      return g_str_has_suffix (name, "Us") ? 1 : 0;
    }
  if (g_str_equal (unit, "ms") || g_str_equal (unit, "milliseconds"))
    return G_TIME_SPAN_MILLISECOND;
  return g_str_equal (unit, "s") || g_str_equal (unit, "seconds") ? G_TIME_SPAN_SECOND : 0;
}

/**
 * cluster_plain_value_parse:
 * @name: a property, for messages and for its unit
 * @type: its D-Bus type
 * @unit: (nullable): its declared unit
 * @text: what the user wrote
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Reads `yes`, `024`, `30s`, `never`, `a, b`, `a=1, b=2` and `22-6`. A string is taken as it is. Other types are
 * GVariant text.
 *
 * Returns: (transfer full) (nullable): the value
 */
GVariant *
cluster_plain_value_parse (const char *name, const char *type, const char *unit, const char *text, GError **error)
{
  g_autofree char *trimmed = NULL;
  GVariant *value;

  if (!g_variant_type_string_is_valid (type) || !g_variant_type_is_definite (G_VARIANT_TYPE (type)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” is not a valid D-Bus type"), type);
      return NULL;
    }
  if (!g_utf8_validate (text, -1, NULL))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("The value of %s is not valid UTF-8"),
                   name);
      return NULL;
    }
  trimmed = cluster_spelling_trim (text);
  value = g_str_equal (type, "s") ? g_variant_new_string (text) : parse_trimmed (name, type, unit, trimmed, error);
  return value != NULL ? g_variant_take_ref (value) : NULL;
}

static char *
format_integer (gint64 unit_us, GVariant *value)
{
  g_autofree char *digits = g_variant_print (value, FALSE);
  guint64 number = g_ascii_strtoull (digits, NULL, 0);

  if (unit_us == 0)
    return g_steal_pointer (&digits);
  if (number == (g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32) ? G_MAXUINT32 : G_MAXUINT64) && *digits != '-')
    return g_strdup ("never");
  return number < (guint64) (G_MAXINT64 / unit_us) ? cluster_duration_format ((gint64) number * unit_us)
                                                   : g_steal_pointer (&digits);
}

static char *
format_plainly (const char *name, const char *unit, GVariant *value)
{
  const char *type = g_variant_get_type_string (value);
  int first, last;

  if (g_str_equal (type, "s"))
    return g_variant_dup_string (value, NULL);
  if (g_str_equal (type, "b"))
    return g_strdup (g_variant_get_boolean (value) ? "yes" : "no");
  if (is_integer_type (type))
    return format_integer (cluster_plain_value_get_time_unit (name, unit), value);
  if (is_list_type (type) && g_variant_n_children (value) > 0)
    return cluster_plain_list_format (value);
  if (!g_str_equal (type, "(ii)"))
    return g_variant_print (value, FALSE);
  g_variant_get (value, "(ii)", &first, &last);
  return first < 0 && last < 0 ? g_strdup ("none") : g_strdup_printf ("%d-%d", first, last);
}

/**
 * cluster_plain_value_format:
 * @name: a property
 * @unit: (nullable): its declared unit
 * @value: its value
 *
 * Returns: (transfer full): text from which cluster_plain_value_parse() makes @value again. It is GVariant text where
 * the plain form would lose something
 */
char *
cluster_plain_value_format (const char *name, const char *unit, GVariant *value)
{
  g_autofree char *text = format_plainly (name, unit, value);
  g_autoptr (GVariant) again = cluster_plain_value_parse (name, g_variant_get_type_string (value), unit, text, NULL);

  return again != NULL && g_variant_equal (again, value) ? g_steal_pointer (&text) : g_variant_print (value, FALSE);
}

/* Delays and polls of a fraction of a second are common. Time limits and periods that short are not. */
static guint64
get_plausible_minimum_ms (const char *name)
{
  return strstr (name, "Delay") != NULL || strstr (name, "Poll") != NULL || strstr (name, "Conflict") != NULL ? 100
                                                                                                              : 1000;
}

/**
 * cluster_plain_value_check_unit:
 * @name: a property
 * @written: the name as the user wrote it
 * @text: the value as the user wrote it
 * @warning: (out) (nullable): set if the value is accepted but may not be what the user meant
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Catches `PendingTimeout=30`: a property in milliseconds, where neither the name nor the value shows the unit.
 *
 * Returns: %FALSE if the number is implausibly small as milliseconds
 */
gboolean
cluster_plain_value_check_unit (const char *name, const char *written, const char *text, char **warning, GError **error)
{
  g_autofree char *digits = cluster_spelling_trim (text);
  g_autofree char *folded = cluster_spelling_fold (written);
  guint64 number = g_ascii_strtoull (digits, NULL, 10);

  *warning = NULL;
  if (!g_str_has_suffix (name, "Ms") || g_str_has_suffix (folded, "ms") || *digits == '\0'
      || digits[strspn (digits, DIGITS ".")] != '\0' || digits[strspn (digits, "0.")] == '\0')
    return TRUE;
  if (number < get_plausible_minimum_ms (name))
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
        _ (
          "%1$s=%2$s has no unit, and %2$s milliseconds is implausibly short. Write %1$s=%2$ss for seconds, or %1$s=%2$sms"),
        written, digits);
      return FALSE;
    }
  *warning = g_strdup_printf (
    _ ("%1$s=%2$s has no unit and is read as milliseconds. Write %1$s=%2$sms, or %1$s=%2$ss for seconds."), written,
    digits);
  return TRUE;
}

/**
 * cluster_plain_value_split_address:
 * @values: (element-type utf8 GVariant): new values for a resource whose type declares `PrefixLength`; owns its keys
 * and values
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT if the two prefix lengths differ
 *
 * Turns `Address=10.0.0.5/24` into `Address=10.0.0.5` and `PrefixLength=24`.
 *
 * Returns: whether the values agree
 */
gboolean
cluster_plain_value_split_address (GHashTable *values, GError **error)
{
  GVariant *address = g_hash_table_lookup (values, "Address"), *given = g_hash_table_lookup (values, "PrefixLength");
  g_autoptr (GVariant) length = NULL;
  g_auto (GStrv) parts = NULL;

  if (address == NULL || !g_variant_is_of_type (address, G_VARIANT_TYPE_STRING))
    return TRUE;
  parts = g_strsplit (g_variant_get_string (address, NULL), "/", 2);
  if (g_strv_length (parts) != 2 || !is_digits (g_strstrip (parts[1])))
    return TRUE;
  length = cluster_plain_value_parse ("PrefixLength", "u", NULL, parts[1], error);
  if (length == NULL)
    return FALSE;
  if (given != NULL && !g_variant_equal (given, length))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("Address ends in /%s, but PrefixLength has another value. Remove one of them"), parts[1]);
      return FALSE;
    }
  g_hash_table_replace (values, g_strdup ("Address"),
                        g_variant_ref_sink (g_variant_new_string (g_strstrip (parts[0]))));
  g_hash_table_replace (values, g_strdup ("PrefixLength"), g_steal_pointer (&length));
  return TRUE;
}
