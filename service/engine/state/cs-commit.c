/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-error.h"
#include "cs-asked.h"
#include "cs-engine-private.h"
#include "cs-fencing.h"

/* Changes on their way into the log, and what is done when they are in it. */

#define TRY_AGAIN_US (30 * G_USEC_PER_SEC)
#define REPEATS_MAX 5
#define TRY_AGAIN_SOON_US G_USEC_PER_SEC /* of several nodes: another leads meanwhile */

void
cs_engine_pending_free (gpointer data)
{
  CsPending *pending = data;

  g_clear_pointer (&pending->request, cs_request_unref);
  g_free (pending->job_kind);
  g_clear_pointer (&pending->counts, g_hash_table_unref);
  g_free (pending->object_path);
  g_free (pending->name_key);
  g_free (pending->subject);
  g_free (pending);
}

CsTransaction *
cs_engine_new_change (CsEngine  *self,
                      CsRequest *request)
{
  CsTransaction *change = cs_transaction_new ();
  CsNode *node = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  change->host = g_strdup (node != NULL ? cs_node_get_name (node) : NULL);
  if (request == NULL)
    return change;
  change->author = g_strdup (request->author);
  change->reason = g_strdup (request->reason);
  change->request_id = g_strdup (request->request_id);
  return change;
}

/* The object's folder in the tree, `/groups/ID`, when the key lies in one. */
static char *
object_of (const char *key)
{
  static const char *const folders[] = { "/nodes/", "/groups/", "/resources/", "/fence-devices/", "/networks/", "/interfaces/" };

  if (g_str_has_prefix (key, "/cluster/"))
    return g_strdup ("/cluster");
  for (guint i = 0; i < G_N_ELEMENTS (folders); i++)
    {
      gsize length = strlen (folders[i]);
      const char *end = g_str_has_prefix (key, folders[i]) ? strchr (key + length, '/') : NULL;

      if (end != NULL)
        return g_strndup (key, end - key);
    }
  return NULL;
}

/* A deleted key leaves no revision behind: the object keeps one of its own, so that its Revision never falls. */
static void
keep_revisions (CsEngine      *self,
                CsTransaction *transaction)
{
  g_autoptr(GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint count = transaction->changes->len;

  for (guint i = 0; i < count; i++)
    {
      CsChange *change = transaction->changes->pdata[i];
      g_autofree char *object = change->kind == CS_CHANGE_DELETE ? object_of (change->key) : NULL;
      g_autofree char *key = NULL;

      if (object == NULL || g_hash_table_contains (seen, object))
        continue;
      key = g_strconcat (object, "/Revised", NULL);
      cs_transaction_set (transaction, key, g_variant_new_int64 (self->now.wall_us));
      g_hash_table_add (seen, g_steal_pointer (&object));
    }
}

/* Takes over both. */
void
cs_engine_commit (CsEngine      *self,
                  CsTransaction *transaction,
                  CsPending     *pending)
{
  CsAction *action = g_new0 (CsAction, 1);
  guint64 *key = g_new (guint64, 1);

  keep_revisions (self, transaction);
  action->kind = CS_ACTION_COMMIT;
  action->transaction = transaction;
  action->ticket = *key = ++self->last_ticket;
  action->timeout_ms = pending != NULL && pending->request != NULL ? pending->request->timeout_ms : 0;
  g_ptr_array_add (self->actions, action);
  if (pending == NULL)
    pending = g_new0 (CsPending, 1);
  if (pending->name_key != NULL)
    g_hash_table_add (self->names, g_strdup (pending->name_key));
  self->is_exclusive_busy |= pending->is_exclusive;
  self->shared_busy += pending->is_shared ? 1 : 0;
  g_hash_table_insert (self->pending, key, pending);
}

/* Takes over @transaction. @done is told how it went. */
void
cs_engine_commit_own (CsEngine      *self,
                      CsTransaction *transaction,
                      CsOwnDone      done,
                      const char    *subject)
{
  CsPending *pending = g_new0 (CsPending, 1);

  pending->done = done;
  pending->subject = g_strdup (subject);
  cs_engine_commit (self, transaction, pending);
}

/* Whether the change was refused only because something else had changed: it may be made anew from that at once. */
gboolean
cs_engine_may_repeat (const GError *error)
{
  return g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT);
}

