/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-ledger.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-traits.h"

/* The probe results of all nodes, and the questions that can be answered from them. */

void
cs_probe_answer_free (gpointer data)
{
  g_free (((CsProbeAnswer *) data)->message);
  g_free (data);
}

/* Whether the answer neither reports a copy nor decides about one. Almost all answers are plain. */
gboolean
cs_probe_answer_is_plain (const CsProbeAnswer *answer)
{
  return !cs_probe_result_is_found (answer->result) && answer->result != CS_PROBE_STOPPING
         && answer->result != CS_PROBE_STUCK && answer->result != CS_PROBE_GONE && answer->rejected_revision == 0;
}

/* A check that passes on every standby node is too little evidence to block a failover when such a node is down. */
gboolean
cs_probe_answer_is_copy (const CsProbeAnswer *answer)
{
  if (answer->result == CS_PROBE_PRESUMED)
    return answer->is_kept;
  return cs_probe_result_is_found (answer->result) || answer->result == CS_PROBE_STOPPING
         || answer->result == CS_PROBE_STUCK;
}

static void
entry_free (gpointer data)
{
  g_free (((CsProbeEntry *) data)->own.message);
  g_free (data);
}

static void
peer_free (gpointer data)
{
  g_hash_table_unref (((CsProbePeer *) data)->answers);
  g_hash_table_unref (((CsProbePeer *) data)->copies);
  g_free (data);
}

static void
gate_free (gpointer data)
{
  CsProbeGate *gate = data;

  cs_why_free (gate->why);
  cs_why_free (gate->wait);
  g_free (gate->awaited_resource);
  g_free (gate->awaited_node);
  g_free (gate);
}

CsProbes *
cs_probes_new (void)
{
  CsProbes *self = g_new0 (CsProbes, 1);

  self->entries = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, entry_free);
  self->peers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, peer_free);
  self->gates = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, gate_free);
  self->changed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->stopping = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->notable = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->queue = cs_priority_queue_new ();
  return self;
}

void
cs_probes_free (CsProbes *self)
{
  g_hash_table_unref (self->entries);
  g_hash_table_unref (self->peers);
  g_hash_table_unref (self->gates);
  g_hash_table_unref (self->changed);
  g_hash_table_unref (self->stopping);
  g_hash_table_unref (self->notable);
  cs_priority_queue_free (self->queue, g_free);
  g_free (self);
}

CsProbeEntry *
cs_probe_get_entry (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = g_hash_table_lookup (self->probes->entries, resource->id);

  if (entry == NULL)
    {
      entry = g_new0 (CsProbeEntry, 1);
      entry->first_revision = resource->revision;
      g_hash_table_insert (self->probes->entries, g_strdup (resource->id), entry);
    }
  return entry;
}

/* A higher @incarnation discards the answers of the node's previous service, but not its known copies. */
CsProbePeer *
cs_probe_get_peer (CsEngine *self, const char *node, guint64 incarnation)
{
  CsProbePeer *peer = g_hash_table_lookup (self->probes->peers, node);

  if (peer == NULL || incarnation > peer->incarnation)
    {
      GHashTable *copies = peer != NULL ? g_hash_table_ref (peer->copies)
                                        : g_hash_table_new_full (g_str_hash, g_str_equal, g_free, cs_probe_answer_free);

      peer = g_new0 (CsProbePeer, 1);
      peer->copies = copies;
      peer->incarnation = incarnation;
      peer->answers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, cs_probe_answer_free);
      g_hash_table_insert (self->probes->peers, g_strdup (node), peer);
    }
  return peer;
}

/* Makes cs_probes_look_at_group() examine the group until nothing is left to do. */
CsProbeGate *
cs_probe_watch_group (CsEngine *self, CsGroup *group)
{
  CsProbeGate *gate = g_hash_table_lookup (self->probes->gates, group->id);

  if (gate == NULL)
    {
      gate = g_new0 (CsProbeGate, 1);
      g_hash_table_insert (self->probes->gates, g_strdup (group->id), gate);
    }
  return gate;
}

/* A clone is probed through its parts: each instance on its own node, and the PrimaryOnly resources everywhere. */
static gboolean
has_place_on (CsResource *resource, const char *node)
{
  return !resource->is_role && !cs_resource_is_cloned (resource)
         && (!cs_resource_is_instance (resource) || g_str_equal (resource->group->node, node));
}

