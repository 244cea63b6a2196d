/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-clients.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-problem-events.h"
#include "cs-sequence.h"

/* Records an event when the list has differed from the raised problems in the database for a while. */

#define FOLDER "/problems/raised/"
/* The id, kind, path, name, node, summary, rank and start time. */
#define RECORD_TYPE "(ssosssux)"
/* A problem that comes or goes for a shorter time causes no event. */
#define STEADY_US (10 * G_TIME_SPAN_SECOND)
/* Longer than a deployment or an installation takes to go through the nodes. */
#define LASTING_US (5 * G_TIME_SPAN_MINUTE)
/* A text may contain a duration or a count, so it is recorded less often. */
#define STEADY_TEXT_US (30 * G_TIME_SPAN_SECOND)
/* The rest follows in the next transaction. */
#define CHANGES_MAX 200

typedef struct
{
  CsProblemSet *set;
  CsTransaction *change;
  GHashTable *before, *after; /* see cs_problem_events_collect() */
  CsSequence *update;         /* (nullable): while it runs */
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

/* Returns the least wait that the running @update causes for the warning @problem. */
static CsUrgency
judge_during (CsModel *model, const CsSequence *update, const CsProblem *problem)
{
  const CsStep *step = cs_sequence_get_current (update);
  CsNode *node = step != NULL ? cs_model_get_node (model, step->node) : NULL;

  if (node == NULL || !g_str_equal (cs_node_get_name (node), problem->node))
    return CS_URGENCY_PROMPT;
  /* The update limits the time for which it keeps a node out of service, and reports a failure itself. */
  if (g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_PAUSE_REASON), CS_PAUSED_BY_UPDATE))
    return CS_URGENCY_LISTED;
  return CS_URGENCY_LASTING;
}

/* A chain is a cause and its consequences. The most urgent of them decides. @update is NULL unless one is running. The
 * result is never CS_URGENCY_RESERVE. */
static CsUrgency
judge_urgency (CsModel *model, const CsSequence *update, CsProblem *const *chain, guint length)
{
  CsUrgency urgency = CS_URGENCY_LISTED;

  if (chain[0]->rank > CS_RANK_WARNING)
    return CS_URGENCY_PROMPT;
  for (guint i = 0; i < length; i++)
    if (chain[i]->acknowledgement == NULL)
      urgency = MIN (urgency, chain[i]->urgency);
  if (urgency == CS_URGENCY_RESERVE)
    urgency = update != NULL ? CS_URGENCY_LASTING : CS_URGENCY_PROMPT;
  return update != NULL ? MAX (urgency, judge_during (model, update, chain[0])) : urgency;
}

/* Returns one of the CS_CLIENTS_ words. */
static const char *
judge_clients (CsProblem *const *chain, guint length)
{
  gboolean is_possible = FALSE;

  for (guint i = 0; i < length; i++)
    {
      if (chain[i]->rank == CS_RANK_CRITICAL)
        return CS_CLIENTS_AFFECTED;
      is_possible |= chain[i]->may_affect_clients;
    }
  return is_possible ? CS_CLIENTS_UNKNOWN : CS_CLIENTS_UNAFFECTED;
}

/* Whether it is time to raise @problem for the first time. A change of its urgency does not restart the longer wait. */
static gboolean
is_due (Round *self, const CsProblem *problem, CsUrgency urgency)
{
  g_autofree char *lasting = g_strconcat ("lasting ", problem->id, NULL);

  if (urgency == CS_URGENCY_LISTED)
    return FALSE;
  return has_lasted_for (self, lasting, LASTING_US) || (urgency == CS_URGENCY_PROMPT && has_lasted (self, problem->id));
}

/* A problem that spreads to another node has lasted as long as on the first. */
static gboolean
is_chain_due (Round *self, CsProblem *const *chain, guint length)
{
  CsUrgency urgency = judge_urgency (self->set->engine->model, self->update, chain, length);
  gboolean is_any_due = is_due (self, chain[0], urgency);

  for (guint i = 1; i < length && chain[0]->nodes->len > 1; i++)
    {
      g_autofree char *key = cs_problem_build_key (FOLDER, chain[i]->id);

      if (chain[i]->kind == chain[0]->kind && find_record (self->set->engine, key) == NULL)
        is_any_due |= is_due (self, chain[i], urgency);
    }
  return is_any_due;
}

/* Another problem may have taken over the outage of the object at @path. */
static const char *
judge_clients_after (const CsProblemSet *set, const char *path)
{
  for (guint i = 0; i < set->problems->len; i++)
    {
      const CsProblem *problem = set->problems->pdata[i];

      if (problem->rank == CS_RANK_CRITICAL && g_str_equal (problem->path, path))
        return CS_CLIENTS_AFFECTED;
    }
  return CS_CLIENTS_UNAFFECTED;
}

