/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-clones.h"

#define NOT_AWAITED G_MAXUINT64 /* in place of the ticket of a commit that is answered as in doubt */

/* The log that takes the place of the replication. */

gboolean
team_has_quorum (Team     *self,
                 TeamNode *node)
{
  guint count = 0, all = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      all += self->nodes[i].has_vote ? self->nodes[i].weight : 0;
      count += self->nodes[i].has_vote && team_is_there (&self->nodes[i]) ? self->nodes[i].weight : 0;
    }
  if (self->has_witness)
    {
      all++;
      count += self->lacks_witness == 0 || !team_is_there (&self->nodes[self->lacks_witness - 1]);
    }
  return node->is_connected && count > all / 2;
}

/* The node is the only voter from then on, unless the others are there. One that could do the same must not run. */
void
team_go_on (TeamNode   *node,
            const char *basis)
{
  Team *self = node->team;

  for (guint i = 0; i < self->n_nodes; i++)
    if (&self->nodes[i] != node && self->nodes[i].engine != NULL && self->nodes[i].is_connected && node->is_connected)
      return;
  team_note (self, "%s goes on alone (%s)", node->name, basis);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      TeamNode *other = &self->nodes[i];

      if (other != node && other->has_vote && other->engine != NULL && other->has_met)
        team_violate (self, "%s goes on alone while the service of %s runs", node->name, other->name);
      other->has_vote = other == node;
    }
  team_view (self);
}

static void
entry_free (gpointer data)
{
  TeamEntry *entry = data;

  g_clear_pointer (&entry->transaction, cs_transaction_free);
  g_free (entry);
}

static void
apply_cb (Team     *self,
          TeamNode *node,
          gpointer  data)
{
  team_apply (node);
}

static gboolean
waits_for (TeamNode  *node,
           TeamEntry *entry)
{
  return entry->node == node && entry->incarnation == node->incarnation && node->engine != NULL && entry->ticket != NOT_AWAITED;
}

/* The entry reaches the log, or its node has lost the majority meanwhile. */
static void
entry_comes (Team     *self,
             TeamNode *node,
             gpointer  data)
{
  TeamEntry *entry = *(TeamEntry **) data;

  if (!team_has_quorum (self, node) || entry->incarnation != node->incarnation || node->engine == NULL)
    {
      g_autoptr(GError) error = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM, "no majority");

      if (waits_for (node, entry))
        cs_engine_committed (node->engine, entry->ticket, 0, error, &self->now);
      entry_free (entry);
      *(TeamEntry **) data = NULL;
      return;
    }
  entry->time_us = self->now.wall_us;
  g_ptr_array_add (self->log, entry);
  *(TeamEntry **) data = NULL;
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->nodes[i].engine != NULL && self->nodes[i].is_connected)
      team_later (self, team_draw (self, self->apply_ms), &self->nodes[i], apply_cb, NULL, NULL);
}

static void
free_if_left (gpointer data)
{
  if (*(TeamEntry **) data != NULL)
    entry_free (*(TeamEntry **) data);
  g_free (data);
}

typedef struct
{
  guint64 incarnation;
  guint64 ticket;
  int code;
} Refusal;

static void
refusal_comes (Team     *self,
               TeamNode *node,
               gpointer  data)
{
  Refusal *refusal = data;
  g_autoptr(GError) error = g_error_new (CLUSTER_ERROR, refusal->code, "the storage says so");

  team_note (self, "commit %" G_GUINT64_FORMAT " of %s is refused: %s", refusal->ticket, node->name, cluster_error_get_name (refusal->code));
  if (node->engine != NULL && node->incarnation == refusal->incarnation)
    cs_engine_committed (node->engine, refusal->ticket, 0, error, &self->now);
}

/* Lets the test decide what becomes of a commit, and schedules the answer if that is an error. */
static TeamCommit
decide_fate (TeamNode       *node,
             const CsAction *action)
{
  Team *self = node->team;
  TeamCommit commit = { action->timeout_ms, self->commit_ms };
  Refusal refusal = { node->incarnation, action->ticket };

  if (self->on_commit != NULL)
    self->on_commit (self, &commit);
  if (self->last_commit_us > self->now.steady_us)
    commit.delay_ms = MAX (commit.delay_ms, (self->last_commit_us - self->now.steady_us + 999) / 1000);
  if (self->on_commit != NULL)
    self->last_commit_us = self->now.steady_us + (gint64) commit.delay_ms * 1000;
  refusal.code = commit.fate == COMMIT_REFUSED ? commit.code : CLUSTER_ERROR_IN_DOUBT;
  if (commit.fate != COMMIT_FINE)
    team_later (self, commit.fate == COMMIT_REFUSED ? 0 : commit.timeout_ms, node, refusal_comes, g_memdup2 (&refusal, sizeof refusal), g_free);
  return commit;
}

void
team_commit (TeamNode *node,
             CsAction *action)
{
  TeamCommit commit = decide_fate (node, action);
  TeamEntry *entry = g_new0 (TeamEntry, 1), **box;

  if (node->team->log == NULL)
    node->team->log = g_ptr_array_new_with_free_func (entry_free);
  entry->node = node;
  entry->incarnation = node->incarnation;
  entry->ticket = commit.fate == COMMIT_FINE ? action->ticket : NOT_AWAITED;
  entry->transaction = g_steal_pointer (&action->transaction);
  if (commit.fate == COMMIT_REFUSED || commit.fate == COMMIT_VANISHED)
    {
      entry_free (entry);
      return;
    }
  box = g_new (TeamEntry *, 1);
  *box = entry;
  team_later (node->team, commit.delay_ms, node, entry_comes, box, free_if_left);
}

static void
apply_one (TeamNode  *node,
           TeamEntry *entry)
{
  Team *self = node->team;
  guint64 index = ++node->applied + 1;
  g_autoptr(CsApplied) applied = cs_transaction_apply (entry->transaction, cs_model_get_tree (node->model), index, entry->time_us);
  g_autoptr(GError) error = NULL;
  CsLoop loop = team_get_loop (node);

  team_note (self, "%s applies %" G_GUINT64_FORMAT " of %s, %d", node->name, index, entry->node->name, applied->failed_condition);
  for (guint i = 0; self->on_event != NULL && index > self->last_applied && i < applied->events->len; i++)
    self->on_event (entry->node, applied->events->pdata[i]);
  self->last_applied = MAX (self->last_applied, index);
  cs_loop_apply (&loop, applied, &self->now);
  if (!waits_for (node, entry))
    return;
  if (applied->failed_condition >= 0)
    error = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, "condition %d", applied->failed_condition);
  cs_engine_committed (node->engine, entry->ticket, error != NULL ? 0 : index, error, &self->now);
}

/* A busy service applies all that is committed before its engine takes a turn. */
void
team_apply_at_once (TeamNode *node)
{
  node->stall_until_us = 0;
  while (node->applied < node->team->log->len)
    apply_one (node, node->team->log->pdata[node->applied]);
}

/* The node applies what it has not yet. */
void
team_apply (TeamNode *node)
{
  Team *self = node->team;

  if (!team_is_there (node) || self->log == NULL)
    return;
  if (node->stall_until_us > self->now.steady_us)
    {
      team_later (self, (node->stall_until_us - self->now.steady_us) / 1000 + 1, node, apply_cb, NULL, NULL);
      return;
    }
  while (node->applied < self->log->len)
    {
      apply_one (node, self->log->pdata[node->applied]);
      team_flush (node); /* between two entries it decides, as a service does */
    }
}
