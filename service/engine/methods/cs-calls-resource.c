/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-asked.h"
#include "cs-calls-member.h"
#include "cs-calls-probe.h"
#include "cs-calls-resource.h"
#include "cs-calls-submit.h"
#include "cs-calls.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-decide.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-local-state.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-reviews.h"
#include "cs-run.h"
#include "cs-validate-reviews.h"

static CsResource *
resource_of (CsEngine  *self,
             CsRequest *request)
{
  return cs_model_get_resource (self->model, request->object_id);
}

/* What must be set before any of them can come online is set, and the node takes them; else the request is refused. */
gboolean
cs_calls_check_online (CsEngine  *self,
                       CsRequest *request,
                       GPtrArray *resources)
{
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      CsNode *node = resource->group != NULL ? cs_model_get_node (self->model, cs_group_get_owner (resource->group)) : NULL;

      if (resource->state == CS_RESOURCE_ONLINE)
        continue;
      if (node != NULL && !cs_node_is_admitted (node))
        {
          cs_request_return_new_error (request, CLUSTER_ERROR_NODE_DOWN,
                                       _("Node “%s”, which owns “%s”, is %s, so the resource cannot start. "
                                         "To see what to do, run: cluster explain node/%s"),
                                       cs_node_get_name (node), cs_resource_get_name (resource), cs_node_describe_state (node),
                                                                         CS_WORD (cs_node_get_name (node)));
          return FALSE;
        }
      if (node != NULL && !g_str_equal (cs_node_get_state (node), "up"))
        {
          cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Node “%s”, which owns “%s”, is %s. First "
                                                                               "run: cluster node %s %s"),
                                                                             cs_node_get_name (node), cs_resource_get_name (resource), cs_node_get_state (node), cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED) ? "start" : "resume", CS_WORD (cs_node_get_name (node)));
          return FALSE;
        }
      for (ClusterPropertySpec *spec = resource->type != NULL ? resource->type->specs : NULL; spec != NULL && spec->name != NULL; spec++)
        if ((spec->flags & CLUSTER_PROPERTY_REQUIRED) && !g_hash_table_contains (resource->private_properties, spec->name))
          {
            cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” cannot start without the property "
                                                                                    "%s (%s). Set it with: cluster resource "
                                                                                    "set %s --private %s=VALUE"), cs_resource_get_name (resource),
                                         spec->name, spec->description,
                                                                                  CS_WORD (cs_resource_get_name (resource)), spec->name);
            return FALSE;
          }
    }
  return TRUE;
}

static gboolean
group_wants (CsResource *resource)
{
  return resource->group != NULL && cs_properties_get_boolean (&resource->group->properties, CS_GROUP_PERSISTENT_STATE);
}

static void
wish (CsTransaction *change,
      CsResource    *resource,
      gboolean       online)
{
  if (group_wants (resource) == online)
    cs_engine_unset (change, CS_OBJECT_RESOURCE, resource->id, "PersistentState");
  else
    cs_engine_set (change, CS_OBJECT_RESOURCE, resource->id, "PersistentState", g_variant_new_string (online ? "online" : "offline"));
  if (online)
    cs_engine_unset (change, CS_OBJECT_RESOURCE, resource->id, "OfflineUntil");
}

static void
ask (CsEngine      *self,
     CsTransaction *change,
     CsRequest     *request,
     const char    *what)
{
  cs_asked_add (self, change, CS_OBJECT_RESOURCE, request->object_id, what);
}

void
cs_method_resource_online (CsEngine  *self,
                           CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autoptr(GPtrArray) all = g_ptr_array_new ();
  g_autoptr(CsTransaction) change = NULL;

  cs_dependencies_collect (self, resource, CS_COLLECT_PROVIDERS, all);
  if (!cs_calls_check_online (self, request, all))
    return;
  change = cs_engine_new_change (self, request);
  for (guint i = 0; i < all->len; i++)
    if (all->pdata[i] == resource || !cs_decide_wants (self, all->pdata[i]))
      wish (change, all->pdata[i], TRUE);
  if (resource->group != NULL)
    cs_ownership_drop (self, change, CS_OBJECT_GROUP, resource->group->id, "ColdHeld");
  cs_calls_note_operator (self, change, request, "online-requested", _("Requested to come online"));
  ask (self, change, request, CS_ASKED_AFRESH);
  cs_calls_submit (self, request, g_steal_pointer (&change), "online", NULL, NULL);
}

static gboolean
survives (CsEngine   *self,
          CsResource *provider,
          gpointer    gone)
{
  return !g_ptr_array_find (gone, provider, NULL) && cs_decide_wants (self, provider);
}

static void
collect_gone (CsEngine   *self,
              CsResource *resource,
              GPtrArray  *gone)
{
  g_ptr_array_add (gone, resource);
  for (guint i = 0; i < gone->len; i++)
    {
      CsResource *one = gone->pdata[i];

      for (guint j = 0; j < one->dependents->len; j++)
        {
          CsResource *dependent = one->dependents->pdata[j];

          if (!g_ptr_array_find (gone, dependent, NULL) && dependent->expression != NULL && !cs_dependencies_hold (self, dependent, survives, gone))
            g_ptr_array_add (gone, dependent);
        }
    }
}

