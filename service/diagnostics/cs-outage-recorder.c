/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-maintenance.h"
#include "cs-outage-recorder.h"
#include "cs-outage-start.h"
#include "cs-path.h"
#include "cs-serving.h"

/* The states decide whether a group serves. Events only tell the cause, and of failures that were too short for gossip.
 */

/* An event and the gossip about the same change arrive within this time, in either order. */
#define SLACK_US (3 * G_TIME_SPAN_SECOND)
/* A group can be blocked for a moment on its way to another node. */
#define BLOCKED_US (5 * G_TIME_SPAN_SECOND)
/* An owner that is unreachable for up to this long, and then lost, was lost from the start. */
#define LOSS_US (30 * G_TIME_SPAN_SECOND)
/* The state of a group is unknown for a moment whenever it gets a new owner. */
#define BLIP_US G_TIME_SPAN_SECOND

/* An event that can explain an outage. */
typedef struct
{
  gint64 time_us; /* 0: none */
  const char *cause;
  char *text;
} Clue;

typedef struct
{
  Clue failure;
  Clue request;
  gint64 blocked_us; /* since when it is blocked without a failure; 0: it is not */
  gint64 seen_us;    /* since when this node has observed it */
  gint64 silent_us;  /* since when it may not have served, although no failure was declared; 0: no such sign */
} Notes;

struct CsOutageRecorder
{
  CsEngine *engine;
  CsModel *model;
  CsOutageLog *log;
  GHashTable *notes;    /* group id -> Notes */
  GHashTable *due;      /* set of the ids of the groups to look at */
  GHashTable *unsteady; /* set of the ids of the groups that can change without a signal */
  CsOutlook sight;
  gint64 inquorate_us;    /* when this node last lost quorum */
  gboolean is_maintained; /* the cluster */
};

static const struct
{
  const char *kind;
  const char *cause;
  gboolean is_failure;
} clues[] = {
  { "resource-failed", "resource-failed", TRUE },
  { "resource-failing", "resource-failed", TRUE },
  { "promote-failed", "resource-failed", TRUE },
  { "failover", "failover", TRUE },
  { "group-displaced", "displaced", TRUE },
  { "move", "move", FALSE },
  { "move-requested", "move", FALSE },
  { "failback", "move", FALSE },
  { "failover-tested", "move", FALSE },
  { "restart-requested", "restart", FALSE },
  { "restart-after-upgrade", "restart", FALSE },
  { "dependent-stopping", "dependency", FALSE },
  { "offline-requested", "offline", FALSE },
  { "shutdown-requested", "offline", FALSE },
  { "online-requested", "start", FALSE },
};

static void
notes_free (gpointer data)
{
  Notes *notes = data;

  g_free (notes->failure.text);
  g_free (notes->request.text);
  g_free (notes);
}

static Notes *
get_notes (CsOutageRecorder *self, const char *id, gint64 now_us)
{
  Notes *notes = g_hash_table_lookup (self->notes, id);

  if (notes == NULL)
    {
      notes = g_new0 (Notes, 1);
      notes->seen_us = now_us;
      g_hash_table_insert (self->notes, g_strdup (id), notes);
    }
  return notes;
}

static void
mark (GHashTable *set, const char *id)
{
  if (!g_hash_table_contains (set, id))
    g_hash_table_add (set, g_strdup (id));
}

static void
mark_all (CsOutageRecorder *self)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    mark (self->due, ((CsGroup *) groups->pdata[i])->id);
  for (GTreeNode *node = g_tree_upper_bound (self->log->tracks, CS_TRACK_OBSERVER); node != NULL;
       node = g_tree_node_next (node))
    mark (self->due, g_tree_node_key (node));
}

