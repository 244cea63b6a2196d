/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Ends every text that was cut. */
#define CLUSTER_EXCERPT_MARK "…"
/* Begins the output of an update command that has exceeded its limit. */
#define CLUSTER_EXCERPT_DROPPED "[earlier output was dropped]\n"

/* Both return valid UTF-8 within the limit, which includes the mark. Hide secrets first, because a part of a secret is
 * not recognized. */
char *cluster_excerpt_bytes (const char *text, gsize max_bytes);
char *cluster_excerpt_characters (const char *text, glong max_characters);

G_END_DECLS
