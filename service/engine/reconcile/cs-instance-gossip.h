/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"

G_BEGIN_DECLS

void cs_instance_gossip_publish (CsEngine *self, CsResource *resource);
void cs_instance_gossip_flush (CsEngine *self);
void cs_instance_gossip_hear (CsEngine *self, const char *node, GVariant *message);

G_END_DECLS
