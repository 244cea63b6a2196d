/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-doubt.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-instances.h"
#include "cs-key.h"
#include "cs-lease-expiry.h"
#include "cs-lease.h"
#include "cs-local-state.h"
#include "cs-monitoring.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-probe-triggers.h"
#include "cs-retry.h"
#include "cs-run.h"
#include "cs-stray-record.h"
#include "cs-task.h"

/*
 * When to probe. Every node applies the same log with the same rules, so all nodes probe without being asked, and they
 * agree on the revision from which an answer counts. An ordinary failover starts no probe.
 */

static void
invalidate (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);

  entry->needed_revision = cs_model_get_revision (self->model);
  entry->own.rejected_revision = 0;
  entry->is_rejected = FALSE;
}

static void
probe_here (CsEngine *self, CsResource *resource, CsProbeAwait awaits)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  CsProbeGate *gate = resource->group != NULL ? g_hash_table_lookup (self->probes->gates, resource->group->id) : NULL;

  entry->awaits = MAX (entry->awaits, awaits);
  if (gate != NULL) /* it must be examined in full */
    g_clear_pointer (&gate->awaited_resource, g_free);
  cs_probe_enqueue (self, resource);
}

static void
probe_everywhere (CsEngine *self, CsResource *resource, CsProbeAwait awaits)
{
  invalidate (self, resource);
  probe_here (self, resource, awaits);
}

/* The resource may have been moved by hand, and its monitor may notice that only with its next check. */
static void
suspect_move (CsEngine *self, CsResource *resource)
{
  probe_everywhere (self, resource, CS_AWAIT_MEMBERS);
  cs_probe_get_entry (self, resource)->doubted_until_us =
    self->now.steady_us + CS_PROBE_SILENCE_US
    + cs_resource_get_effective (resource, CS_RESOURCE_IS_ALIVE_POLL) * G_TIME_SPAN_MILLISECOND;
  for (guint i = 0; resource->is_role && i < resource->definition->parts->len; i++)
    probe_everywhere (self, resource->definition->parts->pdata[i], CS_AWAIT_NOTHING);
}

static void
note_desired (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  gboolean was_desired = entry->is_desired;

  entry->is_desired = cs_probe_is_desired (resource);
  if (entry->is_desired && !was_desired)
    probe_everywhere (self, resource, CS_AWAIT_MEMBERS);
}

/* An operator brought the resource online or took it offline. */
static void
note_asked (CsEngine *self, CsResource *resource, gboolean means_offline)
{
  if (cs_probe_is_desired (resource))
    probe_everywhere (self, resource, CS_AWAIT_MEMBERS);
  else if (means_offline)
    cs_probe_get_entry (self, resource)->is_offline_asked = TRUE;
}

static gboolean
is_afresh (const char *property, GVariant *value)
{
  const char *what;

  if (!g_str_equal (property, "Asked") || value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE ("(st)")))
    return FALSE;
  g_variant_get (value, "(&st)", &what, NULL);
  return g_str_equal (what, CS_ASKED_AFRESH);
}

static void
forget (CsProbes *probes, const char *id)
{
  GHashTableIter iter;
  gpointer peer;

  g_hash_table_remove (probes->entries, id);
  g_hash_table_remove (probes->notable, id);
  g_hash_table_iter_init (&iter, probes->peers);
  while (g_hash_table_iter_next (&iter, NULL, &peer))
    {
      g_hash_table_remove (((CsProbePeer *) peer)->answers, id);
      g_hash_table_remove (((CsProbePeer *) peer)->copies, id);
    }
}

/* An operator's confirmation also discards the copies that were last seen on those nodes before it. */
static void
note_waived (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsProbePeer *peer = g_hash_table_lookup (self->probes->peers, ((CsNode *) nodes->pdata[i])->id);
      const CsProbeAnswer *copy = peer != NULL ? g_hash_table_lookup (peer->copies, resource->id) : NULL;

      if (copy != NULL && cs_doubt_is_excused (self, resource, nodes->pdata[i], copy->revision))
        g_hash_table_remove (peer->copies, resource->id);
    }
  cs_due_mark_all (self);
}

static void
resource_changed (CsEngine *self, const char *id, const char *property, GVariant *value)
{
  CsResource *resource = cs_model_get_resource (self->model, id);

  if (resource == NULL)
    {
      forget (self->probes, id);
      return;
    }
  note_desired (self, resource);
  if (is_afresh (property, value))
    note_asked (self, resource, TRUE);
  if (g_str_equal (property, "Waived"))
    note_waived (self, resource);
  if (g_str_equal (property, "Resumed"))
    cs_probes_end_maintenance (self, resource);
  if (!g_str_has_prefix (property, "private/") && !g_str_equal (property, "PossibleOwners")
      && !g_str_equal (property, "OnStrayCopy"))
    return;
  if (cs_probe_is_desired (resource))
    probe_everywhere (self, resource, CS_AWAIT_MEMBERS);
  else
    invalidate (self, resource);
}

