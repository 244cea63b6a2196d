/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-explain-checks.h"
#include "cs-explain.h"
#include "cs-explanation.h"
#include "cs-failure.h"
#include "cs-lease-expiry.h"
#include "cs-local-state.h"
#include "cs-maintenance-state.h"
#include "cs-monitoring.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-probe-explain.h"
#include "cs-probe-state.h"
#include "cs-reason.h"
#include "cs-recovery-state.h"
#include "cs-report-links.h"
#include "cs-run.h"

/* Why an object is in its state: the cause first, then what happens next, then the details. */

#define TOLD_MAX 10 /* resources of a group, groups of the cluster: more is not read */

static const char *
get_owner_name (CsEngine   *self,
                CsResource *resource)
{
  CsNode *owner = resource->group != NULL ? cs_model_get_node (self->model, cs_group_get_owner (resource->group)) : NULL;

  return owner != NULL ? cs_node_get_name (owner) : "";
}

/* Returns: (transfer full) (nullable): why nothing of @group starts */
static CsWhy *
why_stopped (CsEngine *self,
             CsGroup  *group)
{
  CsWhy *reason = cs_reason_not_started (self, group);

  if (reason == NULL)
    reason = cs_why_copy (group->why);
  if (reason == NULL && cs_group_is_desired (group) && group->state != CS_GROUP_ONLINE && cs_ownership_is_mine (self, group))
    cs_lease_may_start (self, &reason);
  return reason;
}

static void
lead_not_running (CsExplanation *explanation,
                  CsResource    *resource,
                  const CsWhy   *reason)
{
  g_autofree char *cause = cs_explain_take_cause (explanation, reason);

  cs_explain_lead (explanation, resource->is_role ? _("“%s” is not promoted: %s.") : _("“%s” is not running: %s."), cs_resource_get_name (resource), cause);
}

static void
explain_unwanted (CsEngine      *self,
                  CsResource    *resource,
                  CsExplanation *explanation)
{
  const char *own = cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE);
  const char *name = cs_resource_get_name (resource);
  CsGroup *group = resource->group;
  g_autoptr(CsWhy) not_started = group != NULL ? why_stopped (self, group) : NULL;

  if (group == NULL)
    cs_explain_lead (explanation, _("“%s” belongs to no group."), name);
  else if (g_str_equal (own, "offline"))
    {
      cs_explain_lead (explanation, _("“%s” was taken offline."), name);
      cs_explain_advise_command (explanation, _("To start it, run: cluster resource online %s"), CS_WORD (name));
    }
  else if (g_str_equal (own, "group") && !cs_group_is_desired (group))
    cs_explain_lead (explanation, _("“%s” is offline because the desired state of group “%s” is offline."), name, cs_group_get_name (group));
  else if (not_started != NULL)
    lead_not_running (explanation, resource, not_started);
  else if (cs_ownership_is_moving (group))
    cs_explain_lead (explanation, _("“%s” is offline while group “%s” moves to another node."), name, cs_group_get_name (group));
  else
    cs_explain_lead (explanation, _("“%s” is offline."), name);
}

static void
explain_down (CsEngine      *self,
              CsResource    *resource,
              CsExplanation *explanation)
{
  gint64 retry_us = cs_retry_get_time (resource);
  g_autoptr(CsWhy) why_not = NULL;

  if (!cs_decide_wants (self, resource))
    explain_unwanted (self, resource, explanation);
  else if (!cs_ownership_is_mine (self, resource->group) && resource->reason != NULL) /* only the owner knows of leases and delays */
    lead_not_running (explanation, resource, resource->why);
  else if (cs_decide_may_start (self, resource, &why_not))
    cs_explain_lead (explanation, _("“%s” is about to start."), cs_resource_get_name (resource));
  else
    lead_not_running (explanation, resource, why_not);
  if (retry_us != 0)
    cs_explain_lead (explanation, _("The next retry is in %s."), CS_DURATION ((retry_us - self->now.steady_us) / G_USEC_PER_SEC * 1000));
  if (retry_us != 0)
    cs_explain_advise_command (explanation, _("To retry now, run: cluster resource online %s"), CS_WORD (cs_resource_get_name (resource)));
}

static void
explain_pending (CsEngine      *self,
                 CsResource    *resource,
                 CsExplanation *explanation)
{
  gboolean is_starting = resource->state == CS_RESOURCE_ONLINE_PENDING;
  guint expected_ms = cs_monitoring_expected_ms (resource, is_starting);
  const char *name = cs_resource_get_name (resource);

  if (resource->is_role)
    {
      cs_explain_lead (explanation, is_starting ? _("“%s” is being promoted on node “%s”.") : _("“%s” is being demoted on node “%s”."), name,
                       get_owner_name (self, resource));
      return;
    }
  cs_explain_lead (explanation, is_starting ? _("“%s” is starting on node “%s”.") : _("“%s” is stopping on node “%s”."), name,
                   get_owner_name (self, resource));
  if (expected_ms > 0)
    cs_explain_say (explanation, is_starting ? _("“%s” usually starts within %s.") : _("“%s” usually stops within %s."), name,
                    CS_DURATION (expected_ms));
}

