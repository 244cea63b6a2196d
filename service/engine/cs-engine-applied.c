/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-error.h"
#include "cs-action.h"
#include "cs-anti-affinity.h"
#include "cs-asked.h"
#include "cs-attribute-watch.h"
#include "cs-calls-maintenance.h"
#include "cs-calls.h"
#include "cs-check-tree.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-deadlines.h"
#include "cs-definition-sync.h"
#include "cs-doubt.h"
#include "cs-due.h"
#include "cs-engine-parts.h"
#include "cs-engine-state.h"
#include "cs-engine.h"
#include "cs-fencing-decide.h"
#include "cs-fencing.h"
#include "cs-gossip.h"
#include "cs-group-links.h"
#include "cs-instances.h"
#include "cs-jobs.h"
#include "cs-last-online.h"
#include "cs-last-ran.h"
#include "cs-lease-promise.h"
#include "cs-ledger.h"
#include "cs-maintenance-mode.h"
#include "cs-monitoring.h"
#include "cs-ownership.h"
#include "cs-phase-keeper.h"
#include "cs-presence.h"
#include "cs-probe-triggers.h"
#include "cs-problem-watch.h"
#include "cs-proof.h"
#include "cs-record.h"
#include "cs-regroup.h"
#include "cs-retry.h"
#include "cs-review-schedule.h"
#include "cs-rivals.h"
#include "cs-run.h"
#include "cs-runtime.h"
#include "cs-safety.h"
#include "cs-step-check.h"

/* What the engine does when a log entry is applied or one of its transactions is answered. */

#define REPEATS_MAX 20

static void
answer_committed (CsEngine *self, CsPending *pending, guint64 index)
{
  CsRequest *request = pending->request;
  g_autofree char *job_path = NULL;
  CsJob *job = NULL;

  if (pending->after != NULL)
    pending->after (self, request, &self->now);
  if (request == NULL)
    return;
  if (pending->job_kind != NULL && !cs_calls_is_deferred (self, request))
    job = cs_jobs_begin (self, pending->job_kind, request->kind, request->object_id, pending->counts);
  if (job != NULL)
    job_path = cs_path_build (CS_OBJECT_JOB, job->id);
  cs_request_return_changed (request, job_path, index, pending->object_path);
}

/* A change that is in doubt may still be committed. Entries are applied in order, so its name and its turn stay
 * reserved until an empty entry behind it is applied. */
static void
wait_behind (CsEngine *self, CsPending *doubtful)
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

/* A call that lost a race, for example with a handover or for a name, has changed nothing. It is dispatched again, and
 * then succeeds or fails with a real reason, such as an outdated expect-revision. A request ID has only one outcome in
 * the log, so only the caller can repeat a call that has one. */
static gboolean
is_to_be_repeated (CsPending *pending, const GError *error)
{
  return pending->request != NULL && pending->request->request_id == NULL && pending->request->repeats < REPEATS_MAX
         && cs_engine_may_repeat (error);
}

/* A transaction is durable and applied, after cs_engine_applied(), or has failed. @ticket is from its commit action,
 * and @index is its revision. @error says why it failed or is in doubt. */
void
cs_engine_committed (CsEngine *self, guint64 ticket, guint64 index, const GError *error, const CsClock *now)
{
  CsPending *pending = g_hash_table_lookup (self->commits->pending, &ticket);

  self->now = *now;
  if (ticket == 0)
    {
      self->record->in_flight -= self->record->in_flight > 0 ? 1 : 0;
      cs_last_ran_committed (self, error);
      return;
    }
  g_return_if_fail (pending != NULL);
  if (pending->name_key != NULL)
    g_hash_table_remove (self->commits->names, pending->name_key);
  if (pending->is_exclusive)
    self->commits->is_exclusive_busy = FALSE;
  self->commits->shared_busy -= pending->is_shared ? 1 : 0;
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
  g_hash_table_remove (self->commits->pending, &ticket);
  cs_calls_go_on (self);
}

static void
close_deleted (CsEngine *self, const char *id)
{
  cs_action_add_order (self, CS_ORDER_CLOSE, id, 0, NULL);
  cs_instances_forget (self, id);
}

/* The group that a resource has left must be reconciled too. */
static void
mark_former_group (CsEngine *self, const CsAppliedChange *change)
{
  if (change->before != NULL && g_variant_is_of_type (change->before, G_VARIANT_TYPE_STRING))
    cs_engine_mark_group (self, cs_model_get_group (self->model, g_variant_get_string (change->before, NULL)));
}