void
cs_method_resource_offline (CsEngine  *self,
                            CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GPtrArray) gone = g_ptr_array_new ();
  guint64 until = 0;

  g_variant_lookup (request->options, "until", "t", &until);
  collect_gone (self, resource_of (self, request), gone);
  for (guint i = 0; i < gone->len; i++)
    {
      CsResource *one = gone->pdata[i];

      if (i > 0 && !cs_decide_wants (self, one))
        continue; /* a dependent that is to be offline anyhow */
      wish (change, one, FALSE);
      if (until != 0)
        cs_engine_set (change, CS_OBJECT_RESOURCE, one->id, "OfflineUntil", g_variant_new_uint64 (until));
      else
        cs_engine_unset (change, CS_OBJECT_RESOURCE, one->id, "OfflineUntil");
    }
  cs_calls_note_operator (self, change, request, "offline-requested", _("Requested to go offline"));
  ask (self, change, request, CS_ASKED_AFRESH);
  cs_calls_submit (self, request, g_steal_pointer (&change), "offline", NULL, NULL);
}

/* Refuses @request if it would stop a resource that, by its last review, cannot start again on its node. A start
 * restores a resource's checkpoints, which may remove the obstacle. */
static gboolean
check_restart (CsEngine  *self,
               CsRequest *request)
{
  g_autoptr(GPtrArray) all = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE), stopped = g_ptr_array_new ();

  collect_gone (self, resource_of (self, request), stopped);
  for (guint i = 0; i < all->len; i++)
    {
      CsResource *part = all->pdata[i];
      CsNode *node = part->state == CS_RESOURCE_ONLINE && part->group != NULL ? cs_model_get_node (self->model, cs_group_get_owner (part->group)) : NULL;
      const char *obstacle = node != NULL ? cs_review_find (cs_reviews_get (self, part, node), CLUSTER_REVIEW_OBSTACLE) : NULL;

      if (obstacle == NULL || g_variant_n_children (cs_properties_get (&part->properties, CS_RESOURCE_CHECKPOINTS)) > 0
          || !(g_ptr_array_find (stopped, part, NULL) || g_ptr_array_find (stopped, cs_resource_get_definition (part), NULL)))
        continue;
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE,
                                   _("Nothing was restarted, because “%s” could not start again on node “%s”: %s"),
                                   cs_resource_get_name (part), cs_node_get_name (node), obstacle);
      return FALSE;
    }
  return TRUE;
}

void
cs_method_resource_restart (CsEngine  *self,
                            CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autoptr(CsTransaction) change = NULL;
  g_autoptr(GPtrArray) afresh = g_ptr_array_new ();
  g_autoptr(CsWhy) why_not = NULL;

  if (!cs_decide_wants (self, resource))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("“%s” is %s and its desired state is "
                                                                           "offline. To start it, run: cluster resource "
                                                                           "online %s"),
                                   cs_resource_get_name (resource), cs_resource_state_to_string (resource->state),
                                                                         CS_WORD (cs_resource_get_name (resource)));
      return;
    }
  if (cs_decide_is_forbidden (self, resource) && !cs_decide_may_start (self, resource, &why_not))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("“%s” was not restarted, because it could "
                                                                           "not start again: %s"), cs_resource_get_name (resource), why_not->text);
      return;
    }
  if (cs_validations_await (self, request, resource->path, cs_calls_dispatch) || !check_restart (self, request))
    return;
  change = cs_engine_new_change (self, request);
  g_ptr_array_add (afresh, resource);
  cs_calls_note_operator (self, change, request, "restart-requested", _("Restart requested"));
  ask (self, change, request, CS_ASKED_RESTART);
  cs_calls_submit (self, request, g_steal_pointer (&change), "restart", afresh, NULL);
}

void
cs_method_resource_fail (CsEngine  *self,
                         CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autoptr(CsTransaction) change = NULL;
  g_autoptr(GPtrArray) afresh = g_ptr_array_new ();

  if (resource->state != CS_RESOURCE_ONLINE)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("“%s” is %s. A failure can be simulated only "
                                                                           "for an online resource"), cs_resource_get_name (resource),
                                   cs_resource_state_to_string (resource->state));
      return;
    }
  change = cs_engine_new_change (self, request);
  g_ptr_array_add (afresh, resource);
  cs_calls_note_operator (self, change, request, "failure-requested", _("Simulated failure requested"));
  ask (self, change, request, CS_ASKED_FAIL);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, afresh, NULL);
}

void
cs_method_resource_reset_failures (CsEngine  *self,
                                   CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);

  cs_calls_note_operator (self, change, request, "failures-reset", _("Failure count reset"));
  ask (self, change, request, CS_ASKED_RESET);
  cs_failed_starts_clear (self, change, resource_of (self, request), NULL);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_resource_confirm_offline (CsEngine  *self,
                                    CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autoptr(CsTransaction) change = NULL;
  const char *node = NULL;

  if (!g_variant_lookup (request->options, "node", "&o", &node) && !cs_remains_are_told (resource) && !cs_engine_resource_run (resource)->remains)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("“%s” is %s. Only a resource that failed to "
                                                                           "stop can be confirmed as offline"),
                                   cs_resource_get_name (resource), cs_resource_state_to_string (resource->state));
      return;
    }
  if (!cs_calls_is_confirmed (self, request, _("Make sure that the resource has stopped. If it is still running, this "
                                               "causes split brain and data corruption")))
    return;
  if (node != NULL)
    {
      cs_calls_waive_probe (self, request, node);
      return;
    }
  change = cs_engine_new_change (self, request);
  cs_calls_note_operator (self, change, request, "offline-confirmed", _("An operator confirmed that the resource is "
                                                                        "offline"));
  ask (self, change, request, CS_ASKED_GONE);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}
