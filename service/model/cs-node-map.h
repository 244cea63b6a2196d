/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-transaction.h"

G_BEGIN_DECLS

/**
 * CsNodeMap:
 *
 * Translates the node numbers of a backup or a configuration file into those of this cluster. Numbers depend on the
 * order in which nodes joined, so nodes are matched by name.
 */
typedef struct _CsNodeMap CsNodeMap;

CsNodeMap *cs_node_map_new (CsTree *present);
void cs_node_map_free (CsNodeMap *self);
void cs_node_map_add (CsNodeMap *self, const char *id, const char *name);
void cs_node_map_add_tree (CsNodeMap *self, CsTree *source);
void cs_node_map_add_renamed (CsNodeMap *self, CsTree *source);
void cs_node_map_add_numbers (CsNodeMap *self);
gboolean cs_node_map_has_target (CsNodeMap *self, const char *id);
char *cs_node_map_key (CsNodeMap *self, const char *key, char **unknown);
GVariant *cs_node_map_value (CsNodeMap *self, const char *key, GVariant *value, char **unknown);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsNodeMap, cs_node_map_free)

G_END_DECLS
