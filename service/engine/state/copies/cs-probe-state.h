/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-priority-queue.h"
#include "cs-why.h"

G_BEGIN_DECLS

/* The state that the cs-probe-*.c files share. */

/* Bounds the load, and the number of probes that an urgent order can find in front of it. */
#define CS_PROBES_IN_FLIGHT_MAX 64

/* A copy on a node that a placement rule excludes is left running this long after a trigger, because the agent that
 * sets the rule's attribute may only just be starting. */
#define CS_PROBE_RULES_US (30 * G_TIME_SPAN_SECOND)

/* %CS_AWAIT_BRIEFLY waits this long for a node that delivers no probe results. */
#define CS_PROBE_SILENCE_US (10 * G_TIME_SPAN_SECOND)

/* A node that has just joined gets this long for its first probes. This is the most that a probe can delay a failover.
 */
#define CS_PROBE_JOIN_US (5 * G_TIME_SPAN_SECOND)

/* The kind of the event that makes every node probe the event's object. */
#define CS_PROBE_REQUESTED "probe-requested"

/* What one node reports about one resource. */
typedef struct
{
  CsProbeResult result;
  guint64 revision;          /* of the database when the probe began */
  guint64 rejected_revision; /* from the owner: when it decided that copies on other nodes must stop; 0: it has not */
  guint64 number;            /* of the message that carried it */
  gboolean is_kept;          /* the node leaves its copy running */
  char *message;             /* (nullable): what was found, or why the probe failed */
} CsProbeAnswer;

/* Another node. */
typedef struct
{
  guint64 incarnation;
  gboolean is_member;
  gboolean is_admitted;
  gint64 joined_us;    /* steady time when it joined or was admitted */
  gint64 heard_us;     /* steady time of its last new result */
  GHashTable *answers; /* resource id -> CsProbeAnswer */
  CsProbeAnswer rest;  /* for the resources that its last summary did not list; %CS_PROBE_NONE: there was none */
  GHashTable *copies;  /* the same for its known copies, which outlast its service and a new trigger */
} CsProbePeer;

/* Whose answers the next start waits for, in addition to those that a first start or the end of maintenance needs. */
typedef enum
{
  CS_AWAIT_NOTHING,
  CS_AWAIT_BRIEFLY, /* the service has started; a node with a broken probe must not prevent the recovery */
  CS_AWAIT_MEMBERS, /* an operator has acted, so every node that is up must answer */
} CsProbeAwait;

/* One resource. */
typedef struct
{
  CsProbeAnswer own;
  guint64 first_revision;  /* the resource existed then, so a summary from that revision on covers it */
  guint64 needed_revision; /* older answers do not count */
  gint64 asked_us;         /* steady time of the last trigger */
  gint64 doubted_until_us; /* steady time until which a failure may stem from maintenance mode */
  guint64 serial;          /* of the probe order whose report counts; 0: none */
  guint64 begun_revision;  /* of the database when that order was given */
  guint64 stop_revision;   /* of the database when the stop of a stray copy began */
  gboolean is_desired;     /* its desired state is online */
  CsProbeAwait awaits;
  gboolean is_queued;
  gboolean is_offline_asked; /* an operator took it offline */
  gboolean is_rejected;      /* the copy on this node must stop */
  gboolean is_presumed;      /* the copy that is being stopped was %CS_PROBE_PRESUMED */
  gboolean is_for_import;    /* it is the server whose files are being imported */
  gboolean is_unproven;      /* that, or it may be only an agent with wrong settings that fails every action */
  gboolean is_reported;      /* the event about the tolerated copy on this node has been raised */
  gboolean was_stopped;      /* some probe has answered "stopped", so its check can tell nodes apart */
  gboolean was_held;         /* a hold has ended, and the probe after it has not */
  gboolean has_twin;         /* another resource with the same identity belongs on this node */
  guint pass;                /* for which @is_adoptable was computed */
  gboolean is_adoptable;
} CsProbeEntry;

/* A group with probes under way or with stray copies. */
typedef struct
{
  CsWhy *why;             /* (nullable): why its resources may not start */
  gboolean is_blocked;    /* only an operator can change that */
  gint64 join_limit_us;   /* steady time after which joining nodes are not waited for; 0: none was waited for */
  gboolean has_copies;    /* some node has a copy of one of its resources */
  char *awaited_resource; /* (nullable): ids of the answer that is expected to come last */
  char *awaited_node;
  CsWhy *wait;          /* (nullable): describes that answer, also while the group is online */
  gboolean is_overdue;  /* that node is absent, or its probe has failed */
  gboolean is_in_doubt; /* the answer is due since maintenance ended, so the group could not start elsewhere */
  gboolean is_for_new;  /* @why concerns only the resources that have never started */
} CsProbeGate;

