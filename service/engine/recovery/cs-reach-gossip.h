/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-reach.h"

G_BEGIN_DECLS

void cs_reach_gossip_publish (CsEngine *self, const char *key, GVariant *wire);
void cs_reach_gossip_flush (CsEngine *self);
void cs_reach_gossip_hear (CsEngine *self, const char *node, GVariant *message);

G_END_DECLS
