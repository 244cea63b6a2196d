/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-remedy.h"
#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-gathering.h"
#include "cs-gossip.h"
#include "cs-level.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-recovery-state.h"
#include "cs-reviews.h"
#include "cs-run.h"

/* What this node tells the others of the groups that it owns: once for each turn of the loop, and only what changed. */

static void
note (CsEngine   *self,
      GHashTable *to_say,
      const char *id,
      CsGroup    *group,
      guint64     said_settled)
{
  if (self->gossip->sends_all || g_hash_table_contains (to_say, id))
    return;
  g_hash_table_add (to_say, g_strdup (id));
  if (said_settled != 0 && group != NULL && said_settled == cs_ownership_get_token (self, group))
    cs_gathering_note_outdated (self);
}

CsGossip *
cs_gossip_new (void)
{
  CsGossip *self = g_new0 (CsGossip, 1);

  self->resources = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->groups = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

void
cs_gossip_free (CsGossip *self)
{
  g_hash_table_unref (self->resources);
  g_hash_table_unref (self->groups);
  g_free (self);
}

void
cs_gossip_note_resource (CsEngine   *self,
                         CsResource *resource)
{
  note (self, self->gossip->resources, resource->id, resource->group, cs_engine_resource_run (resource)->said_settled);
}

void
cs_gossip_note_group (CsEngine *self,
                      CsGroup  *group)
{
  note (self, self->gossip->groups, group->id, group, cs_engine_group_run (group)->said_settled);
}

/* The node that owns @group has reported the time of its last retry. */
void
cs_gossip_note_remote_round (CsGroup *group,
                             gint64   round_us)
{
  cs_engine_group_run (group)->said_round_us = round_us;
}

/* The entries of the dictionaries that accompany the groups and resources of a status. */
typedef struct
{
  GPtrArray *health, *rounds, *group_parts, *resource_parts, *checks, *diagnoses, *steps;
} Extras;

static void
add_parts (GPtrArray   *parts,
           const char  *id,
           const CsWhy *why,
           gboolean     cannot_stop)
{
  gboolean has_remedy = why != NULL && why->remedy != NULL;

  if (has_remedy || cannot_stop)
    g_ptr_array_add (parts, g_variant_new ("{s" CS_GOSSIP_PARTS_TYPE "}", id, why != NULL ? why->cause : "", has_remedy ? why->remedy : "",
                                           has_remedy && why->is_external, cannot_stop));
}

static GVariant *
new_parts (const GPtrArray *parts)
{
  return g_variant_new_array (G_VARIANT_TYPE ("{s" CS_GOSSIP_PARTS_TYPE "}"), (GVariant **) parts->pdata, parts->len);
}

static const char *
text_or_nothing (const char *text)
{
  return text != NULL ? text : "";
}

/* Returns: whether there was anything to say: most changes of a group's configuration leave it as it is. */
static gboolean
add_group (CsEngine        *self,
           CsGroup         *group,
           GVariantBuilder *groups,
           const Extras    *extras)
{
  CsGroupRun *run = cs_engine_group_run (group);
  g_autoptr(GVariant) before = g_steal_pointer (&run->said);

  run->said = g_variant_ref_sink (g_variant_new (CS_GOSSIP_GROUP_TYPE, group->id, cs_ownership_get_token (self, group), (guchar) group->state, run->since_us,
                                                 text_or_nothing (group->reason), cs_ownership_is_cold_held (self, group)));
  run->said_settled = group->state != CS_GROUP_PENDING ? cs_ownership_get_token (self, group) : 0;
  if (before != NULL && g_variant_equal (before, run->said) && run->said_round_us == run->round_us)
    return FALSE;
  run->said_round_us = run->round_us;
  if (run->round_us != 0)
    g_ptr_array_add (extras->rounds, g_variant_new ("{sx}", group->id, run->round_us));
  add_parts (extras->group_parts, group->id, group->why, FALSE);
  g_variant_builder_add_value (groups, run->said);
  return TRUE;
}

/* A node before level 7 would show the remedies as a figure. */
static void
add_health (CsEngine   *self,
            GPtrArray  *entries,
            const char *id,
            GVariant   *health)
{
  g_autoptr(GVariant) sent = cs_level_is_reached (self->model, CS_LEVEL_7) ? g_variant_ref (health) : cluster_remedy_split_health (health, NULL);

  g_ptr_array_add (entries, g_variant_new ("{s@" CS_HEALTH_TYPE "}", id, sent));
}

static void
add_resource (CsEngine        *self,
              CsResource      *resource,
              GVariantBuilder *resources,
              const Extras    *extras)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gint64 retry_us = cs_retry_get_time (resource) != 0 ? self->now.wall_us + cs_retry_get_time (resource) - self->now.steady_us : 0;
  gboolean is_pending = resource->state == CS_RESOURCE_ONLINE_PENDING || resource->state == CS_RESOURCE_OFFLINE_PENDING;
  guint64 token = cs_ownership_get_token (self, resource->group);
  g_autoptr(GVariant) check = run->check.wire != NULL ? cs_health_wire_dup_plain (run->check.wire) : NULL;

  run->said_settled = is_pending ? 0 : token;
  g_variant_builder_open (resources, G_VARIANT_TYPE (CS_GOSSIP_RESOURCE_TYPE));
  g_variant_builder_add (resources, "s", resource->id);
  g_variant_builder_add (resources, "t", token);
  g_variant_builder_add (resources, "y", (guchar) resource->state);
  g_variant_builder_add (resources, "x", resource->state_since_us);
  g_variant_builder_add (resources, "s", text_or_nothing (resource->detail));
  g_variant_builder_add (resources, "s", text_or_nothing (resource->reason));
  g_variant_builder_add (resources, "u", resource->monitor_process);
  g_variant_builder_add_value (resources, g_variant_new_fixed_array (G_VARIANT_TYPE_INT64, resource->failures->data, resource->failures->len, sizeof (gint64)));
  g_variant_builder_add (resources, "t", run->times_online);
  g_variant_builder_add (resources, "x", retry_us);
  g_variant_builder_add (resources, "b", run->recovery.step == CS_RECOVERY_WAITING || ((run->asks & CS_ASK_SUSPEND) && resource->state != CS_RESOURCE_ONLINE));
  g_variant_builder_close (resources);
  add_parts (extras->resource_parts, resource->id, resource->why, resource->cannot_stop);
  if (run->check.wire != NULL)
    g_ptr_array_add (extras->checks, g_variant_new ("{s@" CS_HEALTH_RESULT_TYPE "}", resource->id, check));
  if (check != run->check.wire)
    g_ptr_array_add (extras->diagnoses, g_variant_new ("{s*}", resource->id, run->check.wire));
  if (run->recovery.step != CS_RECOVERY_IDLE)
    g_ptr_array_add (extras->steps, g_variant_new ("{s(yy)}", resource->id, run->recovery.step, run->recovery.evidence));
  if (run->health != NULL)
    add_health (self, extras->health, resource->id, run->health);
}