/* Gives the reason that the events tell to an outage that has no failure in the states. */
static void
explain (CsOutageRecorder *self, CsGroup *group, const CsTrack *track, Notes *notes, CsPeriod *outage, char **text)
{
  const CsPeriod *last = cs_track_get_last (track, 0);
  gint64 now_us = outage->start_us;
  const char *provider = NULL;
  CsPeriodKind inherited = cs_outage_log_find_provider (self->log, cs_group_links_get (self->model, group), &provider);

  if (provider != NULL)
    {
      *text = g_strdup_printf (_ ("Group “%s”, which it depends on, is not online"), provider);
      *outage = *CS_PERIOD (now_us, inherited, outage->node, "dependency", *text);
    }
  else if (notes->blocked_us != 0 && now_us - notes->blocked_us >= BLOCKED_US)
    *outage = *CS_PERIOD (notes->blocked_us, CS_PERIOD_UNPLANNED, outage->node, "blocked", outage->text);
  else if (cs_track_get_last (track, last->kind == CS_PERIOD_UNKNOWN && now_us - last->start_us <= BLIP_US)->kind
           == CS_PERIOD_UNPLANNED)
    outage->kind = CS_PERIOD_UNPLANNED;
  else if (notes->request.time_us > now_us - SLACK_US)
    *outage = *CS_PERIOD (now_us, CS_PERIOD_PLANNED, outage->node, notes->request.cause, notes->request.text);
  else if (last->kind == CS_PERIOD_UNKNOWN && track->periods->len > 1
           && cs_track_get_last (track, 1)->kind != CS_PERIOD_PLANNED
           && now_us - last->start_us > (g_str_equal (outage->cause, "move") ? BLOCKED_US : BLIP_US))
    *outage = *CS_PERIOD (now_us, CS_PERIOD_UNPLANNED, outage->node, "interrupted",
                          _ ("Not running after a loss of power, quorum or contact"));
}

static void
note_outage (CsOutageRecorder *self, CsGroup *group, CsTrack *track, const CsServing *serving, gint64 now_us)
{
  Notes *notes = get_notes (self, group->id, now_us);
  const CsPeriod *last = cs_track_get_last (track, 0),
                 *known = last->kind == CS_PERIOD_UNKNOWN ? cs_track_get_last (track, 1) : last;
  CsPeriod outage = *CS_PERIOD (now_us, serving->state == CS_SERVING_FAILED ? CS_PERIOD_UNPLANNED : CS_PERIOD_PLANNED,
                                known->node, serving->cause, serving->text);
  g_autofree char *text = NULL;

  if (serving->state != CS_SERVING_BLOCKED || notes->blocked_us == 0)
    notes->blocked_us = serving->state == CS_SERVING_BLOCKED ? now_us : 0;
  if (serving->state == CS_SERVING_PENDING || serving->state == CS_SERVING_BLOCKED)
    explain (self, group, track, notes, &outage, &text);
  /* Maintenance does not make the rest of an outage planned, once the lost node is back. */
  if (g_str_equal (outage.cause, "maintenance") && g_str_equal (last->cause, "node-lost"))
    return;
  /* The record of a new group starts when it first serves or fails. */
  if (track->periods->len == 0 && outage.kind == CS_PERIOD_PLANNED)
    return;
  if (last->kind == CS_PERIOD_UNKNOWN && last->start_us > notes->seen_us
      && now_us - last->start_us <= (outage.kind == CS_PERIOD_UNPLANNED ? LOSS_US : BLIP_US))
    outage.start_us = last->start_us;
  /* The verdict that caused a failover can be withdrawn a moment before the move is seen. */
  if (g_str_equal (outage.cause, "move") && last->kind == CS_PERIOD_ONLINE && now_us - last->start_us <= BLIP_US
      && cs_track_get_last (track, 1)->kind == CS_PERIOD_UNPLANNED
      && g_str_equal (cs_track_get_last (track, 1)->node, last->node))
    outage = *CS_PERIOD (last->start_us, CS_PERIOD_UNPLANNED, outage.node, "failover", outage.text);
  /* A failed resource is stopped before it is shown as failed. */
  if (outage.kind == CS_PERIOD_UNPLANNED && last->kind == CS_PERIOD_PLANNED && g_str_equal (last->cause, "restart")
      && now_us - last->start_us <= BLIP_US)
    outage.start_us = last->start_us;
  cs_outage_log_begin (self->log, track, &outage);
}

