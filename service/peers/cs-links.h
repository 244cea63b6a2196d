/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-driver-facts.h"

G_BEGIN_DECLS

GVariant *cs_links_describe (CsDriverFacts *facts, GVariant *before);
gboolean  cs_links_is_unplugged (CsDriverFacts *facts);

G_END_DECLS