/* A start waits for its probes, so they take turns as starts do. Those that can begin at once keep their sequence. */
static guint
get_priority (CsEngine *self, CsResource *resource)
{
  if (self->probes->in_flight + cs_priority_queue_get_length (self->probes->queue) < CS_PROBES_IN_FLIGHT_MAX)
    return G_MAXUINT;
  return resource->group != NULL ? cs_ledger_get_priority (self->model, resource->group) : 0;
}

/* Has this node probe the resource. */
void
cs_probe_enqueue (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);

  entry->serial = 0;
  entry->asked_us = self->now.steady_us;
  if (!has_place_on (resource, cs_model_get_local_node_id (self->model)))
    return;
  if (!entry->is_queued)
    cs_priority_queue_push (self->probes->queue, g_strdup (resource->id), get_priority (self, resource));
  entry->is_queued = TRUE;
  if (resource->group == NULL)
    return;
  cs_probe_watch_group (self, resource->group);
  cs_engine_touch_resource (self, resource);
}

/* This node's answer has changed. */
void
cs_probe_publish (CsEngine *self, CsResource *resource)
{
  g_hash_table_add (self->probes->changed, g_strdup (resource->id));
  if (!cs_probe_answer_is_plain (&cs_probe_get_entry (self, resource)->own))
    {
      self->probes->send_us = self->now.steady_us;
      g_hash_table_add (self->probes->notable, g_strdup (resource->id));
    }
  self->probes->is_record_due |= g_hash_table_contains (self->probes->notable, resource->id);
  if (resource->group == NULL)
    return;
  cs_probe_watch_group (self, resource->group)->has_copies |= cs_probes_has_copy (self, resource);
  cs_engine_touch_resource (self, resource);
}

void
cs_probe_set_result (CsEngine *self, CsResource *resource, CsProbeResult result)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);

  entry->own.result = result;
  entry->own.is_kept = FALSE;
  entry->is_rejected = entry->is_reported = FALSE;
  cs_probe_publish (self, resource);
}

const char *
cs_probe_get_local_name (CsEngine *self)
{
  const char *name = cs_model_get_name (self->model, CS_OBJECT_NODE, cs_model_get_local_node_id (self->model));

  return name != NULL ? name : "";
}

void
cs_probe_record (CsEngine *self, CsResource *resource, const char *severity, const char *kind, const char *format, ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  cs_engine_record (self, cs_event_new (self->now.wall_us, severity, kind, resource->path,
                                        cs_resource_get_name (resource), NULL, NULL, message));
}

/* Whether this node has announced that it probes. The other nodes then rely on its answers. */
gboolean
cs_probe_is_enabled (CsEngine *self)
{
  CsMember *here = cs_membership_find (self->presence->membership, cs_model_get_local_node_id (self->model));

  return here != NULL && here->can_probe;
}

/* The desired state according to the database alone, so that all nodes agree on it. */
gboolean
cs_probe_is_desired (CsResource *resource)
{
  const char *own = cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE);

  if (resource->group == NULL)
    return FALSE;
  if (g_str_equal (own, "group"))
    return cs_properties_get_boolean (&resource->group->properties, CS_GROUP_PERSISTENT_STATE);
  return g_str_equal (own, "online");
}

/* Whether @node is expected to probe the resource. */
gboolean
cs_probe_applies (CsEngine *self, CsResource *resource, CsNode *node)
{
  CsMember *member;

  if (g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STRAY_COPY), "ignore")
      || !cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST) || !has_place_on (resource, node->id))
    return FALSE;
  if (!cs_resource_allows_owner (resource, node->id))
    return FALSE;
  if (resource->type != NULL && resource->type->is_available && !resource->type->can_probe)
    return FALSE;
  if (node->is_local)
    return resource->type != NULL && resource->type->is_available;
  member = cs_membership_find (self->presence->membership, node->id);
  if (member == NULL || !member->can_probe || !member->can_host)
    return FALSE;
  /* A node that has just booted may not have listed its types yet. */
  return cs_presence_has_type (self, node->id, cs_resource_get_type_name (resource))
         || self->now.steady_us < cs_probe_get_peer (self, node->id, node->incarnation)->joined_us + CS_PROBE_JOIN_US;
}

