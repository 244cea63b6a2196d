/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Text for an argument of a message. It is returned by value, so it lives until the end of the full expression. */
typedef struct
{
  char text[2048];
} CsPhrase;

/* A name as one word of a shell command. */
#define CS_WORD(name) (cs_phrase_word (name).text)
/* Milliseconds in human units, such as "1h 30min". */
#define CS_DURATION(ms) (cs_phrase_duration ((gint64) (ms)).text)
/* Formatted text, such as a hint. */
#define CS_FORMAT(...) (cs_phrase_format (__VA_ARGS__).text)

CsPhrase cs_phrase_word (const char *name);
CsPhrase cs_phrase_duration (gint64 ms);
CsPhrase cs_phrase_format (const char *format, ...) G_GNUC_PRINTF (1, 2);
char *cs_phrase_with_hint (const char *cause, const char *hint);

G_END_DECLS
