/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-level.h"
#include "cs-problem-events.h"

/* Records an event when the list has differed from the raised problems in the database for a while. */

#define FOLDER "/problems/raised/"
/* The id, kind, path, name, node, summary, rank and start time. */
#define RECORD_TYPE "(ssosssux)"
/* A problem that comes or goes for a shorter time causes no event. */
#define STEADY_US (10 * G_TIME_SPAN_SECOND)
/* A text may contain a duration or a count, so it is recorded less often. */
#define STEADY_TEXT_US (30 * G_TIME_SPAN_SECOND)
/* The rest follows in the next transaction. */
#define CHANGES_MAX 200

typedef struct
{
  CsProblemSet *set;
  CsTransaction *change;
  GHashTable *before, *after; /* see cs_problem_events_collect() */
  gboolean is_followed;       /* CS_OPEN_PROBLEMS_FOLDER is needed */
} Round;

static GVariant *
find_record (CsEngine *engine, const char *key)
{
  GVariant *record = cs_tree_lookup (cs_model_get_tree (engine->model), key, NULL);

  return record != NULL && g_variant_is_of_type (record, G_VARIANT_TYPE (RECORD_TYPE)) ? record : NULL;
}

/* Notes a difference. Returns whether it is time to record it. */
static gboolean
has_lasted_for (Round *self, const char *difference, gint64 span_us)
{
  const gint64 *known_us = self->before != NULL ? g_hash_table_lookup (self->before, difference) : NULL;
  gint64 now_us = self->set->engine->now.steady_us, due_us = known_us != NULL ? *known_us : now_us + span_us;

  g_hash_table_insert (self->after, g_strdup (difference), g_memdup2 (&due_us, sizeof due_us));
  cs_problem_set_expire_in (self->set, due_us > now_us ? due_us - now_us : STEADY_US);
  return due_us <= now_us && self->change->changes->len < CHANGES_MAX;
}

static gboolean
has_lasted (Round *self, const char *difference)
{
  return has_lasted_for (self, difference, STEADY_US);
}

/* @message is NULL if the problem was resolved. */
static void
add_event (Round *self, GVariant *record, const char *message)
{
  const char *id, *kind, *path, *name, *node, *summary;
  g_autofree char *resolved = NULL;
  GVariant *inputs;
  guint rank;

  g_variant_get (record, "(&s&s&o&s&s&sux)", &id, &kind, &path, &name, &node, &summary, &rank, NULL);
  resolved = g_strdup_printf (_("Resolved: %s"), summary);
  /* Clients take the input "node" of a group's event for its new owner. */
  inputs = g_variant_new_parsed ("{'id': <%s>, 'problem': <%s>, 'problem-node': <%s>}", id, kind, node);
  cs_transaction_add_event (self->change, cs_event_new (self->set->engine->now.wall_us, cs_rank_to_string (rank),
                                                        message != NULL ? "problem-raised" : "problem-resolved", path,
                                                        name, NULL, inputs, message != NULL ? message : resolved));
}

/* The error of a failed resource explains the problem of its group, and has no problem event of its own. */
static char *
describe_consequence (const CsProblem *problem)
{
  return problem->kind == CS_PROBLEM_RESOURCE_FAILED || problem->kind == CS_PROBLEM_STANDBY_FAILED
           ? cs_problem_to_text (problem)
           : g_strdup (problem->summary);
}

/* @next (nullable) follows @problem in the list, so it may be its worst consequence. */
static char *
describe (const CsProblem *problem, const CsProblem *next)
{
  g_autofree char *text = cs_problem_to_text (problem);
  g_autofree char *more = next != NULL && next->cause == problem ? describe_consequence (next) : NULL;

  return g_strjoin (g_str_has_suffix (text, ".") ? " " : "; ", text, more, NULL);
}

/* A fall in severity causes no event. It is recorded so that the next rise causes one. */
static void
consider_raising (Round *self, const CsProblem *problem, const CsProblem *next)
{
  g_autofree char *key = cs_problem_build_key (FOLDER, problem->id), *message = NULL;
  GVariant *raised = find_record (self->set->engine, key);
  g_autoptr(GVariant) record = NULL;
  guint rank = 0;

  if (raised != NULL)
    g_variant_get_child (raised, 6, "u", &rank);
  if ((raised != NULL && rank == problem->rank) || !has_lasted (self, problem->id))
    return;
  record = g_variant_ref_sink (g_variant_new (RECORD_TYPE, problem->id, cs_problem_kind_to_string (problem->kind),
                                              problem->path, problem->name, problem->node, problem->summary,
                                              problem->rank, problem->since_us));
  message = describe (problem, next);
  cs_transaction_set (self->change, key, record);
  if (problem->rank >= rank)
    add_event (self, record, message);
}

/* Whether it is time to replace the event that is stored at @key. An acknowledgement takes effect at once. */
static gboolean
is_outdated (Round *self, const char *key, const CsProblem *problem, const char *message)
{
  guint64 revision = 0;
  GVariant *stored = cs_tree_lookup (cs_model_get_tree (self->set->engine->model), key, &revision);
  const char *old_severity = "", *old_message = "", *old_acknowledged = "";
  g_autofree char *text_difference = NULL;
  g_autoptr(GVariant) inputs = NULL;

  if (stored == NULL || !g_variant_is_of_type (stored, G_VARIANT_TYPE_VARDICT)
      || !g_variant_lookup (stored, "inputs", "@a{sv}", &inputs))
    return TRUE;
  g_variant_lookup (stored, "severity", "&s", &old_severity);
  g_variant_lookup (stored, "message", "&s", &old_message);
  g_variant_lookup (inputs, "acknowledged", "&s", &old_acknowledged);
  if ((problem->acknowledgement != NULL) != (*old_acknowledged != '\0'))
    return problem->acknowledgement != NULL || has_lasted (self, key);
  if (!g_str_equal (old_severity, cs_rank_to_string (problem->rank)))
    return has_lasted (self, key);
  text_difference = g_strdup_printf ("%s %" G_GUINT64_FORMAT, key, revision);
  return !g_str_equal (old_message, message) && has_lasted_for (self, text_difference, STEADY_TEXT_US);
}