/* @parts are the components of the key. */
static void
note_asked (CsEngine *self, const CsAppliedChange *change, char **parts)
{
  guint length = g_strv_length (parts);

  if (length == 3 && g_str_equal (parts[1], "cluster"))
    cs_asked_applied (self, CS_OBJECT_CLUSTER, "", change->after);
  else if (length == 4 && g_str_equal (parts[3], "Asked")
           && (g_str_equal (parts[1], "groups") || g_str_equal (parts[1], "resources")))
    cs_asked_applied (self, g_str_equal (parts[1], "groups") ? CS_OBJECT_GROUP : CS_OBJECT_RESOURCE, parts[2],
                      change->after);
}

/* Whether a change may let the coordinator place @group: it is free, or may have become safe to take over. */
static gboolean
is_unattended (CsEngine *self, CsGroup *group)
{
  return cs_ownership_is_free (self, group) || !cs_presence_is_member (self, cs_group_get_owner (group));
}

static void
note_group (CsEngine *self, CsGroup *group, const char *property)
{
  static const char *const matter_for_failback[] = { "Owner",        "MovingTo",       "PreferredOwners",
                                                     "AutoFailback", "FailbackWindow", "FailoverPeriodMs",
                                                     "Failovers",    "Hold",           NULL };

  cs_phase_keeper_note_change (self, group, property);
  cs_rivals_note_change (self, group, property);
  if (group == NULL)
    return;
  if (g_str_equal (property, "Owner"))
    cs_ownership_note_owner (group);
  if (g_str_equal (property, "Migration")) /* queued guests, providers and rivals may be waiting for it */
    {
      cs_due_mark_all (self);
      cs_engine_mark_all (self);
    }
  if (g_str_equal (property, "ColdHeld"))
    cs_ownership_arm_cold (self, group);
  if (is_unattended (self, group) || group->clone != NULL)
    self->due->coordinator = TRUE;
  self->due->drain |= group->clone != NULL;
  /* An instance waits for its primary role, and for those on other nodes. */
  if (cs_parts[group->part].needs_instance)
    cs_engine_mark_group (self, cs_clone_get_instance (group->clone, cs_model_get_local_node_id (self->model)));
  self->due->promise |= g_str_equal (property, "Owner") || g_str_equal (property, "TerminateTimeoutMs");
  if (cs_ownership_is_mine (self, group))
    {
      self->due->drain = TRUE;
      self->due->failback |= g_strv_contains (matter_for_failback, property);
    }
  cs_gossip_note_group (self, group);
  cs_engine_mark_group (self, group);
}

/* @told holds the ids of the resources whose monitors have already been updated. */
static void
note_applied_change (CsEngine *self, const CsAppliedChange *change, GHashTable *told)
{
  g_auto (GStrv) parts = g_strsplit (change->key, "/", 4);
  CsResource *resource;

  if (change->after != NULL && g_str_has_suffix (change->key, "/Asked"))
    note_asked (self, change, parts);
  if (g_str_has_prefix (change->key, "/durations/")
      && (resource = cs_model_get_resource (self->model, parts[2])) != NULL)
    cs_monitoring_load_durations (self, resource);
  if (g_str_has_prefix (change->key, CS_CHECKS_PASSED_FOLDER)
      && (resource = cs_model_get_resource (self->model, parts[2])) != NULL)
    {
      cs_engine_mark_group (self, resource->group);
      cs_monitoring_changed (self, resource);
    }
  if (g_str_has_prefix (change->key, CS_LOCAL_DATA_FOLDER))
    cs_due_mark_all (self);
  if (g_str_has_prefix (change->key, CS_LAST_RAN_FOLDER) && cs_model_get_group (self->model, parts[2]) != NULL)
    cs_model_touch (self->model, CS_OBJECT_GROUP, parts[2]);
  cs_attribute_watch_applied (self, change);
  if (g_str_equal (change->key, "/cluster/OnStopFailure") || g_str_equal (change->key, "/cluster/ParallelMigrations")
      || g_str_equal (change->key, "/cluster/EncryptReplication"))
    cs_engine_mark_all (self);
  if (g_strv_length (parts) < 4)
    return;
  /* These can make a node possible for a group that waits to fail back or to leave. */
  if (g_str_equal (parts[3], "AntiAffinity") || g_str_equal (parts[3], "PossibleOwners")
      || g_str_equal (parts[3], "AcceptedDifferences") || g_str_equal (parts[3], "Packages")
      || (g_str_equal (parts[3], "Group") && change->before != NULL))
    cs_due_mark_all (self);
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
      if (resource->group != NULL && is_unattended (self, resource->group))
        self->due->coordinator = TRUE;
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

/* Keeps the last decision about a group, or about another node's resource, for Explain. */
static void
note_decision (CsEngine *self, GVariant *event)
{
  const char *object = NULL, *rule = NULL;
  g_autofree char *id = NULL;
  CsObjectKind kind;
  CsGroup *group;
  CsResource *resource;

  if (!g_variant_lookup (event, "rule", "&s", &rule) || !g_variant_lookup (event, "object", "&o", &object)
      || !cs_path_parse (object, &kind, &id))
    return;
  group = kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, id) : NULL;
  resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;
  if (group != NULL)
    cs_run_set_group_decision (group, event);
  if (resource != NULL && resource->group != NULL && !cs_ownership_is_mine (self, resource->group))
    cs_run_set_decision (resource, event);
}

