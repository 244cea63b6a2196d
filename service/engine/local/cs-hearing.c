/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-engine-private.h"

/*
 * What the others told of the groups that they own, and how a group that another node owns is shown here. The last word of each node is kept
 * for each object, whatever order gossip and log entries come in: it counts when the log here says the same about the ownership.
 */

typedef struct
{
  guint64 number;
  guint64 token;
  guint64 revision;       /* that its owner had applied then; 0: it does not say that yet */
  GVariant *said;
  gboolean is_asked_anew; /* since then: what was given up is not any more */
} Word;

typedef struct
{
  guint64 incarnation;
  GHashTable *groups;    /* id -> Word */
  GHashTable *resources; /* id -> Word */
} Heard;

static void
word_free (gpointer data)
{
  Word *word = data;

  g_variant_unref (word->said);
  g_free (word);
}

void
cs_gossip_forget (gpointer data)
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
  Heard *heard = g_hash_table_lookup (self->standing.heard, node);

  if (heard == NULL)
    {
      heard = g_new0 (Heard, 1);
      heard->groups = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, word_free);
      heard->resources = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, word_free);
      g_hash_table_insert (self->standing.heard, g_strdup (node), heard);
    }
  if (incarnation > heard->incarnation)
    {
      heard->incarnation = incarnation;
      g_hash_table_remove_all (heard->groups);
      g_hash_table_remove_all (heard->resources);
    }
  return heard;
}

/* Returns the id when it is news. */
static const char *
take_word (GHashTable *words,
           GVariant   *said,
           guint64     number,
           guint64     revision)
{
  Word *word;
  const char *id;
  guint64 token;

  g_variant_get_child (said, 0, "&s", &id);
  g_variant_get_child (said, 1, "t", &token);
  word = g_hash_table_lookup (words, id);
  if (word != NULL && word->number > number) /* tokens say nothing: a resource may go to a group with an older one */
    return NULL;
  word = g_new0 (Word, 1);
  word->number = number;
  word->token = token;
  word->revision = revision;
  word->said = g_variant_ref (said);
  g_hash_table_replace (words, g_strdup (id), word);
  return id;
}

static gboolean
is_older (gpointer key,
          gpointer value,
          gpointer user_data)
{
  return ((Word *) value)->number < *(guint64 *) user_data;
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

/**
 * cs_engine_hear:
 * @self: an engine
 * @node: id of the node that says it
 * @status: `a{sv}` of an action %CS_ACTION_GOSSIP there
 * @now: the time
 *
 * Another node told what became of the groups that it owns. What is malformed is ignored.
 */
void
cs_engine_hear (CsEngine      *self,
                const char    *node,
                GVariant      *status,
                const CsClock *now)
{
  g_autoptr(GVariant) groups = NULL, resources = NULL;
  guint64 incarnation, number, revision = 0;
  gboolean is_complete;
  Heard *heard;

  self->now = *now;
  cs_probes_hear (self, node, status);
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
  if (g_variant_lookup (status, "machine-changed", "b", NULL))
    cs_retry_note_remote_change (self);
  if (!is_complete)
    return;
  g_hash_table_foreach_remove (heard->groups, is_older, &number);
  g_hash_table_foreach_remove (heard->resources, is_older, &number);
}

static Word *
last_word (CsEngine   *self,
           CsGroup    *group,
           const char *id,
           gboolean    of_resource)
{
  Heard *heard = g_hash_table_lookup (self->standing.heard, cs_group_get_owner (group));
  Word *word = heard != NULL ? g_hash_table_lookup (of_resource ? heard->resources : heard->groups, id) : NULL;

  return word != NULL && word->token == cs_ownership_get_token (self, group) ? word : NULL;
}

/* Somebody wants the resource to be tried again, and its owner has not answered yet: what it said before says nothing about that. */
void
cs_gossip_ask_anew (CsEngine   *self,
                    CsResource *resource)
{
  Word *word = last_word (self, resource->group, resource->id, TRUE);

  if (word != NULL && word->revision < cs_model_get_revision (self->model))
    word->is_asked_anew = TRUE;
}

static void
set_text (char       **text,
          const char  *value,
          gboolean    *is_changed)
{
  if (value != NULL && *value == '\0')
    value = NULL;
  if (g_strcmp0 (*text, value) == 0)
    return;
  g_free (*text);
  *text = g_strdup (value);
  *is_changed = TRUE;
}

static void
set_state (CsEngine        *self,
           CsResource      *resource,
           CsResourceState  state,
           gint64           since_us,
           gboolean        *is_changed)
{
  if (resource->state == state && (since_us == 0 || resource->state_since_us == since_us))
    return;
  cs_retry_note_leaving_state (self, resource);
  resource->state = state;
  resource->state_since_us = since_us != 0 ? since_us : self->now.wall_us;
  *is_changed = TRUE;
}

static void
set_failures (CsResource *resource,
              GVariant   *failures,
              gboolean   *is_changed)
{
  gsize count;
  gconstpointer times = g_variant_get_fixed_array (failures, &count, sizeof (gint64));

  if (resource->failures->len == count && (count == 0 || memcmp (resource->failures->data, times, count * sizeof (gint64)) == 0))
    return;
  g_array_set_size (resource->failures, 0);
  g_array_append_vals (resource->failures, times, count);
  *is_changed = TRUE;
}

static gboolean
show_said (CsEngine   *self,
           CsResource *resource,
           const Word *word)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  g_autoptr(GVariant) failures = NULL;
  const char *detail, *reason;
  gint64 since_us, retry_us;
  gboolean is_changed = FALSE, was_given_up = run->is_given_up;
  guint process;
  guchar state;

  g_variant_get (word->said, "(&styx&s&su@axtxb)", NULL, NULL, &state, &since_us, &detail, &reason, &process, &failures, &run->times_online, &retry_us,
                 &run->is_given_up);
  run->is_given_up = run->is_given_up && !word->is_asked_anew;
  if (run->is_given_up && !was_given_up)
    cs_retry_note_remote_give_up (self, resource->group);
  set_state (self, resource, MIN (state, CS_RESOURCE_UNKNOWN), since_us, &is_changed);
  set_text (&resource->detail, detail, &is_changed);
  set_text (&resource->reason, reason, &is_changed);
  set_failures (resource, failures, &is_changed);
  is_changed |= resource->monitor_process != process;
  resource->monitor_process = process;
  run->retry_us = retry_us != 0 ? self->now.steady_us + retry_us - self->now.wall_us : 0;
  return is_changed;
}

