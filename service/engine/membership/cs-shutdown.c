/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-commit.h"
#include "cs-definitions.h"
#include "cs-drain.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-lease.h"
#include "cs-level.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-shutdown.h"

/*
 * The end of the service: everything goes offline or, when others stay, away; then this node says in the log that it is
 * down, so that nobody has to wonder what it may still run.
 */

#define LINGER_US (9 * G_TIME_SPAN_MINUTE)   /* less than systemd allows */
#define ALL_KNOW_US (5 * G_TIME_SPAN_SECOND) /* by then each node that was told to shut down has said that it does */

/* Another node is still taking its resources offline. Without the vote of this one its lease might end, and they would
 * be terminated. */
static gboolean
is_needed (CsEngine *self)
{
  CsMembership *membership = self->presence->membership;
  gint64 passed_us = self->now.steady_us - self->shutdown->since_us;

  if (passed_us >= LINGER_US || self->lease->from_us == 0 || !cs_lease_is_held (self))
    return FALSE;
  for (guint i = 0; i < membership->members->len; i++)
    {
      CsMember *member = membership->members->pdata[i];
      CsNode *node = cs_model_get_node (self->model, member->node);

      if (node != NULL && !node->is_local && cs_node_is_admitted (node)
          && (!member->can_host || (self->shutdown->is_cluster_wide && passed_us < ALL_KNOW_US)))
        return TRUE;
    }
  return FALSE;
}

/* A resource may take minutes to stop. A node that leads looks after the others until it has left. */
gboolean
cs_shutdown_still_decides (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  if (!self->shutdown->is_begun)
    return TRUE;
  return !self->shutdown->is_cluster_wide && !self->shutdown->has_ended && here != NULL
         && (cs_node_is_admitted (here) || is_needed (self));
}

static gboolean
is_group_leaving (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  if (self->drain->is_sending || (self->due->drain && !self->shutdown->is_cluster_wide))
    return TRUE;
  for (guint i = 0; i < groups->len; i++)
    if (cs_ownership_is_mine (self, groups->pdata[i]) && !cs_migration_is_active (groups->pdata[i])
        && (cs_ownership_is_moving (groups->pdata[i]) || cs_engine_group_run (groups->pdata[i])->is_change_asked))
      return TRUE;
  return cs_definitions_are_leaving (self);
}

static void
left (CsEngine *self, const char *subject, const GError *error)
{
  self->drain->is_sending = FALSE;
  self->due->drain = TRUE;
  self->shutdown->has_left = error == NULL || !cs_engine_may_repeat (error);
}

/* Whether nothing is left to be said in the log. */
static gboolean
has_left (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  CsTransaction *change;

  if (self->shutdown->has_left || here == NULL || !self->presence->membership->has_quorum
      || !cs_node_is_admitted (here))
    return TRUE;
  if (is_group_leaving (self))
    return FALSE;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_ownership_require_idle (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "Membership", g_variant_new_string (CS_MEMBERSHIP_DOWN));
  if (!self->shutdown->with_machine && cs_level_is_reached (self->model, CS_LEVEL_4))
    cs_engine_set (change, CS_OBJECT_NODE, here->id, "StoppedBy", g_variant_new_string ("service"));
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "node-left", here->path,
                                                  cs_node_get_name (here), NULL, NULL,
                                                  _("The node left the cluster cleanly")));
  self->drain->is_sending = TRUE;
  cs_engine_commit_own (self, change, left, "");
  return FALSE;
}

/* When all leave, the last ones are no majority any more: what they have to say cannot get into the log, and is not
 * waited for. */
static gboolean
is_among_last (CsEngine *self)
{
  return self->shutdown->is_cluster_wide && !self->presence->membership->has_quorum;
}

void
cs_shutdown_look (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  if (!self->shutdown->is_begun || self->shutdown->has_ended || !self->is_settled || cs_activity_of_node (self) != CS_ACTIVITY_NONE)
    return;
  if (!is_among_last (self) && (self->record->in_flight > 0 || !has_left (self)))
    return;
  /* Two that could not say that they have left would wait for each other. It is looked at with each renewal of the
   * lease. */
  if (is_needed (self) && !(self->shutdown->has_left && here != NULL && cs_node_is_admitted (here)))
    return;
  cs_action_add (self, CS_ACTION_EXIT, NULL);
  self->shutdown->has_ended = TRUE;
}

/* See cs_engine_take_leave(). */
CsTransaction *
cs_shutdown_take_leave (CsEngine *self)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  CsTransaction *change;

  cs_engine_send_record (self);
  if (here == NULL || !self->presence->membership->has_quorum
      || !cs_node_is_admitted (here))
    return NULL;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "Ended", g_variant_new_uint64 (here->incarnation));
  return change;
}
