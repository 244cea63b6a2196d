/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-forecast.h"
#include "cs-key.h"
#include "cs-local-data.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-record.h"
#include "cs-review-local.h"
#include "cs-review-schedule.h"
#include "cs-reviews.h"
#include "cs-run.h"
#include "cs-runtime.h"
#include "cs-shutdown-state.h"
#include "cs-timers.h"

/*
 * When this node reviews what. Routine reviews run one at a time, each followed by a pause in proportion to how long it
 * took, which includes the work of child processes and of systemd. Reviews after a change go first. A round is a
 * request to review some resources now, such as that of Validate.
 */

/* Up to ORDINARY_SIZE resources are reviewed once in PERIOD_US, whatever that costs. Above that size, the longest
 * pause grows with the square of the size, so the budget soon decides. */
#define PERIOD_US (40 * G_TIME_SPAN_SECOND)
#define ORDINARY_SIZE 100
/* Routine reviews get one part in this many of the time. */
#define BUDGET_DIVISOR 400
/* The turns of the loop that a review causes before its order and after its answer. */
#define OVERHEAD_US 500

/* Changes come in bursts, and a failover has better uses for the processor. */
#define QUIET_US G_TIME_SPAN_SECOND
#define QUIET_MAX_US (10 * G_TIME_SPAN_SECOND)
/* So many reviews after changes may run without pauses. Each routine review earns some of this credit back. */
#define CREDIT_MAX (2 * ORDINARY_SIZE)
#define CREDIT_EARNED 20

#define IN_FLIGHT_MAX 4
#define ROUND_IN_FLIGHT_MAX 16

typedef struct
{
  char *node; /* the one that asked */
  guint64 number;
  GHashTable *waiting; /* set of CsReviewRun.id */
} Round;

struct _CsReviewSchedule
{
  GHashTable *runs;  /* id -> CsReviewRun */
  GQueue urgent;     /* ids, of rounds and of watched paths */
  GQueue due;        /* ids, after other changes */
  GQueue routine;    /* ids: the rest of the current pass */
  GPtrArray *rounds; /* Round */
  guint size;        /* of the current pass */
  guint in_flight;
  guint credit;
  char *paced;        /* (nullable): the id whose review decides the next pause */
  gint64 next_us;     /* steady times: of the next paced review */
  gint64 quiet_us;    /* until which @due waits */
  gint64 first_us;    /* of the first change that it waits after */
  gboolean needs_all; /* everything is due */
};

static void
round_free (gpointer data)
{
  g_free (((Round *) data)->node);
  g_hash_table_unref (((Round *) data)->waiting);
  g_free (data);
}

static CsReviewRun *
get_run (CsReviewSchedule *self, const char *id)
{
  CsReviewRun *review = g_hash_table_lookup (self->runs, id);

  if (review == NULL)
    {
      review = g_new0 (CsReviewRun, 1);
      review->id = g_strdup (id);
      g_hash_table_insert (self->runs, review->id, review);
    }
  return review;
}

static gboolean
is_wanted (CsEngine *engine, CsResource *definition)
{
  CsResource *part = cs_review_get_part (engine, definition);

  /* The copy of an offline resource is followed until it is gone. */
  return part != NULL
         && (cs_probe_is_desired (definition) || cs_probe_is_desired (part) || cs_local_data_is_unknown (engine, part)
             || cs_review_find (cs_reviews_get (engine, definition, cs_presence_get_local_node (engine)),
                                CLUSTER_REVIEW_COPY)
                  != NULL);
}

static void
add_target (GHashTable *targets, const CsOutcome *outcome)
{
  if (outcome->place.node != NULL && outcome->place.node->is_local)
    g_hash_table_add (targets, outcome->group->clone != NULL ? outcome->group->clone : outcome->group);
}

/* Returns the ids of the resources that should be online. In a large cluster, those that would come here are first. */
static GPtrArray *
list_pass (CsEngine *engine)
{
  g_autoptr (GPtrArray) resources = cs_model_list (engine->model, CS_OBJECT_RESOURCE);
  g_autoptr (GPtrArray) nodes = cs_model_list (engine->model, CS_OBJECT_NODE);
  g_autoptr (GHashTable) targets = g_hash_table_new (NULL, NULL);
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < nodes->len && resources->len > ORDINARY_SIZE; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autoptr (CsForecast) forecast =
        node->is_up && !node->is_local ? cs_forecast_new_for_node (engine, node, NULL, CS_FORECAST_ATTENDED) : NULL;

      for (guint j = 0; forecast != NULL && j < forecast->outcomes->len; j++)
        add_target (targets, forecast->outcomes->pdata[j]);
    }
  for (guint rank = 0; rank < 2; rank++)
    for (guint i = 0; i < resources->len; i++)
      {
        CsResource *resource = resources->pdata[i];

        if (g_hash_table_contains (targets, resource->group) == (rank == 0) && is_wanted (engine, resource))
          g_ptr_array_add (ids, resource->id);
      }
  engine->review_schedule->size = ids->len;
  return ids;
}

