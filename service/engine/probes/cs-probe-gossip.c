/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-gossip.h"
#include "cs-instances.h"
#include "cs-presence.h"
#include "cs-probe-gossip.h"
#include "cs-probe-state.h"
#include "cs-run.h"
#include "cs-timers.h"

/*
 * Sends this node's probe results to the others, and receives theirs. The message is an a{sv} with "incarnation" (t),
 * "probe-number" (t, rises) and "probes". It has no "number", which sets it apart from a status.
 *
 * A node that has joined needs all answers, and they are repeated in case a message was lost. Almost all of them are
 * "not running", so these are sent as a summary: "rest-stopped" (t) says that this is the current answer, as of that
 * revision, for every resource that "probes" does not list.
 */

/* While other probes still run, plain answers are collected for this long. */
#define COLLECT_US (100 * G_TIME_SPAN_MILLISECOND)

/* Resource id, then the members of CsProbeAnswer: result, revision, rejected_revision, is_kept, message */
#define ANSWER_TYPE "(syttbs)"

static void
add_answer (GVariantBuilder *answers, const char *id, const CsProbeEntry *entry)
{
  const CsProbeAnswer *own = &entry->own;
  /* A node that has restarted does not know of the last trigger, and would accept the outdated answer. */
  gboolean is_outdated = own->revision < entry->needed_revision && cs_probe_answer_is_plain (own);

  g_variant_builder_add (answers, ANSWER_TYPE, id, (guchar) (is_outdated ? CS_PROBE_NONE : own->result), own->revision,
                         own->rejected_revision, own->is_kept, own->message != NULL ? own->message : "");
}

static gboolean
is_unanswered (const CsProbeEntry *entry)
{
  return entry->own.result == CS_PROBE_NONE && entry->own.revision == 0 && entry->own.rejected_revision == 0;
}

static gboolean
is_stopped_now (const CsProbeEntry *entry)
{
  return entry->own.result == CS_PROBE_STOPPED && entry->own.message == NULL && entry->own.rejected_revision == 0
         && entry->own.revision >= entry->needed_revision && !entry->is_queued && entry->serial == 0;
}

/* Omits either the answers "not running" or the resources without an answer, whichever are more. Returns: whether it
 * is the former, which makes the message a summary */
static gboolean
add_all (CsEngine *self, GVariantBuilder *answers)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);
  guint n_stopped = 0, n_unanswered = 0;
  gboolean is_summary;

  for (guint i = 0; i < resources->len; i++)
    {
      const CsProbeEntry *entry = cs_probe_get_entry (self, resources->pdata[i]);

      n_stopped += is_stopped_now (entry) ? 1 : 0;
      n_unanswered += is_unanswered (entry) ? 1 : 0;
    }
  is_summary = n_stopped > n_unanswered && !self->probes->is_start_due; /* until then, triggers are not tracked */
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      const CsProbeEntry *entry = cs_probe_get_entry (self, resource);

      if (!(is_summary ? is_stopped_now (entry) : is_unanswered (entry))
          || g_hash_table_contains (self->probes->changed, resource->id))
        add_answer (answers, resource->id, entry);
    }
  return is_summary;
}

static void
add_changed (CsEngine *self, GVariantBuilder *answers)
{
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, self->probes->changed);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      const CsProbeEntry *entry = g_hash_table_lookup (self->probes->entries, id);

      if (entry != NULL)
        add_answer (answers, id, entry);
    }
}

/* Every message costs all nodes a turn, so a message for each of thousands of probes would slow them down. */
static gboolean
is_collecting (CsEngine *self)
{
  CsProbes *probes = self->probes;

  if (probes->send_us == 0)
    probes->send_us = self->now.steady_us + COLLECT_US;
  if (!self->gossip->sends_all && probes->in_flight > 0 && self->now.steady_us < probes->send_us)
    {
      cs_timers_set (self->timers, CS_TIMER_GATHERED, "probes", probes->send_us);
      return TRUE;
    }
  probes->send_us = 0;
  cs_timers_clear (self->timers, CS_TIMER_GATHERED, "probes");
  return FALSE;
}

/* Must run before cs_gossip_flush(), which resets sends_all. */
void
cs_probes_flush (CsEngine *self)
{
  CsProbes *probes = self->probes;
  gboolean is_summary = FALSE;
  GVariantBuilder answers;
  GVariantDict status;

  if (g_hash_table_size (self->gossip->sends_all ? probes->entries : probes->changed) == 0
      || !cs_probe_is_enabled (self) || self->presence->membership->members->len < 2 || is_collecting (self))
    return;
  g_variant_builder_init (&answers, G_VARIANT_TYPE ("a" ANSWER_TYPE));
  if (self->gossip->sends_all)
    is_summary = add_all (self, &answers);
  else
    add_changed (self, &answers);
  g_hash_table_remove_all (probes->changed);
  g_variant_dict_init (&status, NULL);
  g_variant_dict_insert (
    &status, "incarnation", "t",
    cs_membership_find (self->presence->membership, cs_model_get_local_node_id (self->model))->incarnation);
  g_variant_dict_insert (&status, "probe-number", "t", ++probes->last_number);
  g_variant_dict_insert_value (&status, "probes", g_variant_builder_end (&answers));
  if (is_summary)
    g_variant_dict_insert (&status, "rest-stopped", "t", cs_model_get_revision (self->model));
  cs_action_add (self, CS_ACTION_GOSSIP, g_variant_dict_end (&status));
}