typedef struct _CsProbes
{
  GHashTable *entries;    /* resource id -> CsProbeEntry */
  GHashTable *peers;      /* node id -> CsProbePeer */
  GHashTable *gates;      /* group id -> CsProbeGate */
  GHashTable *changed;    /* ids of resources whose answer the other nodes have not been sent yet */
  GHashTable *stopping;   /* ids of resources whose stray copy is being stopped here */
  GHashTable *notable;    /* ids of resources for which some node has ever given an answer that is not plain */
  gint64 send_us;         /* steady time until which @changed is collected; 0: not set */
  CsPriorityQueue *queue; /* ids of resources to probe */
  guint in_flight;
  guint64 last_serial;
  guint64 last_number;
  guint last_pass;
  guint64 start_revision; /* of the database when the service first probed; earlier triggers are unknown */
  gint64 joins_end_us;    /* steady time until which some node counts as just joined */
  gboolean is_start_due;  /* the service has started and has not probed yet */
  gboolean is_rejoin_due;
  gboolean was_isolated; /* this node has lost its lease since it last probed everything */

  gboolean is_record_due; /* this node's key Strays may be outdated */
  gint64 record_us;       /* steady time at which it is compared; 0: not set */

  gboolean is_newcomer_committing; /* see cs-newcomer.c */
  gint64 newcomer_retry_us;
} CsProbes;

void cs_probe_answer_free (gpointer data);
gboolean cs_probe_answer_is_plain (const CsProbeAnswer *answer);
gboolean cs_probe_answer_is_copy (const CsProbeAnswer *answer);
CsProbeEntry *cs_probe_get_entry (CsEngine *engine, CsResource *resource);
CsProbePeer *cs_probe_get_peer (CsEngine *engine, const char *node, guint64 incarnation);
CsProbeGate *cs_probe_watch_group (CsEngine *engine, CsGroup *group);
void cs_probe_enqueue (CsEngine *engine, CsResource *resource);
void cs_probe_publish (CsEngine *engine, CsResource *resource);
void cs_probe_set_result (CsEngine *engine, CsResource *resource, CsProbeResult result);
void cs_probe_record (CsEngine *engine,
                      CsResource *resource,
                      const char *severity,
                      const char *kind,
                      const char *format,
                      ...) G_GNUC_PRINTF (5, 6);
const char *cs_probe_get_local_name (CsEngine *engine);

gboolean cs_probe_is_enabled (CsEngine *engine);
gboolean cs_probe_is_desired (CsResource *resource);
gboolean cs_probe_applies (CsEngine *engine, CsResource *resource, CsNode *node);
gboolean cs_probe_was_ever_started (CsResource *resource);
gboolean cs_probe_is_answered (CsEngine *engine, CsResource *resource, CsNode *node);
const CsProbeAnswer *cs_probe_get_last_answer (CsEngine *engine, CsResource *resource, CsNode *node);
const CsProbeAnswer *cs_probe_get_answer (CsEngine *engine, CsResource *resource, CsNode *node);
const CsProbeAnswer *cs_probe_get_copy (CsEngine *engine, CsResource *resource, CsNode *node);
gboolean cs_probe_is_tolerated (CsEngine *engine, CsResource *resource, const CsProbeAnswer *copy);
gint64 cs_probe_get_deadline (CsEngine *engine, CsResource *resource, CsNode *node);

CsProbes *cs_probes_new (void);
void cs_probes_free (CsProbes *self);
CsResource *cs_probes_get_part (CsResource *resource, const CsNode *node);
gboolean cs_probes_has_copy (CsEngine *self, CsResource *resource);
gboolean cs_probes_stops_presumed_copy (CsEngine *self, CsResource *resource);
GVariant *cs_probes_list_disks (CsEngine *self, CsResource *resource);
void cs_probes_add_config (CsEngine *self, CsResource *resource, GVariantBuilder *config);
void cs_probes_note_order (CsEngine *self, CsResource *resource, CsOrderKind kind);
gboolean cs_probes_note_failure (CsEngine *self, CsResource *resource);

G_END_DECLS