/* The engine's own change came to nothing: everything is looked at again after a while. */
void
cs_engine_try_again (CsEngine *self)
{
  gint64 wait_us = cs_standing_is_alone (self) ? TRY_AGAIN_US : TRY_AGAIN_SOON_US;

  cs_timers_set (self->timers, CS_TIMER_TRY_AGAIN, "", self->now.steady_us + wait_us);
}

void
cs_engine_record (CsEngine *self,
                  GVariant *event)
{
  if (self->record == NULL)
    self->record = cs_engine_new_change (self, NULL);
  cs_transaction_add_event (self->record, event);
  cs_gathering_note_event (self, event);
}

/* What is committed after this comes behind what was recorded before. */
void
cs_engine_send_record (CsEngine *self)
{
  CsAction *action;

  if (self->record == NULL || cs_survivor_is_due (self)) /* then it is kept until somebody can decide */
    return;
  action = g_new0 (CsAction, 1);
  action->kind = CS_ACTION_COMMIT;
  action->transaction = g_steal_pointer (&self->record);
  action->ticket = 0;
  self->record_due_us = 0;
  self->records_busy++;
  g_ptr_array_add (self->actions, action);
}

/* Many events go together while one transaction of them is in flight. */
void
cs_engine_flush_record (CsEngine *self)
{
  if (self->record != NULL && self->records_busy == 0 && !cs_survivor_is_due (self) && !cs_gathering_record_waits (self))
    cs_engine_send_record (self);
}

static void
answer_committed (CsEngine  *self,
                  CsPending *pending,
                  guint64    index)
{
  CsRequest *request = pending->request;
  g_autofree char *job_path = NULL;
  CsJob *job = NULL;

  if (pending->after != NULL)
    pending->after (self, request, &self->now);
  if (request == NULL)
    return;
  if (pending->job_kind != NULL)
    job = cs_jobs_begin (self, pending->job_kind, request->kind, request->object_id, pending->counts);
  if (job != NULL)
    job_path = cs_path_build (CS_OBJECT_JOB, job->id);
  cs_request_return_changed (request, job_path, index, pending->object_path);
}

/*
 * A change in doubt may yet come to pass: its name and its turn are kept until an empty entry behind it is through, for entries are applied
 * in the order in which they were given.
 */
static void
wait_behind (CsEngine  *self,
             CsPending *doubtful)
{
  CsPending *pending;

  if (doubtful->request == NULL || (doubtful->name_key == NULL && !doubtful->is_exclusive && !doubtful->is_shared))
    return;
  pending = g_new0 (CsPending, 1);
  pending->name_key = g_strdup (doubtful->name_key);
  pending->is_exclusive = doubtful->is_exclusive;
  pending->is_shared = doubtful->is_shared;
  cs_engine_commit (self, cs_engine_new_change (self, NULL), pending);
}

/* A call that takes a name, or changes the structure, while another node did so: it is looked at again, and refused for a reason or done. */
static gboolean
is_to_be_repeated (CsPending    *pending,
                   const GError *error)
{
  return pending->request != NULL && pending->request->request_id == NULL && pending->request->repeats < REPEATS_MAX && cs_engine_may_repeat (error) &&
         (pending->is_exclusive || pending->name_key != NULL);
}

/**
 * cs_engine_committed:
 * @self: an engine
 * @ticket: of a commit action
 * @index: revision, when it was done
 * @error: (nullable): why it was not done, or is in doubt
 * @now: the time
 *
 * A transaction is durable and applied, or refused. cs_engine_applied() was called before.
 */
void
cs_engine_committed (CsEngine      *self,
                     guint64        ticket,
                     guint64        index,
                     const GError  *error,
                     const CsClock *now)
{
  CsPending *pending = g_hash_table_lookup (self->pending, &ticket);

  self->now = *now;
  if (ticket == 0)
    {
      self->records_busy -= self->records_busy > 0 ? 1 : 0;
      return;
    }
  g_return_if_fail (pending != NULL);
  if (pending->name_key != NULL)
    g_hash_table_remove (self->names, pending->name_key);
  if (pending->is_exclusive)
    self->is_exclusive_busy = FALSE;
  self->shared_busy -= pending->is_shared ? 1 : 0;
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT))
    wait_behind (self, pending);
  if (error == NULL)
    answer_committed (self, pending, index);
  else if (is_to_be_repeated (pending, error))
    cs_calls_repeat (self, pending->request);
  else if (pending->request != NULL)
    cs_request_return_error (pending->request, error);
  else if (pending->done == NULL)
    cs_engine_try_again (self);
  if (pending->done != NULL)
    pending->done (self, pending->subject, error);
  g_hash_table_remove (self->pending, &ticket);
  cs_calls_go_on (self);
}

