/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "postgresql-segment.h"

/* For %r, which tells a command what it may delete from the archive. */
#define FIRST_SEGMENT "000000000000000000000000"

char *
postgresql_segment_format (guint32 timeline, guint64 number, guint64 size)
{
  guint64 position = number * size;

  return g_strdup_printf ("%08X%08X%08X", timeline, (guint32) (position >> 32), (guint32) ((guint32) position / size));
}

guint64
postgresql_segment_parse_number (const char *name, guint64 size)
{
  guint64 digits = strlen (name) == strlen (FIRST_SEGMENT) ? g_ascii_strtoull (name + 8, NULL, 16) : 0;

  return (digits & ~(guint64) G_MAXUINT32) / size + (guint32) digits;
}

/* Each line has a timeline and the position at which it ended. The segment with that position is complete only in the
 * file of the next timeline. */
guint32
postgresql_segment_find_timeline (const char *history, guint32 newest, guint64 number, guint64 size)
{
  g_auto (GStrv) lines = g_strsplit (history, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      char *rest;
      guint64 timeline = g_ascii_strtoull (lines[i], &rest, 10), end = g_ascii_strtoull (rest, &rest, 16) << 32;

      if (timeline != 0 && *rest == '/' && (end + g_ascii_strtoull (rest + 1, NULL, 16)) / size > number)
        return (guint32) timeline;
    }
  return newest;
}

char *
postgresql_segment_expand_command (const char *command, const char *name, const char *path)
{
  GString *text = g_string_new (NULL);

  for (const char *c = command; *c != '\0'; c++)
    if (c[0] != '%' || c[1] == '\0' || strchr ("fpr%", c[1]) == NULL)
      g_string_append_c (text, *c);
    else if (*++c == '%')
      g_string_append_c (text, '%');
    else
      g_string_append (text, *c == 'f' ? name : *c == 'p' ? path : FIRST_SEGMENT);
  return g_string_free (text, FALSE);
}
