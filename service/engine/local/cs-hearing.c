/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-engine-state.h"
#include "cs-gossip.h"
#include "cs-hearing.h"
#include "cs-instance-gossip.h"
#include "cs-migration-steps.h"
#include "cs-ownership.h"
#include "cs-probe-gossip.h"
#include "cs-retry.h"
#include "cs-run.h"

/*
 * What the others told of the groups that they own. The last word of each node is kept
 * for each object, whatever order gossip and log entries come in: it counts when the log here says the same about the ownership.
 */

typedef struct
{
  guint64 incarnation;
  GHashTable *groups;    /* id -> CsGossipItem */
  GHashTable *resources; /* id -> CsGossipItem */
} Heard;

static void
word_free (gpointer data)
{
  CsGossipItem *word = data;

  g_variant_unref (word->said);
  g_clear_pointer (&word->health, g_variant_unref);
  g_free (word);
}

static void
heard_free (gpointer data)
{
  Heard *heard = data;

  g_hash_table_unref (heard->groups);
  g_hash_table_unref (heard->resources);
  g_free (heard);
}

static Heard *
heard_of (CsEngine   *self,
          const char *node,
          guint64     incarnation)
{
  Heard *heard = g_hash_table_lookup (self->hearing->nodes, node);

  if (heard == NULL)
    {
      heard = g_new0 (Heard, 1);
      heard->groups = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, word_free);
      heard->resources = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, word_free);
      g_hash_table_insert (self->hearing->nodes, g_strdup (node), heard);
    }
  if (incarnation > heard->incarnation)
    {
      heard->incarnation = incarnation;
      g_hash_table_remove_all (heard->groups);
      g_hash_table_remove_all (heard->resources);
    }
  return heard;
}

/* Returns the id. */
static const char *
unpack (CsGossipItem *word)
{
  g_autoptr(GVariant) failures = NULL;
  const char *id;

  g_variant_get_data (word->said); /* its children then point into its own data */
  if (g_variant_is_of_type (word->said, G_VARIANT_TYPE (CS_GOSSIP_GROUP_TYPE)))
    {
      g_variant_get (word->said, "(&styx&sb)", &id, &word->token, &word->state, &word->since_us, &word->reason, &word->is_cold_held);
      return id;
    }
  g_variant_get (word->said, "(&styx&s&su@axtxb)", &id, &word->token, &word->state, &word->since_us, &word->detail, &word->reason,
                 &word->monitor_process, &failures, &word->times_online, &word->retry_us, &word->is_given_up);
  word->failures = g_variant_get_fixed_array (failures, &word->n_failures, sizeof (gint64));
  return id;
}

/* Returns the id when it is news. */
static const char *
take_word (GHashTable *words,
           GVariant   *said,
           guint64     number,
           guint64     revision)
{
  CsGossipItem word = { .number = number, .revision = revision, .said = said };
  const char *id = unpack (&word);
  CsGossipItem *before = g_hash_table_lookup (words, id);

  if (before != NULL && before->number > number) /* tokens say nothing: a resource may go to a group with an older one */
    return NULL;
  g_variant_ref (said);
  g_hash_table_replace (words, g_strdup (id), g_memdup2 (&word, sizeof word));
  return id;
}

static gboolean
is_older (gpointer key,
          gpointer value,
          gpointer user_data)
{
  return ((CsGossipItem *) value)->number < *(guint64 *) user_data;
}

static void
take_groups (CsEngine *self,
             Heard    *heard,
             GVariant *groups,
             guint64   number,
             guint64   revision)
{
  for (gsize i = 0; i < g_variant_n_children (groups); i++)
    {
      g_autoptr(GVariant) said = g_variant_get_child_value (groups, i);
      const char *id = take_word (heard->groups, said, number, revision);

      if (id != NULL)
        cs_engine_mark_group (self, cs_model_get_group (self->model, id));
    }
}

static void
take_resources (CsEngine *self,
                Heard    *heard,
                GVariant *resources,
                guint64   number,
                guint64   revision)
{
  for (gsize i = 0; i < g_variant_n_children (resources); i++)
    {
      g_autoptr(GVariant) said = g_variant_get_child_value (resources, i);
      const char *id = take_word (heard->resources, said, number, revision);
      CsResource *resource = id != NULL ? cs_model_get_resource (self->model, id) : NULL;

      if (resource != NULL)
        cs_engine_touch_resource (self, resource);
    }
}

