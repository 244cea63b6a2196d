/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Limits of one Cluster.Plan or Cluster.Apply. A call on the cluster or a node can concern every group. */
#define CS_CALLS_CPU_MAX_MS 1000
#define CS_CALLS_WIDE_MAX 100

typedef void (*CsCallHandler) (CsEngine *self, CsRequest *request);

/* A D-Bus method that the engine handles. */
typedef struct _CsCall
{
  const char *interface;
  const char *method;
  const char *signature; /* of the arguments without the options */
  CsCallHandler handler;
  gboolean is_changing;
  gboolean is_exclusive; /* changes the structure: runs alone */
  gboolean is_shared;    /* adds to the structure: runs beside other additions */
} CsCall;

typedef struct _CsCalls
{
  GQueue waiting;           /* CsRequest: structural changes wait for the one in flight */
  CsTransaction *plan_sink; /* during Cluster.Plan, calls put their changes here instead of committing them */
  GString *plan_summary;    /* and their summaries here */
  GPtrArray *plan_afresh;   /* and the resources that they restart here */
  gint64 began_cpu_us;      /* the processor time at which the present request began */
  CsTransaction **part;     /* during Cluster.Apply, a call leaves its transaction here, before the gate */
} CsCalls;

CsCalls *cs_calls_new (void);
void cs_calls_free (CsCalls *self);
gboolean cs_calls_knows (CsRequest *request);
void cs_calls_dispatch (CsEngine *self, CsRequest *request);
void cs_calls_repeat (CsEngine *self, CsRequest *request);
void cs_calls_go_on (CsEngine *self);
gboolean cs_calls_try (CsEngine *self, CsRequest *outer, GVariant *inner, guint64 expect_revision, GError **error);
GVariant *cs_calls_plan (CsEngine *self, CsRequest *outer, GVariant *calls, GError **error);

G_END_DECLS
