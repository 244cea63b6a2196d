/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What admin_match_rate() answers when a word is only found within others, and never at the start of one. */
#define ADMIN_MATCH_WITHIN 101

char  *admin_match_fold  (const char  *text);
char **admin_match_split (const char  *typed);
guint  admin_match_rate  (const char  *title,
                          const char  *around,
                          char       **words);

G_END_DECLS