/* Makes the outage that the noted failure belongs to unplanned, or adds it if gossip has skipped it. */
static void
apply_failure (CsOutageRecorder *self,
               CsGroup *group,
               CsTrack *track,
               Notes *notes,
               const CsServing *serving,
               gint64 now_us)
{
  Clue *failure = &notes->failure;
  int index = cs_periods_find (track->periods, failure->time_us + SLACK_US);
  CsPeriod outage = *CS_PERIOD (failure->time_us, CS_PERIOD_UNPLANNED, "", failure->cause, failure->text);
  const CsPeriod *found;
  gint64 end_us;

  while (index >= 0 && !cs_period_is_outage (cs_periods_get (track->periods, index))
         && cs_periods_get (track->periods, index)->start_us > failure->time_us)
    index--;
  found = cs_periods_get (track->periods, index);
  end_us = cs_periods_get_end (track->periods, index, G_MAXINT64);
  outage.node = found->node;
  if (found->kind == CS_PERIOD_PLANNED && serving->state != CS_SERVING_STOPPED)
    {
      if (found->start_us > failure->time_us - BLIP_US && !g_str_equal (found->cause, "offline"))
        outage.start_us = found->start_us;
      cs_outage_log_paint (self->log, track, &outage, end_us);
    }
  else if (found->kind == CS_PERIOD_ONLINE && !cs_group_is_clone (group) && serving->state == CS_SERVING_ONLINE
           && serving->since_us > failure->time_us && found->start_us < failure->time_us)
    cs_outage_log_paint (self->log, track, &outage, MIN (serving->since_us, now_us));
  else if (!cs_period_is_outage (found) && now_us - failure->time_us < SLACK_US)
    return;
  failure->time_us = 0;
}

static void
note_online (CsOutageRecorder *self, CsTrack *track, Notes *notes, const CsServing *serving, gint64 now_us)
{
  const CsPeriod *last = cs_track_get_last (track, 0);
  gboolean is_blip =
    last->kind == CS_PERIOD_UNKNOWN && last->start_us > notes->seen_us && now_us - last->start_us <= BLIP_US;

  notes->blocked_us = 0;
  if (last->kind != CS_PERIOD_ONLINE)
    notes->request.time_us = 0;
  cs_outage_log_begin (self->log, track,
                       CS_PERIOD (is_blip ? last->start_us : now_us, CS_PERIOD_ONLINE, serving->node, "", ""));
}

/* A loss of quorum is noticed after the detection time. Only a plain group on this node surely served until then. */
static gint64
find_start_of_gap (CsOutageRecorder *self, CsGroup *group, const CsPeriod *last, gint64 now_us)
{
  if (last->kind != CS_PERIOD_ONLINE || now_us - self->inquorate_us > BLIP_US
      || (group != NULL && g_str_equal (cs_group_get_owner (group), cs_model_get_local_node_id (self->model))))
    return now_us;
  return MAX (last->start_us + 1, self->inquorate_us - cs_serving_get_detection_us (self->engine));
}

