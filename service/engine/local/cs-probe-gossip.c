/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-gossip.h"
#include "cs-presence.h"
#include "cs-probe-gossip.h"
#include "cs-probe-state.h"
#include "cs-run.h"

/*
 * Sends this node's probe results to the others, and receives theirs. The message is an a{sv} with "incarnation" (t),
 * "probe-number" (t, rises) and "probes". It has no "number", so a node of version 0.1 ignores it.
 */

/* Resource id, then the members of CsProbeAnswer: result, revision, rejected_revision, is_kept, message */
#define ANSWER_TYPE "(syttbs)"

static void
add_answer (GVariantBuilder *answers, const char *id, const CsProbeEntry *entry)
{
  const CsProbeAnswer *own = &entry->own;

  g_variant_builder_add (answers, ANSWER_TYPE, id, (guchar) own->result, own->revision, own->rejected_revision,
                         own->is_kept, own->message != NULL ? own->message : "");
}

/* Must run before cs_gossip_flush(), which resets says_all. */
void
cs_probes_flush (CsEngine *self)
{
  CsProbes *probes = self->probes;
  GHashTable *ids = self->gossip->sends_all ? probes->entries : probes->changed;
  GVariantBuilder answers;
  GVariantDict status;
  GHashTableIter iter;
  gpointer id;
  CsAction *action;

  if (g_hash_table_size (ids) == 0 || cs_presence_is_alone (self) || !cs_probe_is_enabled (self)
      || self->presence->membership->members->len < 2)
    return;
  g_variant_builder_init (&answers, G_VARIANT_TYPE ("a" ANSWER_TYPE));
  g_hash_table_iter_init (&iter, ids);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      const CsProbeEntry *entry = g_hash_table_lookup (probes->entries, id);

      if (entry != NULL)
        add_answer (&answers, id, entry);
    }
  g_hash_table_remove_all (probes->changed);
  g_variant_dict_init (&status, NULL);
  g_variant_dict_insert (
    &status, "incarnation", "t",
    cs_membership_find (self->presence->membership, cs_model_get_local_node_id (self->model))->incarnation);
  g_variant_dict_insert (&status, "probe-number", "t", ++probes->last_number);
  g_variant_dict_insert_value (&status, "probes", g_variant_builder_end (&answers));
  action = g_new0 (CsAction, 1);
  action->kind = CS_ACTION_GOSSIP;
  action->status = g_variant_ref_sink (g_variant_dict_end (&status));
  g_ptr_array_add (self->actions, action);
}

/* A check that passes on every standby node is too little evidence to block a failover when such a node is down. */
static void
note_copy (CsProbePeer *peer, const char *id, const CsProbeAnswer *heard)
{
  gboolean is_copy = heard->result == CS_PROBE_PRESUMED
                       ? heard->is_kept
                       : cs_probe_result_is_found (heard->result) || heard->result == CS_PROBE_STOPPING
                           || heard->result == CS_PROBE_STUCK;

  if (is_copy)
    {
      CsProbeAnswer *copy = g_memdup2 (heard, sizeof *heard);

      copy->message = g_strdup (heard->message);
      g_hash_table_insert (peer->copies, g_strdup (id), copy);
    }
  else if (heard->result != CS_PROBE_NONE)
    g_hash_table_remove (peer->copies, id);
}

static void
take_answer (CsEngine *self, CsProbePeer *peer, GVariant *value, guint64 number)
{
  CsProbeAnswer heard = { .number = number };
  const CsProbeAnswer *before;
  const char *id, *message;
  CsResource *resource;
  guchar result;

  g_variant_get (value, "(&syttb&s)", &id, &result, &heard.revision, &heard.rejected_revision, &heard.is_kept,
                 &message);
  before = g_hash_table_lookup (peer->answers, id);
  if (before != NULL && before->number > number)
    return;
  heard.result = result <= CS_PROBE_STUCK ? result : CS_PROBE_UNKNOWN;
  heard.message = *message != '\0' ? g_strdup (message) : NULL;
  if (heard.result != CS_PROBE_NONE && (before == NULL || before->revision != heard.revision))
    peer->heard_us = self->now.steady_us;
  g_hash_table_insert (peer->answers, g_strdup (id), g_memdup2 (&heard, sizeof heard));
  note_copy (peer, id, &heard);
  resource = cs_model_get_resource (self->model, id);
  if (resource == NULL || resource->group == NULL)
    return;
  cs_probe_get_entry (self, resource)->was_stopped |= heard.result == CS_PROBE_STOPPED;
  cs_probe_watch_group (self, resource->group)->has_copies |= cs_probe_result_is_found (heard.result);
  cs_engine_touch_resource (self, resource);
}

/* @status: any `a{sv}` that @node has sent; other messages are ignored */
void
cs_probes_hear (CsEngine *self, const char *node, GVariant *status)
{
  g_autoptr(GVariant) answers = NULL;
  guint64 incarnation, number;
  CsProbePeer *peer;

  if (!g_variant_is_of_type (status, G_VARIANT_TYPE_VARDICT) || !g_variant_lookup (status, "probe-number", "t", &number)
      || !g_variant_lookup (status, "incarnation", "t", &incarnation))
    return;
  answers = g_variant_lookup_value (status, "probes", G_VARIANT_TYPE ("a" ANSWER_TYPE));
  peer = cs_probe_get_peer (self, node, incarnation);
  for (gsize i = 0; answers != NULL && incarnation == peer->incarnation && i < g_variant_n_children (answers); i++)
    {
      g_autoptr(GVariant) value = g_variant_get_child_value (answers, i);

      take_answer (self, peer, value, number);
    }
}
