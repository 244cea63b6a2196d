/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* A mount that the options of `podman run` or `docker run` ask for. */
typedef struct
{
  char *source; /* a path or the name of a volume; empty for an anonymous volume; NULL for another kind of mount */
  char *destination;
  gboolean is_read_only;
  guint first; /* its words */
  guint count;
} OcfRunMount;

char **ocf_run_options_split (const char *options);
const char *ocf_run_options_get (char **words, const char *name, guint *count);
GArray *ocf_run_options_list_mounts (char **words);

G_END_DECLS