/* Nobody can be asked. */
static gboolean
show_silence (CsEngine   *self,
              CsResource *resource,
              const char *why,
              gboolean    is_down)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean is_changed = resource->monitor_process != 0;

  set_state (self, resource, is_down ? CS_RESOURCE_OFFLINE : CS_RESOURCE_UNKNOWN, 0, &is_changed);
  set_text (&resource->detail, NULL, &is_changed);
  set_text (&resource->reason, why, &is_changed);
  resource->monitor_process = 0;
  run->retry_us = 0;
  run->is_given_up = FALSE;
  return is_changed;
}

static void
show_group (CsEngine     *self,
            CsGroup      *group,
            CsGroupState  state,
            gint64        since_us,
            const char   *reason)
{
  CsGroupRun *run = cs_engine_group_run (group);
  gboolean is_changed = FALSE;

  if (state != group->state || since_us != 0)
    {
      is_changed = state != group->state || run->since_us != since_us;
      run->since_us = since_us != 0 ? since_us : self->now.wall_us;
    }
  group->state = state;
  set_text (&group->reason, reason, &is_changed);
  if (is_changed)
    cs_model_touch (self->model, CS_OBJECT_GROUP, group->id);
}

/* A group that this node does not run, as its owner says; of one whose owner cannot be asked, what is known. */
void
cs_gossip_show_group (CsEngine *self,
                      CsGroup  *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  g_autoptr(GPtrArray) touched = g_steal_pointer (&run->touched);
  GPtrArray *these = run->is_dirty_whole ? group->resources : touched;
  gboolean can_ask = cs_standing_is_member (self, cs_group_get_owner (group)), is_down = FALSE;
  const Word *said = can_ask ? last_word (self, group, group->id, FALSE) : NULL;
  CsGroupState state = CS_GROUP_UNKNOWN;
  g_autofree char *why = can_ask ? g_strdup (_("its owner has not said yet how it is")) : cs_ownership_why_silent (self, group, &state, &is_down);
  const char *reason = NULL;
  gint64 since_us = 0;
  guchar code;

  run->touched = g_ptr_array_new ();
  run->is_dirty_whole = FALSE;
  for (guint i = 0; i < these->len; i++)
    {
      CsResource *resource = these->pdata[i];
      const Word *word = can_ask ? last_word (self, group, resource->id, TRUE) : NULL;

      cs_engine_resource_run (resource)->is_touched = FALSE;
      if (word != NULL ? show_said (self, resource, word) : show_silence (self, resource, why, is_down))
        cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
    }
  if (said != NULL)
    {
      g_variant_get (said->said, "(&styx&sb)", NULL, NULL, &code, &since_us, &reason, &run->is_cold_held);
      state = MIN (code, CS_GROUP_UNKNOWN);
    }
  show_group (self, group, state, since_us, said != NULL ? reason : why);
}
