/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "bridge-link.h"

G_BEGIN_DECLS

gboolean bridge_agent_register (BridgeLink  *link,
                                GError     **error);

G_END_DECLS
