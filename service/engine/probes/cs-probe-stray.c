/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-abandon.h"
#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-lease.h"
#include "cs-local-state.h"
#include "cs-maintenance-state.h"
#include "cs-newcomer.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-probe-adoption.h"
#include "cs-probe-state.h"
#include "cs-probe-stray.h"
#include "cs-probe-twin.h"
#include "cs-remains.h"
#include "cs-run.h"
#include "cs-sequence.h"
#include "cs-shutdown-state.h"
#include "cs-volumes.h"

/* What a node does with a copy that its own probe found: stop it, leave it running, or hold it for the owner of the
 * group to decide. */

/* A copy of such a resource is expected: every adoption begins with one. */
static gboolean
is_new (CsResource *resource)
{
  return !cs_probe_is_desired (resource) && !cs_probe_was_ever_started (resource);
}

/* Whether the copy is a server that still runs on its own files, before the import or after a failed one. */
static gboolean
is_original (CsResource *resource)
{
  return is_new (resource) && !cs_resource_is_instance (resource) && cs_group_has_volume (resource->group);
}

/* Returns: (nullable): why the cluster must not stop the copy, with the command that changes this */
char *
cs_probe_stray_why_protected (CsEngine *self, CsResource *resource, gboolean is_offline_asked)
{
  const char *name = cs_resource_get_name (resource);

  if (cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE))
    return g_strdup_printf (
      _ ("the resource is in maintenance. To end maintenance, run: cluster resource maintenance %s off"),
      CS_WORD (name));
  if (cs_group_is_maintained (resource->group))
    return cs_why_free_to_text (cs_maintenance_why (resource->group));
  if (cs_group_is_held (resource->group))
    return g_strdup_printf (_ ("its group is on hold. To release the group, run: cluster group release %s"),
                            CS_WORD (cs_group_get_name (resource->group)));
  if (is_original (resource))
    return g_strdup_printf (_ ("the cluster has never started it on its volume. To do that, run: cluster online %s"),
                            CS_WORD (cs_group_get_name (resource->group)));
  if (is_new (resource) && !is_offline_asked)
    return g_strdup_printf (
      _ ("the cluster has never started this resource. To adopt the copy, run: cluster resource online %s. To stop it, "
         "run: cluster resource offline %s"),
      CS_WORD (name), CS_WORD (name));
  if (!cs_probe_was_ever_started (resource) && !is_offline_asked
      && cs_probe_adoption_needs_offline_group (self, resource->group))
    return g_strdup_printf (_ ("the cluster has never started this resource, and its group needs a group that is "
                               "offline. To stop the copy, run: cluster resource offline %s"),
                            CS_WORD (name));
  return NULL;
}

/* Likewise, or because of a dependent's copy on this node. */
static char *
why_kept (CsEngine *self, CsResource *resource)
{
  char *why = cs_probe_stray_why_protected (self, resource, cs_probe_get_entry (self, resource)->is_offline_asked);

  if (why != NULL)
    return why;
  for (guint i = 0; i < resource->dependents->len; i++)
    if (cs_probes_has_copy (self, resource->dependents->pdata[i])
        && cs_probe_get_entry (self, resource->dependents->pdata[i])->own.is_kept)
      return g_strdup_printf (_ ("a copy of “%s”, which depends on it, is left running"),
                              cs_resource_get_name (resource->dependents->pdata[i]));
  return NULL;
}

static gboolean
is_rejected_by (CsEngine *self, CsResource *resource, CsNode *owner)
{
  CsProbePeer *peer = g_hash_table_lookup (self->probes->peers, owner->id);
  const CsProbeAnswer *verdict = peer != NULL ? g_hash_table_lookup (peer->answers, resource->id) : NULL;

  return verdict != NULL && verdict->rejected_revision != 0
         && verdict->rejected_revision >= cs_probe_get_entry (self, resource)->needed_revision
         && verdict->rejected_revision >= cs_ownership_get_token (self, resource->group);
}

