/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-clone-jobs.h"
#include "cs-conditions.h"
#include "cs-decide.h"
#include "cs-definitions.h"
#include "cs-dependencies.h"
#include "cs-drain.h"
#include "cs-engine-state.h"
#include "cs-fencing-intent.h"
#include "cs-jobs.h"
#include "cs-local-data.h"
#include "cs-migration-jobs.h"
#include "cs-migration.h"
#include "cs-move-wait.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement-rules.h"
#include "cs-placement.h"
#include "cs-probe-job.h"
#include "cs-providers.h"
#include "cs-rebalance-job.h"
#include "cs-run.h"
#include "cs-timers.h"

#define MANY 100
/* Microseconds for each of them, ten times what it takes to look at it */
#define PAUSE_US 10
#define MAX_PAUSE_US (500 * G_TIME_SPAN_MILLISECOND)
/* A request to come online makes the owner of a sick resource try again. Every node has seen that after this time. */
#define RETRY_US (2 * G_TIME_SPAN_SECOND)

/* Whether a job has come to its end, from what is known of the resources it is about, wherever they run. */

gboolean
cs_jobs_has_arrived (CsEngine   *self,
                     CsJobRun   *run,
                     CsResource *resource)
{
  CsJobCount *before = run->counts != NULL ? g_hash_table_lookup (run->counts, resource->id) : NULL;

  if (run->waits == CS_WAITS_DOWN)
    return resource->state == CS_RESOURCE_OFFLINE;
  if (resource->group != NULL && (cs_ownership_is_moving (resource->group) || cs_engine_group_run (resource->group)->is_change_asked))
    return FALSE;
  if (!cs_decide_wants (self, resource))
    return resource->state == CS_RESOURCE_OFFLINE;
  if (resource->check.is_settling)
    return FALSE;
  return resource->state == CS_RESOURCE_ONLINE && (before == NULL || cs_engine_resource_run (resource)->times_online > before->times_online || resource->state_since_us != before->since_us);
}

static gboolean
is_hopeless (CsEngine   *self,
             CsResource *resource,
             GHashTable *known);

static gboolean
has_hope (CsEngine   *self,
          CsResource *provider,
          gpointer    known)
{
  return !is_hopeless (self, provider, known);
}

/* The placement rules of a group may ask for attributes that its provider sets while it starts. */
static gboolean
stays_blocked (CsEngine *self, CsResource *resource)
{
  return cs_decide_is_blocked (self, resource)
         && !(cs_placement_rules_exclude_owner (self->model, resource->group) && cs_providers_are_forming (self, resource->group));
}

/* Down, and nothing is under way that could bring it up. @known: what was found out before. */
static gboolean
is_hopeless (CsEngine   *self,
             CsResource *resource,
             GHashTable *known)
{
  gpointer value;
  gboolean hopeless;

  if (resource->state != CS_RESOURCE_FAILED && resource->state != CS_RESOURCE_OFFLINE)
    return FALSE;
  if (g_hash_table_lookup_extended (known, resource, NULL, &value))
    return GPOINTER_TO_INT (value);
  g_hash_table_insert (known, resource, GINT_TO_POINTER (FALSE));
  hopeless = !cs_decide_wants (self, resource) || stays_blocked (self, resource) || !cs_dependencies_hold (self, resource, has_hope, known);
  g_hash_table_insert (known, resource, GINT_TO_POINTER (hopeless));
  return hopeless;
}

/* What is to come online is no longer wanted, or no longer there. */
static gboolean
is_overtaken (CsEngine  *self,
              CsJobRun  *run,
              GPtrArray *scope)
{
  if (run->waits == CS_WAITS_DOWN || run->waits == CS_WAITS_MOVE || (run->kind != CS_OBJECT_RESOURCE && run->kind != CS_OBJECT_GROUP))
    return FALSE;
  for (guint i = 0; i < scope->len; i++)
    if (cs_decide_wants (self, scope->pdata[i]))
      return FALSE;
  return scope->len > 0 || (run->kind == CS_OBJECT_RESOURCE && cs_model_get_resource (self->model, run->target_id) == NULL);
}

