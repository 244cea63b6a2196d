/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/*
 * A clone is a group that never runs itself. The model derives its parts, which are ordinary groups with one owner:
 *
 *  - an instance for each node, which only that node can own. Without an owner, the node has no instance;
 *  - PrimaryCount primary roles. Each has a role resource for every promotable resource, and the PrimaryOnly resources.
 *    They depend on the resources of their owner's instance.
 *
 * A part has the name, the path and the settings of what the user defined. Only the runtime keys of a group part are
 * stored, under its own id. cs_model_list() has no parts, and cs_model_list_runnable() has no clones.
 */

/* In the id of a group part, between the id of the clone and the node's id or the number of the role. */
#define CS_PART_SEPARATOR '@'
/* As MovingTo of a part: its owner stops it, and then it has no owner. */
#define CS_OWNER_NOBODY "nobody"

gboolean cs_group_is_clone (const CsGroup *group);
gboolean cs_group_is_promotable (const CsGroup *group);
gboolean cs_resource_is_cloned (const CsResource *resource);
gboolean cs_resource_is_instance (const CsResource *resource);
gboolean cs_resource_is_promotable (CsResource *definition);
CsResource *cs_resource_get_definition (CsResource *resource);
CsResource *cs_resource_get_part (CsResource *definition, const CsGroup *part);

CsResource *cs_resource_get_part_on (CsResource *resource, const char *node);
const char *cs_resource_find_host (CsResource *resource);

CsGroup *cs_clone_get_instance (const CsGroup *clone, const char *node);
CsGroup *cs_clone_get_primary (const CsGroup *clone, const char *node);
guint cs_clone_count_instances (const CsGroup *clone);
const char *cs_clone_get_role (const CsGroup *instance);
gboolean cs_clone_get_score (CsModel *model, const CsGroup *clone, const char *node, int *score);
const char *cs_group_get_shown_owner (CsGroup *group);

G_END_DECLS