static void
close_deleted (CsEngine   *self,
               const char *id)
{
  CsAction *action = g_new0 (CsAction, 1);

  action->kind = CS_ACTION_ORDER;
  action->order = cs_order_new (CS_ORDER_CLOSE, id, 0, NULL);
  g_ptr_array_add (self->actions, action);
}

/* A group that a resource has left is another one now. */
static void
mark_former_group (CsEngine              *self,
                   const CsAppliedChange *change)
{
  if (change->before != NULL && g_variant_is_of_type (change->before, G_VARIANT_TYPE_STRING))
    cs_engine_mark_group (self, cs_model_get_group (self->model, g_variant_get_string (change->before, NULL)));
}

/* @parts: of the key. */
static void
note_asked (CsEngine              *self,
            const CsAppliedChange *change,
            char                 **parts)
{
  guint length = g_strv_length (parts);

  if (length == 3 && g_str_equal (parts[1], "cluster"))
    cs_asked_applied (self, CS_OBJECT_CLUSTER, "", change->after);
  else if (length == 4 && g_str_equal (parts[3], "Asked") && (g_str_equal (parts[1], "groups") || g_str_equal (parts[1], "resources")))
    cs_asked_applied (self, g_str_equal (parts[1], "groups") ? CS_OBJECT_GROUP : CS_OBJECT_RESOURCE, parts[2], change->after);
}

static void
note_group (CsEngine   *self,
            CsGroup    *group,
            const char *property)
{
  static const char *const matter_for_failback[] = { "Owner", "MovingTo", "PreferredOwners", "AutoFailback", "FailbackWindow", "FailoverPeriodMs", "Failovers", "Hold", NULL };

  if (group == NULL)
    return;
  if (g_str_equal (property, "Owner"))
    cs_engine_group_run (group)->token = 0;
  if (g_str_equal (property, "ColdHeld"))
    cs_ownership_arm_cold (self, group);
  if (cs_ownership_is_free (self, group))
    self->standing.is_due = TRUE;
  self->watch.is_due |= g_str_equal (property, "Owner") || g_str_equal (property, "TerminateTimeoutMs");
  if (cs_ownership_is_mine (self, group))
    {
      self->standing.is_sending_due = TRUE;
      self->standing.is_failback_due |= g_strv_contains (matter_for_failback, property);
    }
  cs_gossip_note_group (self, group);
  cs_engine_mark_group (self, group);
}

/* @told: ids of resources whose monitors know already. */
static void
note_applied_change (CsEngine              *self,
                     const CsAppliedChange *change,
                     GHashTable            *told)
{
  g_auto(GStrv) parts = g_strsplit (change->key, "/", 4);
  CsResource *resource;

  if (change->after != NULL && g_str_has_suffix (change->key, "/Asked"))
    note_asked (self, change, parts);
  if (g_str_has_prefix (change->key, "/durations/") && (resource = cs_model_get_resource (self->model, parts[2])) != NULL)
    cs_monitoring_load_durations (self, resource);
  if (g_str_equal (change->key, "/cluster/OnStopFailure"))
    cs_engine_mark_all (self);
  if (g_strv_length (parts) < 4)
    return;
  /* These can make a node possible for a group that waits to fail back or to leave. */
  if (g_str_equal (parts[3], "AntiAffinity") || g_str_equal (parts[3], "PossibleOwners") || (g_str_equal (parts[3], "Group") && change->before != NULL))
    cs_standing_look_again (self);
  if (g_str_equal (parts[1], "resources") && g_str_equal (parts[3], "Group"))
    mark_former_group (self, change);
  if (g_str_equal (parts[1], "groups"))
    {
      note_group (self, cs_model_get_group (self->model, parts[2]), parts[3]);
      cs_deadlines_arm (self, CS_OBJECT_GROUP, parts[2]);
    }
  else if (g_str_equal (parts[1], "nodes"))
    cs_deadlines_arm (self, CS_OBJECT_NODE, parts[2]);
  else if (g_str_equal (parts[1], "resources") && (resource = cs_model_get_resource (self->model, parts[2])) != NULL)
    {
      if (resource->group != NULL && cs_ownership_is_free (self, resource->group))
        self->standing.is_due = TRUE;
      cs_engine_mark_group (self, resource->group);
      cs_gossip_note_resource (self, resource);
      cs_retry_note_configuration (self, resource, parts[3]);
      cs_deadlines_arm (self, CS_OBJECT_RESOURCE, parts[2]);
      if (g_hash_table_add (told, resource->id))
        cs_monitoring_changed (self, resource);
    }
  else if (g_str_equal (parts[1], "resources") && g_str_equal (parts[3], "Name"))
    close_deleted (self, parts[2]);
}