static char *
add_log_hint (const char *cause,
              CsResource *resource,
              const char *node)
{
  return cs_phrase_with_hint (cause, CS_FORMAT (_("to read its log, run: cluster resource log %s --node %s"), CS_WORD (cs_resource_get_name (resource)), CS_WORD (node)));
}

/* Returns: (transfer full) (nullable): the other group or the conflict that blocks @resource. Its reason may still be a probe. */
static char *
describe_block (CsEngine   *self,
                CsResource *resource)
{
  g_autofree char *conflict = cs_definitions_dup_conflict (self, resource);
  CsWhy *why = NULL;

  if (resource->state == CS_RESOURCE_OFFLINE && resource->group != NULL)
    cs_conditions_check (self, resource, CS_QUESTION_BLOCKED, CS_TOPICS_OTHER_GROUPS | (conflict != NULL ? CS_TOPIC_NODE : 0), &why);
  return cs_why_free_to_text (why);
}

static void
fail (CsEngine   *self,
      CsJobRun   *run,
      CsResource *stuck)
{
  g_autofree char *of_group = describe_block (self, stuck);
  g_autofree char *message = g_strdup_printf (_("“%s” did not come online: %s"), cs_resource_get_name (stuck),
                                              of_group != NULL ? of_group : stuck->detail != NULL ? stuck->detail : stuck->reason != NULL ? stuck->reason : _("no reason was given"));
  const char *node = stuck->group != NULL ? cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (stuck->group)) : NULL;
  g_autofree char *hinted = stuck->state == CS_RESOURCE_FAILED && node != NULL ? add_log_hint (message, stuck, node) : NULL;

  cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_FAILED, hinted != NULL ? hinted : message);
}

/* Returns: (nullable): what a job still waits for when its resources have arrived. A stopped node may own groups, a
 * clone may lack instances or a primary, and a group cannot fail over before its first inspection. */
static char *
why_wait (CsEngine *self, CsJobRun *run, gboolean *is_hopeless)
{
  CsNode *node = run->kind == CS_OBJECT_NODE ? cs_model_get_node (self->model, run->target_id) : NULL;
  g_autoptr(GPtrArray) scope = cs_jobs_scope (self, run);

  *is_hopeless = FALSE;
  for (guint i = 0; i < scope->len; i++)
    if (cs_local_data_is_expected (self, scope->pdata[i]))
      return g_strdup_printf (_("looking for the data of “%s”"), cs_resource_get_name (scope->pdata[i]));
  if (node != NULL && run->waits == CS_WAITS_DOWN && cs_drain_is_handing_over (self, node))
    return g_strdup (_("handing over its groups"));
  return cs_clone_jobs_why_wait (self, run, is_hopeless);
}

static void
finish_if_complete (CsEngine *self,
                    CsJobRun *run)
{
  gboolean is_hopeless;
  g_autofree char *why = why_wait (self, run, &is_hopeless);
  g_autofree char *restarted = cs_migration_jobs_why_restarted (self, run);

  if (restarted != NULL)
    cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_FAILED, restarted);
  else if (why == NULL)
    cs_jobs_finish (self, run, CS_JOB_DONE, 0, NULL);
  else if (is_hopeless)
    cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_FAILED, why);
  else
    cs_jobs_progress (self, run, 1, why);
}

/* A resource that is kept running although it fails its health check has not reached its goal. Returns whether there is one.
 * Unless @have_all_arrived, only an instance that holds up a rolling restart counts. */
