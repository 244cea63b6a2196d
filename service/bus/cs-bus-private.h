/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus-callers.h"
#include "cs-bus-changes.h"
#include "cs-bus-facts.h"
#include "cs-bus-gate.h"
#include "cs-bus-objects.h"
#include "cs-bus-queue.h"
#include "cs-bus-quota.h"
#include "cs-bus-rule.h"
#include "cs-bus.h"

G_BEGIN_DECLS

/* What cs-bus.c (objects, signals) and the files that carry calls share. */

/* Bytes in calls that wait for polkit or for their turn. Each call counts as at least CS_BUS_WAITING_CALL_MIN, which limits their number too. */
#define CS_BUS_WAITING_USER_MAX (32 * 1024 * 1024)
#define CS_BUS_WAITING_TOTAL_MAX (128 * 1024 * 1024)
#define CS_BUS_WAITING_CALL_MIN (16 * 1024)

/* One registration with GDBus: it covers a path and what is right below it. */
typedef struct
{
  CsBus *bus;
  gboolean is_root;
  CsObjectKind kind; /* of what is below, unless it is the root */
  guint id;
} CsBusSubtree;

struct _CsBus
{
  GObject parent_instance;

  CsModel *model;
  GDBusConnection *connection;
  CsBusHandler handler;
  gpointer handler_data;

  CsBusFacts *facts;
  CsBusSignals *signals;
  CsBusObjects *objects;
  CsBusChanges *changes;
  GQueue events; /* (element-type GVariant): not told yet */
  CsBusCallers *callers;
  CsBusGate *gate;
  CsBusQuota *waiting;    /* calls that have not begun */
  CsBusQueue *queue;      /* those of them that are authorized */
  gboolean is_alone;      /* there is no cluster: the Setup object alone is shown */
  GDBusNodeInfo *manager; /* the standard interface that the root has */
  CsBusSubtree subtrees[CS_N_OBJECT_KINDS + 1];
};

/**
 * CsBusCall:
 * @bus: the bus
 * @invocation: (nullable) (owned): what GDBus wants answered; %NULL once it is
 * @rule: (nullable): what the table says of it
 * @kind: kind of the object called
 * @id: (nullable): its id; %NULL: the root
 * @caller: who calls
 * @result: (nullable): the answer that waits for the signals before it
 * @error: (nullable): or the refusal
 *
 * One call, from its arrival to its answer.
 */
typedef struct
{
  CsBus *bus;
  GDBusMethodInvocation *invocation;
  const CsBusRule *rule;
  CsObjectKind kind;
  char *id;
  CsBusCaller *caller;
  GVariant *result;
  GError *error;
  gsize waiting_size;    /* what it holds of its user's quota */
  gboolean holds_lane;   /* see CS_METHOD_LARGE */
  guint granted, denied; /* CsRight: what polkit answered beyond the action of the rule */
} CsBusCall;

typedef void (*CsBusCallFunc) (CsBusCall *call);

void        cs_bus_call_begin        (CsBus *self, GDBusMethodInvocation *invocation);
void        cs_bus_call_run          (gpointer call);
void        cs_bus_call_refuse_queued (CsBus *self);
void        cs_bus_call_return       (CsBusCall *call, GVariant *result, const GError *error);
void        cs_bus_call_answer_here  (CsBusCall *call);
void        cs_bus_call_check_access (CsBusCall *call, GVariant *parameters);
CsBusAction cs_bus_call_get_action   (CsBusCall *call);
guint       cs_bus_call_get_unchecked (CsBusCall *call);
void        cs_bus_call_ask_for_right (CsBusCall *call, CsRequest *request, CsBusCallFunc again);
GVariant   *cs_bus_call_get_details  (CsBusCall *call, CsBusAction action);

G_END_DECLS