static void
note_copy (CsProbePeer *peer, const char *id, const CsProbeAnswer *heard)
{
  if (cs_probe_answer_is_copy (heard))
    {
      CsProbeAnswer *copy = g_memdup2 (heard, sizeof *heard);

      copy->message = g_strdup (heard->message);
      g_hash_table_insert (peer->copies, g_strdup (id), copy);
    }
  else if (heard->result != CS_PROBE_NONE && heard->result != CS_PROBE_UNKNOWN)
    g_hash_table_remove (peer->copies, id);
}

static void
look_again (CsEngine *self, CsResource *resource, gboolean is_found)
{
  if (resource == NULL || resource->group == NULL)
    return;
  cs_probe_watch_group (self, resource->group)->has_copies |= is_found;
  cs_engine_touch_resource (self, resource);
}

/* A group that waits for one node is not examined again for a plain answer from another. */
static gboolean
is_of_interest (CsEngine *self, CsResource *resource, const char *node)
{
  CsProbeGate *gate = resource->group != NULL ? g_hash_table_lookup (self->probes->gates, resource->group->id) : NULL;

  return g_hash_table_contains (self->probes->notable, resource->id)
         || (gate != NULL && (gate->awaited_node == NULL || g_str_equal (gate->awaited_node, node)));
}

static void
take_answer (CsEngine *self, const char *node, CsProbePeer *peer, GVariant *value, guint64 number)
{
  CsProbeAnswer heard = { .number = number };
  const CsProbeAnswer *before;
  const char *id, *message;
  CsResource *resource;
  guchar result;

  g_variant_get (value, "(&syttb&s)", &id, &result, &heard.revision, &heard.rejected_revision, &heard.is_kept,
                 &message);
  before = g_hash_table_lookup (peer->answers, id);
  if ((before != NULL ? before->number : peer->rest.number) > number)
    return;
  heard.result = result <= CS_PROBE_GONE ? result : CS_PROBE_UNKNOWN;
  heard.message = *message != '\0' ? g_strdup (message) : NULL;
  if (heard.result != CS_PROBE_NONE && (before == NULL || before->revision != heard.revision))
    peer->heard_us = self->now.steady_us;
  g_hash_table_insert (peer->answers, g_strdup (id), g_memdup2 (&heard, sizeof heard));
  note_copy (peer, id, &heard);
  if (!cs_probe_answer_is_plain (&heard))
    g_hash_table_add (self->probes->notable, g_strdup (id));
  resource = cs_model_get_resource (self->model, id);
  if (resource == NULL)
    return;
  cs_probe_get_entry (self, resource)->was_stopped |= heard.result == CS_PROBE_STOPPED;
  if (is_of_interest (self, resource, node))
    look_again (self, resource, cs_probe_result_is_found (heard.result));
  if (cs_resource_is_instance (resource))
    look_again (self, cs_instances_get_local (self, resource), FALSE);
  if (cs_resource_is_instance (resource) && cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE))
    cs_engine_mark_group (self, resource->group->clone); /* a promotion may wait for it */
}

/* Replaces all earlier answers of the node, after the summary's own list has been taken. */
static void
take_summary (CsEngine *self, CsProbePeer *peer, guint64 number, guint64 revision)
{
  GHashTableIter iter;
  gpointer id, answer;

  peer->rest = (CsProbeAnswer){ .result = CS_PROBE_STOPPED, .revision = revision, .number = number };
  g_hash_table_iter_init (&iter, peer->answers);
  while (g_hash_table_iter_next (&iter, NULL, &answer))
    if (((CsProbeAnswer *) answer)->number < number)
      g_hash_table_iter_remove (&iter);
  /* A summary says nothing about a resource that the node has not learned of yet. */
  g_hash_table_iter_init (&iter, peer->copies);
  while (g_hash_table_iter_next (&iter, &id, &answer))
    if (!g_hash_table_contains (peer->answers, id) && ((CsProbeAnswer *) answer)->revision <= revision)
      g_hash_table_iter_remove (&iter);
  /* Every group that waits for an answer, or has a copy, has a gate. */
  g_hash_table_iter_init (&iter, self->probes->gates);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    cs_engine_mark_group (self, cs_model_get_group (self->model, id));
}

/* @status: any `a{sv}` that @node has sent; other messages are ignored */
void
cs_probes_hear (CsEngine *self, const char *node, GVariant *status)
{
  g_autoptr (GVariant) answers = NULL;
  guint64 incarnation, number, revision;
  CsProbePeer *peer;

  if (!g_variant_is_of_type (status, G_VARIANT_TYPE_VARDICT) || !g_variant_lookup (status, "probe-number", "t", &number)
      || !g_variant_lookup (status, "incarnation", "t", &incarnation))
    return;
  answers = g_variant_lookup_value (status, "probes", G_VARIANT_TYPE ("a" ANSWER_TYPE));
  peer = cs_probe_get_peer (self, node, incarnation);
  if (answers == NULL || incarnation != peer->incarnation)
    return;
  for (gsize i = 0; i < g_variant_n_children (answers); i++)
    {
      g_autoptr (GVariant) value = g_variant_get_child_value (answers, i);

      take_answer (self, node, peer, value, number);
    }
  if (number > peer->rest.number && g_variant_lookup (status, "rest-stopped", "t", &revision))
    take_summary (self, peer, number, revision);
}
