/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-find-room.h"
#include "cs-find.h"
#include "cs-listening.h"
#include "cs-presence.h"
#include "cs-problem-events.h"
#include "cs-problem-scope.h"
#include "cs-problem-watch.h"
#include "cs-timers.h"

/* Keeps the list up to date. The rules run only after a change, and less often in a large cluster. */

#define PAUSE_US (100 * G_TIME_SPAN_MILLISECOND)
#define PAUSE_PER_OBJECT_US 200
/* Some problems end without an event, for example with a back-off. */
#define RECHECK_US (30 * G_TIME_SPAN_SECOND)
/* Every change of the property sends the whole list to every client. */
#define PUBLISHED_MAX 500

struct _CsProblemWatch
{
  CsProblemSet *set;
  CsProblemScope scope;
  char *errors[CS_N_OUTSIDE];
  GHashTable *differences; /* (nullable): see cs_problem_events_collect() */
  guint64 fingerprint;
  guint64 revision;
  guint64 n_examined; /* groups, over all runs of the rules */
  gint64 earliest_us; /* steady time of the next run of the rules */
  gint64 timer_us;
  guint extra_pauses;
  gboolean is_started;
  gboolean is_stale;
  gboolean is_unpublished;
  gboolean is_committing;
};

static void
mix (guint64 *hash, guint64 value)
{
  *hash = (*hash ^ value) * G_GUINT64_CONSTANT (0x100000001b3);
}

/* Covers the inputs of the rules that can change without a log entry, and without a group being reconciled. */
static guint64
make_fingerprint (CsEngine *engine)
{
  const CsMembership *membership = engine->presence->membership;
  g_autoptr (GPtrArray) interfaces = cs_model_list (engine->model, CS_OBJECT_NETWORK_INTERFACE);
  guint64 hash = 1;

  for (guint i = 0; i < interfaces->len; i++)
    {
      const CsNetworkInterface *interface = interfaces->pdata[i];

      mix (&hash, g_str_hash (interface->state) + interface->heard->len);
    }
  mix (&hash, membership->has_quorum | membership->leads << 1 | membership->has_witness << 2 | membership->level << 3);
  mix (&hash, engine->listening->rival);
  mix (&hash, membership->voters->len | membership->machines->len << 16);
  for (guint i = 0; i < membership->members->len; i++)
    {
      const CsMember *member = membership->members->pdata[i];

      mix (&hash, member->is_full | member->has_device_vote << 1 | member->has_device << 2 | member->can_host << 3
                    | member->lacks_witness << 4 | member->is_nearly_full << 5);
      mix (&hash, member->incarnation);
    }
  return hash;
}

static void
committed_cb (CsEngine *engine, const char *subject, const GError *error)
{
  engine->problems->is_committing = FALSE;
  engine->problems->is_stale |= error == NULL;
}

static void
record_events (CsEngine *engine)
{
  CsProblemWatch *self = engine->problems;
  g_autoptr (CsTransaction) change = NULL;

  if (!cs_presence_leads (engine))
    {
      g_clear_pointer (&self->differences, g_hash_table_unref);
      return;
    }
  change = cs_problem_events_collect (self->set, &self->differences);
  if (change == NULL || self->is_committing)
    return;
  self->is_committing = TRUE;
  cs_engine_commit_own (engine, g_steal_pointer (&change), committed_cb, NULL);
}

/* Aborts if examining all groups finds anything else than @set. */
static void
check_scope (CsEngine *engine, const CsProblemSet *set)
{
  g_autoptr (GPtrArray) all = cs_model_list (engine->model, CS_OBJECT_GROUP);
  g_autoptr (CsProblemSet) whole = cs_problem_watch_find (engine, all);
  const CsProblem *different = cs_problem_set_find_difference (set, whole);

  if (different != NULL)
    g_error ("The problem %s differs when all groups are examined", different->id);
}

/* Runs the rules for the groups that may have a problem, and sets the time of the next run. */
static CsProblemSet *
examine_scope (CsEngine *engine)
{
  CsProblemWatch *self = engine->problems;
  g_autoptr (GPtrArray) groups = cs_problem_scope_take (&self->scope, engine);
  CsProblemSet *set = cs_problem_watch_find (engine, groups);
  g_autoptr (GPtrArray) all = cs_model_list (engine->model, CS_OBJECT_GROUP);
  gint64 n_objects = all->len;

  if (CLUSTER_TEST_BUILD)
    check_scope (engine, set);
  cs_problem_scope_keep (&self->scope, groups, set);
  cs_problem_set_merge_nodes (set);
  for (guint i = 0; i < all->len; i++)
    n_objects += ((CsGroup *) all->pdata[i])->resources->len;
  self->n_examined += groups->len;
  self->earliest_us = engine->now.steady_us + (PAUSE_US + n_objects * PAUSE_PER_OBJECT_US) * (1 + self->extra_pauses);
  return set;
}

CsProblemWatch *
cs_problem_watch_new (CsEngine *engine)
{
  CsProblemWatch *self = g_new0 (CsProblemWatch, 1);

  self->set = cs_problem_set_new (engine);
  self->is_unpublished = TRUE;
  cs_problem_scope_init (&self->scope);
  return self;
}