static gboolean
must_stop (CsEngine *self, CsResource *resource)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (resource->group));

  if (!cs_probe_is_desired (resource) || cs_probe_get_entry (self, resource)->is_rejected)
    return TRUE;
  if (owner == NULL && cs_resource_is_instance (resource))
    return cs_probe_adoption_is_instance_refused (self, resource);
  if (owner == NULL || cs_ownership_may_run_here (self, resource->group)
      || cs_ownership_is_free (self, resource->group))
    return FALSE;
  if (cs_doubt_is_open_here (self, resource)) /* the state that the owner showed may be from before maintenance */
    return is_rejected_by (self, resource, owner);
  if (!owner->is_up) /* it may still be running the resource */
    return cs_probe_was_ever_started (resource);
  return resource->state == CS_RESOURCE_ONLINE || resource->state == CS_RESOURCE_ONLINE_PENDING
         || is_rejected_by (self, resource, owner);
}

/* Whether the resource has a copy here that is not going to stop. A copy that is about to be adopted has another
 * provider, as in "ip1 or ip2". */
static gboolean
is_staying (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);

  return cs_probe_is_tolerated (self, resource, &entry->own)
         || (cs_ownership_is_mine (self, resource->group) && entry->pass == self->probes->last_pass
             && entry->is_adoptable && !must_stop (self, resource));
}

/* Dependents stop first, so their probes must have finished too. */
static gboolean
is_needed (CsEngine *self, CsResource *resource)
{
  for (guint i = 0; i < resource->dependents->len; i++)
    {
      CsResource *dependent = resource->dependents->pdata[i];
      CsProbeEntry *entry = cs_probe_get_entry (self, dependent);

      if (entry->is_queued || entry->serial != 0
          || (cs_probes_has_copy (self, dependent) && !is_staying (self, dependent))
          || g_hash_table_contains (self->probes->stopping, dependent->id))
        return TRUE;
    }
  return FALSE;
}

static const char *
get_finding (CsProbeEntry *entry)
{
  return entry->own.message != NULL ? entry->own.message : _ ("its probe reports it");
}

/* A copy is expected while the cluster takes a server over, and after the packages and the reboot of an update. */
static const char *
choose_severity (CsEngine *self, CsResource *resource)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  const char *pause = here != NULL ? cs_properties_get_string (&here->properties, CS_NODE_PAUSE_REASON) : "";

  return !cs_probe_was_ever_started (resource) || g_str_equal (pause, CS_PAUSED_BY_UPDATE) ? CS_EVENT_NOTICE
                                                                                           : CS_EVENT_WARNING;
}

static void
stop (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);

  entry->is_for_import = !cs_probe_was_ever_started (resource) && cs_resource_awaits_import (resource);
  if (entry->is_for_import)
    cs_probe_record (self, resource, CS_EVENT_NOTICE, "import-stop",
                     _ ("Stopping on node “%s” for the last pass of the import"), cs_probe_get_local_name (self));
  else
    cs_probe_record (self, resource, choose_severity (self, resource), "stray-copy",
                     _ ("Stopping a stray copy on node “%s”, which the cluster did not start: %s"),
                     cs_probe_get_local_name (self), get_finding (entry));
  entry->is_presumed = entry->own.result == CS_PROBE_PRESUMED;
  entry->is_unproven =
    entry->is_presumed || (entry->own.result == CS_PROBE_PARTIAL && !cs_probe_was_ever_started (resource));
  entry->stop_revision = cs_model_get_revision (self->model);
  entry->has_twin = cs_probe_find_twin (self, resource);
  cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE_PENDING,
                       entry->is_for_import ? _ ("stopping for the last pass of the import")
                                            : _ ("stopping a copy that the cluster did not start"));
  cs_engine_give_order (self, resource, CS_ORDER_OFFLINE);
  cs_local_state_end_timing (resource); /* the duration says nothing about an ordinary stop */
  g_hash_table_add (self->probes->stopping, g_strdup (resource->id));
  cs_probe_set_result (self, resource, CS_PROBE_STOPPING);
}