/* Keeps the present state of a raised problem in the database, where alerts compare their incidents with it. */
static void
consider_updating (Round *self, const CsProblem *problem, const CsProblem *next)
{
  g_autofree char *raised = cs_problem_build_key (FOLDER, problem->id);
  g_autofree char *key = g_strconcat (CS_OPEN_PROBLEMS_FOLDER, raised + strlen (FOLDER), NULL);
  g_autofree char *message = find_record (self->set->engine, raised) != NULL ? describe (problem, next) : NULL;
  GVariant *inputs;

  if (message == NULL || !is_outdated (self, key, problem, message) || self->change->changes->len >= CHANGES_MAX)
    return;
  inputs = g_variant_new_parsed ("{'id': <%s>, 'problem': <%s>, 'problem-node': <%s>, 'acknowledged': <%s>}",
                                 problem->id, cs_problem_kind_to_string (problem->kind), problem->node,
                                 problem->acknowledgement != NULL ? "yes" : "");
  cs_transaction_set (self->change, key,
                      cs_event_new (self->set->engine->now.wall_us, cs_rank_to_string (problem->rank), "problem-raised",
                                    problem->path, problem->name, NULL, inputs, message));
}

static gboolean
consider_closing_cb (const char *key, GVariant *event, guint64 revision, gpointer user_data)
{
  Round *self = user_data;
  g_autofree char *raised = g_strconcat (FOLDER, key + strlen (CS_OPEN_PROBLEMS_FOLDER), NULL);

  if (!self->is_followed || find_record (self->set->engine, raised) == NULL)
    cs_transaction_delete (self->change, key);
  return self->change->changes->len < CHANGES_MAX;
}

static gboolean
has_following_alert (CsModel *model)
{
  g_autoptr(GPtrArray) alerts = cs_model_list (model, CS_OBJECT_ALERT);

  for (guint i = 0; i < alerts->len; i++)
    if (cs_alert_follows_problems (alerts->pdata[i]))
      return cs_level_is_reached (model, CS_LEVEL_5);
  return FALSE;
}

static gboolean
consider_resolving_cb (const char *key, GVariant *record, guint64 revision, gpointer user_data)
{
  Round *self = user_data;
  const char *id;

  if (!g_variant_is_of_type (record, G_VARIANT_TYPE (RECORD_TYPE)))
    return TRUE;
  g_variant_get_child (record, 0, "&s", &id);
  if (g_hash_table_contains (self->set->by_id, id) || !has_lasted (self, key))
    return TRUE;
  cs_transaction_delete (self->change, key);
  add_event (self, record, NULL);
  return TRUE;
}

/* An acknowledgement ends with its problem, so that it does not hide the next occurrence. The coordinator cannot tell
 * when a problem ends that only another node sees. */
static gboolean
consider_forgetting_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Round *self = user_data;
  const char *id;
  guint64 until_us;
  gboolean is_over;

  if (!g_variant_is_of_type (value, G_VARIANT_TYPE (CS_ACKNOWLEDGEMENT_TYPE)))
    return TRUE;
  g_variant_get (value, "(tuss&s)", &until_us, NULL, NULL, NULL, &id);
  is_over = !g_hash_table_contains (self->set->by_id, id) && !g_str_equal (id, "witness-failed")
            && !g_str_has_prefix (id, "type-unusable:");
  if ((is_over || until_us <= (guint64) self->set->engine->now.wall_us) && has_lasted (self, key))
    cs_transaction_delete (self->change, key);
  return TRUE;
}

/* A raised problem has the same start time on all nodes, also after a restart. */
void
cs_problem_events_restore_time (CsEngine *engine, CsProblem *problem)
{
  g_autofree char *key = cs_problem_build_key (FOLDER, problem->id);
  GVariant *raised = find_record (engine, key);

  if (raised != NULL)
    g_variant_get_child (raised, 7, "x", &problem->since_us);
}

/* Returns what the coordinator must commit, or NULL. @differences carries the deadlines of the differences from one
 * call to the next, and starts as NULL. */
CsTransaction *
cs_problem_events_collect (CsProblemSet *set, GHashTable **differences)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (set->engine, NULL);
  g_autoptr(GHashTable) before = *differences;
  Round self = { set, change, before, g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free) };
  CsTree *tree = cs_model_get_tree (set->engine->model);

  *differences = self.after;
  self.is_followed = has_following_alert (set->engine->model);
  for (guint i = 0; i < set->problems->len; i++)
    {
      const CsProblem *problem = set->problems->pdata[i];
      const CsProblem *next = i + 1 < set->problems->len ? set->problems->pdata[i + 1] : NULL;

      if (problem->cause == NULL && problem->acknowledgement == NULL)
        consider_raising (&self, problem, next);
      if (self.is_followed)
        consider_updating (&self, problem, next);
    }
  cs_tree_visit (tree, CS_OPEN_PROBLEMS_FOLDER, consider_closing_cb, &self);
  cs_tree_visit (tree, FOLDER, consider_resolving_cb, &self);
  cs_tree_visit (tree, CS_ACKNOWLEDGEMENTS_FOLDER, consider_forgetting_cb, &self);
  if (change->changes->len == 0)
    return NULL;
  g_array_unref (cs_failed_starts_list (set->engine, change));
  return g_steal_pointer (&change);
}