/* A decision about a group, or about a resource that another node runs, is remembered for who asks why. */
static void
note_decision (CsEngine *self,
               GVariant *event)
{
  const char *object = NULL, *rule = NULL;
  g_autofree char *id = NULL;
  CsObjectKind kind;
  CsGroup *group;
  CsResource *resource;

  if (!g_variant_lookup (event, "rule", "&s", &rule) || !g_variant_lookup (event, "object", "&o", &object) || !cs_path_parse (object, &kind, &id))
    return;
  group = kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, id) : NULL;
  resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;
  if (group != NULL)
    {
      g_clear_pointer (&cs_engine_group_run (group)->decision, g_variant_unref);
      cs_engine_group_run (group)->decision = g_variant_ref (event);
    }
  if (resource != NULL && resource->group != NULL && !cs_ownership_is_mine (self, resource->group))
    {
      g_clear_pointer (&cs_engine_resource_run (resource)->decision, g_variant_unref);
      cs_engine_resource_run (resource)->decision = g_variant_ref (event);
    }
}

/**
 * cs_engine_applied:
 * @self: an engine
 * @applied: what a committed entry did; the model knows already
 * @now: the time
 *
 * The configuration changed.
 */
void
cs_engine_applied (CsEngine      *self,
                   CsApplied     *applied,
                   const CsClock *now)
{
  g_autoptr(GHashTable) told = g_hash_table_new (g_str_hash, g_str_equal);
  gboolean any_node = FALSE;

  self->now = *now;
  if (!self->is_started)
    return;
  for (guint i = 0; i < applied->events->len; i++)
    note_decision (self, applied->events->pdata[i]);
  for (guint i = 0; i < applied->changes->len; i++)
    {
      CsAppliedChange *change = applied->changes->pdata[i];

      any_node |= g_str_has_prefix (change->key, "/nodes/");
      note_applied_change (self, change, told);
      cs_fencing_applied (self, change->key);
    }
  cs_probes_applied (self, applied);
  if (!any_node)
    return;
  cs_standing_nodes_changed (self);
  cs_engine_mark_all (self);
}

/**
 * cs_engine_reload:
 * @self: an engine that was started
 * @revision: index of the last entry that the tree reflects
 * @now: the time
 *
 * The tree was replaced as a whole. Loads the model from it, and does what the entries that were never seen here would have led to.
 */
void
cs_engine_reload (CsEngine      *self,
                  guint64        revision,
                  const CsClock *now)
{
  g_autoptr(GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);
  g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func (g_free), groups = NULL;

  for (guint i = 0; i < resources->len; i++)
    g_ptr_array_add (ids, g_strdup (((CsResource *) resources->pdata[i])->id));
  cs_fencing_disbelieve (self, "");
  cs_model_load (self->model, revision);
  cs_engine_start (self, now);
  if (revision == 0) /* nothing has come yet */
    return;
  groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  for (guint i = 0; i < groups->len; i++)
    note_group (self, groups->pdata[i], "Owner");
  for (guint i = 0; i < ids->len; i++)
    {
      CsResource *resource = cs_model_get_resource (self->model, ids->pdata[i]);

      if (resource != NULL)
        cs_monitoring_changed (self, resource);
      else
        close_deleted (self, ids->pdata[i]);
    }
  cs_standing_nodes_changed (self);
}