static void
explain_state (CsEngine      *self,
               CsResource    *resource,
               CsExplanation *explanation)
{
  const char *name = cs_resource_get_name (resource);
  g_autofree char *cause = NULL;

  if (cs_remains_are_told (resource) && resource->why != NULL)
    {
      cause = cs_explain_take_cause (explanation, resource->why);
      cs_explain_lead (explanation, _("“%s” is blocked: %s."), name, cause);
      cs_explain_lead (explanation, _("The cluster keeps trying to stop “%s”, and no other node may start it until then."), name);
      cs_explain_advise (explanation, _("Fix the cause on node “%s”, or reboot that node."), get_owner_name (self, resource));
    }
  else if (resource->state == CS_RESOURCE_UNKNOWN)
    {
      cause = resource->why != NULL ? cs_explain_take_cause (explanation, resource->why) : g_strdup (_("waiting for the owner to report its state"));
      cs_explain_lead (explanation, _("The state of “%s” is unknown: %s."), name, cause);
    }
  else if (resource->state == CS_RESOURCE_ONLINE && cs_decide_wants (self, resource))
    cs_explain_state (explanation, _("“%s” is online on node “%s”."), name, get_owner_name (self, resource));
  else if (resource->state == CS_RESOURCE_ONLINE && cs_group_is_maintained (resource->group))
    cs_explain_lead (explanation, _("“%s” will stop when maintenance mode ends."), name);
  else if (resource->state == CS_RESOURCE_ONLINE)
    cs_explain_lead (explanation, _("“%s” will stop after its dependents have stopped."), name);
  else if (resource->state == CS_RESOURCE_ONLINE_PENDING || resource->state == CS_RESOURCE_OFFLINE_PENDING)
    explain_pending (self, resource, explanation);
  else
    explain_down (self, resource, explanation);
}

static void
explain_resource (CsEngine      *self,
                  CsResource    *resource,
                  CsExplanation *explanation)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  const char *name = cs_resource_get_name (resource);
  guint count = cs_failure_count (resource, self->now.wall_us);
  gboolean is_pending = resource->state == CS_RESOURCE_ONLINE_PENDING || resource->state == CS_RESOURCE_OFFLINE_PENDING;
  g_autofree char *detail = cs_explain_dup_detail (resource);

  /* A status message may end in a command, which must be ready to paste. So no period follows it. */
  if (*detail != '\0' && resource->state == CS_RESOURCE_FAILED)
    cs_explain_lead (explanation, _("“%s” failed on node “%s”: %s"), name, get_owner_name (self, resource), detail);
  else if (*detail != '\0' && !is_pending)
    cs_explain_say (explanation, _("Last status message of “%s”: %s"), name, detail);
  explain_state (self, resource, explanation);
  if (*detail != '\0' && is_pending)
    cs_explain_lead (explanation, _("Last status message of “%s”: %s"), name, detail);
  cs_explain_check (self, resource, explanation);
  cs_probes_explain (self, resource, explanation);
  if (resource->state == CS_RESOURCE_FAILED && count > 0)
    cs_explain_advise_command (explanation, _("To read its log, run: cluster resource log %s"), CS_WORD (name));
  if (count > 0)
    cs_explain_say (explanation,
                    g_dngettext (GETTEXT_PACKAGE, "“%s” has failed %u time in the last %s.", "“%s” has failed %u times in the last %s.", count),
                    name, count, CS_DURATION (cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_PERIOD)));
  if (cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE))
    {
      if (resource->state != CS_RESOURCE_FAILED) /* else its reason says so */
        cs_explain_lead (explanation, _("“%s” is in maintenance, so its failures are ignored."), name);
      if (resource->state != CS_RESOURCE_FAILED || explanation->advice->len == 0)
        cs_explain_advise_command (explanation, _("To end maintenance, run: cluster resource maintenance %s off"), CS_WORD (name));
    }
  if (run->decision != NULL)
    g_ptr_array_add (explanation->steps, run->decision);
}

typedef enum
{
  TROUBLE_FAILED,
  TROUBLE_PENDING,
  TROUBLE_WAITING,
  TROUBLE_NONE,
} Trouble;

