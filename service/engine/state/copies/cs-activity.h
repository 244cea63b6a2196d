/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

/* What is active on this node, whichever node owns it. */
typedef enum
{
  CS_ACTIVITY_NONE,
  CS_ACTIVITY_LEFTOVER,  /* a monitor has died, and a mount, address or systemd unit may still be here */
  CS_ACTIVITY_MONITORED, /* something starts, runs or stops */
} CsActivity;

CsActivity cs_activity_of_resource (CsResource *resource);
CsActivity cs_activity_of_group (const CsGroup *group);
gboolean cs_activity_permits_handover (const CsGroup *group);
CsActivity cs_activity_of_node (CsEngine *self);
gboolean cs_activity_is_dangerous (CsEngine *self);
gboolean cs_activity_needs_watchdog (CsEngine *self);
void cs_activity_note_start (CsEngine *self);
void cs_activity_note_stop (CsEngine *self);
void cs_activity_note_stranger (CsEngine *self, const char *id, gboolean is_active);
void cs_activity_note_unknown_leftover (CsEngine *self, const char *id);
char *cs_activity_take_known_leftover (CsEngine *self);
void cs_activity_recount (CsEngine *self);
void cs_activity_look (CsEngine *self);
