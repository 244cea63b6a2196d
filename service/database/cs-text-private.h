/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-text.h"

G_BEGIN_DECLS

/* A configuration file being imported. In its trees, the revision of a key is the number of its line. */
typedef struct
{
  CsTree *texts;    /* key -> the unparsed text of its value */
  CsTree *sections; /* a key below each section; the values are unused */
  CsTree *nodes;    /* /nodes/ID/Name of the nodes that a partial export refers to */
  char *scope;      /* (nullable) */
  CsTree *wanted;   /* key -> value, filled by cs_text_resolve() */
} CsTextFile;

gboolean cs_text_fail (guint line, GError **error, const char *format, ...) G_GNUC_PRINTF (3, 4);
gboolean cs_text_resolve (CsTextFile *file, CsTree *present, CsModel *model, GError **error);
gboolean cs_text_means_the_same (const char *key, GVariant *stored, GVariant *wanted);

G_END_DECLS
