/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What one node has in the directories of a new volume. */
typedef struct
{
  guint64 n_files;
  gboolean is_running; /* the application runs there */
} CsSourceCandidate;

int cs_adoption_choose_source (const CsSourceCandidate *nodes, guint n_nodes);
guint64 cs_adoption_choose_size (guint64 data, guint64 room);
char *cs_adoption_format_size (guint64 size);

G_END_DECLS
