/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Remembers the contents that files had when a server read them, and finds those that have changed since. */
typedef struct _CsLoadedFiles CsLoadedFiles;

typedef struct
{
  char *path;      /* (nullable): the file that changed first */
  gint64 since_us; /* when it did, as a wall time */
  guint count;     /* of all changed files */
} CsUnloaded;

CsLoadedFiles *cs_loaded_files_new (void);
void cs_loaded_files_free (CsLoadedFiles *self);
void cs_loaded_files_compare (CsLoadedFiles *self, const GPtrArray *paths, gint64 loaded_us, CsUnloaded *unloaded);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsLoadedFiles, cs_loaded_files_free)

G_END_DECLS
