/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Batches events and gossip while groups start or stop. All times are steady times. */
typedef struct _CsGathering
{
  gint64 record_due_us;       /* when the collected events are sent at the latest; 0: there are none */
  gint64 gossip_due_us;       /* likewise for gossip */
  gint64 many_until_us;       /* many resources began at once, so both may wait until then */
  GHashTable *pending_groups; /* ids of the groups that are pending here, and maybe of some that were */
  guint lowest_priority;      /* among the groups that were pending since there last was none */
} CsGathering;

CsGathering *cs_gathering_new (void);
void cs_gathering_free (CsGathering *self);
void cs_gathering_note (CsEngine *self, CsGroup *group, CsGroupState state);
void cs_gathering_note_event (CsEngine *self, GVariant *event);
void cs_gathering_note_outdated (CsEngine *self);
gboolean cs_gathering_record_waits (CsEngine *self);
gboolean cs_gathering_gossip_waits (CsEngine *self);

G_END_DECLS
