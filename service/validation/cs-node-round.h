/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-accounts.h"
#include "cs-checkpoint-sync.h"
#include "cs-database.h"
#include "cs-engine.h"
#include "cs-monitors.h"
#include "cs-round.h"

G_BEGIN_DECLS

/* A step may run a configuration test of 30 s, or a reload of 60 s. */
#define CS_ROUND_STEP_TIMEOUT_MS 70000

/* What the calls in cs-configuration-calls.h need of the service. */
typedef struct
{
  CsEngine *engine;
  CsDatabase *database;
  CsMonitors *monitors;
  const CsRoute *route;
  void (*review) (const char *path, gpointer service); /* has all nodes review that resource now */
  GObject *service;
  CsCheckpointSync *checkpoints; /* (nullable) */
} CsRoundHost;

typedef struct _CsNodeRound CsNodeRound;

/* One node of a round. It has no pointers into the model, which may change during the round. */
typedef struct
{
  CsNodeRound *round;
  char *id;
  char *name;
  char *path;
  GVariant *output;        /* (nullable): a{sv}, its last answer */
  GError *error;           /* (nullable): instead of that */
  GVariant *facts;         /* (nullable): a{ss} */
  GVariant *notes;         /* (nullable): a{ss}, with @facts */
  GHashTable *times;       /* (nullable): the index of @notes */
  GHashTable *texts;       /* (nullable): the index of the `texts` of @output */
  GVariant *written;       /* (nullable): a{sv}, its answer to the step "write", while those files stand */
  CsAccountPlan *accounts; /* (nullable): what a sync creates there, unless that has failed */
  gboolean is_reloaded;
} CsRoundNode;

/* Is called when all nodes have answered. The round ends unless it asks again and calls cs_node_round_then(). */
typedef void (*CsRoundStep) (CsNodeRound *round);

/* A call on a resource that takes several steps on several nodes. */
struct _CsNodeRound
{
  CsRoundHost host;
  CsRequest *request;
  char *name; /* of the resource */
  char *path;
  GVariant *accepted;     /* its AcceptedDifferences */
  GPtrArray *nodes;       /* CsRoundNode */
  GPtrArray *warnings;    /* for the result */
  CsRoundNode *reference; /* (nullable): the node that the others are compared with */
  guint64 revision;       /* of the checkpoints that the nodes must have */
  guint position;         /* for steps that take the nodes in turn */
  GPtrArray *steps;       /* (sossu), for a plan */
  GPtrArray *differences; /* a{sv}, for a plan or a comparison */
  char *source;           /* (nullable): the name of the node whose files replace others */
  char *failure;          /* (nullable): why a sync has stopped */
  const char *only;       /* (nullable): a path that the steps take in place of the resource's declarations */
  GVariant *held;         /* (nullable): a result that the round completes, or the files that it copies */
  guint n_down;           /* the possible owners that were left out because they are not up */
  char *gap;              /* (nullable): why a node that is up, or a file, was left out */
  gboolean is_incomplete; /* some files could not be compared */
  gboolean publishes;     /* the edits of this node are to be saved, even if it is a standby */

  /*< private >*/
  CsRound *asking; /* the questions of the present step */
  CsRoundStep next;
  gboolean is_in_step;
  gboolean must_claim;
  char *claim; /* (nullable): the key that proves that this round is the first with its request-id */
};

CsNodeRound *cs_node_round_new (const CsRoundHost *host, CsRequest *request, CsResource **resource);
CsRoundNode *cs_node_round_add (CsNodeRound *self, CsNode *node);
void cs_node_round_add_possible_owners (CsNodeRound *self, CsResource *resource);
void cs_node_round_ask (CsRoundNode *node, const char *step, GVariant *input);
void cs_node_round_then (CsNodeRound *self, CsRoundStep next);
void cs_node_round_then_once (CsNodeRound *self, CsRoundStep next);
gboolean cs_node_round_is_repeated (CsNodeRound *self);
CsResource *cs_node_round_get_resource (CsNodeRound *self);
CsRoundNode *cs_node_round_find (CsNodeRound *self, const char *path);
gboolean cs_node_round_is_online (CsRoundNode *node);
void cs_node_round_take_facts (CsNodeRound *self);
void cs_node_round_warn (CsNodeRound *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void cs_node_round_record (CsNodeRound *self, const char *kind, const char *message);
void cs_node_round_return (CsNodeRound *self, gboolean is_changed, const char *message);
void cs_node_round_add_step (CsNodeRound *self, const char *action, const char *name, const char *node);
GVariant *cs_node_round_list_differences (CsNodeRound *self);
void cs_node_round_return_plan (CsNodeRound *self);

/* cs-round-steps.c */
void cs_node_round_serve (const CsRoundHost *host, CsRequest *request);

G_END_DECLS
