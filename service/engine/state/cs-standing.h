/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-listening.h"

G_BEGIN_DECLS

/* A service has so long to come back on a machine that is there, before the node counts as lost. */
#define CS_STANDING_AWAY_US (30 * G_TIME_SPAN_SECOND)

/* After a power cut of all, machines of one kind are up within half a minute of each other: who is not yet has so long before it counts as lost. */
#define CS_STANDING_BOOT_US (30 * G_TIME_SPAN_SECOND)

/**
 * CsStanding:
 * @membership: (nullable): who is there; %NULL: this node is by itself, as if there were no others
 * @lease_us: steady time until which this node may run what it owns; %G_MAXINT64: without end
 * @lease_from_us: steady time that the lease is counted from: every later leader was made after it; 0: this service had none of its own yet
 * @terminated_us: when all that ran was terminated because the lease had ended; 0: it was not
 * @may_start: it has applied all that its lease was given for
 * @is_start_awaited: something would have been started, had this node been allowed to
 * @is_lease_over: the lease has ended, and what ran was dealt with
 * @runs_on: it was left running then, although it is not to be kept always: nobody else can take it over
 * @utc_offset_s: of the local time, seconds east of UTC
 * @heard: node → CsHeard, what the others said of what they own
 * @said_resources: set of ids of resources to be told of in the next gossip
 * @said_groups: likewise of groups
 * @says_all: the next gossip is complete
 * @has_machine_changed: the next gossip says that this machine has gained a link, an address or a disk
 * @last_said: number of the last gossip
 * @absent_since: node → gint64, steady time when this one noticed that it was gone
 * @cold_us: steady time when this one saw last that the whole cluster was starting; 0: it did not since its service started
 * @listening: whether its database may be acted on
 * @is_due: this node leads, and something that its decisions depend on has changed
 * @look_us: when the coordinator is to look again, G_MAXINT64: no need
 * @is_deciding: a decision of it is under way into the log
 * @is_sending_due: what decides whether groups are to leave this node has changed
 * @is_sending: a change that sends groups away is under way into the log
 * @is_failback_due: groups of this node may go back to where they prefer to be
 * @leaves_with_all: the whole cluster is shut down, not only this node
 * @leaves_since_us: steady time at which it began to shut down
 * @has_left: the log says that this node is down
 *
 * How this node stands among the others.
 */
typedef struct
{
  CsMembership *membership;
  gint64 lease_us;
  gint64 lease_from_us;
  gint64 terminated_us;
  gboolean may_start;
  gboolean is_start_awaited;
  gboolean is_lease_over;
  gboolean runs_on;
  int utc_offset_s;
  GHashTable *heard;
  GHashTable *said_resources;
  GHashTable *said_groups;
  gboolean says_all;
  gboolean has_machine_changed;
  guint64 last_said;
  GHashTable *absent_since;
  gint64 cold_us;
  CsListening listening;
  gboolean is_due;
  gint64 look_us;
  gboolean is_deciding;
  gboolean is_sending_due;
  gboolean is_sending;
  gboolean is_failback_due;
  gboolean leaves_with_all;
  gint64 leaves_since_us;
  gboolean has_left;
} CsStanding;

void        cs_standing_init         (CsStanding *self);
void        cs_standing_clear        (CsStanding *self);

/* of the engine's own node, and of others as this one sees them */
gboolean    cs_standing_is_alone     (CsEngine *engine);
gboolean    cs_standing_leads        (CsEngine *engine);
gboolean    cs_standing_is_member    (CsEngine *engine, const char *node);
gboolean    cs_standing_is_away      (CsEngine *engine, const char *node);
gint64      cs_standing_get_awaited  (CsEngine *engine, const char *node);
gboolean    cs_standing_has_lease    (CsEngine *engine);
gboolean    cs_standing_has_type     (CsEngine *engine, const char *node, const char *type_name);
char       *cs_standing_why_no_start (CsEngine *engine);
void        cs_standing_nodes_changed (CsEngine *engine);
void        cs_standing_look_again   (CsEngine *engine);
void        cs_standing_look_at      (CsEngine *engine, gint64 when_us);
gboolean    cs_standing_keeps        (CsEngine *engine);
gboolean    cs_standing_runs_on      (CsEngine *engine);
void        cs_standing_lease_ended  (CsEngine *engine);

G_END_DECLS
