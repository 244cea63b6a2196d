/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-copy-state.h"
#include "cs-health-state.h"
#include "cs-probe-result.h"
#include "cs-resource-state.h"
#include "cs-role.h"

G_BEGIN_DECLS

/* A resource's degradations (key, message, control command or "") and figures. */
#define CS_HEALTH_TYPE "(a(sss)a{sv})"

/**
 * CsReportKind:
 * @CS_REPORT_STATE: the resource entered @state because of order @run
 * @CS_REPORT_CHECKPOINT: still pending, with progress (@checkpoint rises); or online, with news of its module (@message)
 * @CS_REPORT_FAILED: it was online and has failed (checks, event source, or the module says so); the monitor is terminating it and
 *   reports `offline` state FAILED right behind, when nothing is left of it
 * @CS_REPORT_LOST: its monitor died or was killed; no process of it is left, but maybe a mount, an address or a service of systemd. @culprit: it was in a call
 * @CS_REPORT_ATTACHED: after a start of clusterd: a monitor that was running already holds this resource in @state, run number @run
 * @CS_REPORT_SETTLED: after a start of clusterd: every monitor known from before has been attached or is gone; no resource id
 * @CS_REPORT_LEFT: after a start of clusterd, before %CS_REPORT_SETTLED: the resource was not down, and its monitor is gone; as after
 *   %CS_REPORT_LOST something of it may be there
 * @CS_REPORT_PROBED: the probe order @run has ended with @probe
 * @CS_REPORT_ANSWERED: the role order @run has ended; see @succeeded, @role and @message. If a promotion or demotion leaves the role
 *   %CS_ROLE_UNKNOWN, the resource may be a primary until it is reported failed or offline. If it was online, the monitor terminates it
 * @CS_REPORT_HEALTH: its module has reported a new @health
 * @CS_REPORT_MIGRATION_PROGRESS: the transfer of the migration order @run has reached @checkpoint percent; @message has the details
 * @CS_REPORT_MIGRATION_ANSWERED: the migration order @run has ended; see @succeeded, @copy and @message
 * @CS_REPORT_REVIEWED: the probe order @run, which had the key Review, has ended with @review, or has failed with @message
 * @CS_REPORT_REVIEW_DUE: a path that the last review named has changed
 * @CS_REPORT_CHECK: its health check has a new result, which is in @health as cs_health_result_to_wire() returns it
 */
typedef enum
{
  CS_REPORT_STATE,
  CS_REPORT_CHECKPOINT,
  CS_REPORT_FAILED,
  CS_REPORT_LOST,
  CS_REPORT_ATTACHED,
  CS_REPORT_SETTLED,
  CS_REPORT_LEFT,
  CS_REPORT_PROBED,
  CS_REPORT_ANSWERED,
  CS_REPORT_HEALTH,
  CS_REPORT_MIGRATION_PROGRESS,
  CS_REPORT_MIGRATION_ANSWERED,
  CS_REPORT_REVIEWED,
  CS_REPORT_REVIEW_DUE,
  CS_REPORT_CHECK,
} CsReportKind;

static inline gboolean
cs_report_kind_is_migration (CsReportKind kind)
{
  return kind == CS_REPORT_MIGRATION_PROGRESS || kind == CS_REPORT_MIGRATION_ANSWERED;
}

/**
 * CsVerdict:
 * @CS_VERDICT_NONE: nothing special
 * @CS_VERDICT_NOT_ON_THIS_NODE: trying again here is useless (the original's 127)
 * @CS_VERDICT_NOT_ON_ANY_NODE: trying again anywhere is useless (126)
 * @CS_VERDICT_REMAINS: with state offline-pending: it was terminated and is still there; its monitor goes on trying
 * @CS_VERDICT_CONFLICT: the start has failed with %CLUSTER_ERROR_CONFLICT, as when another machine has the address
 */
typedef enum
{
  CS_VERDICT_NONE,
  CS_VERDICT_NOT_ON_THIS_NODE,
  CS_VERDICT_NOT_ON_ANY_NODE,
  CS_VERDICT_REMAINS,
  CS_VERDICT_CONFLICT,
} CsVerdict;

/**
 * CsReport:
 * @kind: what is reported
 * @run: number of the order that caused it (0: none)
 * @resource_id: (nullable): whose
 * @state: for state and attached
 * @verdict: with state failed or offline-pending
 * @probe: for probed
 * @role: for state online, failed, attached, probed and answered. A check that finds another role reports a failure with %CS_ROLE_UNKNOWN
 * @copy: for the answer to a transfer or a settle order
 * @succeeded: for answered
 * @wants_notify: for state online and attached: the resource uses notifications. Otherwise a notify order succeeds and does nothing
 * @checkpoint: for checkpoint
 * @culprit: for lost: this resource's call hung or crashed the monitor
 * @is_old_monitor: for attached: the monitor is of release 0.5 or older
 * @process: pid of its monitor, 0 when there is none
 * @message: (nullable): why, for people
 * @health: (nullable): for health, %CS_HEALTH_TYPE
 * @review: (nullable): for reviewed, %CLUSTER_REVIEW_TYPE
 *
 * What a resource monitor says.
 */
typedef struct
{
  CsReportKind kind;
  guint64 run;
  char *resource_id;
  CsResourceState state;
  CsVerdict verdict;
  CsProbeResult probe;
  CsRole role;
  CsCopyState copy;
  gboolean succeeded;
  gboolean wants_notify;
  guint checkpoint;
  gboolean culprit;
  gboolean is_old_monitor;
  guint process;
  char *message;
  GVariant *health;
  GVariant *review;
} CsReport;

CsReport *cs_report_new  (CsReportKind kind, const char *resource_id, guint64 run);
void      cs_report_free (CsReport *report);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsReport, cs_report_free)

G_END_DECLS