static void
take_health (Heard    *heard,
             GVariant *status,
             guint64   number)
{
  g_autoptr(GVariant) all = g_variant_lookup_value (status, "health", G_VARIANT_TYPE ("a{s" CS_HEALTH_TYPE "}"));

  for (gsize i = 0; all != NULL && i < g_variant_n_children (all); i++)
    {
      g_autoptr(GVariant) health = NULL;
      CsGossipItem *word;
      const char *id;

      g_variant_get_child (all, i, "{&s@" CS_HEALTH_TYPE "}", &id, &health);
      word = g_hash_table_lookup (heard->resources, id);
      if (word != NULL && word->number == number && word->health == NULL)
        word->health = g_steal_pointer (&health);
    }
}

static void
take_rounds (Heard    *heard,
             GVariant *status,
             guint64   number)
{
  g_autoptr(GVariantIter) iter = NULL;
  const char *id;
  gint64 round_us;

  g_variant_lookup (status, "rounds", "a{sx}", &iter);
  while (iter != NULL && g_variant_iter_next (iter, "{&sx}", &id, &round_us))
    {
      CsGossipItem *word = g_hash_table_lookup (heard->groups, id);

      if (word != NULL && word->number == number)
        word->round_us = MAX (round_us, 0);
    }
}

CsHearing *
cs_hearing_new (void)
{
  CsHearing *self = g_new0 (CsHearing, 1);

  self->nodes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, heard_free);
  return self;
}

void
cs_hearing_free (CsHearing *self)
{
  g_hash_table_unref (self->nodes);
  g_free (self);
}

/* See cs_engine_hear(). */
void
cs_hearing_receive (CsEngine      *self,
                    const char    *node,
                    GVariant      *status)
{
  g_autoptr(GVariant) groups = NULL, resources = NULL;
  guint64 incarnation, number, revision = 0;
  gboolean is_complete;
  Heard *heard;

  cs_probes_hear (self, node, status);
  cs_instance_gossip_hear (self, node, status);
  if (!g_variant_is_of_type (status, G_VARIANT_TYPE_VARDICT) || !g_variant_lookup (status, "incarnation", "t", &incarnation) ||
      !g_variant_lookup (status, "number", "t", &number) || !g_variant_lookup (status, "complete", "b", &is_complete))
    return;
  g_variant_lookup (status, "revision", "t", &revision);
  groups = g_variant_lookup_value (status, "groups", G_VARIANT_TYPE (CS_GOSSIP_GROUPS_TYPE));
  resources = g_variant_lookup_value (status, "resources", G_VARIANT_TYPE (CS_GOSSIP_RESOURCES_TYPE));
  heard = heard_of (self, node, incarnation);
  if (groups == NULL || resources == NULL || incarnation < heard->incarnation)
    return;
  take_groups (self, heard, groups, number, revision);
  take_resources (self, heard, resources, number, revision);
  take_rounds (heard, status, number);
  cs_migration_steps_hear (self, status);
  take_health (heard, status, number);
  if (g_variant_lookup (status, "machine-changed", "b", NULL))
    cs_retry_note_remote_change (self);
  if (!is_complete)
    return;
  g_hash_table_foreach_remove (heard->groups, is_older, &number);
  g_hash_table_foreach_remove (heard->resources, is_older, &number);
}

CsGossipItem *
cs_hearing_get_last (CsEngine   *self,
                     CsGroup    *group,
                     const char *id,
                     gboolean    of_resource)
{
  Heard *heard = g_hash_table_lookup (self->hearing->nodes, cs_group_get_owner (group));
  CsGossipItem *word = heard != NULL ? g_hash_table_lookup (of_resource ? heard->resources : heard->groups, id) : NULL;

  return word != NULL && word->token == cs_ownership_get_token (self, group) ? word : NULL;
}

/* Somebody wants the resource to be tried again, and its owner has not answered yet: what it said before says nothing about that. */
void
cs_hearing_ask_anew (CsEngine   *self,
                     CsResource *resource)
{
  CsGossipItem *word = cs_hearing_get_last (self, resource->group, resource->id, TRUE);

  if (word != NULL && word->revision < cs_model_get_revision (self->model))
    word->is_asked_anew = TRUE;
}