static guint
add_all (CsEngine        *self,
         GVariantBuilder *groups,
         GVariantBuilder *resources,
         const Extras    *extras)
{
  g_autoptr(GPtrArray) all = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < all->len; i++)
    {
      CsGroup *group = all->pdata[i];

      g_clear_pointer (&cs_engine_group_run (group)->said, g_variant_unref); /* the others forget what is not said now */
      if (!cs_ownership_is_mine (self, group))
        continue;
      add_group (self, group, groups, extras);
      for (guint j = 0; j < group->resources->len; j++)
        add_resource (self, group->resources->pdata[j], resources, extras);
    }
  return 1;
}

static guint
add_changed (CsEngine        *self,
             GVariantBuilder *groups,
             GVariantBuilder *resources,
             const Extras    *extras)
{
  GHashTableIter iter;
  gpointer id;
  guint count = 0;

  g_hash_table_iter_init (&iter, self->gossip->groups);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      CsGroup *group = cs_model_get_group (self->model, id);

      if (group != NULL && cs_ownership_is_mine (self, group) && add_group (self, group, groups, extras))
        count++;
    }
  g_hash_table_iter_init (&iter, self->gossip->resources);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      CsResource *resource = cs_model_get_resource (self->model, id);

      if (resource == NULL || resource->group == NULL || !cs_ownership_is_mine (self, resource->group))
        continue;
      add_resource (self, resource, resources, extras);
      count++;
    }
  return count;
}

