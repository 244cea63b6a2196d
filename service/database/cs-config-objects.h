/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-config-schema.h"
#include "cs-config-syntax.h"

G_BEGIN_DECLS

/**
 * CsConfigObject:
 * @kind: its kind
 * @id: its id
 * @name: its name in the cluster, or in the file if it is new
 * @section: (nullable): its section in the file
 * @is_new: whether the file creates it
 * @is_dropped: whether it is deleted or reset because the file has no section for it
 *
 * An object of the cluster or of a file in format 2.
 */
typedef struct
{
  const CsConfigKind *kind;
  char *id;
  const char *name;
  const CsConfigSection *section;
  gboolean is_new;
  gboolean is_dropped;
} CsConfigObject;

/**
 * CsConfigObjects:
 *
 * Matches the names in a file with the objects of the cluster.
 */
typedef struct CsConfigObjects CsConfigObjects;

CsConfigObjects *cs_config_objects_new (CsModel *model, GPtrArray *sections, const char *seed, GError **error);
void cs_config_objects_free (CsConfigObjects *self);
GPtrArray *cs_config_objects_list (CsConfigObjects *self);
CsConfigObject *cs_config_objects_find (CsConfigObjects *self, CsObjectKind kind, const char *name, GError **error);
const CsConfigKind *cs_config_objects_find_kind (const char *word, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsConfigObjects, cs_config_objects_free)

G_END_DECLS