/* The lower the value, the more likely it is that @resource causes the state of its group. */
static Trouble
rate (CsEngine   *self,
      CsResource *resource)
{
  if (resource->state == CS_RESOURCE_FAILED || cs_remains_are_told (resource))
    return TROUBLE_FAILED;
  if (resource->state == CS_RESOURCE_ONLINE_PENDING || resource->state == CS_RESOURCE_OFFLINE_PENDING)
    return TROUBLE_PENDING;
  return (resource->state == CS_RESOURCE_ONLINE) == cs_decide_wants (self, resource) ? TROUBLE_NONE : TROUBLE_WAITING;
}

/* Only the worst resource gets into the summary. Returns: whether any resource needs an explanation */
static gboolean
explain_resources (CsEngine      *self,
                   CsGroup       *group,
                   CsExplanation *explanation)
{
  g_autoptr(GHashTable) reasons = g_hash_table_new (g_str_hash, g_str_equal);
  guint told = 0;

  for (Trouble trouble = TROUBLE_FAILED; trouble < TROUBLE_NONE; trouble++)
    for (guint i = 0; i < group->resources->len && told < TOLD_MAX; i++)
      {
        CsResource *resource = group->resources->pdata[i];

        if (rate (self, resource) != trouble
            || (trouble == TROUBLE_WAITING && resource->reason != NULL && !g_hash_table_add (reasons, resource->why->text)))
          continue;
        explain_resource (self, resource, explanation);
        explanation->room = 0;
        told++;
      }
  return told > 0;
}

static void
lead_group_state (CsEngine      *self,
                  CsGroup       *group,
                  CsExplanation *explanation)
{
  const char *name = cs_group_get_name (group), *state = cs_group_state_to_string (group->state);
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  g_autoptr(CsWhy) reason = group->why != NULL || !cs_group_is_desired (group) ? cs_why_copy (group->why) : why_stopped (self, group);
  g_autofree char *cause = reason != NULL ? cs_explain_take_cause (explanation, reason) : NULL;

  if (cause != NULL && group->state == CS_GROUP_BLOCKED)
    cs_explain_lead (explanation, _("Group “%s” is blocked: %s."), name, cause);
  else if (cause != NULL && group->state == CS_GROUP_UNKNOWN)
    cs_explain_lead (explanation, _("The state of group “%s” is unknown: %s."), name, cause);
  else if (cause != NULL)
    cs_explain_lead (explanation, _("Group “%s” is not online: %s."), name, cause);
  else if (group->resources->len == 0)
    cs_explain_lead (explanation, _("Group “%s” has no resources."), name);
  else if (group->state == CS_GROUP_ONLINE && owner != NULL)
    cs_explain_state (explanation, _("Group “%s” is online on node “%s”."), name, cs_node_get_name (owner));
  else if (group->state == CS_GROUP_OFFLINE && !cs_group_is_desired (group))
    cs_explain_lead (explanation, _("Group “%s” is offline, which is its desired state."), name);
  else
    cs_explain_lead (explanation, _("The state of group “%s” is %s."), name, state);
}

static gboolean
explain_trouble (CsEngine      *self,
                 CsGroup       *group,
                 CsExplanation *explanation)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  gboolean is_reported = owner != NULL && owner->is_up && group->state != CS_GROUP_UNKNOWN;

  cs_explain_move (self, group, explanation);
  return cs_explain_unclean_owner (self, group, explanation) || (is_reported && explain_resources (self, group, explanation));
}

static void
explain_clone (CsEngine      *self,
               CsGroup       *clone,
               CsExplanation *explanation)
{
  gboolean is_told = FALSE;

  for (guint i = 0; i < clone->primaries->len; i++)
    is_told |= cs_explain_unclean_owner (self, clone->primaries->pdata[i], explanation);
  for (guint i = 0; i < clone->instances->len; i++)
    is_told |= explain_trouble (self, clone->instances->pdata[i], explanation);
  for (guint i = 0; i < clone->primaries->len; i++)
    is_told |= explain_trouble (self, clone->primaries->pdata[i], explanation);
  if (!cs_explain_clone_state (self, clone, explanation) && !is_told)
    lead_group_state (self, clone, explanation);
}

/* The parts in trouble come first. */
static void
explain_cloned (CsEngine      *self,
                CsResource    *resource,
                CsExplanation *explanation)
{
  for (Trouble trouble = TROUBLE_FAILED; trouble <= TROUBLE_NONE; trouble++)
    for (guint i = 0; i < resource->parts->len; i++)
      {
        CsResource *part = resource->parts->pdata[i];

        if (*cs_group_get_owner (part->group) != '\0' && rate (self, part) == trouble && !(part->is_role && trouble == TROUBLE_NONE))
          explain_resource (self, part, explanation);
      }
  if (explanation->summary->len == 0 && !cs_probe_is_desired (resource))
    explain_unwanted (self, resource, explanation);
  else if (explanation->summary->len == 0 || cs_resource_is_promotable (resource))
    explain_clone (self, resource->group, explanation);
}

