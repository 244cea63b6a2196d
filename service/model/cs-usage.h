/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-request.h"
#include "cs-tree.h"

G_BEGIN_DECLS

/**
 * CsUsage:
 * @objects: number of named objects of each kind; for resource types, those that were registered
 * @configuration_bytes: keys and values of cluster objects
 * @application_bytes: keys and values under /applications
 * @application_keys: number of keys under /applications
 *
 * How much of each limit on stored data a tree uses.
 */
typedef struct
{
  gint64 objects[CS_N_OBJECT_KINDS];
  gint64 configuration_bytes;
  gint64 application_bytes;
  gint64 application_keys;
} CsUsage;

void cs_usage_replace (CsUsage *self, const char *key, GVariant *before, GVariant *after);
const CsUsage *cs_tree_get_usage (CsTree *self);
gboolean cs_usage_check (const CsUsage *before, const CsUsage *after, GError **error);

G_END_DECLS
