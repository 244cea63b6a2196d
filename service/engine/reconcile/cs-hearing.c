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
#include "cs-reach-gossip.h"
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
  g_clear_pointer (&word->check, g_variant_unref);
  g_clear_pointer (&word->parts, g_variant_unref);
  cs_why_free (word->why);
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

/* Returns a copy, so that an item that stays unchanged does not keep its whole message in memory. */
static GVariant *
detach (GVariant *value)
{
  g_autoptr(GBytes) bytes = g_bytes_new (g_variant_get_data (value), g_variant_get_size (value));

  return g_variant_ref_sink (g_variant_new_from_bytes (g_variant_get_type (value), bytes, g_variant_is_normal_form (value)));
}

static gboolean
has_same_bytes (GVariant *one,
                GVariant *other)
{
  if (one == NULL || other == NULL)
    return one == other;
  return g_variant_get_size (one) == g_variant_get_size (other)
         && memcmp (g_variant_get_data (one), g_variant_get_data (other), g_variant_get_size (one)) == 0;
}

static void
unpack_reason (CsGossipItem *word,
               const char   *text)
{
  const char *cause = text, *remedy = "";
  gboolean is_external = FALSE;

  if (word->parts != NULL)
    g_variant_get (word->parts, "(&s&sbb)", &cause, &remedy, &is_external, &word->cannot_stop);
  if (*cause != '\0')
    word->why = is_external && *remedy != '\0' ? cs_why_new_external (cause, remedy) : cs_why_new (cause, *remedy != '\0' ? remedy : NULL);
}

static void
unpack (CsGossipItem *word)
{
  g_autoptr(GVariant) failures = NULL;
  const char *reason;

  if (g_variant_is_of_type (word->said, G_VARIANT_TYPE (CS_GOSSIP_GROUP_TYPE)))
    {
      g_variant_get (word->said, "(&styx&sb)", NULL, &word->token, &word->state, &word->since_us, &reason, &word->is_cold_held);
      unpack_reason (word, reason);
      return;
    }
  g_variant_get (word->said, "(&styx&s&su@axtxb)", NULL, &word->token, &word->state, &word->since_us, &word->detail, &reason,
                 &word->monitor_process, &failures, &word->times_online, &word->retry_us, &word->is_given_up);
  word->failures = g_variant_get_fixed_array (failures, &word->n_failures, sizeof (gint64));
  unpack_reason (word, reason);
}

/* @word is not unpacked, and its variants are borrowed. Returns whether it changes what is known of the object. */
static gboolean
take_word (GHashTable   *words,
           const char   *id,
           CsGossipItem  word)
{
  CsGossipItem *before = g_hash_table_lookup (words, id);

  if (before != NULL && before->number > word.number) /* tokens say nothing: a resource may go to a group with an older one */
    return FALSE;
  if (before != NULL && !before->is_asked_anew && before->round_us == word.round_us && has_same_bytes (before->said, word.said)
      && has_same_bytes (before->health, word.health) && has_same_bytes (before->parts, word.parts)
      && has_same_bytes (before->check, word.check) && before->step == word.step && before->evidence == word.evidence)
    {
      before->number = word.number;
      before->revision = word.revision;
      return FALSE;
    }
  word.said = detach (word.said);
  word.health = word.health != NULL ? detach (word.health) : NULL;
  word.check = word.check != NULL ? detach (word.check) : NULL;
  word.parts = word.parts != NULL ? detach (word.parts) : NULL;
  unpack (&word);
  g_hash_table_replace (words, g_strdup (id), g_memdup2 (&word, sizeof word));
  return TRUE;
}

/* Returns the entries of the optional dictionary @name in @status, by id. */
static GHashTable *
index_extras (GVariant   *status,
              const char *name,
              const char *type)
{
  GHashTable *extras = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  g_autoptr(GVariant) all = g_variant_lookup_value (status, name, G_VARIANT_TYPE (type));

  for (gsize i = 0; all != NULL && i < g_variant_n_children (all); i++)
    {
      GVariant *value;
      char *id;

      g_variant_get_child (all, i, "{s*}", &id, &value);
      g_hash_table_insert (extras, id, value);
    }
  return extras;
}

