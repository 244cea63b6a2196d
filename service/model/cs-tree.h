/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsTree:
 *
 * The cluster database in memory: keys (`/groups/ID/Name`) with typed values, in the order of their bytes. Every node holds the same.
 * Only committed transactions change it.
 *
 * A key begins with `/`, has no empty part, is at most %CS_TREE_KEY_MAX bytes of UTF-8 and at most %CS_TREE_DEPTH_MAX parts deep.
 */
typedef struct _CsTree CsTree;

#define CS_TREE_KEY_MAX 1024
#define CS_TREE_DEPTH_MAX 32
#define CS_TREE_VALUE_MAX (1024 * 1024)

/**
 * CsTreeVisitor:
 * @key: a key
 * @value: its value
 * @revision: index of the log entry that wrote it
 * @user_data: as given
 *
 * Returns: %TRUE to go on, %FALSE to stop
 */
typedef gboolean (*CsTreeVisitor) (const char *key, GVariant *value, guint64 revision, gpointer user_data);

CsTree   *cs_tree_new        (void);
CsTree   *cs_tree_copy       (CsTree *self);
void      cs_tree_free       (CsTree *self);
GVariant *cs_tree_lookup     (CsTree *self, const char *key, guint64 *revision);
void      cs_tree_set        (CsTree *self, const char *key, GVariant *value, guint64 revision);
gboolean  cs_tree_remove     (CsTree *self, const char *key);
void      cs_tree_visit      (CsTree *self, const char *prefix, CsTreeVisitor visitor, gpointer user_data);
guint     cs_tree_get_size   (CsTree *self);
gboolean  cs_tree_key_check  (const char *key, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsTree, cs_tree_free)

G_END_DECLS
