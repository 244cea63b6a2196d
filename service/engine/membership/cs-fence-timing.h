/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsFenceTiming CsFenceTiming;

CsFenceTiming *cs_fence_timing_new (void);
void cs_fence_timing_free (CsFenceTiming *self);
void cs_fence_timing_begin (CsEngine *self, const char *id, gboolean is_running);
void cs_fence_timing_end (CsEngine *self, const char *order, const char *devices);
void cs_fence_timing_applied (CsEngine *self, const char *key);
void cs_fence_timing_look (CsEngine *self);

G_END_DECLS