static void
explain_group (CsEngine      *self,
               CsGroup       *group,
               CsExplanation *explanation)
{
  if (cs_group_is_clone (group))
    explain_clone (self, group, explanation);
  else if (!explain_trouble (self, group, explanation))
    lead_group_state (self, group, explanation);
  cs_explain_checks (self, group, explanation);
  cs_probes_explain_wait (self, group, explanation);
  if (cs_group_is_maintained (group))
    {
      g_autofree char *command = cs_maintenance_get_end_command (group);

      cs_explain_lead (explanation, _("Group “%s” is in maintenance mode, so its resources are not started, stopped or moved."), cs_group_get_name (group));
      if (explanation->advice->len == 0)
        cs_explain_advise_command (explanation, _("To end maintenance mode, run: %s"), command);
    }
  else if (cs_group_is_held (group))
    {
      cs_explain_lead (explanation, _("Group “%s” is on hold, so it is not restarted or moved automatically."), cs_group_get_name (group));
      if (explanation->advice->len == 0)
        cs_explain_advise_command (explanation, _("To release the hold, run: cluster group release %s"), CS_WORD (cs_group_get_name (group)));
    }
  cs_explain_links (self, group, explanation);
  if (group->state != CS_GROUP_ONLINE || cs_group_is_held (group))
    explanation->room = 0;
  if (cs_group_is_clone (group))
    cs_explain_clone_places (self, group, explanation);
  else
    cs_explain_place (self, group, explanation);
}

static void
explain_cluster (CsEngine      *self,
                 CsExplanation *explanation)
{
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  g_autoptr(GPtrArray) troubled = g_ptr_array_new ();
  guint n_led;

  for (guint i = 0; i < groups->len; i++)
    if (((CsGroup *) groups->pdata[i])->state != (cs_group_is_desired (groups->pdata[i]) ? CS_GROUP_ONLINE : CS_GROUP_OFFLINE))
      g_ptr_array_add (troubled, groups->pdata[i]);
  if (troubled->len == 0)
    cs_explain_lead (explanation, "%s", groups->len > 0 ? _("All groups are in their desired state.") : _("The cluster has no groups."));
  /* Several groups get one sentence each, and the last sentence counts those that do not fit. */
  n_led = troubled->len <= CS_EXPLAIN_SUMMARY_MAX ? troubled->len : CS_EXPLAIN_SUMMARY_MAX - 1;
  for (guint i = 0; i < MIN (troubled->len, TOLD_MAX); i++)
    {
      if (troubled->len > 1)
        explanation->room = i < n_led ? 1 : 0;
      explain_group (self, troubled->pdata[i], explanation);
    }
  explanation->room = 1;
  if (troubled->len > n_led)
    cs_explain_lead (explanation,
                     g_dngettext (GETTEXT_PACKAGE, "%u more group is not in its desired state.", "%u more groups are not in their desired state.",
                                  troubled->len - n_led),
                     troubled->len - n_led);
}

/* a{sv} as the Explain methods answer. */
GVariant *
cs_explain_object (CsEngine      *self,
                   CsObjectKind   kind,
                   const char    *id)
{
  CsGroup *group = cs_model_get_group (self->model, id);
  CsResource *resource = cs_model_get_resource (self->model, id);
  CsNode *node = cs_model_get_node (self->model, id);
  CsExplanation explanation;

  cs_decide_begin_pass (self);
  cs_explanation_init (&explanation);
  if (kind == CS_OBJECT_RESOURCE && resource != NULL)
    {
      if (cs_resource_is_cloned (resource))
        explain_cloned (self, resource, &explanation);
      else
        explain_resource (self, resource, &explanation);
      return cs_explanation_end (&explanation, cs_resource_state_to_string (resource->state), resource->state_since_us,
                                 cs_engine_resource_run (resource)->decision);
    }
  if (kind == CS_OBJECT_GROUP && group != NULL)
    {
      explain_group (self, group, &explanation);
      return cs_explanation_end (&explanation, cs_group_state_to_string (group->state), cs_engine_group_run (group)->since_us,
                                 cs_engine_group_run (group)->decision);
    }
  if (kind == CS_OBJECT_NODE && node != NULL)
    {
      cs_explain_node (self, node, &explanation);
      return cs_explanation_end (&explanation, cs_node_get_state (node), 0, NULL);
    }
  explain_cluster (self, &explanation);
  return cs_explanation_end (&explanation, self->is_settled ? "up" : "starting", 0, NULL);
}