static void
wait_for_quiet (CsEngine *engine)
{
  CsReviewSchedule *self = engine->review_schedule;

  if (self->quiet_us < engine->now.steady_us)
    self->first_us = engine->now.steady_us;
  self->quiet_us = MIN (engine->now.steady_us + QUIET_US, self->first_us + QUIET_MAX_US);
}

static void
make_due (CsReviewSchedule *self, const char *id, gboolean is_urgent)
{
  CsReviewRun *review = get_run (self, id);

  if (is_urgent || !review->is_due)
    g_queue_push_tail (is_urgent ? &self->urgent : &self->due, g_strdup (id));
  review->is_due = TRUE;
}

/* What is due already takes its place in the pass. */
static void
make_all_due (CsEngine *engine)
{
  CsReviewSchedule *self = engine->review_schedule;
  g_autoptr (GPtrArray) ids = list_pass (engine);
  g_autoptr (GHashTable) listed = g_hash_table_new (g_str_hash, g_str_equal);
  GQueue before = self->due;

  g_queue_init (&self->due);
  for (guint i = 0; i < ids->len; i++)
    {
      get_run (self, ids->pdata[i])->is_due = TRUE;
      g_queue_push_tail (&self->due, g_strdup (ids->pdata[i]));
      g_hash_table_add (listed, ids->pdata[i]);
    }
  for (GList *link = before.head; link != NULL; link = link->next)
    if (!g_hash_table_contains (listed, link->data))
      g_queue_push_tail (&self->due, g_strdup (link->data));
  g_queue_clear_full (&before, g_free);
  self->needs_all = FALSE;
}

static void
note_change (CsEngine *engine, CsResource *resource)
{
  if (resource == NULL)
    return;
  make_due (engine->review_schedule, cs_resource_get_definition (resource)->id, FALSE);
  wait_for_quiet (engine);
}

/* The choice of a check waits for the first inspection of @resource (nullable). */
static void
note_inspection (CsEngine *engine, CsResource *resource)
{
  if (resource != NULL
      && cs_review_choice_is_due (engine, &get_run (engine->review_schedule, resource->id)->choice, resource))
    note_change (engine, resource);
}

static gboolean
is_in_round (CsReviewSchedule *self, const char *id)
{
  for (guint i = 0; i < self->rounds->len; i++)
    if (g_hash_table_contains (((Round *) self->rounds->pdata[i])->waiting, id))
      return TRUE;
  return FALSE;
}

static gint64
get_pause (const CsReviewSchedule *self, gint64 cost_us)
{
  gint64 size = MAX (self->size, 1), shortest = PERIOD_US / size;
  gint64 longest = PERIOD_US / ORDINARY_SIZE * size / ORDINARY_SIZE * size / ORDINARY_SIZE;

  return MAX (shortest, MIN ((cost_us + OVERHEAD_US) * BUDGET_DIVISOR, longest));
}

static void
note_end (CsEngine *engine, CsReviewRun *review)
{
  CsReviewSchedule *self = engine->review_schedule;

  if (g_strcmp0 (self->paced, review->id) == 0)
    {
      self->next_us = review->began_us + get_pause (self, engine->now.steady_us - review->began_us);
      g_clear_pointer (&self->paced, g_free);
    }
  if (review->is_due)
    {
      g_queue_push_head (is_in_round (self, review->id) ? &self->urgent : &self->due, g_strdup (review->id));
      return;
    }
  for (guint i = 0; i < self->rounds->len; i++)
    g_hash_table_remove (((Round *) self->rounds->pdata[i])->waiting, review->id);
  if (cs_model_get_resource (engine->model, review->id) == NULL)
    g_hash_table_remove (self->runs, review->id);
}

/* Begins the review of the first id in @queue, unless it has lost its purpose. Returns whether an order was given. */
static gboolean
begin_first (CsEngine *engine, GQueue *queue, gboolean is_paced)
{
  CsReviewSchedule *self = engine->review_schedule;
  g_autofree char *id = g_queue_pop_head (queue);
  CsReviewRun *review = get_run (self, id);
  CsResource *definition = cs_model_get_resource (engine->model, id), *part = cs_review_get_part (engine, definition);
  CsResourceState state = part != NULL ? cs_engine_resource_run (part)->here : CS_RESOURCE_OFFLINE;

  if (review->serial != 0 || (queue != &self->routine && !review->is_due))
    return FALSE;
  /* The end of a start or stop makes the review due again. */
  if (part != NULL && !is_in_round (self, id)
      && (state == CS_RESOURCE_ONLINE_PENDING || state == CS_RESOURCE_OFFLINE_PENDING
          || !is_wanted (engine, definition)))
    {
      review->is_due = FALSE;
      cs_review_note_state (engine, part);
      return FALSE;
    }
  if (!cs_review_begin (engine, review))
    {
      note_end (engine, review);
      return FALSE;
    }
  self->in_flight++;
  if (is_paced)
    {
      g_free (self->paced);
      self->paced = g_steal_pointer (&id);
      self->next_us = engine->now.steady_us + get_pause (self, G_TIME_SPAN_HOUR);
    }
  return TRUE;
}

