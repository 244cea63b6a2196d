/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-volume-record.h"
#include "cs-adoption-private.h"
#include "cs-attributes.h"
#include "cs-clone.h"
#include "cs-resource-query.h"

/* The part of a script that moves data to a new volume. The module makes the first copy, and the engine then stops the
 * server and orders the promotion, which is the last pass. So an import continues without the script, which only waits
 * for it and undoes a failure. */

/* How long nothing may be under way. */
#define IDLE_S 180
/* How long the tunnel may take to find a network between the two nodes */
#define TUNNEL_US (45 * G_TIME_SPAN_SECOND)

static gboolean
is_imported (CsAdoption *self)
{
  g_autoptr (ClusterVolumeRecord) record = cs_adoption_read_record (self);

  return record->is_ready;
}

static const char *
give_up (CsAdoption *self, const char *why)
{
  ((CsErrand *) g_queue_peek_head (&self->script))->patience_s = 0;
  return why;
}

/* Returns why @part has failed, or NULL. Work in progress has its own timeout, so it restarts the script's. */
static const char *
watch_part (CsAdoption *self, CsResource *part)
{
  const char *failure = cs_resource_find_degradation (part, "import-failed");
  const char *node = cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (part->group));
  guint percent;

  if (part->state == CS_RESOURCE_ONLINE_PENDING || part->state == CS_RESOURCE_OFFLINE_PENDING
      || (part->figures != NULL && g_variant_lookup (part->figures, "import-percent", "u", &percent) && percent < 100))
    self->since_us = g_get_monotonic_time ();
  /* A firewall on the tunnel's interface shows only now. Until the copies have connected, no import begins. */
  if (failure == NULL && g_get_monotonic_time () - self->since_us >= TUNNEL_US && !is_imported (self))
    failure = cs_resource_find_degradation (part, "tunnel");
  if (failure == NULL && part->state == CS_RESOURCE_FAILED)
    failure = part->detail != NULL ? part->detail : _ ("no reason was given");
  if (failure == NULL)
    return NULL;
  return cs_adoption_format (self, _ ("“%s” failed on node “%s”: %s"), cs_resource_get_name (part),
                             node != NULL ? node : self->nodes[0].name, failure);
}

/* Returns what the group with @id waits for, and ends the wait after a failure. */
static const char *
watch_group (CsAdoption *self, const char *id)
{
  CsGroup *group = cs_model_get_group (self->model, id);
  const char *failure = cs_group_is_desired (group) ? NULL : _ ("The group was taken offline");

  for (guint i = 0; i < group->resources->len; i++)
    {
      const GPtrArray *parts = ((CsResource *) group->resources->pdata[i])->parts;

      for (guint j = 0; j < parts->len && failure == NULL; j++)
        failure = watch_part (self, parts->pdata[j]);
    }
  if (failure != NULL)
    return give_up (self, failure);
  return group->reason != NULL && *group->reason != '\0' ? group->reason : _ ("The group did not come online");
}

static const char *
test_imported (CsAdoption *self, const char *id)
{
  return is_imported (self) ? NULL : watch_group (self, id);
}

static const char *
test_serving (CsAdoption *self, const char *id)
{
  const CsGroup *group = cs_model_get_group (self->model, id);

  return cs_group_is_promotable (group) && ((CsGroup *) group->primaries->pdata[0])->state == CS_GROUP_ONLINE
           ? NULL
           : watch_group (self, id);
}

static const char *
test_originals_current (CsAdoption *self, const char *id)
{
  if (!is_imported (self))
    return NULL;
  return cs_adoption_format (self, _ ("the data is on the volume now. Fix the cause, and run: cluster online %s"),
                             CS_WORD (self->group));
}

static const char *
test_copied (CsAdoption *self, const char *id)
{
  const GPtrArray *resources = cs_model_get_group (self->model, id)->resources;
  GVariant *figures =
    resources->len > 0
      ? cs_resource_get_part_on (resources->pdata[0], cs_model_get_local_node_id (self->model))->figures
      : NULL;
  guint percent = 0;

  return figures != NULL && g_variant_lookup (figures, "import-percent", "u", &percent) && percent == 100
           ? NULL
           : watch_group (self, id);
}

static gboolean
is_down (CsResource *resource)
{
  gboolean are_down = resource->parts->len > 0 || cs_resource_state_is_down (resource->state);

  for (guint i = 0; i < resource->parts->len; i++)
    are_down &= is_down (resource->parts->pdata[i]);
  return are_down;
}

/* For a group */
const char *
cs_adoption_test_offline (CsAdoption *self, const char *id)
{
  const GPtrArray *resources = cs_model_get_group (self->model, id)->resources;

  for (guint i = 0; i < resources->len; i++)
    if (!is_down (resources->pdata[i]))
      return cs_adoption_format (self, _ ("“%s” did not stop"), cs_resource_get_name (resources->pdata[i]));
  return NULL;
}

