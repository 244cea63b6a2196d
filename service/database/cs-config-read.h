/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-config-schema.h"

G_BEGIN_DECLS

/**
 * CsConfigImport:
 * @is_merge: leave unchanged what the text does not mention
 * @seed: a random string, from which the ids of new objects are derived
 * @lines: receives the keys that the file mentions, with the line of each as its revision
 * @warnings: (element-type utf8): receives warnings
 */
typedef struct
{
  gboolean is_merge;
  const char *seed;
  CsTree *lines;
  GPtrArray *warnings;
} CsConfigImport;

CsTransaction *
cs_config_read (const CsConfigSource *source, const char *text, const CsConfigImport *import, GError **error);

G_END_DECLS
