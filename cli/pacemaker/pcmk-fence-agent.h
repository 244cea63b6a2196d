/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "pcmk-conversion.h"

G_BEGIN_DECLS

gboolean pcmk_fence_agent_lacks (PcmkConversion *self, const char *agent, const char *parameter);

G_END_DECLS