static const CsProbeAnswer *
get_remote_answer (CsEngine *self, CsResource *resource, CsProbeEntry *entry, CsNode *node)
{
  CsProbePeer *peer = g_hash_table_lookup (self->probes->peers, node->id);
  const CsProbeAnswer *answer;

  if (peer == NULL || peer->incarnation < node->incarnation)
    return NULL;
  answer = g_hash_table_lookup (peer->answers, resource->id);
  if (answer != NULL || peer->rest.result == CS_PROBE_NONE || peer->rest.revision < entry->first_revision)
    return answer;
  entry->was_stopped = TRUE;
  return &peer->rest;
}

/* Returns: (nullable): the node's answer, unless it is outdated. The node may have left since */
const CsProbeAnswer *
cs_probe_get_last_answer (CsEngine *self, CsResource *resource, CsNode *node)
{
  CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  const CsProbeAnswer *answer = node->is_local ? &entry->own : get_remote_answer (self, resource, entry, node);

  if (answer == NULL || answer->result == CS_PROBE_NONE)
    return NULL;
  return answer->revision >= entry->needed_revision || answer->result == CS_PROBE_STOPPING
             || answer->result == CS_PROBE_STUCK
           ? answer
           : NULL;
}

/* Likewise, but only while the node is present. */
const CsProbeAnswer *
cs_probe_get_answer (CsEngine *self, CsResource *resource, CsNode *node)
{
  return node->is_local || node->is_up ? cs_probe_get_last_answer (self, resource, node) : NULL;
}

/* Whether the node has answered yes or no. What was stopped by hand counts once its monitor has given it up. */
gboolean
cs_probe_is_answered (CsEngine *self, CsResource *resource, CsNode *node)
{
  const CsProbeAnswer *answer = cs_probe_get_answer (self, resource, node);

  return answer != NULL && answer->result != CS_PROBE_UNKNOWN && answer->result != CS_PROBE_GONE;
}

/* A copy does not stop when its node's service ends or becomes unreachable. */
static const CsProbeAnswer *
get_last_known_copy (CsEngine *self, CsResource *resource, CsNode *node)
{
  CsProbePeer *peer = g_hash_table_lookup (self->probes->peers, node->id);
  const CsProbeAnswer *copy = peer != NULL ? g_hash_table_lookup (peer->copies, resource->id) : NULL;

  if (copy == NULL
      || g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STRAY_COPY), "ignore"))
    return NULL;
  return copy;
}

/* Returns: (nullable): the node's last answer if it has a copy that the cluster did not start */
const CsProbeAnswer *
cs_probe_get_copy (CsEngine *self, CsResource *resource, CsNode *node)
{
  const CsProbeAnswer *answer = cs_probe_get_answer (self, resource, node);

  if (answer == NULL || answer->result == CS_PROBE_UNKNOWN)
    return get_last_known_copy (self, resource, node);
  return cs_probe_result_is_found (answer->result) || answer->result == CS_PROBE_STOPPING
             || answer->result == CS_PROBE_STUCK
           ? answer
           : NULL;
}

gboolean
cs_probe_was_ever_started (CsResource *resource)
{
  return cs_engine_resource_run (resource)->starts.count > 0;
}

/* A user's check may be seeing the owner's instance, and stopping the "copy" would then stop the live service. So a
 * presumed copy is left alone while the owner runs the resource or may be running it. */
gboolean
cs_probe_is_tolerated (CsEngine *self, CsResource *resource, const CsProbeAnswer *copy)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (resource->group));

  if (copy->result != CS_PROBE_PRESUMED || owner == NULL || cs_ownership_is_free (self, resource->group))
    return FALSE;
  return (!owner->is_local && !owner->is_up) || !cs_resource_state_is_down (resource->state);
}

/* Steady time until which the node's answer to the last trigger is waited for. A node that works through many probes
 * gets more time. */
gint64
cs_probe_get_deadline (CsEngine *self, CsResource *resource, CsNode *node)
{
  CsProbePeer *peer = g_hash_table_lookup (self->probes->peers, node->id);

  return MAX (cs_probe_get_entry (self, resource)->asked_us, peer != NULL ? peer->heard_us : 0) + CS_PROBE_SILENCE_US;
}

/* Whether the next online or offline order is for a copy that a probe found on this node. */
gboolean
cs_probes_has_copy (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = g_hash_table_lookup (self->probes->entries, resource->id);

  return entry != NULL && cs_probe_result_is_found (entry->own.result) && entry->own.revision >= entry->needed_revision;
}