/* @message and @clients are NULL if the problem was resolved. */
static void
add_event (Round *self, GVariant *record, const char *message, const char *clients)
{
  const char *id, *kind, *path, *name, *node, *summary;
  g_autofree char *resolved = NULL;
  GVariant *inputs;
  guint rank;

  g_variant_get (record, "(&s&s&o&s&s&sux)", &id, &kind, &path, &name, &node, &summary, &rank, NULL);
  resolved = g_strdup_printf (_ ("Resolved: %s"), summary);
  /* Clients take the input "node" of a group's event for its new owner. */
  inputs = g_variant_new_parsed ("{'id': <%s>, 'problem': <%s>, 'problem-node': <%s>, 'clients': <%s>}", id, kind, node,
                                 clients != NULL ? clients : judge_clients_after (self->set, path));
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

/* Describes the cause and its worst consequence, unless that only repeats it for one node. */
static char *
describe (CsProblem *const *chain, guint length)
{
  g_autofree char *text = cs_problem_to_text (chain[0]);
  gboolean has_more = length > 1 && (chain[1]->kind != chain[0]->kind || chain[0]->nodes->len < 2);
  g_autofree char *more = has_more ? describe_consequence (chain[1]) : NULL;

  return g_strjoin (g_str_has_suffix (text, ".") ? " " : "; ", text, more, NULL);
}

/* A fall in severity causes no event. It is recorded so that the next rise causes one. */
static void
consider_raising (Round *self, CsProblem *const *chain, guint length)
{
  const CsProblem *problem = chain[0];
  g_autofree char *key = cs_problem_build_key (FOLDER, problem->id), *message = NULL;
  GVariant *raised = find_record (self->set->engine, key);
  g_autoptr (GVariant) record = NULL;
  guint rank = 0;

  if (raised != NULL)
    g_variant_get_child (raised, 6, "u", &rank);
  if (raised != NULL ? rank == problem->rank || !has_lasted (self, problem->id) : !is_chain_due (self, chain, length))
    return;
  record = g_variant_ref_sink (g_variant_new (RECORD_TYPE, problem->id, cs_problem_kind_to_string (problem->kind),
                                              problem->path, problem->name, problem->node, problem->summary,
                                              problem->rank, problem->since_us));
  message = describe (chain, length);
  cs_transaction_set (self->change, key, record);
  if (problem->rank >= rank)
    add_event (self, record, message, judge_clients (chain, length));
}

/* Whether it is time to replace the event that is stored at @key. An acknowledgement takes effect at once. */
static gboolean
is_outdated (Round *self, const char *key, const CsProblem *problem, const char *message)
{
  guint64 revision = 0;
  GVariant *stored = cs_tree_lookup (cs_model_get_tree (self->set->engine->model), key, &revision);
  const char *old_severity = "", *old_message = "", *old_acknowledged = "";
  g_autofree char *text_difference = NULL;
  g_autoptr (GVariant) inputs = NULL;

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
consider_updating (Round *self, CsProblem *const *chain, guint length)
{
  const CsProblem *problem = chain[0];
  g_autofree char *raised = cs_problem_build_key (FOLDER, problem->id);
  g_autofree char *key = g_strconcat (CS_OPEN_PROBLEMS_FOLDER, raised + strlen (FOLDER), NULL);
  g_autofree char *message = find_record (self->set->engine, raised) != NULL ? describe (chain, length) : NULL;
  GVariant *inputs;

  if (message == NULL || !is_outdated (self, key, problem, message) || self->change->changes->len >= CHANGES_MAX)
    return;
  inputs =
    g_variant_new_parsed ("{'id': <%s>, 'problem': <%s>, 'problem-node': <%s>, 'acknowledged': <%s>, 'clients': <%s>}",
                          problem->id, cs_problem_kind_to_string (problem->kind), problem->node,
                          problem->acknowledgement != NULL ? "yes" : "", judge_clients (chain, length));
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
  g_autoptr (GPtrArray) alerts = cs_model_list (model, CS_OBJECT_ALERT);

  for (guint i = 0; i < alerts->len; i++)
    if (cs_alert_follows_problems (alerts->pdata[i]))
      return TRUE;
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
  add_event (self, record, NULL, NULL);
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
  g_autoptr (CsTransaction) change = cs_engine_new_change (set->engine, NULL);
  g_autoptr (GHashTable) before = *differences;
  Round self = { set, change, before, g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free) };
  CsTree *tree = cs_model_get_tree (set->engine->model);
  g_autoptr (CsSequence) active = set->problems->len > 0 ? cs_sequence_read_active (tree) : NULL;

  *differences = self.after;
  self.update = active != NULL && active->kind == CS_SEQUENCE_UPDATE ? active : NULL;
  self.is_followed = has_following_alert (set->engine->model);
  for (guint i = 0; i < set->problems->len; i++)
    {
      CsProblem *const *chain = (CsProblem *const *) set->problems->pdata + i;
      guint length = 1;

      while (i + length < set->problems->len && chain[length]->cause == chain[0])
        length++;
      if (chain[0]->cause == NULL && chain[0]->acknowledgement == NULL)
        consider_raising (&self, chain, length);
      if (self.is_followed)
        consider_updating (&self, chain, length);
    }
  cs_tree_visit (tree, CS_OPEN_PROBLEMS_FOLDER, consider_closing_cb, &self);
  cs_tree_visit (tree, FOLDER, consider_resolving_cb, &self);
  cs_tree_visit (tree, CS_ACKNOWLEDGEMENTS_FOLDER, consider_forgetting_cb, &self);
  if (change->changes->len == 0)
    return NULL;
  g_array_unref (cs_failed_starts_list (set->engine, change));
  return g_steal_pointer (&change);
}
