/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-gossip.h"
#include "cs-presence.h"
#include "cs-reach-gossip.h"
#include "cs-secret.h"

/*
 * Sends this node's sightings to the others, and receives theirs. The message is an a{sv} with "incarnation" (t),
 * "sighting-number" (t, rises), "all-sightings" (b) and "sightings", in which an empty value withdraws one.
 */

#define SIGHTINGS_TYPE "a{sm" CS_SIGHTING_TYPE "}"

typedef struct
{
  guint64 incarnation;
  guint64 number;
} Position;

/* Returns the resource whose check is observed under @key, or NULL. */
static CsResource *
find_checked (CsEngine *self, const char *key)
{
  for (guint i = 0; i < self->reach->order->len; i++)
    {
      const GPtrArray *addresses = ((CsReachGroup *) self->reach->order->pdata[i])->addresses;

      for (guint j = 0; j < addresses->len; j++)
        {
          const GPtrArray *requests = ((CsReachAddress *) addresses->pdata[j])->requests;

          for (guint k = 0; k < requests->len; k++)
            {
              const CsReachRequest *request = requests->pdata[k];

              if (g_str_equal (request->key, key) || g_str_equal (request->port_key, key))
                return cs_model_get_resource (self->model, request->resource);
            }
        }
    }
  return NULL;
}

/* The message of a sighting quotes the URL, and the monitor that wrote it does not know the resource's secrets.
 * Returns a floating reference. */
static GVariant *
hide_secrets (CsEngine *self, const char *key, GVariant *wire)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (wire);
  g_autoptr (GPtrArray) secrets = NULL;
  g_autofree char *shown = NULL;
  gsize last = g_variant_n_children (owned) - 1;
  GVariantBuilder fields;
  CsResource *resource;
  const char *message;

  g_variant_get_child (owned, last, "&s", &message);
  resource = *message != '\0' ? find_checked (self, key) : NULL;
  secrets = resource != NULL ? cs_secret_list (resource) : NULL;
  shown = cs_secret_scrub (message, secrets);
  g_variant_builder_init (&fields, g_variant_get_type (owned));
  for (gsize i = 0; i < last; i++)
    {
      g_autoptr (GVariant) field = g_variant_get_child_value (owned, i);

      g_variant_builder_add_value (&fields, field);
    }
  g_variant_builder_add (&fields, "s", shown);
  return g_variant_builder_end (&fields);
}

/* Sets a sighting of this node, like cs_reach_set_sighting(), and has it sent if it has changed. */
void
cs_reach_gossip_publish (CsEngine *self, const char *key, GVariant *wire)
{
  if (cs_reach_set_sighting (self, cs_model_get_local_node_id (self->model), key,
                             wire != NULL ? hide_secrets (self, key, wire) : NULL))
    g_hash_table_add (self->reach->unsent, g_strdup (key));
}

/* Must run before cs_gossip_flush(), which resets sends_all. */
void
cs_reach_gossip_flush (CsEngine *self)
{
  const char *id = cs_model_get_local_node_id (self->model);
  const CsMember *here = cs_membership_find (self->presence->membership, id);
  GHashTable *keys = self->gossip->sends_all ? g_hash_table_lookup (self->reach->sightings, id) : self->reach->unsent;
  GVariantBuilder sightings;
  GHashTableIter iter;
  gpointer key;

  if (keys == NULL || here == NULL || self->presence->membership->members->len < 2
      || (!self->gossip->sends_all && g_hash_table_size (keys) == 0))
    return;
  g_variant_builder_init (&sightings, G_VARIANT_TYPE (SIGHTINGS_TYPE));
  g_hash_table_iter_init (&iter, keys);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    g_variant_builder_add (&sightings, "{sm@" CS_SIGHTING_TYPE "}", key, cs_reach_get_sighting (self, id, key)->wire);
  g_hash_table_remove_all (self->reach->unsent);
  cs_action_add (
    self, CS_ACTION_GOSSIP,
    g_variant_new_parsed ("{'incarnation': <%t>, 'sighting-number': <%t>, 'all-sightings': <%b>, 'sightings': %v}",
                          here->incarnation, ++self->reach->last_number, self->gossip->sends_all,
                          g_variant_builder_end (&sightings)));
}

static void
take_sightings (CsEngine *self, const char *node, GVariant *sightings)
{
  for (gsize i = 0; i < g_variant_n_children (sightings); i++)
    {
      g_autoptr (GVariant) wire = NULL;
      const char *key;

      g_variant_get_child (sightings, i, "{&sm@" CS_SIGHTING_TYPE "}", &key, &wire);
      cs_reach_set_sighting (self, node, key, wire);
    }
}

/* @message is any gossip of @node. The sightings of an earlier service on that node are forgotten. */
void
cs_reach_gossip_hear (CsEngine *self, const char *node, GVariant *message)
{
  Position *last = g_hash_table_lookup (self->reach->positions, node), news = { 0 };
  g_autoptr (GVariant) sightings = NULL;
  gboolean is_complete = FALSE;

  if (!g_variant_is_of_type (message, G_VARIANT_TYPE_VARDICT)
      || !g_variant_lookup (message, "incarnation", "t", &news.incarnation)
      || g_str_equal (node, cs_model_get_local_node_id (self->model)))
    return;
  g_variant_lookup (message, "sighting-number", "t", &news.number);
  if (last != NULL
      && (news.incarnation < last->incarnation
          || (news.incarnation == last->incarnation && news.number <= last->number)))
    return;
  g_variant_lookup (message, "all-sightings", "b", &is_complete);
  if (is_complete || last == NULL || news.incarnation != last->incarnation)
    self->reach->is_due |= g_hash_table_remove (self->reach->sightings, node);
  g_hash_table_insert (self->reach->positions, g_strdup (node), g_memdup2 (&news, sizeof news));
  sightings = g_variant_lookup_value (message, "sightings", G_VARIANT_TYPE (SIGHTINGS_TYPE));
  if (sightings == NULL)
    return;
  take_sightings (self, node, sightings);
  self->reach->is_due = TRUE;
}