static void
look_at_group (CsOutageRecorder *self, CsGroup *group, gint64 now_us)
{
  CsTrack *track = cs_outage_log_get (self->log, group->id, cs_group_get_name (group));
  Notes *notes = get_notes (self, group->id, now_us);
  g_auto (CsServing) serving = cs_serving_judge (self->engine, group);
  const CsPeriod *last = cs_track_get_last (track, 0);

  if (self->sight == CS_OUTLOOK_ALL
      && (last->kind != CS_PERIOD_UNKNOWN || (last->start_us > notes->seen_us && now_us - last->start_us <= LOSS_US)))
    cs_outage_start_note_departure (self->log, self->engine, group, &serving, notes->failure.time_us != 0, now_us);
  /* When an owner becomes reachable again, its outdated report shows its groups as online until the next one. */
  if (serving.state > CS_SERVING_STOPPED && !g_str_equal (serving.cause, "move") && track->periods->len > 2
      && cs_track_get_last (track, 0)->kind == CS_PERIOD_ONLINE
      && cs_track_get_last (track, 1)->kind == CS_PERIOD_UNKNOWN
      && now_us - cs_track_get_last (track, 0)->start_us <= BLIP_US)
    cs_outage_log_begin (self->log, track,
                         CS_PERIOD (cs_track_get_last (track, 0)->start_us, CS_PERIOD_UNKNOWN, "", "", ""));
  /* A primary without quorum has probably lost the replicas that its commits wait for. */
  if (serving.state == CS_SERVING_ONLINE && (self->sight == CS_OUTLOOK_ALL || !cs_group_is_promotable (group)))
    note_online (self, track, notes, &serving, now_us);
  else if (serving.state == CS_SERVING_UNCHECKED && self->sight == CS_OUTLOOK_ALL)
    cs_outage_log_begin (self->log, track,
                         CS_PERIOD (now_us, CS_PERIOD_UNCHECKED, serving.node, serving.cause, serving.text));
  else if (self->sight != CS_OUTLOOK_ALL || serving.state == CS_SERVING_UNKNOWN)
    {
      if (self->sight != CS_OUTLOOK_ALL || !serving.is_awaited || !cs_period_is_outage (cs_track_get_last (track, 0)))
        cs_outage_log_begin (self->log, track,
                             CS_PERIOD (find_start_of_gap (self, group, cs_track_get_last (track, 0), now_us),
                                        CS_PERIOD_UNKNOWN, "", "", ""));
    }
  else if (!serving.is_idle || cs_track_get_last (track, 0)->kind != CS_PERIOD_UNKNOWN)
    note_outage (self, group, track, &serving, now_us);
  if (notes->failure.time_us != 0)
    apply_failure (self, group, track, notes, &serving, now_us);
  cs_outage_start_backdate (self->log, track, &serving, &notes->silent_us, notes->failure.time_us != 0, now_us);
  if (serving.state > CS_SERVING_UNCHECKED || notes->failure.time_us != 0 || notes->silent_us != 0
      || cs_group_is_clone (group))
    mark (self->unsteady, group->id);
}

static void
look_at_id (CsOutageRecorder *self, const char *id, gint64 now_us)
{
  CsGroup *group = cs_model_get_group (self->model, id);
  CsTrack *track = g_tree_lookup (self->log->tracks, id);

  if (group != NULL)
    look_at_group (self, group, now_us);
  else if (track != NULL)
    cs_outage_log_begin (self->log, track, CS_PERIOD (now_us, CS_PERIOD_DELETED, "", "", ""));
  if (group == NULL)
    g_hash_table_remove (self->notes, id);
}

static void
note_clue (CsOutageRecorder *self, CsGroup *group, GVariant *event, guint row, gint64 now_us)
{
  CsTrack *track = cs_outage_log_get (self->log, group->id, cs_group_get_name (group));
  Notes *notes = get_notes (self, group->id, now_us);
  Clue *clue = clues[row].is_failure ? &notes->failure : &notes->request;
  const CsPeriod *last = cs_track_get_last (track, 0);
  const char *message = "";
  guint64 time_us = 0;

  g_variant_lookup (event, "message", "&s", &message);
  g_variant_lookup (event, "time", "t", &time_us);
  mark (self->due, group->id);
  if (clues[row].is_failure && clue->time_us != 0)
    return;
  /* The clock of the event's node may be wrong. */
  clue->time_us = CLAMP ((gint64) time_us, now_us - SLACK_US, now_us);
  clue->cause = clues[row].cause;
  g_free (clue->text);
  clue->text = g_strdup (message);
  if (clues[row].is_failure)
    return;
  if (last->kind == CS_PERIOD_PLANNED && now_us - last->start_us < BLIP_US && g_str_equal (last->cause, "restart"))
    cs_outage_log_paint (self->log, track,
                         CS_PERIOD (last->start_us, CS_PERIOD_PLANNED, last->node, clue->cause, message), G_MAXINT64);
  else if (g_str_has_suffix (clues[row].kind, "-requested") && !g_str_equal (clue->cause, "offline"))
    cs_outage_log_note_help (self->log, track, NULL, _ ("requested by an operator"));
}

