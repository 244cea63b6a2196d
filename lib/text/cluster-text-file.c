/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <libxml/encoding.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-text-file.h"

#define BYTE_ORDER_MARK "\uFEFF"

/* Returns their size in bytes. A program that converts a file may add a second mark. */
static gsize
measure_marks (const char *text)
{
  gsize size = 0;

  while (strncmp (text + size, BYTE_ORDER_MARK, strlen (BYTE_ORDER_MARK)) == 0)
    size += strlen (BYTE_ORDER_MARK);
  return size;
}

static void
set_encoding_error (const char *data, const char *invalid, GError **error)
{
  guint line = 1;

  for (const char *p = data; p < invalid; p++)
    line += *p == '\n';
  if (*invalid == '\0')
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ ("Line %u contains a NUL byte, so the text is binary or UTF-16 without a byte order mark. Save it as UTF-8"),
      line);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Line %u is not valid UTF-8 (byte 0x%02X). Save the text as UTF-8"), line, (guchar) *invalid);
}

static char *
normalize_line_ends (const char *data, gsize length)
{
  GString *text = g_string_sized_new (length);

  for (gsize i = 0; i < length; i++)
    if (data[i] != '\r')
      g_string_append_c (text, data[i]);
    else if (i + 1 == length || data[i + 1] != '\n')
      g_string_append_c (text, '\n');
  return g_string_free (text, FALSE);
}

/**
 * cluster_text_convert:
 * @data: the contents of a file
 * @length: its size in bytes
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Converts UTF-16, which Windows PowerShell and Notepad write, to UTF-8. Other bytes stay as they are.
 *
 * Returns: (transfer full) (nullable): the text without a byte order mark; it is not necessarily valid
 */
GString *
cluster_text_convert (const char *data, gsize length, GError **error)
{
  xmlCharEncoding encoding = xmlDetectCharEncoding ((const guchar *) data, (int) MIN (length, G_MAXINT));
  g_autofree char *converted = NULL;
  GString *text;

  if (encoding == XML_CHAR_ENCODING_UTF16LE || encoding == XML_CHAR_ENCODING_UTF16BE)
    {
      converted = g_convert (data, (gssize) length, "UTF-8",
                             encoding == XML_CHAR_ENCODING_UTF16LE ? "UTF-16LE" : "UTF-16BE", NULL, &length, NULL);
      if (converted == NULL)
        {
          g_set_error_literal (
            error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
            _ ("The text starts with a UTF-16 byte order mark but is not valid UTF-16. Save it as UTF-8"));
          return NULL;
        }
      data = converted;
    }
  text = g_string_new_len (data, (gssize) length);
  return g_string_erase (text, 0, (gssize) measure_marks (text->str));
}

/**
 * cluster_text_decode:
 * @data: the contents of a text file
 * @length: its size in bytes
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with the line of the first byte that is not text
 *
 * Accepts UTF-8 with or without a byte order mark, UTF-16 with one, and LF, CRLF or CR line ends.
 *
 * Returns: (transfer full) (nullable): UTF-8 with LF line ends and no byte order mark
 */
char *
cluster_text_decode (const char *data, gsize length, GError **error)
{
  g_autoptr (GString) text = cluster_text_convert (data, length, error);
  const char *invalid = NULL;

  if (text == NULL)
    return NULL;
  if (g_utf8_validate_len (text->str, text->len, &invalid))
    return normalize_line_ends (text->str, text->len);
  set_encoding_error (text->str, invalid, error);
  return NULL;
}

/**
 * cluster_text_read_stream:
 * @stream: an open file or pipe
 * @max_bytes: the largest size that is accepted
 * @error: %G_FILE_ERROR; %CLUSTER_ERROR_INVALID_ARGUMENT if the input is too large or is not text
 *
 * Reads @stream to its end. May block.
 *
 * Returns: (transfer full) (nullable): the text, as cluster_text_decode() returns it
 */
char *
cluster_text_read_stream (FILE *stream, gsize max_bytes, GError **error)
{
  g_autoptr (GString) data = g_string_new (NULL);
  g_autofree char *limit = NULL;
  char buffer[BUFSIZ];

  while (data->len <= max_bytes && !feof (stream) && !ferror (stream))
    g_string_append_len (data, buffer, (gssize) fread (buffer, 1, sizeof buffer, stream));
  if (ferror (stream))
    {
      int code = errno;

      g_set_error_literal (error, G_FILE_ERROR, g_file_error_from_errno (code), g_strerror (code));
      return NULL;
    }
  if (data->len <= max_bytes)
    return cluster_text_decode (data->str, data->len, error);
  limit = g_format_size_full (max_bytes, G_FORMAT_SIZE_IEC_UNITS);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("The text is too large: the limit is %s"),
               limit);
  return NULL;
}

/**
 * cluster_text_read_file:
 * @path: a file
 * @max_bytes: the largest size that is accepted
 * @error: as for cluster_text_read_stream(); the message names @path
 *
 * Reads a file that a person may have edited. May block.
 *
 * Returns: (transfer full) (nullable): the text, as cluster_text_decode() returns it
 */
char *
cluster_text_read_file (const char *path, gsize max_bytes, GError **error)
{
  g_autofree char *name = g_filename_display_name (path);
  FILE *stream = fopen (path, "re");
  int code = errno;
  char *text = NULL;

  if (stream == NULL)
    g_set_error_literal (error, G_FILE_ERROR, g_file_error_from_errno (code), g_strerror (code));
  else
    {
      text = cluster_text_read_stream (stream, max_bytes, error);
      (void) fclose (stream);
    }
  if (text == NULL)
    g_prefix_error (error, _ ("Cannot read “%s”: "), name);
  return text;
}

/**
 * cluster_text_get_format:
 * @text: a configuration, as cluster_text_decode() returns it
 *
 * Returns: the number in `format = N` if that is its first line apart from comments; otherwise 0
 */
guint
cluster_text_get_format (const char *text)
{
  g_autoptr (GRegex) regex =
    g_regex_new ("^\\s*format\\s*=\\s*[\"']?0*([0-9]{1,4})[\"']?(\\s+#.*)?\\s*$", G_REGEX_CASELESS, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *line = NULL, *number = NULL;

  text += strspn (text, " \t\n");
  while (*text == '#' || *text == ';')
    {
      text += strcspn (text, "\n");
      text += strspn (text, " \t\n");
    }
  line = g_strndup (text, strcspn (text, "\n"));
  if (!g_regex_match (regex, line, 0, &match))
    return 0;
  number = g_match_info_fetch (match, 1);
  return (guint) g_ascii_strtoull (number, NULL, 10);
}