static gboolean
is_coupled (CsModel *model, CsGroup *group)
{
  return cs_group_is_clone (group) || cs_group_links_has_any (model, group) || cs_anti_affinity_is_tagged (group)
         || cs_ledger_get_claim (cs_ledger_get (model), group) != NULL;
}

/* A group has a new owner, or is about to. That concerns only the groups that others can constrain. */
static void
note_new_owner (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP), coupled = g_ptr_array_new ();

  for (guint i = 0; i < groups->len; i++)
    if (is_coupled (self->model, groups->pdata[i]))
      g_ptr_array_add (coupled, groups->pdata[i]);
  g_ptr_array_sort (coupled, cs_engine_compare_priorities);
  for (guint i = 0; i < coupled->len; i++)
    cs_engine_mark_group (self, coupled->pdata[i]);
  cs_due_mark_all (self);
}

/* A committed entry has changed the configuration. The model is already up to date. */
void
cs_engine_applied (CsEngine *self, CsApplied *applied, const CsClock *now)
{
  g_autoptr (GHashTable) told = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) with_parts = cs_engine_parts_expand (self, applied);
  CsApplied expanded = *applied;
  gboolean any_node = FALSE, any_given = FALSE;

  self->now = *now;
  if (!self->is_started)
    return;
  cs_doubts_applied (self, applied);
  cs_safety_applied (self->model, applied);
  if (with_parts != NULL)
    expanded.changes = with_parts;
  applied = &expanded;
  for (guint i = 0; i < applied->events->len; i++)
    {
      note_decision (self, applied->events->pdata[i]);
      cs_last_online_note_event (self, applied->events->pdata[i]);
      cs_step_check_note_event (self, applied->events->pdata[i]);
      cs_jobs_note_event (self, applied->events->pdata[i]);
    }
  for (guint i = 0; i < applied->changes->len; i++)
    {
      CsAppliedChange *change = applied->changes->pdata[i];

      /* A node's key Given only guards the transactions that give it a group. */
      if (g_str_has_prefix (change->key, "/nodes/") && g_str_has_suffix (change->key, "/Given"))
        {
          any_given = TRUE;
          continue;
        }
      cs_lease_promise_note_key (self, change->key);
      any_node |= g_str_has_prefix (change->key, "/nodes/");
      note_applied_change (self, change, told);
      cs_fencing_applied (self, change->key);
      cs_problem_watch_note_key (self, change->key);
      cs_engine_parts_note_scores (self, change->key);
    }
  cs_maintenance_applied (self, applied);
  cs_probes_applied (self, applied);
  cs_review_schedule_applied (self, applied);
  cs_definition_sync_applied (self, applied);
  if (any_node)
    {
      cs_regroup_nodes_changed (self);
      cs_engine_mark_all (self);
    }
  else if (any_given)
    note_new_owner (self);
}

/* A snapshot has replaced the tree of a started engine. Reloads the model, and does what the skipped entries would have
 * caused. @revision is the last entry in the snapshot. */
void
cs_engine_reload (CsEngine *self, guint64 revision, const CsClock *now)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);
  g_autoptr (GPtrArray) ids = g_ptr_array_new_with_free_func (g_free), groups = NULL;

  for (guint i = 0; i < resources->len; i++)
    g_ptr_array_add (ids, g_strdup (((CsResource *) resources->pdata[i])->id));
  cs_fencing_disbelieve (self, "");
  cs_model_load (self->model, revision);
  cs_engine_start (self, now);
  if (revision == 0) /* no data has arrived yet */
    return;
  groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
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
  cs_regroup_nodes_changed (self);
}

/* See cs_check_tree(). */
gboolean
cs_engine_check_tree (CsEngine *self, CsTree *after, char **key, GError **error)
{
  return cs_check_tree (self, after, key, error);
}
