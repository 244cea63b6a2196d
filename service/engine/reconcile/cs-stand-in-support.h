/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* From best to worst. */
typedef enum
{
  CS_SUPPORT_HEALTHY,
  CS_SUPPORT_UNPROVEN,
  CS_SUPPORT_SICK,
  CS_SUPPORT_DOWN,
} CsSupport;

CsSupport cs_stand_in_support_judge (CsEngine *self, CsGroup *group);
gboolean cs_stand_in_support_is_recorded (CsEngine *self, CsGroup *group);
void cs_stand_in_support_probe (CsEngine *self, CsGroup *instance);

G_END_DECLS
