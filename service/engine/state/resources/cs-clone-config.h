/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"

G_BEGIN_DECLS

GVariant *cs_clone_config_list (CsEngine *self, CsResource *resource, const char *action, const char *node);
GVariant *cs_clone_config_new (CsEngine *self, CsResource *resource, GVariant *lists);
guint cs_clone_config_get_max_instances (CsEngine *self, const CsGroup *clone);
guint64 cs_clone_config_get_fingerprint (CsEngine *self, CsResource *resource);

G_END_DECLS
