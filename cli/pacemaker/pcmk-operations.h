/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "pcmk-options.h"

G_BEGIN_DECLS

void pcmk_operations_convert (PcmkConversion *self, PcmkResource *resource, xmlNode *agent);

G_END_DECLS
