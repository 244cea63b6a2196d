/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-cluster.h"
#include "cs-database-private.h"
#include "cs-event.h"
#include "cs-replica-fork.h"

/*
 * A database that differs from what the others agree on is put aside, and this node begins anew as one that learns from them: under
 * another identity, since an empty file has forgotten what the old one promised.
 */

typedef struct
{
  CsDatabase *database; /* owned */
  char *damage;
  CsOpening opening;
  GError *error;
  gboolean ok;
} Renewal;

static gboolean
note_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  g_ptr_array_add (user_data, g_strdup (key));
  return TRUE;
}

static gboolean
copy_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  cs_tree_set (user_data, key, value, revision);
  return TRUE;
}

/*
 * cs_database_replace_tree:
 *
 * Makes the tree, which is not ours, hold what @tree holds.
 */
void
cs_database_replace_tree (CsDatabase *self,
                          CsTree     *tree)
{
  g_autoptr(GPtrArray) keys = g_ptr_array_new_with_free_func (g_free);

  cs_tree_visit (self->tree, "", note_key, keys);
  for (guint i = 0; i < keys->len; i++)
    cs_tree_remove (self->tree, keys->pdata[i]);
  cs_tree_visit (tree, "", copy_key, self->tree);
}

/*
 * cs_database_tell_replaced:
 *
 * Tells that the tree is another one, unless it is older than one that was put aside: who listens would take the past for the present, and
 * end what runs here.
 */
void
cs_database_tell_replaced (CsDatabase *self)
{
  if (cs_database_get_revision (self) < self->had_revision && cs_database_get_generation (self) <= self->had_generation)
    return;
  self->had_revision = 0;
  self->has_new_voters = TRUE;
  g_signal_emit_by_name (self, "replaced");
}

static void
renew_work (gpointer data)
{
  Renewal *renewal = data;
  CsDatabase *self = renewal->database;

  cs_database_stop_making (self);
  g_clear_pointer (&self->file, cs_database_file_close);
  renewal->ok = cs_opening_anew (&renewal->opening, self->directory, &self->identity, renewal->damage, &renewal->error);
  self->file = renewal->opening.file;
}

/* The new replica is told what the old one knew of the world. */
static void
begin_again (CsDatabase *self,
             Renewal    *renewal)
{
  CsReplicaTime now = cs_database_clock_read ();

  self->replica = g_steal_pointer (&renewal->opening.replica);
  self->identity.incarnation = self->file->tables.meta.incarnation; /* what the others remember of the old one counts no more */
  cs_recovery_clear (&self->recovery);
  self->recovery = renewal->opening.recovery;
  cs_database_replace_tree (self, renewal->opening.tree);
  cs_replica_set_timing (self->replica, &self->timing);
  self->is_renewing = FALSE;
  self->handed = cs_replica_get_applied (self->replica);
  cs_database_backup_begin (self);
  self->has_new_voters = TRUE;
  g_signal_emit_by_name (self, "replaced");
  cs_database_notice (self, CS_EVENT_CRITICAL, "database-recovered", self->recovery.message);
  if (self->view != NULL)
    cs_replica_view (self->replica, &now, self->view, &self->answers);
  cs_database_queue_answers (self);
}

static void
renew_done (gpointer data)
{
  Renewal *renewal = data;
  g_autoptr(CsDatabase) self = renewal->database;
  gboolean is_open = self->store != NULL;

  if (!is_open)
    g_clear_pointer (&renewal->opening.replica, cs_replica_free);
  else if (renewal->ok)
    begin_again (self, renewal);
  else
    cs_database_fail (self, renewal->error->message);
  g_clear_pointer (&renewal->opening.tree, cs_tree_free);
  g_clear_error (&renewal->error);
  g_free (renewal->damage);
  g_free (renewal);
  if (is_open)
    cs_database_pump (self, FALSE);
}

/*
 * cs_database_renew:
 *
 * Puts the database aside and begins anew. Who waits for an answer does not get one for certain: what was asked may be done by the others.
 * What is under way on the disk comes first, in the store's order, and counts no more.
 */
void
cs_database_renew (CsDatabase *self,
                   const char *damage)
{
  Renewal *renewal = g_new0 (Renewal, 1);
  guint64 winning = cs_replica_get_winning_revision (self->replica); /* another history may be shorter */

  renewal->database = g_object_ref (self);
  renewal->damage = g_strdup (damage);
  self->is_renewing = TRUE;
  self->had_revision = winning != 0 ? winning : MAX (self->had_revision, cs_database_get_revision (self));
  self->had_generation = cs_database_get_generation (self);
  cs_database_answer_all (self, CS_ANSWER_IN_DOUBT);
  for (guint i = 0; i < self->under_way->len; i++)
    ((CsDatabaseWork *) self->under_way->pdata[i])->is_finished = TRUE;
  g_ptr_array_set_size (self->under_way, 0);
  g_clear_pointer (&self->replica, cs_replica_free);
  cs_database_push_questions (self, TRUE);
  cs_store_push (self->store, renew_work, renew_done, renewal);
}