static void
mark (CsEngine   *self,
      const char *id,
      gboolean    of_resource)
{
  CsResource *resource = of_resource ? cs_model_get_resource (self->model, id) : NULL;

  if (resource != NULL)
    cs_engine_touch_resource (self, resource);
  else if (!of_resource)
    cs_engine_mark_group (self, cs_model_get_group (self->model, id));
}

/* Takes the groups or the resources of one message. @common has the fields that its items share. */
static void
take_items (CsEngine     *self,
            Heard        *heard,
            GVariant     *status,
            GVariant     *items,
            CsGossipItem  common)
{
  gboolean of_resources = g_variant_is_of_type (items, G_VARIANT_TYPE (CS_GOSSIP_RESOURCES_TYPE));
  g_autoptr(GHashTable) extras = of_resources ? index_extras (status, "health", "a{s" CS_HEALTH_TYPE "}") : index_extras (status, "rounds", "a{sx}");
  const char *parts_key = of_resources ? CS_GOSSIP_RESOURCE_PARTS : CS_GOSSIP_GROUP_PARTS;
  g_autoptr(GHashTable) parts = index_extras (status, parts_key, "a{s" CS_GOSSIP_PARTS_TYPE "}");
  g_autoptr(GHashTable) checks = index_extras (status, "checks", "a{s" CS_HEALTH_RESULT_TYPE "}");
  g_autoptr(GHashTable) diagnoses = index_extras (status, "diagnoses", "a{s" CS_HEALTH_DIAGNOSIS_TYPE "}"), steps = index_extras (status, "steps", "a{s(yy)}");

  for (gsize i = 0, count = g_variant_n_children (items); i < count; i++)
    {
      g_autoptr(GVariant) said = g_variant_get_child_value (items, i), name = g_variant_get_child_value (said, 0);
      const char *id = g_variant_get_string (name, NULL);
      GVariant *extra = g_hash_table_lookup (extras, id);
      CsGossipItem word = common;

      word.said = said;
      word.parts = g_hash_table_lookup (parts, id);
      word.health = of_resources ? extra : NULL;
      word.check = of_resources ? g_hash_table_lookup (g_hash_table_contains (diagnoses, id) ? diagnoses : checks, id) : NULL;
      if (g_hash_table_contains (steps, id))
        g_variant_get (g_hash_table_lookup (steps, id), "(yy)", &word.step, &word.evidence);
      if (word.step >= CS_N_RECOVERY_STEPS || word.evidence >= CS_N_EVIDENCE)
        {
          word.step = CS_RECOVERY_IDLE;
          word.evidence = CS_EVIDENCE_NONE;
        }
      word.round_us = !of_resources && extra != NULL ? MAX (g_variant_get_int64 (extra), 0) : 0;
      if (take_word (of_resources ? heard->resources : heard->groups, id, word))
        mark (self, id, of_resources);
    }
}

static gboolean
is_older (gpointer key,
          gpointer value,
          gpointer user_data)
{
  return ((CsGossipItem *) value)->number < *(guint64 *) user_data;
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
  cs_reach_gossip_hear (self, node, status);
  if (!g_variant_is_of_type (status, G_VARIANT_TYPE_VARDICT) || !g_variant_lookup (status, "incarnation", "t", &incarnation) ||
      !g_variant_lookup (status, "number", "t", &number) || !g_variant_lookup (status, "complete", "b", &is_complete))
    return;
  g_variant_lookup (status, "revision", "t", &revision);
  groups = g_variant_lookup_value (status, "groups", G_VARIANT_TYPE (CS_GOSSIP_GROUPS_TYPE));
  resources = g_variant_lookup_value (status, "resources", G_VARIANT_TYPE (CS_GOSSIP_RESOURCES_TYPE));
  heard = heard_of (self, node, incarnation);
  if (groups == NULL || resources == NULL || incarnation < heard->incarnation)
    return;
  take_items (self, heard, status, groups, (CsGossipItem) { .number = number, .revision = revision });
  take_items (self, heard, status, resources, (CsGossipItem) { .number = number, .revision = revision });
  cs_migration_steps_hear (self, status);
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
