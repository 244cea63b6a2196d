/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-run.h"

G_BEGIN_DECLS

/* Everything but the resource's settings on which its next step depends. */
typedef struct
{
  CsRecoveryStep step; /* the present one; %CS_RECOVERY_KEPT means that its retry has come */
  CsEvidence evidence;
  guint failures;        /* on this node within RestartPeriodMs, including this one */
  gboolean is_running;   /* any step but a report would interrupt it */
  gboolean is_start;     /* it has not passed its health check since it was started */
  gboolean is_shared;    /* the other instances of its clone may have the same fault */
  gboolean is_forbidden; /* it could not start on this node again */
  gboolean can_move;     /* another node could take its group */
  gboolean has_moved;    /* it has left another node with the same evidence */
  gboolean has_fallback; /* more starts would try the good version of a checkpoint */
} CsRecoveryCase;

CsRecoveryStep cs_recovery_choose (CsResource *resource, const CsRecoveryCase *facts);
gboolean cs_recovery_kills (CsEvidence evidence);
gboolean cs_recovery_spares (CsEvidence evidence);
gboolean cs_recovery_has_action (CsResource *resource, const char *action);
const char *cs_recovery_describe_evidence (CsEvidence evidence);
const char *cs_recovery_describe_step (CsRecoveryStep step);

G_END_DECLS