static void
begin_paced (CsEngine *engine)
{
  CsReviewSchedule *self = engine->review_schedule;

  while (!g_queue_is_empty (&self->due) && engine->now.steady_us >= self->quiet_us)
    if (begin_first (engine, &self->due, TRUE))
      return;
  self->credit = MIN (self->credit + CREDIT_EARNED, CREDIT_MAX);
  if (g_queue_is_empty (&self->routine))
    {
      g_autoptr (GPtrArray) ids = list_pass (engine);

      for (guint i = 0; i < ids->len; i++)
        g_queue_push_tail (&self->routine, g_strdup (ids->pdata[i]));
    }
  self->next_us = engine->now.steady_us + get_pause (self, 0);
  if (!g_queue_is_empty (&self->routine))
    begin_first (engine, &self->routine, TRUE);
}

CsReviewSchedule *
cs_review_schedule_new (void)
{
  CsReviewSchedule *self = g_new0 (CsReviewSchedule, 1);

  self->runs = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, cs_review_run_free);
  self->rounds = g_ptr_array_new_with_free_func (round_free);
  self->credit = CREDIT_MAX;
  return self;
}

void
cs_review_schedule_free (CsReviewSchedule *self)
{
  g_queue_clear_full (&self->urgent, g_free);
  g_queue_clear_full (&self->due, g_free);
  g_queue_clear_full (&self->routine, g_free);
  g_ptr_array_unref (self->rounds);
  g_hash_table_unref (self->runs);
  g_free (self->paced);
  g_free (self);
}

/* Something has changed on this machine that may concern any resource. */
void
cs_review_schedule_all (CsEngine *engine)
{
  engine->review_schedule->needs_all = TRUE;
  wait_for_quiet (engine);
}

void
cs_review_schedule_applied (CsEngine *engine, const CsApplied *applied)
{
  for (guint i = 0; engine->reviews->is_enabled && i < applied->changes->len; i++)
    {
      const char *key = ((const CsAppliedChange *) applied->changes->pdata[i])->key;
      CsResource *resource;
      CsGroup *group;
      CsKey parts;

      if (g_str_has_prefix (key, CS_LEARNED_FOLDER))
        cs_review_schedule_soon (engine, key + strlen (CS_LEARNED_FOLDER));
      engine->due->failback |= g_str_has_suffix (key, "/missing"); /* see cs_failed_starts_note_missing() */
      if (g_str_has_prefix (key, CS_LOCAL_DATA_FOLDER))
        note_inspection (engine, cs_model_get_resource (engine->model, key + strlen (CS_LOCAL_DATA_FOLDER)));
      if (!cs_key_parse (key, &parts))
        continue;
      resource = parts.kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (engine->model, parts.id) : NULL;
      group =
        cs_key_is (&parts, CS_OBJECT_GROUP, "PersistentState") ? cs_model_get_group (engine->model, parts.id) : NULL;
      note_change (engine, resource);
      if (resource != NULL && strstr (key, "/private/") != NULL)
        get_run (engine->review_schedule, resource->id)->changed_us = engine->now.wall_us;
      for (guint j = 0; group != NULL && j < group->resources->len; j++)
        note_change (engine, group->resources->pdata[j]);
      if (resource == NULL && cs_key_is (&parts, CS_OBJECT_RESOURCE, "Name"))
        {
          cs_reviews_forget (engine, parts.id);
          make_due (engine->review_schedule, parts.id, FALSE); /* this frees its run */
        }
    }
}

void
cs_review_schedule_soon (CsEngine *engine, const char *id)
{
  if (engine->reviews->is_enabled && cs_model_get_resource (engine->model, id) != NULL)
    make_due (engine->review_schedule, id, TRUE);
}

/* The cause of a failure may soon pass, and a review must have seen it by then. A group cannot fail over before its
 * first inspection. */
static void
note_state (CsEngine *engine, CsResource *resource, CsResourceState state)
{
  CsReviewSchedule *self = engine->review_schedule;

  cs_review_note_state (engine, resource);
  note_change (engine, resource);
  if (state == CS_RESOURCE_ONLINE && cs_local_data_is_missing (engine, resource))
    make_due (self, resource->id, TRUE);
  if (state != CS_RESOURCE_FAILED || self->credit == 0)
    return;
  self->credit--;
  make_due (self, cs_resource_get_definition (resource)->id, TRUE);
}

