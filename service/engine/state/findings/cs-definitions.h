/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Resources with the trait HasDefinition. See "Definitions" in docs/resource-api.md. */

/* For each node's name: a message, whether it forbids a start, and the control verbs that settle it. */
#define CS_DEFINITION_TROUBLES_TYPE "a{s(sbas)}"

gboolean cs_definitions_apply (CsEngine *self, CsResource *resource);
GVariant *cs_definitions_get_state (CsEngine *self, CsResource *resource, guint64 *revision);
GVariant *cs_definitions_dup_troubles (CsEngine *self, CsResource *resource);
char *cs_definitions_dup_conflict (CsEngine *self, CsResource *resource);
gboolean cs_definitions_are_moving (CsEngine *self, CsResource *resource, const CsNode *from);
gboolean cs_definitions_follow_group (CsEngine *self, const CsGroup *group);
gboolean cs_definitions_are_leaving (CsEngine *self);

G_END_DECLS
