/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-database-cluster.h"
#include "cs-database-private.h"
#include "cs-event.h"
#include "cs-replica-fork.h"

/* What goes between the callers, the replica, the disk and the other nodes. */

guint64
cs_database_get_setting (CsDatabase *self,
                         const char *key,
                         guint64     fallback)
{
  GVariant *value = cs_tree_lookup (self->tree, key, NULL);

  if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32))
    return g_variant_get_uint32 (value);
  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT64) ? g_variant_get_uint64 (value) : fallback;
}

/* Says once that nothing will be written any more. */
void
cs_database_fail (CsDatabase *self,
                  const char *message)
{
  if (self->has_failed)
    return;
  self->has_failed = TRUE;
  if (self->store != NULL)
    cs_database_push_questions (self, TRUE);
  g_signal_emit_by_name (self, "failed", message);
}

void
cs_database_notice (CsDatabase *self,
                    const char *severity,
                    const char *kind,
                    const char *message)
{
  g_warning ("%s", message);
  g_signal_emit_by_name (self, "notice", severity, kind, message);
}

/* The time the replica or a backup asked for has come. */
void
cs_database_wake (CsDatabase *self)
{
  CsReplicaTime now = cs_database_clock_read ();

  if (self->replica == NULL || self->has_failed || self->is_renewing)
    return;
  cs_replica_wake (self->replica, &now);
  cs_database_backup_check (self);
  cs_database_pump (self, FALSE);
}

static void
arrange_wake (CsDatabase *self)
{
  gint64 wake_us = G_MAXINT64;

  if (!self->has_failed && !self->is_renewing)
    wake_us = MIN (cs_replica_get_wake (self->replica), cs_database_backup_get_due (self));
  cs_wake_set (self->wake, wake_us);
}

static void
apply_committed (CsDatabase *self)
{
  CsReplicaTime now = cs_database_clock_read ();
  const CsEffect *effect;
  GQueue answers = G_QUEUE_INIT;

  while (self->replica != NULL && (effect = cs_replica_apply_next (self->replica, &now, self->tree, &answers)) != NULL)
    {
      if (effect->applied->changes->len > 0)
        self->changed_revision = effect->applied->index;
      if (effect->voters != NULL || effect->level != 0)
        self->has_new_voters = TRUE;
      if (self->had_revision != 0)
        cs_database_tell_replaced (self);
      else
        g_signal_emit_by_name (self, "applied", effect->applied);
      cs_database_tell (self, &answers);
    }
  /* Who waits for no entry of his own: told from the main loop, since who asked may be in the middle of it. */
  while (answers.length > 0)
    g_queue_push_tail (&self->answers, g_queue_pop_head (&answers));
  cs_database_queue_answers (self);
}

static void
send_messages (CsDatabase *self)
{
  g_autoptr(GPtrArray) messages = cs_replica_take_messages (self->replica);

  if (messages != NULL && messages->len > 0)
    g_signal_emit_by_name (self, "send", messages);
}

/* Tells who listens what is different from what they were last told. */
void
cs_database_tell_standing (CsDatabase *self)
{
  CsDatabaseStanding *last = &self->standing;
  CsDatabaseStanding now = { 0 };
  gboolean is_led_otherwise, is_leased_otherwise;

  now.leader = cs_replica_get_leader (self->replica);
  now.rival = cs_replica_get_rival (self->replica);
  now.leads = cs_replica_leads (self->replica);
  now.is_open = cs_replica_is_open (self->replica);
  now.has_contact = cs_replica_has_contact (self->replica);
  now.is_synced = cs_database_is_synced (self);
  now.is_evicted = cs_replica_is_evicted (self->replica);
  now.epoch = cs_replica_get_epoch (self->replica);
  now.lease_us = cs_replica_get_lease (self->replica, &now.lease_commit);
  is_led_otherwise = now.leader != last->leader || now.leads != last->leads || now.is_open != last->is_open
                     || now.has_contact != last->has_contact || now.is_synced != last->is_synced || now.is_evicted != last->is_evicted
                     || now.epoch != last->epoch || now.rival != last->rival;
  is_leased_otherwise = now.lease_us != last->lease_us || now.lease_commit != last->lease_commit;
  *last = now;
  if (self->has_new_voters)
    {
      self->has_new_voters = FALSE;
      g_signal_emit_by_name (self, "voters-changed");
    }
  if (is_led_otherwise)
    g_signal_emit_by_name (self, "leader-changed");
  if (is_leased_otherwise)
    g_signal_emit_by_name (self, "lease-changed");
}

