/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* The key of a node that says which clones' servers it freezes, and how many milliseconds after its last contact with
 * the majority. See docs/decisions/0037-freezing.md. */
#define CS_FREEZE_PROMISE "FreezePromise"
#define CS_FREEZE_PROMISE_TYPE "(uas)"

gboolean cs_freeze_is_possible (CsResourceType *type, GVariant *properties);
gboolean cs_freeze_is_default (const CsGroup *group, const CsResourceType *type, GVariant *common);
gboolean cs_freeze_is_default_on_volume (const CsResource *resource);
gboolean cs_freeze_is_server (CsResource *definition);
gboolean cs_freeze_makes_safe (CsResource *definition);
gboolean cs_freeze_is_awaited (const CsGroup *clone);
gboolean cs_freeze_is_required (const CsGroup *clone);
GVariant *cs_freeze_get_promise (CsModel *model, const char *node);
guint cs_freeze_read_promise (GVariant *promise, const CsGroup *clone);

G_END_DECLS