static gboolean
fail_if_sick (CsEngine        *self,
              CsJobRun        *run,
              const GPtrArray *scope,
              gboolean         have_all_arrived)
{
  for (guint i = 0; i < scope->len; i++)
    {
      CsResource *resource = scope->pdata[i];
      const char *node = resource->group != NULL ? cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (resource->group)) : NULL;
      g_autofree char *message = NULL;

      if (node == NULL || resource->state != CS_RESOURCE_ONLINE
          || !(cs_health_is_failing (&resource->check) || (resource->check.acts && resource->check.state == CS_HEALTH_STARTING)))
        continue;
      if (!have_all_arrived && (run->counts == NULL || !cs_clone_jobs_is_restarting (self, resource) || !cs_jobs_has_arrived (self, run, resource)))
        continue;
      if (run->sick_us == 0)
        run->sick_us = self->now.steady_us + RETRY_US;
      if (self->now.steady_us < run->sick_us)
        {
          cs_timers_set (self->timers, CS_TIMER_JOB_LOOK, run->id, run->sick_us);
          return TRUE;
        }
      message = add_log_hint (CS_FORMAT (_("“%s” runs on node “%s”, but fails its health check: %s"), cs_resource_get_name (resource), node,
                                         resource->check.message != NULL ? resource->check.message : _("no reason was given")), resource, node);
      cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_FAILED, message);
      return TRUE;
    }
  return FALSE;
}

static void
watch_resources (CsEngine   *self,
                 CsJobRun   *run,
                 GHashTable *known)
{
  g_autoptr(GPtrArray) scope = cs_jobs_scope (self, run);
  CsResource *stuck = NULL, *waiting = NULL;
  guint arrived = 0;

  /* Every report of a resource would examine all resources of the job. With many of them, pause in proportion to that work. */
  if (scope->len > MANY)
    run->look_us = self->now.steady_us + MIN ((gint64) scope->len * PAUSE_US, MAX_PAUSE_US);
  if (is_overtaken (self, run, scope))
    {
      cs_jobs_finish (self, run, CS_JOB_CANCELLED, CLUSTER_ERROR_FAILED, _("a newer request changed the desired state "
                                                                           "to offline"));
      return;
    }
  for (guint i = 0; i < scope->len; i++)
    {
      CsResource *resource = scope->pdata[i];

      if (cs_jobs_has_arrived (self, run, resource))
        arrived++;
      else if (run->waits == CS_WAITS_DOWN || resource->state == CS_RESOURCE_ONLINE_PENDING || resource->state == CS_RESOURCE_OFFLINE_PENDING)
        waiting = resource;
    }
  for (guint i = 0; i < scope->len && waiting == NULL; i++)
    {
      CsResource *resource = scope->pdata[i];

      if (cs_jobs_has_arrived (self, run, resource))
        continue;
      if (!is_hopeless (self, resource, known))
        waiting = resource;
      else if (stuck == NULL || resource->state == CS_RESOURCE_FAILED)
        stuck = resource;
    }
  for (guint i = 0; i < scope->len && run->counts != NULL; i++)
    if (cs_clone_jobs_halts_restart (self, scope->pdata[i]))
      {
        stuck = scope->pdata[i];
        waiting = NULL;
      }
  if (fail_if_sick (self, run, scope, arrived == scope->len))
    return;
  if (arrived == scope->len)
    finish_if_complete (self, run);
  else if (waiting == NULL)
    fail (self, run, stuck);
  else
    cs_jobs_progress (self, run, (double) arrived / scope->len, cs_resource_get_name (waiting));
}

/* Returns whether the job has ended because a guest stayed on its source. */
static gboolean
fail_migration (CsEngine *self,
                CsJobRun *run)
{
  g_autofree char *why = cs_migration_jobs_why_failed (self, run);

  if (why != NULL)
    cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_FAILED, why);
  return why != NULL;
}

static void
watch_move (CsEngine   *self,
            CsJobRun   *run,
            GHashTable *known)
{
  CsGroup *group = cs_jobs_get_moved (self, run);
  g_autofree char *message = NULL;

  if (group == NULL)
    cs_jobs_finish (self, run, CS_JOB_CANCELLED, CLUSTER_ERROR_FAILED, _("the group was deleted"));
  else if (cs_ownership_is_moving (group) || cs_migration_jobs_are_busy (self, run))
    {
      message = cs_migration_describe (self, group);
      if (message == NULL)
        message = cs_move_wait_describe (self, group);
      cs_jobs_progress (self, run, cs_migration_jobs_get_progress (group),
                        message != NULL ? message : cs_ownership_is_moving (group) ? _("going offline") : _("waiting for tied groups"));
    }
  else if (group->state == CS_GROUP_OFFLINE && cs_definitions_follow_group (self, group))
    cs_jobs_progress (self, run, 0, _("moving the definition"));
  else if (!run->is_recall && fail_migration (self, run))
    return;
  else if (g_str_equal (cs_group_get_owner (group), run->node_id))
    watch_resources (self, run, known);
  else
    {
      CsNode *target = cs_model_get_node (self->model, run->node_id);
      g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);
      g_autofree char *why_not = target != NULL ? cs_placement_why_not (placement, group, target) : g_strdup (_("the node no longer exists"));

      message = g_strdup_printf (_("“%s” did not move to node “%s”: %s"), cs_group_get_name (group), target != NULL ? cs_node_get_name (target) : run->node_id,
                                 run->failure != NULL ? run->failure : cs_clone_jobs_why_not_moved (self, run, why_not));
      cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_FAILED, message);
    }
}

