/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/**
 * CsChangedDefault:
 * @kind: of the objects that have the property
 * @property: a common property
 * @value: its default
 * @former: its default in earlier releases
 *
 * Nodes that disagreed on one of these values could run a group twice. So in every release, a missing key stands for
 * @former, also in a backup, an export and the history. Whatever gives an object the default stores @value.
 */
typedef struct
{
  CsObjectKind kind;
  const char *property;
  const char *value;
  const char *former;
} CsChangedDefault;

const CsChangedDefault *cs_migrate_find_default (CsObjectKind kind, const CsResourceType *type, const char *property);
void cs_migrate_store_defaults (CsTransaction *change,
                                const char *object,
                                CsObjectKind kind,
                                const CsResourceType *type,
                                GVariant *chosen);
void cs_migrate_keep_former_defaults (CsPropertyTable *table, CsObjectKind kind);

void cs_migrate_change (CsModel *model, CsTree *tree, CsTransaction *change);
gboolean cs_migrate_settings (CsModel *model, CsTransaction *change);
CsTransaction *cs_migrate_checkpoint (CsTree *tree, const char *resource_id, const char *path);

G_END_DECLS
