/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-configuration-files.h"

G_BEGIN_DECLS

/* Dates a resource's edits, and finds the files that a sync must leave alone. Begin with zeros. */
typedef struct
{
  char *stamp;
  char **packaged; /* (nullable): the files outside /etc that belong to a package, as of @stamp */
  char *defaults_stamp;
  GHashTable *defaults; /* (nullable): see cs_package_defaults_find(), as of @defaults_stamp */
} CsFileNotes;

void cs_file_notes_clear (CsFileNotes *self);
GVariant *
cs_file_notes_collect (CsFileNotes *self, ClusterResource *resource, const CsConfigurationFiles *list, GVariant *facts);
void cs_file_notes_backdate (const char *path, gint64 edited_ms);
gint64 cs_file_notes_get_edit_ms (const struct stat *info);

G_END_DECLS
