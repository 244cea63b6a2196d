/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What the cluster sees of a resource that does not serve. The values are on the wire, so add new ones at the end. */
typedef enum : guint8
{
  CS_EVIDENCE_NONE,

  /* From a health check, while the resource runs */
  CS_EVIDENCE_HUNG,          /* it is silent, also to a request that it would reject, and makes no progress */
  CS_EVIDENCE_BUSY,          /* its answers are late, but it responds or works */
  CS_EVIDENCE_CLOSED,        /* it says that it is unavailable, as with status 503 */
  CS_EVIDENCE_ERRORS,        /* it answers with other errors, without a pause */
  CS_EVIDENCE_FLAKY,         /* it answers with errors, which have recently come and gone */
  CS_EVIDENCE_NOT_LISTENING, /* it refuses connections */
  CS_EVIDENCE_OUTDATED,      /* a reload or restart has changed where it listens */
  CS_EVIDENCE_STORAGE,       /* it waits for a network file system */
  CS_EVIDENCE_DEMANDED,      /* any miss but a hang, with HealthCheckAction=recover */

  /* From its module or its node */
  CS_EVIDENCE_DEAD,
  CS_EVIDENCE_UNFIT_NODE,    /* it cannot start on this node */
  CS_EVIDENCE_MISCONFIGURED, /* it cannot start on any node */
  CS_EVIDENCE_BARRED,        /* it may not start on this node */
  CS_EVIDENCE_STUCK,         /* it does not stop */

  /* From the checks of other nodes */
  CS_EVIDENCE_UNREACHABLE,  /* their request fails */
  CS_EVIDENCE_DISCONNECTED, /* its node has lost the interface or the gateway */

  /* From its module, while it runs. A node of 0.5 does not know this value, and shows no step for it */
  CS_EVIDENCE_NO_LINK, /* its interface has no link, while the other nodes are still reachable */

  CS_N_EVIDENCE
} CsEvidence;

static inline gboolean
cs_evidence_is_from_check (CsEvidence evidence)
{
  return evidence >= CS_EVIDENCE_HUNG && evidence <= CS_EVIDENCE_DEMANDED;
}

static inline gboolean
cs_evidence_is_from_outside (CsEvidence evidence)
{
  return evidence == CS_EVIDENCE_UNREACHABLE || evidence == CS_EVIDENCE_DISCONNECTED;
}

G_END_DECLS