/* Returns the review that waits for @report, or NULL. Its @resource is NULL if it has been deleted. */
static CsReviewRun *
find_waiting (CsReviewSchedule *self, CsResource *resource, const CsReport *report)
{
  CsReviewRun *review = resource != NULL ? get_run (self, cs_resource_get_definition (resource)->id) : NULL;
  GHashTableIter iter;

  if (report->run == 0)
    return NULL;
  if (review != NULL)
    return review->serial == report->run ? review : NULL;
  g_hash_table_iter_init (&iter, self->runs);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &review))
    if (review->serial == report->run)
      return review;
  return NULL;
}

/* Sees every report. Returns whether it concerns only the reviews. */
gboolean
cs_review_schedule_take_report (CsEngine *engine, const CsReport *report)
{
  CsReviewSchedule *self = engine->review_schedule;
  CsResource *resource;
  CsReviewRun *review;

  if (!engine->reviews->is_enabled || report->resource_id == NULL)
    return FALSE;
  resource = cs_model_get_resource (engine->model, report->resource_id);
  review = report->kind == CS_REPORT_REVIEWED || report->kind == CS_REPORT_PROBED
             ? find_waiting (self, resource, report)
             : NULL;
  if (review != NULL && !cs_review_continue (engine, review, report))
    {
      self->in_flight--;
      note_end (engine, review);
    }
  if (review != NULL || resource == NULL)
    return review != NULL || report->kind == CS_REPORT_REVIEWED || report->kind == CS_REPORT_REVIEW_DUE;
  review = get_run (self, cs_resource_get_definition (resource)->id);
  if (report->kind == CS_REPORT_STATE)
    note_state (engine, resource, report->state);
  else if (report->kind == CS_REPORT_REVIEW_DUE && engine->now.steady_us >= review->began_us + QUIET_US)
    make_due (self, review->id, TRUE);
  else if (report->kind == CS_REPORT_REVIEW_DUE || (report->kind == CS_REPORT_PROBED && review->n_escalations == 0))
    note_change (engine, resource); /* whatever triggers a probe also deserves a review */
  return report->kind == CS_REPORT_REVIEWED || report->kind == CS_REPORT_REVIEW_DUE;
}

/* Runs in every turn, before the probes. */
void
cs_review_schedule_look (CsEngine *engine)
{
  CsReviewSchedule *self = engine->review_schedule;
  gint64 now_us = engine->now.steady_us;

  if (!engine->reviews->is_enabled || !engine->is_settled || engine->shutdown->is_begun)
    return;
  if (self->needs_all && now_us >= self->quiet_us)
    make_all_due (engine);
  while (self->in_flight < ROUND_IN_FLIGHT_MAX && !g_queue_is_empty (&self->urgent))
    begin_first (engine, &self->urgent, FALSE);
  while (self->in_flight < IN_FLIGHT_MAX && self->credit > 0 && now_us >= self->quiet_us
         && !g_queue_is_empty (&self->due))
    self->credit -= begin_first (engine, &self->due, FALSE) ? 1 : 0;
  if (now_us >= self->next_us && now_us >= self->quiet_us)
    begin_paced (engine);
  cs_timers_set (engine->timers, CS_TIMER_REVIEW, "", now_us < self->quiet_us ? self->quiet_us : self->next_us);
}

/* The node with the id @node asks for a review of the resource or group at the path @object, or of everything. */
void
cs_review_schedule_begin_round (CsEngine *engine, const char *node, guint64 number, const char *object)
{
  g_autoptr (GPtrArray) resources = cs_model_list (engine->model, CS_OBJECT_RESOURCE);
  Round *round = g_new0 (Round, 1);

  *round = (Round){ g_strdup (node), number, g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL) };
  g_ptr_array_add (engine->review_schedule->rounds, round);
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];

      if (*object != '\0' && !g_str_equal (object, resource->path)
          && (resource->group == NULL || !g_str_equal (object, resource->group->path)))
        continue;
      g_hash_table_add (round->waiting, g_strdup (resource->id));
      make_due (engine->review_schedule, resource->id, TRUE);
    }
}

/* Takes a round whose reviews have ended, and whose findings are in the database if they belong there. */
gboolean
cs_review_schedule_take_finished (CsEngine *engine, char **node, guint64 *number)
{
  GPtrArray *rounds = engine->review_schedule->rounds;

  for (guint i = 0; i < rounds->len && !cs_record_is_pending (engine); i++)
    {
      Round *round = rounds->pdata[i];

      if (g_hash_table_size (round->waiting) > 0)
        continue;
      *node = g_steal_pointer (&round->node);
      *number = round->number;
      g_ptr_array_remove_index (rounds, i);
      return TRUE;
    }
  return FALSE;
}