/* See cs_doubt_accepts_role(). */
static void
note_hold (CsEngine *self, CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (!cs_instances_is_local (self, resource) || !cs_resource_is_promotable (resource->definition))
        continue;
      cs_probe_get_entry (self, resource)->was_held =
        !cs_group_is_held (group) && cs_probe_is_desired (resource) && cs_local_state_is_up (resource);
      cs_monitoring_changed (self, resource);
    }
}

static void
group_changed (CsEngine *self, const char *id, const char *property, GVariant *value)
{
  CsGroup *group = cs_model_get_group (self->model, id);
  gboolean is_asked = is_afresh (property, value), is_released = value == NULL && g_str_equal (property, "Hold");

  if (group == NULL)
    {
      g_hash_table_remove (self->probes->gates, id);
      return;
    }
  if (g_str_equal (property, "Hold") && cs_probe_is_enabled (self))
    note_hold (self, group);
  for (guint i = 0; i < group->resources->len && (is_released || g_str_equal (property, "Owner")); i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (cs_probe_is_desired (resource)
          && (is_released || cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE)))
        suspect_move (self, resource);
    }
  for (guint i = 0; i < group->resources->len && (is_asked || g_str_equal (property, "PersistentState")); i++)
    {
      note_desired (self, group->resources->pdata[i]);
      if (is_asked)
        note_asked (self, group->resources->pdata[i],
                    !cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE));
    }
}

static void
note_event (CsEngine *self, GVariant *event)
{
  const char *kind = NULL, *object = NULL;
  g_autofree char *id = NULL;
  CsObjectKind object_kind;
  CsResource *resource;

  if (!g_variant_lookup (event, "kind", "&s", &kind)
      || (!g_str_equal (kind, CS_PROBE_REQUESTED) && !g_str_equal (kind, CS_RETRY_EVENT))
      || !g_variant_lookup (event, "object", "&o", &object) || !cs_path_parse (object, &object_kind, &id))
    return;
  resource = object_kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;
  /* A stray copy can be the reason why every start fails. The retry does not wait for the answers. */
  if (resource != NULL)
    probe_everywhere (self, resource, g_str_equal (kind, CS_PROBE_REQUESTED) ? CS_AWAIT_MEMBERS : CS_AWAIT_NOTHING);
  for (guint i = 0; resource != NULL && i < resource->parts->len; i++)
    probe_everywhere (self, resource->parts->pdata[i],
                      g_str_equal (kind, CS_PROBE_REQUESTED) ? CS_AWAIT_MEMBERS : CS_AWAIT_NOTHING);
}

/* A restarted service keeps monitors in maintenance for a doubt that its predecessor settled later in the log. No check
 * follows that would release them. */
static void
note_replayed_checks (CsEngine *self, CsApplied *applied)
{
  CsNode *here = cs_presence_get_local_node (self);
  g_autoptr (GPtrArray) resources = NULL;
  g_autofree char *key = NULL;

  if (here == NULL || cs_node_is_admitted (here))
    return;
  key = cs_engine_key (CS_OBJECT_NODE, here->id, "Probed");
  for (guint i = 0; i < applied->changes->len && resources == NULL; i++)
    if (g_str_equal (((CsAppliedChange *) applied->changes->pdata[i])->key, key))
      resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);
  for (guint i = 0; resources != NULL && i < resources->len; i++)
    cs_monitoring_changed (self, resources->pdata[i]);
}

/* Whoever has worked on this node, an operator or a package's script, may have started a service. */
static gboolean
ends_work_here (CsEngine *self, const CsAppliedChange *change)
{
  const char *here = cs_model_get_local_node_id (self->model);
  CsTask task;
  CsKey key;

  if (g_str_equal (change->key, CS_TASK_KEY))
    return cs_task_read (cs_model_get_tree (self->model), &task) && g_strcmp0 (task.node, here) == 0
           && task.kind != CS_TASK_DOWNLOAD && (task.state == CS_TASK_DONE || task.state == CS_TASK_FAILED);
  return change->after == NULL && cs_key_parse (change->key, &key) && cs_key_is (&key, CS_OBJECT_NODE, "Paused")
         && g_strcmp0 (key.id, here) == 0;
}

/* A log entry was applied. */
void
cs_probes_applied (CsEngine *self, CsApplied *applied)
{
  note_replayed_checks (self, applied);
  if (self->probes->is_start_due) /* everything is about to be probed anyway */
    return;
  for (guint i = 0; i < applied->changes->len; i++)
    {
      const CsAppliedChange *change = applied->changes->pdata[i];
      g_auto (GStrv) parts = g_strsplit (change->key, "/", 4);

      if (g_strv_length (parts) == 4 && g_str_equal (parts[1], "resources"))
        resource_changed (self, parts[2], parts[3], change->after);
      else if (g_strv_length (parts) == 4 && g_str_equal (parts[1], "groups"))
        group_changed (self, parts[2], parts[3], change->after);
      else if (g_strv_length (parts) == 4 && g_str_equal (parts[1], "nodes") && g_str_equal (parts[3], "Strays"))
        cs_stray_record_load (self);
      else if (ends_work_here (self, change))
        self->probes->is_rejoin_due = TRUE;
    }
  for (guint i = 0; i < applied->events->len; i++)
    note_event (self, applied->events->pdata[i]);
}