/* If @test fails, nothing that was queued before is undone. */
void
cs_adoption_queue_barrier (CsAdoption *self, CsErrandTest test)
{
  CsErrand *errand = cs_adoption_queue_undo (self, cs_errand_new (self, CS_OBJECT_CLUSTER, "", NULL, NULL));

  errand->test = test;
  errand->is_barrier = TRUE;
}

/* @node is a name, or empty for the cluster. */
static void
queue_attribute_deletion (CsAdoption *self, const char *node, const char *prefix, const char *name)
{
  g_autofree char *id = *node != '\0' ? cs_model_find (self->model, CS_OBJECT_NODE, node) : g_strdup ("");
  g_autofree char *attribute = g_strconcat (prefix, name, NULL);

  if (id != NULL && cs_attributes_lookup (self->model, id, attribute).value != NULL)
    cs_adoption_queue (
      self, cs_errand_new (self, CS_OBJECT_CLUSTER, "", "DeleteAttribute", g_variant_new ("(ss)", node, attribute)));
}

/* A failed attempt leaves the unfinished volume, whose space the next one uses. That may have other nodes, so it begins
 * with a new record. */
void
cs_adoption_queue_new_volume (CsAdoption *self)
{
  g_autoptr (ClusterVolumeRecord) record = cs_adoption_read_record (self);

  /* An earlier group's promotion score would stop the server before the first copy. */
  for (guint i = 0; i < self->n_nodes; i++)
    queue_attribute_deletion (self, self->nodes[i].name, CS_ATTRIBUTE_SCORE_PREFIX, self->volume.resource);
  if (record->is_unfinished)
    {
      queue_attribute_deletion (self, "", CLUSTER_VOLUME_PORT_PREFIX, cs_adoption_format (self, "%u", record->port));
      queue_attribute_deletion (self, "", CLUSTER_VOLUME_RECORD_PREFIX,
                                cs_adoption_get_text (self->volume.properties, "VolumeName"));
    }
  for (guint i = 0; i < self->n_nodes; i++)
    cs_adoption_add_step (self, self->volume.is_kept ? "open-volume" : "create-volume",
                          cs_adoption_get_text (self->volume.properties, self->volume.is_kept ? "VolumeName" : "Size"),
                          i);
}

/* After a failure, stops the group with @stop. Once the import is recorded, the originals may be outdated. */
void
cs_adoption_queue_retreat (CsAdoption *self, CsErrand *stop)
{
  cs_adoption_queue_barrier (self, test_originals_current);
  cs_adoption_queue_undo (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, self->group, cs_adoption_test_offline))
    ->patience_s = IDLE_S;
  cs_adoption_queue_undo (self, stop);
  cs_adoption_queue_barrier (self, test_originals_current);
}

/* The errands that undo it run from the last to the first. */
void
cs_adoption_queue_volume_creation (CsAdoption *self, GVariant *arguments)
{
  cs_adoption_queue (self, cs_errand_new_creation (self, arguments, FALSE));
  cs_adoption_queue_new_volume (self);
  for (guint i = 0; i < self->n_units; i++)
    if (cs_adoption_get_flag (self->units[i], "running"))
      cs_adoption_queue_undo (
        self, cs_errand_new_systemctl (self, 0, "start", (const char *[]){ cs_adoption_get_unit (self, i), NULL }));
  cs_adoption_queue_undo (self, cs_errand_new_deletion (self, self->group, "destroy"));
  cs_adoption_queue_retreat (self, cs_errand_new (self, CS_OBJECT_GROUP, self->group, "Offline", NULL));
}

/* @group has only a volume with FirstPass=only, whose source is this node. */
void
cs_adoption_queue_first_pass (CsAdoption *self, const char *group)
{
  cs_adoption_queue (self, cs_errand_new (self, CS_OBJECT_GROUP, group, "Online", NULL));
  cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, group, test_copied))->patience_s = IDLE_S;
}

void
cs_adoption_add_import_steps (CsAdoption *self)
{
  cs_adoption_add_step (self, "import", cs_adoption_join_directories (self), 0);
  cs_adoption_add_step (self, "last-pass", self->group, 0);
  for (guint i = 0; i < self->n_nodes; i++)
    cs_adoption_add_step (self, "keep-originals", "DIRECTORY.before-cluster", i);
}

void
cs_adoption_queue_import (CsAdoption *self)
{
  cs_adoption_queue (self, cs_errand_new (self, CS_OBJECT_GROUP, self->group, "Online", NULL));
  cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, self->group, test_imported))->patience_s = IDLE_S;
  if (!self->volume.is_kept)
    cs_adoption_add_import_steps (self);
}

void
cs_adoption_queue_arrival (CsAdoption *self)
{
  for (guint i = 0; i < self->addresses->len; i++)
    cs_adoption_add_step (self, "add-address", cs_adoption_get_text (self->addresses->pdata[i], "Address"), 0);
  cs_adoption_queue_barrier (self, test_originals_current);
  cs_adoption_queue_serving (self);
}

void
cs_adoption_queue_serving (CsAdoption *self)
{
  cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, self->group, test_serving))->patience_s = IDLE_S;
}