/* Whether the only evidence for the copy that is being stopped is a user's check or an error. Fencing for that could
 * repeat after every boot. */
gboolean
cs_probes_stops_presumed_copy (CsEngine *self, CsResource *resource)
{
  return g_hash_table_contains (self->probes->stopping, resource->id)
         && cs_probe_get_entry (self, resource)->is_unproven;
}

/* A file system refers to its disk by a link that exists only while the disk is online. Returns: `as`, a name and a
 * Path for each such provider */
GVariant *
cs_probes_list_disks (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : NULL;
  GVariantBuilder paths;

  g_variant_builder_init (&paths, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; ids != NULL && i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self->model, ids->pdata[i]);
      const char *path = provider != NULL ? cs_resource_get_trait_value (provider, CS_TRAIT_DISK) : NULL;

      if (path == NULL)
        continue;
      g_variant_builder_add (&paths, "s", cs_resource_get_name (provider));
      g_variant_builder_add (&paths, "s", path);
    }
  return g_variant_builder_end (&paths);
}

/* Adds what the monitor needs for a probe, or for a copy that was found; see #CsOrder. */
void
cs_probes_add_config (CsEngine *self, CsResource *resource, GVariantBuilder *config)
{
  CsProbeEntry *entry = g_hash_table_lookup (self->probes->entries, resource->id);
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  gboolean has_copy = cs_probes_has_copy (self, resource);

  if (!cs_probe_was_ever_started (resource))
    cs_dictionary_add (config, "FirstStart", g_variant_new_boolean (TRUE));
  if (entry == NULL || here == NULL || (entry->serial == 0 && !has_copy))
    return;
  if (has_copy)
    cs_dictionary_add (config, "Found", g_variant_new_boolean (TRUE));
  cs_dictionary_add (config, "Twin", g_variant_new_boolean (entry->has_twin));
  cs_dictionary_add (config, "NodeAddresses", cs_properties_get (&here->properties, CS_NODE_ADDRESSES));
  cs_dictionary_add (config, "Disks", cs_probes_list_disks (self, resource));
}

/* The cluster starts or stops the resource on this node. A probe that is still running could see either state, so its
 * result is dropped. */
void
cs_probes_note_order (CsEngine *self, CsResource *resource, CsOrderKind kind)
{
  CsProbeEntry *entry = g_hash_table_lookup (self->probes->entries, resource->id);
  gboolean has_copy = cs_probes_has_copy (self, resource);

  if (entry == NULL || kind == CS_ORDER_UPDATE)
    return;
  entry->was_held = FALSE;
  if (entry->serial == 0 && !cs_probe_result_is_found (entry->own.result) && entry->own.result != CS_PROBE_GONE)
    return;
  if (kind == CS_ORDER_ONLINE && has_copy)
    cs_probe_record (self, resource, CS_EVENT_NOTICE, "resource-adopted",
                     _ ("Already running on node “%s” and adopted without a restart"), cs_probe_get_local_name (self));
  entry->serial = 0;
  entry->own.revision = cs_model_get_revision (self->model);
  cs_probe_set_result (self, resource, CS_PROBE_MANAGED);
}

/* Returns whether @resource had been stopped by hand in maintenance mode, which is no failure. After a hold, only the
 * time suggests that, and its restart waits for the probes. */
gboolean
cs_probes_note_failure (CsEngine *self, CsResource *resource)
{
  CsProbeEntry *entry = g_hash_table_lookup (self->probes->entries, resource->id);

  if (entry == NULL || resource->group == NULL)
    return FALSE;
  if (entry->doubted_until_us > self->now.steady_us)
    {
      entry->awaits = CS_AWAIT_MEMBERS;
      cs_probe_watch_group (self, resource->group);
    }
  entry->doubted_until_us = 0;
  if (entry->own.result != CS_PROBE_GONE)
    return FALSE;
  cs_probe_set_result (self, resource, CS_PROBE_STOPPED);
  return TRUE;
}

/* A resource of a clone is probed through its part for @node. Any primary role stands for a PrimaryOnly resource. */
CsResource *
cs_probes_get_part (CsResource *resource, const CsNode *node)
{
  CsResource *part = cs_resource_get_part_on (resource, node->id);

  return part == resource && resource->parts->len > 0 ? resource->parts->pdata[0] : part;
}
