/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsConfigEntry:
 * @line: its line in the file
 * @name: the word before the `.` or `=`
 * @member: (nullable): the word after the `.`
 * @type: (nullable): the D-Bus type after a `:`
 * @text: (nullable): the value without quotes or comment; %NULL if nothing follows the `=`
 * @is_quoted: whether the value was quoted as a whole
 *
 * One line `NAME[.MEMBER][:TYPE] = VALUE`.
 */
typedef struct
{
  guint line;
  char *name;
  char *member;
  char *type;
  char *text;
  gboolean is_quoted;
} CsConfigEntry;

/**
 * CsConfigSection:
 * @line: the line of its header
 * @kind: (nullable): the first word of the header; %NULL for the lines before the first header
 * @name: the rest of the header; may be empty
 * @entries: (element-type CsConfigEntry): its lines
 *
 * A header `[KIND NAME]` and the lines below it.
 */
typedef struct
{
  guint line;
  char *kind;
  char *name;
  GPtrArray *entries;
} CsConfigSection;

GPtrArray *cs_config_syntax_parse (const char *text, GError **error);
gboolean cs_config_syntax_parse_header (const char *text, char **kind, char **name, GError **error);
void cs_config_syntax_append_value (GString *text, const char *value);
void cs_config_syntax_append_member (GString *text, const char *member);
gboolean cs_config_syntax_is_word (const char *text);
gboolean cs_config_syntax_locate_error (guint line, GError **error);
gboolean cs_config_syntax_refuse (GError **error, const char *format, ...) G_GNUC_PRINTF (2, 3);

G_END_DECLS
