/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-membership.h"
#include "cs-model.h"
#include "cs-order.h"
#include "cs-report.h"
#include "cs-request.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

/**
 * CsEngine:
 *
 * Decides: what runs, in which order it starts and stops, what a failure does. A pure state machine over a #CsModel: it is told what
 * happened and when, and gives actions. It does no I/O, reads no clock, starts no thread and draws no random number. Not thread safe.
 */
typedef struct _CsEngine CsEngine;

/**
 * CsClock:
 * @steady_us: microseconds of a clock that never jumps and goes on while the machine sleeps (CLOCK_BOOTTIME)
 * @wall_us: microseconds UTC, for what people read and for "until" times
 */
typedef struct
{
  gint64 steady_us;
  gint64 wall_us;
} CsClock;

/**
 * CsActionKind:
 * @CS_ACTION_COMMIT: commit @transaction; answer with cs_engine_committed() and @ticket
 * @CS_ACTION_ORDER: give @order to its resource monitor
 * @CS_ACTION_EXIT: everything is offline after a shutdown of the cluster: the service may end
 * @CS_ACTION_FENCE: have the order @status carried out by its executor, this node or another; all nodes are told what became of it, with
 *   cs_engine_fence_result()
 * @CS_ACTION_REBOOT: end this machine at once, without anything in order, and start it anew
 * @CS_ACTION_RESTART: nothing runs here: the service is to begin anew
 * @CS_ACTION_SURVIVE: the other one of two voters is known to be off, from @status, a string: make this node the only one; answer with
 *   cs_engine_went_on()
 * @CS_ACTION_FORCE: an operator overrules the majority: make this node the only voter; answer likewise
 * @CS_ACTION_GOSSIP: tell all other members @status; they give it to cs_engine_hear()
 */
typedef enum
{
  CS_ACTION_COMMIT,
  CS_ACTION_ORDER,
  CS_ACTION_EXIT,
  CS_ACTION_GOSSIP,
  CS_ACTION_FENCE,
  CS_ACTION_REBOOT,
  CS_ACTION_RESTART,
  CS_ACTION_SURVIVE,
  CS_ACTION_FORCE,
} CsActionKind;

/**
 * CsAction:
 * @kind: what to do
 * @transaction: (owned) (nullable): for commit; steal it
 * @ticket: for commit
 * @timeout_ms: for commit: option `timeout-ms`, 0: none
 * @order: (owned) (nullable): for order; steal it
 * @status: (owned) (nullable): for reboot and restart, `s`, why; for fence, `a{sv}`, see cs-fence-device.h; for gossip, `a{sv}`: what became of the resources of the groups that this node owns, or all of it
 */
typedef struct
{
  CsActionKind kind;
  CsTransaction *transaction;
  guint64 ticket;
  guint timeout_ms;
  CsOrder *order;
  GVariant *status;
} CsAction;

CsEngine  *cs_engine_new          (CsModel *model);
void       cs_engine_free         (CsEngine *self);
CsModel   *cs_engine_get_model    (CsEngine *self);

void       cs_engine_start        (CsEngine *self, const CsClock *now);
gboolean   cs_engine_handles      (CsEngine *self, CsRequest *request);
void       cs_engine_request      (CsEngine *self, CsRequest *request, const CsClock *now);
void       cs_engine_committed    (CsEngine *self, guint64 ticket, guint64 index, const GError *error, const CsClock *now);
void       cs_engine_applied      (CsEngine *self, CsApplied *applied, const CsClock *now);
void       cs_engine_report       (CsEngine *self, CsReport *report, const CsClock *now);
void       cs_engine_tick         (CsEngine *self, const CsClock *now);
void       cs_engine_reload       (CsEngine *self, guint64 revision, const CsClock *now);
void       cs_engine_look         (CsEngine *self, const CsClock *now);
void       cs_engine_machine_changed (CsEngine *self, gboolean may_be_own, const CsClock *now);
GVariant  *cs_engine_get_config   (CsEngine *self, const char *resource_id);
gboolean   cs_engine_check_tree   (CsEngine *self, CsTree *after, char **key, GError **error);
GVariant  *cs_engine_plan         (CsEngine *self, CsTransaction *change, const CsClock *now);
void       cs_engine_shut_down    (CsEngine *self, const char *reason, const CsClock *now);

/* a cluster of several nodes; without cs_engine_set_membership() this node is by itself */
void       cs_engine_set_membership (CsEngine *self, const CsMembership *membership, const CsClock *now);
void       cs_engine_set_lease    (CsEngine *self, gint64 from_us, gint64 until_us, gboolean may_start, const CsClock *now);
void       cs_engine_set_watchdog (CsEngine *self, const char *watchdog, guint timeout_ms, const CsClock *now);
gint64     cs_engine_get_deadline (CsEngine *self);
void       cs_engine_withdraw     (CsEngine *self, const CsClock *now);
gboolean   cs_engine_is_counted_on (CsEngine *self);
gboolean   cs_engine_is_shutting_down (CsEngine *self);
gboolean   cs_engine_leaves_running (CsEngine *self);
void       cs_engine_set_utc_offset (CsEngine *self, int seconds);
void       cs_engine_hear         (CsEngine *self, const char *node, GVariant *status, const CsClock *now);
void       cs_engine_fence_result  (CsEngine *self, const char *id, gboolean ok, const char *device, const char *message, const CsClock *now);
void       cs_engine_greet        (CsEngine *self, const CsClock *now);
CsTransaction *cs_engine_take_leave (CsEngine *self, const CsClock *now);
void       cs_engine_went_on      (CsEngine *self, const GError *error, const CsClock *now);
gboolean   cs_engine_survives_next (CsEngine *self);

gint64     cs_engine_get_wake     (CsEngine *self);
GPtrArray *cs_engine_take_actions (CsEngine *self, const CsClock *now);

void       cs_action_free         (CsAction *action);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsEngine, cs_engine_free)

G_END_DECLS
