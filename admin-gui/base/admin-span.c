/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-span.h"

/* From the longest; the signs are those of the SI, which no language translates. */
static const struct { const char *sign; guint64 ms; } units[] = {
  { "d", 86400000 }, { "h", 3600000 }, { "min", 60000 }, { "s", 1000 }, { "ms", 1 },
};

/**
 * admin_span_format:
 * @span_ms: milliseconds
 *
 * Returns: (transfer full): it as one writes it, exactly: `10 s`, `1 h 30 min`, `1 s 500 ms`
 */
char *
admin_span_format (guint64 span_ms)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (units); i++)
    if (span_ms >= units[i].ms)
      {
        g_string_append_printf (text, "%s%" G_GUINT64_FORMAT " %s", text->len > 0 ? " " : "", span_ms / units[i].ms, units[i].sign);
        span_ms %= units[i].ms;
      }
  if (text->len == 0)
    g_string_append (text, "0 s");
  return g_string_free (text, FALSE);
}

static guint64
find_unit (const char *sign,
           gsize       length)
{
  for (guint i = 0; i < G_N_ELEMENTS (units); i++)
    if (strlen (units[i].sign) == length && g_ascii_strncasecmp (units[i].sign, sign, length) == 0)
      return units[i].ms;
  return 0;
}

/**
 * admin_span_parse:
 * @text: `10 s`, `1h 30min`, `1.5 s`; `0` alone needs no unit
 * @span_ms: (out): milliseconds
 *
 * Returns: whether it is a time with its unit, and a whole number of milliseconds
 */
gboolean
admin_span_parse (const char *text,
                  guint64    *span_ms)
{
  g_autofree char *plain = g_strdelimit (g_strstrip (g_strdup (text)), ",", '.');
  const char *p = plain;
  double sum = 0;

  *span_ms = 0;
  if (g_str_equal (plain, "0"))
    return TRUE;
  while (*p != '\0')
    {
      char *end = NULL;
      double number = g_ascii_isdigit (*p) && strspn (p, "0123456789.") > 0 ? g_ascii_strtod (p, &end) : -1;
      gsize length;
      guint64 unit;

      if (number < 0 || end != p + strspn (p, "0123456789."))
        return FALSE;
      for (p = end; *p == ' '; p++)
        ;
      length = strcspn (p, " 0123456789.");
      unit = find_unit (p, length);
      if (unit == 0)
        return FALSE;
      sum += number * (double) unit;
      for (p += length; *p == ' '; p++)
        ;
    }
  if (*plain == '\0' || sum >= (double) G_MAXINT64)
    return FALSE;
  *span_ms = (guint64) (sum + 0.5);
  return ABS (sum - (double) *span_ms) < 0.000001;
}