/* Returns the configured group that the object with @path is or belongs to, or NULL. */
static CsGroup *
find_group (CsOutageRecorder *self, CsObjectKind kind, const char *id)
{
  CsResource *resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;
  CsGroup *group = kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, id) : NULL;

  if (resource != NULL)
    group = resource->group;
  return group != NULL && group->clone != NULL ? group->clone : group;
}

/* The groups that ran beside a failed resource, and depend on its group, stop or leave because of that failure. */
static void
note_clue_for_followers (CsOutageRecorder *self, CsGroup *group, GVariant *event, guint row, gint64 now_us)
{
  const GPtrArray *ids = cs_group_links_get_dependent_ids (self->model, group);
  const char *node = NULL;

  for (guint i = 0; i < ids->len && g_variant_lookup (event, "node", "&s", &node); i++)
    {
      CsGroup *follower = cs_model_get_group (self->model, ids->pdata[i]);
      const CsTrack *track = g_tree_lookup (self->log->tracks, ids->pdata[i]);

      if (track != NULL && follower != NULL && cs_outage_start_is_follower (self->model, follower, group)
          && g_str_equal (cs_track_get_last (track, 0)->node, node))
        note_clue (self, follower, event, row, now_us);
    }
}

static void
changed_cb (CsModel *model, guint kind, const char *id, CsOutageRecorder *self)
{
  CsGroup *group = find_group (self, kind, id);
  const GPtrArray *dependents = group != NULL ? cs_group_links_get_dependent_ids (model, group) : NULL;

  if (group != NULL)
    mark (self->due, group->id);
  for (guint i = 0; dependents != NULL && i < dependents->len; i++)
    mark (self->due, dependents->pdata[i]);
  if (kind == CS_OBJECT_CLUSTER && cs_cluster_is_maintained (cs_model_get_cluster (model)) != self->is_maintained)
    {
      self->is_maintained = !self->is_maintained;
      mark_all (self);
    }
}

static void
removed_cb (CsModel *model, guint kind, const char *id, CsOutageRecorder *self)
{
  if (kind == CS_OBJECT_GROUP)
    mark (self->due, id);
}

CsOutageRecorder *
cs_outage_recorder_new (CsEngine *engine, CsOutageLog *log)
{
  CsOutageRecorder *self = g_new0 (CsOutageRecorder, 1);

  self->engine = engine;
  self->model = g_object_ref (cs_engine_get_model (engine));
  self->log = log;
  self->notes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, notes_free);
  self->due = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->unsteady = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_signal_connect (self->model, "added", G_CALLBACK (changed_cb), self);
  g_signal_connect (self->model, "changed", G_CALLBACK (changed_cb), self);
  g_signal_connect (self->model, "removed", G_CALLBACK (removed_cb), self);
  return self;
}

void
cs_outage_recorder_free (CsOutageRecorder *self)
{
  g_signal_handlers_disconnect_by_data (self->model, self);
  g_object_unref (self->model);
  g_hash_table_unref (self->notes);
  g_hash_table_unref (self->due);
  g_hash_table_unref (self->unsteady);
  g_free (self);
}