/* Adds the progress of the transfers that the changed resources are in. */
static void
add_progress (CsEngine  *self,
              GPtrArray *progress)
{
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, self->gossip->resources);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      CsResource *resource = cs_model_get_resource (self->model, id);
      CsGroup *group = resource != NULL ? resource->group : NULL;

      if (group != NULL && cs_engine_group_run (group)->migration.percent > 0 && cs_ownership_is_mine (self, group))
        g_ptr_array_add (progress, g_variant_new ("{su}", group->id, cs_engine_group_run (group)->migration.percent));
    }
}

static void
add_optional (GVariantDict    *status,
              const char      *name,
              const GPtrArray *entries)
{
  if (entries->len > 0)
    g_variant_dict_insert_value (status, name, g_variant_new_array (NULL, (GVariant **) entries->pdata, entries->len));
}

/* Makes one action of all that is to be said. */
void
cs_gossip_flush (CsEngine *self)
{
  CsMember *here = cs_membership_find (self->presence->membership, cs_model_get_local_node_id (self->model));
  g_auto(GVariantBuilder) groups = { 0 }, resources = { 0 };
  g_autoptr(GPtrArray) health = NULL, rounds = NULL, progress = NULL, group_parts = NULL, resource_parts = NULL, checks = NULL, diagnoses = NULL, steps = NULL;
  Extras extras;
  GVariantDict status;
  guint count;

  if (here == NULL || self->presence->membership->members->len < 2 ||
      (!self->gossip->sends_all && g_hash_table_size (self->gossip->groups) + g_hash_table_size (self->gossip->resources) == 0))
    return;
  if (!self->gossip->sends_all && cs_gathering_gossip_waits (self))
    return;
  g_variant_builder_init (&groups, G_VARIANT_TYPE (CS_GOSSIP_GROUPS_TYPE));
  g_variant_builder_init (&resources, G_VARIANT_TYPE (CS_GOSSIP_RESOURCES_TYPE));
  health = g_ptr_array_new ();
  rounds = g_ptr_array_new ();
  progress = g_ptr_array_new ();
  group_parts = g_ptr_array_new ();
  resource_parts = g_ptr_array_new ();
  checks = g_ptr_array_new ();
  diagnoses = g_ptr_array_new ();
  steps = g_ptr_array_new ();
  extras = (Extras){ health, rounds, group_parts, resource_parts, checks, diagnoses, steps };
  add_progress (self, progress);
  count = self->gossip->sends_all ? add_all (self, &groups, &resources, &extras) : add_changed (self, &groups, &resources, &extras);
  g_hash_table_remove_all (self->gossip->groups);
  g_hash_table_remove_all (self->gossip->resources);
  if (count == 0)
    return;
  g_variant_dict_init (&status, NULL);
  g_variant_dict_insert (&status, "incarnation", "t", here->incarnation);
  g_variant_dict_insert (&status, "number", "t", ++self->gossip->last_number);
  g_variant_dict_insert (&status, "revision", "t", cs_model_get_revision (self->model));
  g_variant_dict_insert (&status, "complete", "b", self->gossip->sends_all);
  g_variant_dict_insert_value (&status, "groups", g_variant_builder_end (&groups));
  g_variant_dict_insert_value (&status, "resources", g_variant_builder_end (&resources));
  g_variant_dict_insert_value (&status, CS_GOSSIP_GROUP_PARTS, new_parts (group_parts));
  g_variant_dict_insert_value (&status, CS_GOSSIP_RESOURCE_PARTS, new_parts (resource_parts));
  add_optional (&status, "health", health);
  add_optional (&status, "checks", checks);
  add_optional (&status, "diagnoses", diagnoses);
  add_optional (&status, "steps", steps);
  add_optional (&status, "rounds", rounds);
  add_optional (&status, "progress", progress);
  if (self->gossip->sends_all && self->reviews->is_enabled)
    g_variant_dict_insert (&status, "review-number", "t", self->reviews->last_number);
  if (self->gossip->has_machine_changed)
    g_variant_dict_insert (&status, "machine-changed", "b", TRUE);
  self->gossip->sends_all = self->gossip->has_machine_changed = FALSE;
  cs_action_add (self, CS_ACTION_GOSSIP, g_variant_dict_end (&status));
}