/* Remembers a failure on the target of a move. When the job ends, the group has left that node and shows no trace of it. */
void
cs_jobs_note_event (CsEngine *self,
                    GVariant *event)
{
  const char *kind, *object, *node, *message;
  CsResource *resource;

  cs_migration_jobs_note_event (self, event);
  if (self->jobs->running->len == 0 || !g_variant_lookup (event, "kind", "&s", &kind)
      || (!g_str_equal (kind, "resource-failed") && !g_str_equal (kind, "promote-failed")) || !g_variant_lookup (event, "node", "&s", &node)
      || !g_variant_lookup (event, "object", "&o", &object) || !g_variant_lookup (event, "message", "&s", &message))
    return;
  resource = cs_model_get_resource (self->model, strrchr (object, '/') + 1);
  for (guint i = 0; resource != NULL && resource->group != NULL && i < self->jobs->running->len; i++)
    {
      CsJobRun *run = self->jobs->running->pdata[i];

      if (run->waits != CS_WAITS_MOVE || run->failure != NULL || !g_str_equal (run->target_id, resource->group->id)
          || g_strcmp0 (node, cs_model_get_name (self->model, CS_OBJECT_NODE, run->node_id)) != 0)
        continue;
      run->failure = add_log_hint (g_str_equal (kind, "promote-failed") ? message : CS_FORMAT (_("“%s” failed there: %s"), cs_resource_get_name (resource), message),
                                   resource, node);
    }
}

/* Groups with resources that the node still owns. */
guint
cs_jobs_count_groups (CsEngine *self,
                      CsJobRun *run)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  guint count = 0;

  for (guint i = 0; i < groups->len; i++)
    count += ((CsGroup *) groups->pdata[i])->resources->len > 0 && g_str_equal (cs_group_get_owner (groups->pdata[i]), run->target_id) ? 1 : 0;
  return count;
}

/* Returns how many groups' worth the transfers from the node have copied. */
static double
count_copied (CsEngine *self,
              CsJobRun *run)
{
  g_autoptr(GPtrArray) groups = cs_migration_jobs_list_groups (self, run);
  double sum = 0;

  for (guint i = 0; i < groups->len; i++)
    sum += cs_migration_jobs_get_progress (groups->pdata[i]);
  return sum;
}

static void
watch_drain (CsEngine *self,
             CsJobRun *run)
{
  CsNode *node = cs_model_get_node (self->model, run->target_id);
  const char *drain = node != NULL ? cs_properties_get_string (&node->properties, CS_NODE_DRAIN) : "none";
  guint left = cs_jobs_count_groups (self, run);
  g_autofree char *phase = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                                         "%u group left",
                                                         "%u groups left", left), left);

  if (g_str_equal (drain, "draining"))
    cs_jobs_progress (self, run, run->n_at_first > 0 ? 1 - MIN (left - count_copied (self, run), run->n_at_first) / run->n_at_first : 0, phase);
  else if (g_str_equal (drain, "drained"))
    cs_jobs_finish (self, run, CS_JOB_DONE, 0, NULL);
  else if (g_str_equal (drain, "failed") && fail_migration (self, run))
    return;
  else if (g_str_equal (drain, "failed"))
    cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_NOT_POSSIBLE_OWNER,
                    CS_FORMAT (_("some groups are on hold, are in maintenance mode or cannot run on another node; for details, run: cluster explain node/%s"),
                             CS_WORD (cs_node_get_name (node))));
  else
    cs_jobs_finish (self, run, CS_JOB_CANCELLED, CLUSTER_ERROR_FAILED, _("the node was resumed"));
}

