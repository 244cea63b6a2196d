/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* What the engine asks its caller to do. */
typedef enum
{
  /* Commit `transaction`, and answer with cs_engine_committed() and `ticket`. */
  CS_ACTION_COMMIT,
  /* Send `order` to its resource monitor. */
  CS_ACTION_ORDER,
  /* Everything is offline after a shutdown, so the service may exit. With `status` (s, the reason), the service is to
     exit and leave its resources running. */
  CS_ACTION_EXIT,
  /* Send `status` (a{sv}, see cs-gossip.h) to all other members, which pass it to cs_engine_hear(). */
  CS_ACTION_GOSSIP,
  /* Have the fence order in `status` (a{sv}, see cs-fence-device.h) run by its executor, which may be another node. All
     nodes get the result through cs_engine_fence_result(). */
  CS_ACTION_FENCE,
  /* Hard-reset this machine. `status` (s) is the reason. */
  CS_ACTION_REBOOT,
  /* Nothing runs here, and the service must restart. `status` (s) is the reason. */
  CS_ACTION_RESTART,
  /* The other of two voters is known to be off; `status` (s) is the evidence. Make this node the only voter, and answer
     with cs_engine_went_on(). */
  CS_ACTION_SURVIVE,
  /* An operator forces quorum. Make this node the only voter, and answer likewise. */
  CS_ACTION_FORCE,
  /* Run a type control of cs-observation.h on this node. `status` is (ssa{sv}): the type, the verb and its input.
     Answer with cs_engine_observed() and `ticket`. */
  CS_ACTION_OBSERVE,
  /* For a drill: stop feeding the watchdog. If the machine survives, it has no watchdog afterwards. */
  CS_ACTION_TEST_WATCHDOG,
} CsActionKind;

/* The caller may steal `transaction` and `order`. Fields that the kind does not use are zero. */
typedef struct
{
  CsActionKind kind;
  CsTransaction *transaction;
  guint64 ticket;
  guint timeout_ms; /* for the commit or the observation; 0: none */
  CsOrder *order;
  GVariant *status;
} CsAction;

void cs_action_free (CsAction *action);
CsAction *cs_action_add (CsEngine *self, CsActionKind kind, GVariant *status);
CsOrder *cs_action_add_order (CsEngine *self, CsOrderKind kind, const char *resource_id, guint64 run, GVariant *config);

G_END_DECLS
