/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource-private.h"
#include "cs-hosted-checks.h"
#include "cs-hosted-config.h"
#include "cs-hosted-events.h"
#include "cs-hosted-freeze.h"
#include "cs-hosted-migration.h"
#include "cs-hosted-orders.h"
#include "cs-hosted-role.h"
#include "cs-hosted-secrets.h"
#include "cs-hosted-terminate.h"
#include "cs-hosted-watch.h"

G_BEGIN_DECLS

struct _CsHosted
{
  CsInstance instance; /* lent to the entry points */

  /* Written by cs-hosted.c */
  const CsHostedContext *context;
  CsHostedSecrets *secrets; /* (owned) */
  CsResourceState state;
  char *message; /* (owned) (nullable): why it is in @state */
  CsVerdict verdict;
  CsCall *call;          /* the one call under way, but for terminate and cancel */
  gboolean is_operation; /* @call is online, offline, a role order or a migration order */
  gboolean is_waiting;   /* the module answered pending and has not completed yet */

  /* Written by cs-hosted-config.c */
  CsHostedConfig config;
  /* Written by cs-hosted-orders.c */
  CsHostedOrders orders;
  /* Written by cs-hosted-events.c */
  CsHostedEvents events;
  /* Written by cs-hosted-watch.c */
  CsHostedWatch watch;
  /* Written by cs-hosted-terminate.c */
  CsHostedTermination termination;
  /* Written by cs-hosted-freeze.c */
  CsHostedFreeze freeze;
  /* Written by cs-hosted-role.c */
  CsHostedRole role;
  /* Written by cs-hosted-migration.c */
  CsHostedMigration migration;
  /* Written by cs-hosted-checks.c */
  CsHostedChecks *checks;     /* (owned) (nullable) */
  gboolean is_awaiting_check; /* the module has started it, and it is pending until its checks pass */
  /* Written by cs-hosted-probe.c */
  guint session; /* rises whenever a clusterd attaches */
};

static inline gboolean
cs_hosted_is_stopped (const CsHosted *self)
{
  return self->state == CS_RESOURCE_OFFLINE || self->state == CS_RESOURCE_FAILED;
}

/* Whether an order to stop the resource waits for the current call. */
static inline gboolean
cs_hosted_is_to_stop (const CsHosted *self)
{
  return self->orders.next != NULL && self->orders.next->kind == CS_ORDER_OFFLINE;
}

/* cs-hosted-hand-back.c */
void cs_hosted_admit_hand_back (CsHosted *self, CsCall *control);

/* cs-hosted.c: the state and the call under way */
CsCall *cs_hosted_new_call (CsHosted *self, void (*run) (CsCall *call), void (*done) (CsCall *call, gpointer user_data));
void cs_hosted_run_call (CsHosted *self, CsCall *call, gboolean is_operation);
void cs_hosted_release_call (CsHosted *self);
void cs_hosted_start_call (CsHosted *self, void (*run) (CsCall *call), void (*done) (CsCall *call, gpointer user_data));
void cs_hosted_report (CsHosted *self, CsReportKind kind, const char *message);
void cs_hosted_enter (CsHosted *self, CsResourceState state, const char *message);
void cs_hosted_refuse_start (CsHosted *self, CsVerdict verdict, const char *message);
void cs_hosted_enter_quietly (CsHosted *self, CsResourceState state, const char *message);
void cs_hosted_begin_pending (CsHosted *self, CsResourceState state);
void cs_hosted_call_ended (CsHosted *self);
void cs_hosted_fail (CsHosted *self, const char *message);
void cs_hosted_fail_now (CsHosted *self, const char *message);
void cs_hosted_enter_online (CsHosted *self);
void cs_hosted_finish (CsHosted *self, ClusterResourceResult result, const GError *error);
void cs_hosted_operated (CsCall *call, gpointer user_data);
ClusterResource *cs_hosted_new_resource (CsHosted *self, const char *id);
CsHosted *cs_hosted_ref (CsHosted *self);

G_END_DECLS