static void
watch_rebalance (CsEngine *self,
                 CsJobRun *run)
{
  double progress;
  guint left = cs_rebalance_job_count_left (self, run, &progress);
  g_autofree char *why = left == 0 ? cs_rebalance_job_why_failed (self, run) : NULL;

  if (left > 0)
    cs_jobs_progress (self, run, progress, CS_FORMAT (g_dngettext (GETTEXT_PACKAGE, "%u group left", "%u groups left", left), left));
  else
    cs_jobs_finish (self, run, why == NULL ? CS_JOB_DONE : CS_JOB_FAILED, CLUSTER_ERROR_FAILED, why);
}

static void
watch_fencing (CsEngine *self,
               CsJobRun *run)
{
  g_autoptr(CsFencingIntent) intent = cs_fencing_find_intent (self, run->target_id);
  CsNode *node = cs_model_get_node (self->model, run->target_id);

  if (intent != NULL)
    {
      run->incarnation = intent->incarnation;
      cs_jobs_progress (self, run, 0, intent->message);
    }
  else if (node != NULL && cs_node_is_admitted (node) && node->incarnation == run->incarnation)
    cs_jobs_finish (self, run, CS_JOB_FAILED, CLUSTER_ERROR_FAILED, _("fencing failed; for details, run: cluster events "
                                                                      "--kind fencing-failed"));
  else
    cs_jobs_finish (self, run, CS_JOB_DONE, 0, NULL);
}

/* @known: what was found out of resources before in this turn. */
void
cs_jobs_watch (CsEngine   *self,
               CsJobRun   *run,
               GHashTable *known)
{
  if (run->waits == CS_WAITS_MOVE)
    watch_move (self, run, known);
  else if (run->waits == CS_WAITS_EMPTY)
    watch_drain (self, run);
  else if (run->waits == CS_WAITS_FENCED)
    watch_fencing (self, run);
  else if (run->waits == CS_WAITS_BALANCE)
    watch_rebalance (self, run);
  else if (run->waits == CS_WAITS_PROBED)
    cs_probe_job_watch (self, run);
  else if (run->kind == CS_OBJECT_NODE && run->waits == CS_WAITS_DOWN && !cs_migration_jobs_are_busy (self, run) && fail_migration (self, run))
    return;
  else
    watch_resources (self, run, known);
}

/* Whether nothing is left to wait for from the beginning. */
gboolean
cs_jobs_is_there (CsEngine *self,
                  CsJobRun *run)
{
  g_autoptr(GPtrArray) scope = cs_jobs_scope (self, run);
  CsNode *node = run->kind == CS_OBJECT_NODE ? cs_model_get_node (self->model, run->target_id) : NULL;
  g_autofree char *why = NULL;
  gboolean is_hopeless;

  if (run->waits == CS_WAITS_PROBED || run->waits == CS_WAITS_BALANCE || (run->waits == CS_WAITS_MOVE && cs_migration_jobs_are_busy (self, run)))
    return FALSE;
  if (run->waits == CS_WAITS_FENCED)
    {
      g_autoptr(CsFencingIntent) intent = cs_fencing_find_intent (self, run->target_id);

      return intent == NULL;
    }
  if (run->waits == CS_WAITS_EMPTY)
    return node == NULL || !cs_node_is_draining (node);
  if (run->waits == CS_WAITS_MOVE && scope->len == 0)
    return !cs_ownership_is_moving (cs_jobs_get_moved (self, run));
  for (guint i = 0; i < scope->len; i++)
    if (!cs_jobs_has_arrived (self, run, scope->pdata[i]) || cs_health_is_failing (&((CsResource *) scope->pdata[i])->check))
      return FALSE;
  why = why_wait (self, run, &is_hopeless);
  return why == NULL;
}