void
cs_problem_watch_free (CsProblemWatch *self)
{
  cs_problem_set_free (self->set);
  cs_problem_scope_clear (&self->scope);
  for (guint i = 0; i < CS_N_OUTSIDE; i++)
    g_free (self->errors[i]);
  g_clear_pointer (&self->differences, g_hash_table_unref);
  g_free (self);
}

/* Until this is called, the list is made only on request and causes no events. */
void
cs_problem_watch_start (CsEngine *engine)
{
  engine->problems->is_started = TRUE;
}

/* Repeats the pause between two runs of the rules, for engines that share one thread. */
void
cs_problem_watch_slow_down (CsEngine *engine, guint extra_pauses)
{
  engine->problems->extra_pauses = extra_pauses;
}

/* @error is NULL if @part works. Returns whether that is news, so that the engine needs a turn. */
gboolean
cs_problem_watch_set_error (CsEngine *engine, CsOutside part, const char *error)
{
  CsProblemWatch *self = engine->problems;

  if (g_strcmp0 (self->errors[part], error) == 0)
    return FALSE;
  g_free (self->errors[part]);
  self->errors[part] = g_strdup (error);
  self->is_stale = TRUE;
  return TRUE;
}

/* The state of @group (nullable) or of one of its resources may have changed. */
void
cs_problem_watch_note_group (CsEngine *engine, const CsGroup *group)
{
  cs_problem_scope_add (&engine->problems->scope, group);
  engine->problems->is_stale = TRUE;
}

/* A log entry has changed @key. */
void
cs_problem_watch_note_key (CsEngine *engine, const char *key)
{
  cs_problem_scope_add_key (&engine->problems->scope, key);
}

/* Runs in every turn of the engine. */
void
cs_problem_watch_look (CsEngine *engine)
{
  CsProblemWatch *self = engine->problems;
  gint64 due_us;

  if (!self->is_started)
    return;
  self->is_stale = self->is_stale || engine->now.steady_us >= self->set->expires_us
                   || cs_model_get_revision (engine->model) != self->revision
                   || make_fingerprint (engine) != self->fingerprint;
  if (self->is_stale && engine->now.steady_us >= self->earliest_us)
    cs_problem_watch_refresh (engine);
  due_us = self->is_stale ? self->earliest_us : self->set->expires_us;
  if (due_us != self->timer_us && due_us != G_MAXINT64)
    cs_timers_set (engine->timers, CS_TIMER_PROBLEMS, "", due_us);
  self->timer_us = due_us;
}

/* Returns a floating value for the property Cluster.Problems, or NULL if the last one still holds. */
GVariant *
cs_problem_watch_take_list (CsEngine *engine)
{
  CsProblemWatch *self = engine->problems;

  if (!self->is_unpublished)
    return NULL;
  self->is_unpublished = FALSE;
  return cs_problem_set_to_variant (self->set, PUBLISHED_MAX);
}

/* Returns the current problems, without changing the kept list. Of the groups, it examines only @groups. The
 * problems of several nodes are not merged. */
CsProblemSet *
cs_problem_watch_find (CsEngine *engine, const GPtrArray *groups)
{
  const CsProblemWatch *self = engine->problems;
  CsProblemSet *set = cs_problem_set_new (engine);

  cs_find_cluster_problems (set, self->errors[CS_OUTSIDE_COROSYNC], self->errors[CS_OUTSIDE_WITNESS],
                            self->errors[CS_OUTSIDE_QUORUM]);
  cs_find_device_problems (set);
  cs_find_quorum_risk (set);
  cs_find_group_problems (set, self->set, groups);
  cs_find_standby_problems (set, groups);
  cs_find_room_problems (set);
  cs_find_checkpoint_problems (set, groups);
  cs_find_probe_problems (set, groups);
  cs_find_review_problems (set, groups);
  cs_find_definition_problems (set, groups);
  cs_find_drift (set, groups);
  cs_find_check_problems (set, groups);
  cs_find_reach_problems (set, groups);
  cs_find_degradations (set, groups);
  cs_find_old_defaults (set, groups);
  cs_problem_set_finish (set);
  return set;
}

/* Runs the rules now. The result is valid until the next turn. */
const CsProblemSet *
cs_problem_watch_refresh (CsEngine *engine)
{
  CsProblemWatch *self = engine->problems;
  g_autoptr (CsProblemSet) previous = self->set;
  guint64 fingerprint = make_fingerprint (engine);

  self->scope.has_all |= fingerprint != self->fingerprint;
  self->set = examine_scope (engine);
  for (guint i = 0; i < self->set->problems->len; i++)
    {
      CsProblem *problem = self->set->problems->pdata[i];
      const CsProblem *known = g_hash_table_lookup (previous->by_id, problem->id);

      if (known != NULL)
        problem->since_us = known->since_us;
      cs_problem_events_restore_time (engine, problem);
    }
  if (self->set->problems->len > 0)
    cs_problem_set_expire_in (self->set, RECHECK_US);
  self->fingerprint = fingerprint;
  self->revision = cs_model_get_revision (engine->model);
  self->is_stale = FALSE;
  self->is_unpublished = self->is_unpublished || cs_problem_set_find_difference (self->set, previous) != NULL;
  if (self->is_started)
    record_events (engine);
  return self->set;
}

/* Returns how often a group has been examined for the kept list. */
guint64
cs_problem_watch_count_examined (CsEngine *engine)
{
  return engine->problems->n_examined;
}
