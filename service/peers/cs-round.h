/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-request.h"

G_BEGIN_DECLS

/* Questions to several nodes, and the wait for all their answers. */
typedef struct _CsRound CsRound;

/* How the questions of a round travel. */
typedef struct
{
  /* Has @request answered, at once or within its time limit. @node_id is NULL if the question names no node. */
  void (*send) (CsRequest *request, const char *node_id, gpointer user_data);
  gpointer user_data;
  GCancellable *stop;  /* once it is cancelled, @send is not called again, and @user_data may be gone */
  guint in_flight_max; /* further questions wait for their turn; 0: no limit */
} CsRoute;

/* Has either @result or @error. The error is %CLUSTER_ERROR_NODE_DOWN for a node that is down or has left,
 * %CLUSTER_ERROR_TIMED_OUT for a silent one, and otherwise the node's own. The caller decides what these mean. */
typedef struct
{
  char *node_id;   /* (nullable) */
  char *node_name; /* (nullable): set by cs_round_ask() */
  gpointer subject;
  GVariant *result; /* the method's out arguments */
  GError *error;
} CsRoundAnswer;

/* The variants may be floating. */
typedef struct
{
  CsObjectKind kind;
  const char *object_id;
  const char *interface;
  const char *method;
  GVariant *arguments;
  GVariant *options; /* (nullable): the round adds `node` and `timeout-ms` */
  guint timeout_ms;  /* 0: the method's own */
  gpointer subject;  /* for the answer */
  /* (nullable): gets the answer when it arrives, unless the route has stopped. It must not ask in the same round. */
  void (*take) (const CsRoundAnswer *answer, gpointer user_data);
} CsQuestion;

/* @answers has a CsRoundAnswer for each question, in the order of asking. If @is_stopped, the callback must not use the
 * parts of the service. */
typedef void (*CsRoundDone) (const GPtrArray *answers, gboolean is_stopped, gpointer user_data);

CsRound *cs_round_new (const CsRoute *route, const CsRequest *cause, gpointer user_data);
void cs_round_ask (CsRound *self, CsNode *node, const CsQuestion *question);
void cs_round_ask_by_id (CsRound *self, const char *node_id, const CsQuestion *question);
void cs_round_then (CsRound *self, CsRoundDone done);
CsQuestion cs_question_for_module (const char *type, const char *verb, GVariant *input, guint timeout_ms);
GVariant *cs_round_answer_dup_output (const CsRoundAnswer *answer);

G_END_DECLS
