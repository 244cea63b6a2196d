/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* An attribute that changes more often than this within a minute is no longer recorded, until it rests for a minute. */
#define CS_ATTRIBUTE_RECORDED_MAX 20

typedef enum
{
  CS_ATTRIBUTE_PACE_NORMAL,
  CS_ATTRIBUTE_PACE_BECOMES_FAST,
  CS_ATTRIBUTE_PACE_FAST,
} CsAttributePace;

typedef struct _CsAttributeWatch CsAttributeWatch;

CsAttributeWatch *cs_attribute_watch_new (void);
void cs_attribute_watch_free (CsAttributeWatch *self);
void cs_attribute_watch_start (CsEngine *self);
void cs_attribute_watch_applied (CsEngine *self, const CsAppliedChange *change);
void cs_attribute_watch_look (CsEngine *self);
CsAttributePace cs_attribute_watch_count (CsEngine *self, const char *node, const char *name);

G_END_DECLS
