/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-attribute-watch.h"
#include "cs-attributes.h"
#include "cs-commit.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-presence.h"
#include "cs-rivals.h"
#include "cs-rules.h"
#include "cs-run.h"
#include "cs-timers.h"

/* What follows a change of an attribute: the groups whose rules read it are reconciled, and its damping ends in time.
 */

#define RETRY_US G_TIME_SPAN_SECOND
#define PACES_PRUNED_AT 1024

typedef struct
{
  gint64 first_us;
  gint64 last_us;
  guint count;
} Pace;

struct _CsAttributeWatch
{
  GHashTable *changed; /* the names of the attributes that changed since the last pass */
  gboolean have_all_changed;
  GHashTable *held;  /* key of a damped change -> gint64: steady time at which it takes effect */
  GHashTable *paces; /* "NODE/NAME" -> Pace, for the writes that this node has served */
};

CsAttributeWatch *
cs_attribute_watch_new (void)
{
  CsAttributeWatch *self = g_new0 (CsAttributeWatch, 1);

  self->changed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->held = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->paces = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

void
cs_attribute_watch_free (CsAttributeWatch *self)
{
  g_hash_table_unref (self->changed);
  g_hash_table_unref (self->held);
  g_hash_table_unref (self->paces);
  g_free (self);
}

/* Every node keeps the deadlines, because any of them may be the coordinator when one is reached. */
static gboolean
note_held_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  CsEngine *self = user_data;
  gint64 due_us;
  guint delay_ms;

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE ("(su)")))
    {
      g_hash_table_remove (self->attributes->held, key);
      return TRUE;
    }
  g_variant_get_child (value, 1, "u", &delay_ms);
  due_us = self->now.steady_us + delay_ms * G_TIME_SPAN_MILLISECOND;
  g_hash_table_insert (self->attributes->held, g_strdup (key), g_memdup2 (&due_us, sizeof due_us));
  return TRUE;
}

/* The whole tree was loaded. */
void
cs_attribute_watch_start (CsEngine *self)
{
  g_hash_table_remove_all (self->attributes->held);
  cs_tree_visit (cs_model_get_tree (self->model), CS_ATTRIBUTES_FOLDER, note_held_cb, self);
}

void
cs_attribute_watch_applied (CsEngine *self, const CsAppliedChange *change)
{
  if (g_str_has_prefix (change->key, "/groups/") && g_str_has_suffix (change->key, "Rules"))
    cs_due_mark_all (self);
  if (!cs_attributes_key_matters (change->key))
    return;
  if (!g_str_has_prefix (change->key, CS_ATTRIBUTES_FOLDER))
    {
      self->attributes->have_all_changed = TRUE;
      return;
    }
  note_held_cb (change->key, change->after, 0, self);
  g_hash_table_add (self->attributes->changed, g_strdup (strrchr (change->key, '/') + 1));
}

static gboolean
reads_changed (CsAttributeWatch *self, CsGroup *group)
{
  g_autoptr (GPtrArray) names = NULL;

  if (!cs_rules_are_set (group, CS_GROUP_PLACEMENT_RULES) && !cs_rules_are_set (group, CS_GROUP_PRIMARY_RULES))
    return FALSE;
  names = cs_rules_list_attributes (group);
  for (guint i = 0; i < names->len; i++)
    if (self->have_all_changed || g_hash_table_contains (self->changed, names->pdata[i]))
      return TRUE;
  return FALSE;
}

static gboolean
is_score_cb (gpointer name, gpointer value, gpointer user_data)
{
  return g_str_has_prefix (name, CS_ATTRIBUTE_SCORE_PREFIX);
}

/* An attribute that no rule reads, and that is not a promotion score, causes no work. */
static void
mark_readers (CsEngine *self)
{
  CsAttributeWatch *watch = self->attributes;
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  gboolean matters = watch->have_all_changed || g_hash_table_find (watch->changed, is_score_cb, NULL) != NULL;

  for (guint i = 0; i < groups->len; i++)
    if (reads_changed (watch, groups->pdata[i]))
      {
        cs_engine_mark_group (self, groups->pdata[i]);
        cs_rivals_note_change (self, groups->pdata[i], "PlacementRules");
        matters = TRUE;
      }
  if (matters)
    cs_due_mark_all (self);
  g_hash_table_remove_all (watch->changed);
  watch->have_all_changed = FALSE;
}

/* The changes of all nodes take effect together, so a gateway that every node loses moves no group. */
static void
release (CsEngine *self, const char *name)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);
  GHashTableIter iter;
  gpointer key, due_us;

  g_hash_table_iter_init (&iter, self->attributes->held);
  while (g_hash_table_iter_next (&iter, &key, &due_us))
    if (g_str_equal (strrchr (key, '/') + 1, name))
      {
        cs_transaction_delete (change, key);
        *(gint64 *) due_us = self->now.steady_us + RETRY_US;
      }
  cs_engine_commit (self, change, NULL);
}

static void
end_damping (CsEngine *self)
{
  gint64 next_us = G_MAXINT64;
  GHashTableIter iter;
  gpointer key, value;

  g_hash_table_iter_init (&iter, self->attributes->held);
  while (g_hash_table_iter_next (&iter, &key, &value))
    {
      const gint64 *due_us = value;

      if (*due_us <= self->now.steady_us && cs_presence_leads (self))
        release (self, strrchr (key, '/') + 1);
      if (*due_us > self->now.steady_us)
        next_us = MIN (next_us, *due_us);
    }
  if (next_us != G_MAXINT64)
    cs_timers_set (self->timers, CS_TIMER_GATHERED, CS_ATTRIBUTES_FOLDER, next_us);
}

/* Runs before the groups are reconciled. */
void
cs_attribute_watch_look (CsEngine *self)
{
  if (self->attributes->have_all_changed || g_hash_table_size (self->attributes->changed) > 0)
    mark_readers (self);
  if (g_hash_table_size (self->attributes->held) > 0)
    end_damping (self);
}

static gboolean
has_rested_cb (gpointer key, gpointer value, gpointer user_data)
{
  const CsEngine *self = user_data;

  return self->now.steady_us - ((Pace *) value)->last_us >= G_TIME_SPAN_MINUTE;
}

/* Counts one change of an attribute. */
CsAttributePace
cs_attribute_watch_count (CsEngine *self, const char *node, const char *name)
{
  g_autofree char *key = g_strconcat (node, "/", name, NULL);
  Pace *pace = g_hash_table_lookup (self->attributes->paces, key);

  if (pace == NULL)
    {
      if (g_hash_table_size (self->attributes->paces) >= PACES_PRUNED_AT)
        g_hash_table_foreach_remove (self->attributes->paces, has_rested_cb, self);
      pace = g_new0 (Pace, 1);
      g_hash_table_insert (self->attributes->paces, g_steal_pointer (&key), pace);
    }
  if (pace->count == 0 || has_rested_cb (NULL, pace, self)
      || (pace->count <= CS_ATTRIBUTE_RECORDED_MAX && self->now.steady_us - pace->first_us >= G_TIME_SPAN_MINUTE))
    *pace = (Pace){ .first_us = self->now.steady_us };
  pace->last_us = self->now.steady_us;
  if (pace->count > CS_ATTRIBUTE_RECORDED_MAX)
    return CS_ATTRIBUTE_PACE_FAST;
  return ++pace->count > CS_ATTRIBUTE_RECORDED_MAX ? CS_ATTRIBUTE_PACE_BECOMES_FAST : CS_ATTRIBUTE_PACE_NORMAL;
}
