/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-coordinator.h"
#include "cs-protection.h"

G_BEGIN_DECLS

/**
 * CsWatch:
 * @watchdog: what holds this machine to its promise, see #CsSelfFencing; %NULL: nothing was told yet
 * @timeout_ms: so long after it is fed no more the machine is started anew; 0: it is not
 * @is_due: the promise may have to be another one
 * @is_under_way: a promise is on its way into the log
 * @least_ms: the shortest promise that may have come into the log without this node knowing; %G_MAXUINT: none
 * @runs: something of a group may run here
 * @strangers: set of ids of resources that ran here unknown to the database, and are not known to have ended
 * @has_stopped: something stopped since @runs was looked at
 * @is_withdrawn: the service is about to end and to leave its resources running: nobody is to count on it
 * @has_ended: the machine or the service is to end at once, and was told so
 *
 * What this node makes of its own watchdog.
 */
typedef struct
{
  char *watchdog;
  guint timeout_ms;
  gboolean is_due;
  gboolean is_under_way;
  guint least_ms;
  gboolean runs;
  GHashTable *strangers;
  gboolean has_stopped;
  gboolean is_withdrawn;
  gboolean has_ended;
} CsWatch;

/* cs-self-fencing.c: what this node promises, and keeps */
void      cs_self_fencing_init     (CsWatch *self);
void      cs_self_fencing_clear    (CsWatch *self);
void      cs_self_fencing_look     (CsEngine *engine);
char     *cs_self_fencing_why_not  (CsEngine *engine);
gboolean  cs_self_fencing_has_group (CsEngine *engine, guint *terminate_ms);

/* cs-self-fencing-wait.c: what the node that leads makes of the promises of others */
void      cs_self_fencing_decide   (CsDecision *decision);
char     *cs_self_fencing_describe (CsEngine *engine, CsNode *node);
int       cs_self_fencing_get_rest (CsEngine *engine, CsNode *node);

/* cs-last-resort.c: when this node has to end itself */
void      cs_last_resort_reboot    (CsEngine *engine, const char *why);
void      cs_last_resort_look      (CsEngine *engine);

G_END_DECLS