/* @event has just been committed. */
void
cs_outage_recorder_add_event (CsOutageRecorder *self, GVariant *event, gint64 now_us)
{
  const char *kind = "", *path = "/", *message = "";
  g_autofree char *id = NULL;
  CsObjectKind object_kind;
  CsGroup *group;

  if (self->sight != CS_OUTLOOK_ALL || !g_variant_lookup (event, "kind", "&s", &kind))
    return;
  if (g_str_equal (kind, "node-fenced") || g_str_equal (kind, "node-confirmed-down"))
    {
      g_variant_lookup (event, "message", "&s", &message);
      for (GTreeNode *node = g_tree_node_first (self->log->tracks); node != NULL; node = g_tree_node_next (node))
        cs_outage_log_note_help (self->log, g_tree_node_value (node), "node-lost", message);
    }
  for (guint i = 0; i < G_N_ELEMENTS (clues); i++)
    if (g_str_equal (kind, clues[i].kind) && g_variant_lookup (event, "object", "&o", &path)
        && cs_path_parse (path, &object_kind, &id) && (group = find_group (self, object_kind, id)) != NULL)
      {
        note_clue (self, group, event, i, now_us);
        if (object_kind == CS_OBJECT_RESOURCE && clues[i].is_failure)
          note_clue_for_followers (self, group, event, i, now_us);
      }
    else if (g_str_equal (kind, clues[i].kind) && g_str_equal (kind, "shutdown-requested"))
      for (GTreeNode *node = g_tree_node_first (self->log->tracks); node != NULL; node = g_tree_node_next (node))
        if ((group = cs_model_get_group (self->model, g_tree_node_key (node))) != NULL)
          note_clue (self, group, event, i, now_us);
}

/* Call this after each turn of the engine. It examines only the groups that have changed. */
void
cs_outage_recorder_look (CsOutageRecorder *self, gint64 now_us)
{
  CsOutlook sight = cs_serving_get_sight (self->engine);
  GHashTableIter iter;
  gpointer id;

  if (sight != self->sight)
    {
      CsTrack *observer = cs_outage_log_get (self->log, CS_TRACK_OBSERVER, NULL);

      self->inquorate_us = self->sight == CS_OUTLOOK_ALL ? now_us : 0;
      if (sight == CS_OUTLOOK_NONE)
        cs_outage_recorder_interrupt (self, now_us);
      self->sight = sight;
      cs_outage_log_begin (self->log, observer,
                           CS_PERIOD (find_start_of_gap (self, NULL, cs_track_get_last (observer, 0), now_us),
                                      sight == CS_OUTLOOK_ALL ? CS_PERIOD_ONLINE : CS_PERIOD_UNKNOWN, "", "", ""));
      mark_all (self);
    }
  if (sight == CS_OUTLOOK_NONE)
    return;
  g_hash_table_iter_init (&iter, self->due);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    look_at_id (self, id, now_us);
  g_hash_table_remove_all (self->due);
}

/* Lets the next look also examine the groups whose service can change without a signal of the model. */
void
cs_outage_recorder_review (CsOutageRecorder *self)
{
  g_autoptr (GPtrArray) unreachable = cs_serving_list_unreachable (self->engine);
  GHashTableIter iter;
  gpointer id;

  for (guint i = 0; i < unreachable->len; i++)
    changed_cb (self->model, CS_OBJECT_GROUP, unreachable->pdata[i], self);
  g_hash_table_iter_init (&iter, self->unsteady);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    mark (self->due, id);
  g_hash_table_remove_all (self->unsteady);
}

/* The node has not observed anything since @since_us, for example because it was suspended. */
void
cs_outage_recorder_interrupt (CsOutageRecorder *self, gint64 since_us)
{
  cs_outage_log_lose_sight (self->log, since_us);
  g_hash_table_remove_all (self->notes);
  self->sight = CS_OUTLOOK_NONE;
}