/* @resource: has a copy on this node, see cs_probes_has_copy() */
void
cs_probe_stray_look (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  gboolean is_tolerated = cs_probe_is_tolerated (self, resource, &entry->own);
  gboolean is_unwanted = !is_tolerated && must_stop (self, resource) && !cs_newcomer_is_undecided (self, resource);
  g_autofree char *why = is_unwanted ? why_kept (self, resource) : NULL;

  if (is_tolerated && !entry->is_reported && resource->state == CS_RESOURCE_ONLINE)
    {
      entry->is_reported = TRUE;
      cs_probe_record (
        self, resource, CS_EVENT_WARNING, "stray-copy",
        _ ("A stray copy may run on node “%s” (%s). It is not stopped, because the check may be seeing "
           "the owner's instance. If it is a copy, stop it there. Otherwise run: cluster resource set %s "
           "OnStrayCopy=ignore"),
        cs_probe_get_local_name (self), get_finding (entry), CS_WORD (cs_resource_get_name (resource)));
    }
  if (entry->own.is_kept != (why != NULL))
    {
      entry->own.is_kept = why != NULL;
      cs_probe_publish (self, resource);
      if (why != NULL && !is_original (resource))
        cs_probe_record (self, resource, choose_severity (self, resource), "stray-copy",
                         _ ("A stray copy runs on node “%s” (%s). It is left running because %s"),
                         cs_probe_get_local_name (self), get_finding (entry), why);
    }
  /* Without a lease the database may be outdated, and a stop that hangs would reset the node. */
  if (is_unwanted && why == NULL && !is_needed (self, resource) && cs_lease_is_held (self) && !self->shutdown->is_begun)
    stop (self, resource);
}

/* Returns: whether the stop has ended */
static gboolean
follow (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean is_doubtful = entry->is_presumed && !entry->was_stopped;
  /* The stop keeps its settings, which may have been corrected since. A new probe decides. */
  gboolean is_outdated = entry->is_unproven && !entry->is_presumed && entry->needed_revision > entry->stop_revision;

  if (is_outdated && cs_activity_of_resource (resource) == CS_ACTIVITY_NONE)
    {
      cs_probe_set_result (self, resource, CS_PROBE_NONE);
      cs_probe_enqueue (self, resource);
      return TRUE;
    }
  if (cs_activity_of_resource (resource) == CS_ACTIVITY_NONE)
    {
      if (entry->own.result == CS_PROBE_STOPPING && !entry->is_for_import)
        cs_probe_record (self, resource, CS_EVENT_NOTICE, "stray-copy-stopped",
                         _ ("The stray copy on node “%s” has stopped"), cs_probe_get_local_name (self));
      g_free (entry->own.message);
      entry->own.message =
        g_strdup (entry->is_for_import ? _ ("it was stopped for the import") : _ ("a stray copy was stopped"));
      cs_probe_set_result (self, resource,
                           is_doubtful ? CS_PROBE_MANAGED : CS_PROBE_STOPPED); /* "stopped" would vouch for the check */
      return TRUE;
    }
  if ((run->remains || cs_abandon_is_overdue (self, resource)) && entry->own.result != CS_PROBE_STUCK)
    cs_probe_set_result (self, resource, CS_PROBE_STUCK);
  /* A check that has never failed anywhere may be one that always passes. It must not block the group. */
  if (run->remains == CS_REMAINS_FOUND
      && (is_doubtful || is_outdated
          || g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STRAY_COPY), "ignore")))
    cs_remains_confirm (self, resource);
  return FALSE;
}

/* Follows the stops of stray copies on this node. */
void
cs_probe_stray_follow (CsEngine *self)
{
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, self->probes->stopping);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      CsResource *resource = cs_model_get_resource (self->model, id);

      if (resource == NULL || follow (self, resource))
        g_hash_table_iter_remove (&iter);
    }
}