static const char *
get_node_name (CsDatabase *self,
               guint       node)
{
  g_autofree char *key = g_strdup_printf ("/nodes/%u/Name", node);
  GVariant *name = cs_tree_lookup (self->tree, key, NULL);

  return name != NULL && g_variant_is_of_type (name, G_VARIANT_TYPE_STRING) ? g_variant_get_string (name, NULL) : "?";
}

/* Only people can say which of the two is right. */
static void
tell_dispute (CsDatabase *self)
{
  guint32 told = self->disputant;
  g_autofree char *message = NULL;

  self->disputant = self->replica != NULL ? cs_replica_get_disputant (self->replica) : 0;
  if (self->disputant == 0 || self->disputant == told)
    return;
  message = g_strdup_printf (_("The cluster databases on nodes “%s” and “%s” differ, and there is no majority to decide which is correct. Compare the output of “cluster "
                               "database snapshot” on both nodes. Remove the vote of the incorrect node with “cluster quorum votes NODE 0” so that it fetches a new copy, "
                               "then restore its vote"),
                             get_node_name (self, self->identity.node), get_node_name (self, self->disputant));
  cs_database_notice (self, CS_EVENT_CRITICAL, "databases-differ", message);
}

/* Whether there is somebody to learn from. */
static gboolean
has_other_voter (CsDatabase *self)
{
  GPtrArray *voters = cs_replica_get_voters (self->replica)->voters;

  return voters->len > 1 || (voters->len == 1 && ((CsVoter *) voters->pdata[0])->node != self->identity.node);
}

static void
heed_failure (CsDatabase *self)
{
  const char *failure = self->replica != NULL ? cs_replica_get_failure (self->replica) : NULL;

  if (failure == NULL)
    return;
  if (cs_replica_differs (self->replica) && (has_other_voter (self) || cs_replica_get_winning_revision (self->replica) != 0))
    cs_database_renew (self, failure);
  else
    cs_database_fail (self, failure);
}

/* Hands the disk what is to be written, and the others what is to be said. */
static void
hand_out (CsDatabase *self,
          gboolean    flush)
{
  CsReplicaTime now = cs_database_clock_read ();
  CsOperation *operation;

  while ((operation = cs_replica_collect (self->replica, &now, flush || self->questions.length > 0)) != NULL)
    cs_database_begin_work (self, operation);
  send_messages (self);
}

/*
 * cs_database_pump:
 *
 * Lets the replica go on: hands out what there is to do, applies what is committed while that is being done, and hands out what came of it.
 * What its listeners do from within may come back here: that is left to the pump already running.
 */
void
cs_database_pump (CsDatabase *self,
                  gboolean    flush)
{
  if (self->has_failed || self->store == NULL || self->is_renewing)
    return;
  if (!self->is_pumping)
    {
      self->is_pumping = TRUE;
      hand_out (self, FALSE);
      apply_committed (self);
      self->is_pumping = FALSE;
      heed_failure (self);
    }
  if (self->has_failed || self->store == NULL || self->is_renewing)
    return;
  hand_out (self, flush);
  cs_database_push_questions (self, cs_replica_is_full (self->replica));
  cs_database_ask_witness (self);
  cs_database_tell_standing (self);
  tell_dispute (self);
  if (self->store != NULL && self->replica != NULL)
    arrange_wake (self);
}

static gboolean
turn_cb (gpointer user_data)
{
  g_autoptr(CsDatabase) self = g_object_ref (user_data);

  cs_database_pump (self, FALSE);
  return G_SOURCE_CONTINUE;
}

/* Returns: (transfer full): what cs_database_pump_soon() fires */
CsTrigger *
cs_database_turn_new (CsDatabase *self)
{
  return cs_trigger_new (self->context, "database", turn_cb, self);
}

/*
 * cs_database_pump_soon:
 *
 * Pumps once for all that comes in one turn of the main loop: many callers share one operation of the disk and one message to the others.
 */
void
cs_database_pump_soon (CsDatabase *self)
{
  if (self->turn != NULL)
    cs_trigger_fire (self->turn);
}
