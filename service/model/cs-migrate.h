/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-overlay.h"

G_BEGIN_DECLS

/**
 * CsChangedDefault:
 * @kind: of the objects that have the property
 * @property: a common property
 * @value: its default
 * @former: its default in earlier releases
 *
 * Nodes that disagreed on one of these values could run a group twice, so the value is always stored: @value by
 * whatever gives an object the default, and @former when the level is raised or old data comes in. Until then, and in
 * the history, a missing key stands for @former, as it does for release 0.5.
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
gboolean cs_migrate_is_inherited (CsTree *tree, const char *key);

void cs_migrate_change (CsModel *model, CsTree *tree, CsTransaction *change);
gboolean cs_migrate_is_unchecked_import (GVariant *parameters);
void cs_migrate_complete_change (CsModel *model, CsOverlay *after, CsTransaction *change);
CsTransaction *cs_migrate_former_defaults (CsModel *model);
gboolean cs_migrate_settings (CsModel *model, CsTransaction *change);
CsTransaction *cs_migrate_checkpoint (CsTree *tree, const char *resource_id, const char *path);
CsTransaction *cs_migrate_standalone_reboot (CsModel *model, const CsNode *node);

G_END_DECLS
