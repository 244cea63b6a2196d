/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/**
 * CsStopFailure:
 * @CS_STOP_FAILURE_BLOCK: the group waits until the resource has stopped
 * @CS_STOP_FAILURE_CANNOT_FENCE: the same, because OnStopFailure is `fence` but nothing can fence
 *   this node
 * @CS_STOP_FAILURE_USELESS: the same, because fencing would not bring the group back
 * @CS_STOP_FAILURE_DEFER: fencing waits until the resource's dependents have stopped
 * @CS_STOP_FAILURE_FENCE: another node fences this node with a fence device
 * @CS_STOP_FAILURE_RESET: this node resets itself through its watchdog
 *
 * What this node does about a resource that cannot be stopped.
 */
typedef enum
{
  CS_STOP_FAILURE_BLOCK,
  CS_STOP_FAILURE_CANNOT_FENCE,
  CS_STOP_FAILURE_USELESS,
  CS_STOP_FAILURE_DEFER,
  CS_STOP_FAILURE_FENCE,
  CS_STOP_FAILURE_RESET,
} CsStopFailure;

CsStopFailure cs_stop_failure_get_means (CsEngine *self);
CsTransaction *cs_stop_failure_new_request (CsEngine *self, CsGroup *group, const char *rule, const char *message);
CsStopFailure cs_stop_failure_choose (CsEngine *self, CsResource *resource);
void cs_stop_failure_reported (CsEngine *self, CsResource *resource);
void cs_stop_failure_look (CsEngine *self, CsResource *resource);
void cs_stop_failure_begin (CsResource *resource);

G_END_DECLS
