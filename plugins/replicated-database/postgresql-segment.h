/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The names of WAL segments, and the commands that take them. These functions are pure. */

#include <glib.h>

/* @number is a position divided by @size, the size of a segment. */
char *postgresql_segment_format (guint32 timeline, guint64 number, guint64 size);
guint64 postgresql_segment_parse_number (const char *name, guint64 size);
/* The timeline whose file of that segment belongs to the history of @newest. @history is the text of its history file.
 */
guint32 postgresql_segment_find_timeline (const char *history, guint32 newest, guint64 number, guint64 size);
/* Replaces the placeholders of archive_command or restore_command. */
char *postgresql_segment_expand_command (const char *command, const char *name, const char *path);
