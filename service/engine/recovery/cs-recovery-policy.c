/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-recovery-policy.h"

/* Chooses the next step for a resource that does not serve. The more a step destroys, the more evidence it needs.
 * docs/recovery.md has the same table for users. */

/* A checkpoint tries its good version after two failed starts. */
#define FALLBACK_FAILURES 3

typedef enum
{
  REPORT, /* it is not stopped. Only an address may leave it, see cs-sick-instance.c */
  STOP,
  KILL,
} Means;

typedef enum
{
  NEVER,
  LAST,  /* once, if it cannot move and is not a plain instance, whose clients go to another */
  ONCE,  /* not again if the new start has the same fault */
  LIMIT, /* RestartThreshold restarts; a move to each possible owner */
} Tries;

/* A RestartThreshold that is set on the resource turns the restarts LAST and ONCE into LIMIT. */
static const struct
{
  Means means;
  Tries restarts, moves;
  const char *text;
} rules[CS_N_EVIDENCE] = {
  /* clang-format off */
  [CS_EVIDENCE_NONE]          = { REPORT, NEVER, NEVER, N_("no reason was given") },
  [CS_EVIDENCE_DEAD]          = { STOP,   LIMIT, LIMIT, N_("it has exited or failed") },
  [CS_EVIDENCE_HUNG]          = { KILL,   ONCE,  LIMIT, N_("it is silent and makes no progress") },
  [CS_EVIDENCE_BUSY]          = { REPORT, NEVER, NEVER, N_("it is busy") },
  [CS_EVIDENCE_CLOSED]        = { REPORT, NEVER, NEVER, N_("it is closed on purpose or has no back end") },
  [CS_EVIDENCE_ERRORS]        = { STOP,   LAST,  ONCE,  N_("it answers only with errors") },
  [CS_EVIDENCE_FLAKY]         = { REPORT, NEVER, NEVER, N_("its errors come and go") },
  [CS_EVIDENCE_NOT_LISTENING] = { STOP,   ONCE,  LIMIT, N_("it refuses connections") },
  [CS_EVIDENCE_OUTDATED]      = { REPORT, NEVER, NEVER, N_("it no longer listens where the check expects it") },
  [CS_EVIDENCE_STORAGE]       = { REPORT, NEVER, NEVER, N_("it waits for storage or for a dependency") },
  [CS_EVIDENCE_DEMANDED]      = { STOP,   ONCE,  LIMIT, N_("it fails a check that demands recovery") },
  [CS_EVIDENCE_UNFIT_NODE]    = { STOP,   NEVER, LIMIT, N_("cannot start on this node") },
  [CS_EVIDENCE_MISCONFIGURED] = { STOP,   NEVER, NEVER, N_("cannot start on any node with its current properties") },
  [CS_EVIDENCE_BARRED]        = { STOP,   NEVER, LIMIT, N_("not allowed to start on this node") },
  [CS_EVIDENCE_STUCK]         = { KILL,   NEVER, LIMIT, N_("does not stop") },
  [CS_EVIDENCE_UNREACHABLE]   = { STOP,   NEVER, ONCE,  N_("the requests of other nodes fail") },
  [CS_EVIDENCE_DISCONNECTED]  = { STOP,   NEVER, LIMIT, N_("its node has lost the clients' network") },
  [CS_EVIDENCE_NO_LINK]       = { KILL,   LIMIT, LIMIT, N_("its network interface has no link") },
  /* clang-format on */
};

static Tries
get_restarts (CsResource *resource, const CsRecoveryCase *facts)
{
  Tries restarts = rules[facts->evidence].restarts;
  gboolean is_set = resource->properties.values[CS_RESOURCE_RESTART_THRESHOLD] != NULL;

  if (restarts != NEVER && (is_set || (!facts->is_running && cs_recovery_has_action (resource, "restart"))))
    return LIMIT;
  return restarts;
}

/* FenceOnFailure needs a failure. */
static gboolean
must_fail (CsResource *resource)
{
  return cs_properties_get_boolean (&resource->properties, CS_RESOURCE_FENCE_ON_FAILURE);
}

CsRecoveryStep
cs_recovery_choose (CsResource *resource, const CsRecoveryCase *facts)
{
  Tries restarts = get_restarts (resource, facts), moves = rules[facts->evidence].moves;
  gboolean may_restart =
    restarts != NEVER && !facts->is_forbidden && !cs_recovery_has_action (resource, "none")
    && facts->failures <= cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_THRESHOLD);
  gboolean may_move = facts->can_move && cs_recovery_has_action (resource, "failover")
                      && (moves == LIMIT || (moves == ONCE && !facts->has_moved));
  gboolean restarts_first =
    may_restart && facts->step != CS_RECOVERY_KEPT && facts->step != CS_RECOVERY_STOPPING_TO_LEAVE
    && (restarts == LIMIT || (restarts == ONCE && !facts->is_start) || facts->step == CS_RECOVERY_STOPPING_TO_RESTART);
  gboolean falls_back = facts->is_start && facts->has_fallback && facts->failures <= FALLBACK_FAILURES;

  if (cs_evidence_is_from_outside (facts->evidence))
    return may_move ? CS_RECOVERY_LEAVING : CS_RECOVERY_REPORTING;
  if (!facts->is_running)
    return restarts_first ? CS_RECOVERY_RESTARTING : may_move ? CS_RECOVERY_LEAVING : CS_RECOVERY_WAITING;

  if (rules[facts->evidence].means == REPORT || facts->is_shared)
    return CS_RECOVERY_REPORTING;
  if (restarts_first || (!facts->is_start && must_fail (resource)))
    return CS_RECOVERY_STOPPING_TO_RESTART;
  if (restarts == LAST && !falls_back && cs_resource_is_instance (resource)
      && !cs_resource_is_promotable (resource->definition))
    return CS_RECOVERY_REPORTING;
  if (may_move)
    return CS_RECOVERY_STOPPING_TO_LEAVE;
  return may_restart && (!facts->is_start || falls_back) ? CS_RECOVERY_STOPPING_TO_RESTART : CS_RECOVERY_KEPT;
}

/* Whether a resource with this evidence is terminated. Otherwise it gets a clean stop. */
gboolean
cs_recovery_kills (CsEvidence evidence)
{
  return rules[evidence].means == KILL;
}

/* Whether this evidence is only reported by default. */
gboolean
cs_recovery_spares (CsEvidence evidence)
{
  return evidence != CS_EVIDENCE_NONE && rules[evidence].means == REPORT;
}

gboolean
cs_recovery_has_action (CsResource *resource, const char *action)
{
  return g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_RESTART_ACTION), action);
}

const char *
cs_recovery_describe_evidence (CsEvidence evidence)
{
  return _ (rules[evidence].text);
}

/* @step is not %CS_RECOVERY_IDLE. */
const char *
cs_recovery_describe_step (CsRecoveryStep step)
{
  static const char *const names[CS_N_RECOVERY_STEPS] = {
    [CS_RECOVERY_REPORTING] = N_ ("only reporting"),
    [CS_RECOVERY_STOPPING_TO_RESTART] = N_ ("stopping for a restart"),
    [CS_RECOVERY_STOPPING_TO_LEAVE] = N_ ("stopping for a failover"),
    [CS_RECOVERY_RESTARTING] = N_ ("restarting"),
    [CS_RECOVERY_LEAVING] = N_ ("failing over"),
    [CS_RECOVERY_WAITING] = N_ ("given up"),
    [CS_RECOVERY_KEPT] = N_ ("kept running"),
  };

  return _ (names[step]);
}