/* Anything may have been started or stopped by hand during maintenance mode. */
void
cs_probes_end_maintenance (CsEngine *self, CsResource *resource)
{
  if (!self->probes->is_start_due)
    probe_everywhere (self, resource, CS_AWAIT_MEMBERS);
}

/* The cluster stops @resource. If it is in maintenance, it may have been moved by hand, so its restart waits for
 * probes. */
void
cs_probes_note_stop (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry;

  if (!cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE) || !cs_probe_is_desired (resource)
      || resource->definition != NULL || !cs_lease_is_held (self) || !cs_probe_is_enabled (self))
    return;
  entry = cs_probe_get_entry (self, resource);
  entry->needed_revision = cs_model_get_revision (self->model) + 1;
  entry->awaits = CS_AWAIT_MEMBERS;
  cs_probe_watch_group (self, resource->group);
  cs_probe_record (self, resource, CS_EVENT_INFO, CS_PROBE_REQUESTED, _ ("Probe requested"));
}

/* The service has started, or its database was replaced. */
void
cs_probes_start (CsEngine *self)
{
  self->probes->is_start_due = TRUE;
}

/* A module has appeared or changed: probe what could not be probed before. */
void
cs_probes_note_types (CsEngine *self)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      CsProbeEntry *entry = g_hash_table_lookup (self->probes->entries, resource->id);

      if (entry == NULL || entry->serial != 0
          || (entry->own.result != CS_PROBE_NONE && entry->own.result != CS_PROBE_SKIPPED) || resource->type == NULL
          || (!resource->type->can_probe && !cs_doubt_is_open_here (self, resource)))
        continue;
      probe_here (self, resource, CS_AWAIT_BRIEFLY);
    }
}

/* Resources that this node owns come first, because their starts wait for this node. */
static void
probe_all_here (CsEngine *self, CsProbeAwait awaits)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  for (guint round = 0; round < 2; round++)
    for (guint i = 0; i < resources->len; i++)
      {
        CsResource *resource = resources->pdata[i];
        CsProbeEntry *entry = cs_probe_get_entry (self, resource);

        if ((resource->group != NULL && cs_ownership_is_mine (self, resource->group)) != (round == 0))
          continue;
        entry->is_desired = cs_probe_is_desired (resource);
        if (self->doubts->last_round > entry->needed_revision)
          entry->needed_revision = MAX (entry->needed_revision, cs_doubt_get_round (self, resource));
        probe_here (self, resource, awaits);
      }
  if (self->probes->is_start_due)
    {
      self->probes->start_revision = cs_model_get_revision (self->model);
      cs_stray_record_load (self);
    }
  self->probes->is_start_due = self->probes->is_rejoin_due = self->probes->was_isolated = FALSE;
}

/* "Down" is no proof: a node that owns no group is down as soon as its service is gone. */
static gboolean
are_copies_void (CsEngine *self, CsNode *node)
{
  return cs_membership_find (self->presence->membership, node->id) == NULL && cs_doubt_is_node_off (self, node);
}

static void
note_peer (CsEngine *self, CsNode *node)
{
  CsProbePeer *peer = cs_probe_get_peer (self, node->id, node->incarnation);
  gboolean is_admitted = node->is_up && cs_node_is_admitted (node);

  if ((node->is_up && !peer->is_member) || (is_admitted && !peer->is_admitted))
    {
      self->probes->is_rejoin_due |= self->probes->was_isolated && peer->joined_us != 0 && !peer->is_member;
      peer->joined_us = self->now.steady_us;
      self->probes->joins_end_us = peer->joined_us + CS_PROBE_JOIN_US;
    }
  if (g_hash_table_size (peer->copies) > 0 && are_copies_void (self, node))
    {
      g_hash_table_remove_all (peer->copies);
      cs_engine_mark_all (self);
    }
  peer->is_member = node->is_up;
  peer->is_admitted = is_admitted;
}

/* Notes which nodes have joined, and probes everything when this node has. */
void
cs_probes_look_at_members (CsEngine *self)
{
  CsProbes *probes = self->probes;
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    if (!((CsNode *) nodes->pdata[i])->is_local)
      note_peer (self, nodes->pdata[i]);
  probes->was_isolated |= !cs_lease_is_held (self);
  if ((!probes->is_start_due && !probes->is_rejoin_due) || !self->is_settled)
    return;
  if (cs_lease_may_start (self, NULL))
    probe_all_here (self, probes->is_start_due ? CS_AWAIT_BRIEFLY : CS_AWAIT_NOTHING);
}
