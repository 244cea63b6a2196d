/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/*
 * Whether clients can reach the virtual IP addresses. Each node makes observations and gossips the resulting sightings.
 * From these and from the states of the interfaces, each node derives a verdict for every group that has an address.
 * The files recovery/cs-reach-*.c write this state.
 */

/* Stored by the id of a configured group: the keys of the requests that have passed, and whether the group has been
 * moved since they last did. */
#define CS_REACH_FOLDER "/problems/outside/"
#define CS_REACH_RECORD_TYPE "(asb)"
/* The rule in the event of such a move. */
#define CS_REACH_RULE "OutsideCheck"

/* The values are in gossip. */
typedef enum
{
  CS_SIGHT_UNKNOWN,
  CS_SIGHT_GOOD,
  CS_SIGHT_MISSED, /* not yet for long enough to count */
  CS_SIGHT_LOST,
  CS_SIGHT_NEVER,     /* a gateway or a port that this node has not seen working */
  CS_SIGHT_ELSEWHERE, /* the node has no interface for the address */
} CsSight;

/* sight, level, is_sure, token, subject, message */
#define CS_SIGHTING_TYPE "(yybtss)"

typedef struct
{
  guint8 sight;     /* a CsSight */
  guint8 level;     /* of a path: a CsGatewayLevel. Of a request: 1 if nothing listens */
  gboolean is_sure; /* of a path: the peer answers. Of a request: the observer was connected while it missed */
  guint64 token;    /* of a request: the ownership token of the group */
  /* Of a path: the node's own address. Of a port: the id of the node that has it. Of a request that misses: the
   * milliseconds that the first miss took, or nothing before release 0.5. */
  const char *subject;
  const char *message;
  gint64 since_us; /* steady time since which this node knows it with that @sight and @token */
  GVariant *wire;  /* owns the strings */
} CsSighting;

/* One request that is made through one address. */
typedef struct
{
  char *resource; /* id of the configured resource that serves it */
  char *url;
  char *key;            /* of the sightings at the address; it changes with the configuration */
  char *port_key;       /* of the sightings of the same port at the nodes' own addresses */
  gboolean is_guess;    /* nothing says that it is meant to work at this address */
  gboolean is_separate; /* the owner has a health check, which asks something else */
} CsReachRequest;

typedef struct
{
  char *resource; /* id of the runnable resource */
  char *text;
  char *network;       /* (nullable): id of the cluster network that contains it */
  char *path_key;      /* NULL: it is not observed, and only the interfaces count */
  GPtrArray *requests; /* CsReachRequest */
} CsReachAddress;

/* Why clients cannot reach a group on a node. The values rise with the severity. */
typedef enum
{
  CS_REACH_FINE,
  CS_REACH_DOUBT, /* set only while the group is unreachable: nothing shows that this node would do better */
  CS_REACH_PORT,
  CS_REACH_GATEWAY,
  CS_REACH_INTERFACE,
} CsReachKind;

typedef struct
{
  CsReachKind kind;
  char *why;        /* NULL only with CS_REACH_FINE */
  gboolean is_sure; /* of an outage: the owner is the cause. Of a node: another node does better */
} CsReachFault;

typedef struct
{
  guint64 token;     /* the members below @nodes are valid for this ownership token only */
  GHashTable *nodes; /* (nullable): node id -> CsReachFault */
  CsReachFault outage;
  guint address;           /* of the outage: its index in CsReachGroup.addresses */
  gboolean may_move;       /* the configuration allows a move for the outage */
  gboolean is_awaited;     /* a request that has passed before has no result on this owner yet */
  gboolean is_missed;      /* such a request misses, but not yet for long enough to count */
  gint64 missed_us;        /* steady time at which it, or the owner's gateway, began to miss; else 0 */
  char *no_gateway;        /* (nullable): all nodes have lost it */
  char *unproven;          /* (nullable): why a request has never passed */
  char *culprit;           /* (nullable): id of the resource whose request fails */
  char *unproven_resource; /* with @unproven: likewise */
} CsReachVerdict;

/* A runnable group that has virtual IP addresses. */
typedef struct
{
  char *id;
  GPtrArray *addresses; /* CsReachAddress */
  CsReachVerdict verdict;
  guint64 passed_token; /* the ownership token under which a request has last passed */
  /* steady times */
  gint64 outage_us;       /* since which the owner is the cause of an outage; 0: it is not */
  gint64 calm_us;         /* until which the network is recovering on all nodes */
  gint64 gateway_calm_us; /* likewise the gateway */
  gint64 alert_us;        /* until which observations are frequent */
} CsReachGroup;

typedef struct _CsReach
{
  GHashTable *groups;     /* id -> CsReachGroup */
  GPtrArray *order;       /* the same, by id */
  GHashTable *sightings;  /* node id -> table: key -> CsSighting */
  GHashTable *interfaces; /* id -> private, for those that are not up */
  guint n_faulty;         /* groups whose verdict has @nodes */
  /* Written by cs-reach-gossip.c */
  GHashTable *unsent;    /* set of the keys of this node's changed sightings */
  GHashTable *positions; /* node id -> private: its last gossip */
  guint64 last_number;
  /* The schedule of cs-reach-keeper.c. Any file may set the first two. */
  gboolean is_due;
  gboolean is_stale; /* @groups must be read again, although the log has not changed */
  gboolean is_recording;
  guint64 revision;
  gint64 earliest_us, next_us, timer_us;
} CsReach;

CsReach *cs_reach_new (void);
void cs_reach_free (CsReach *self);
CsReachGroup *cs_reach_add_group (CsReach *self, const char *id);
CsReachAddress *cs_reach_group_add_address (CsReachGroup *self);
void cs_reach_verdict_clear (CsReachVerdict *self);

const CsSighting *cs_reach_get_sighting (CsEngine *engine, const char *node, const char *key);
gboolean cs_reach_set_sighting (CsEngine *engine, const char *node, const char *key, GVariant *wire);

const CsReachFault *cs_reach_get_fault (CsEngine *engine, const CsGroup *group, const char *node);
const CsReachVerdict *cs_reach_get_verdict (CsEngine *engine, CsGroup *group);

gboolean cs_reach_follow_interfaces (CsEngine *engine);
gint64 cs_reach_get_settling (CsEngine *engine, const CsNetworkInterface *interface);
gint64 cs_reach_get_failure_time (CsEngine *engine, const CsNetworkInterface *interface);

G_END_DECLS
