/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "fake-attributes.h"
#include "fake-data.h"

#define SCORE "score"
#define WHOLE_CLUSTER NODES_MAX

typedef struct
{
  char *values[NODES_MAX + 1];
  gboolean is_permanent;
} FakeAttribute;

static void
free_attribute (gpointer data)
{
  FakeAttribute *attribute = data;

  for (guint i = 0; i < G_N_ELEMENTS (attribute->values); i++)
    g_free (attribute->values[i]);
  g_free (attribute);
}

static FakeAttribute *
get_attribute (GHashTable *attributes, const char *name)
{
  if (!g_hash_table_contains (attributes, name))
    g_hash_table_insert (attributes, g_strdup (name), g_new0 (FakeAttribute, 1));
  return g_hash_table_lookup (attributes, name);
}

static char **
find_value (ClusterResource *resource, const char *node, const char *name)
{
  guint index = node == NULL ? resource->node->index : *node == '\0' ? WHOLE_CLUSTER : world_find_node (node)->index;

  return &get_attribute (world.attributes, name)->values[index];
}

static gboolean
call_service (ClusterResource *resource, GError **error)
{
  if (!world_step (resource, error))
    return FALSE;
  if (world_is_member (resource->node) && !world_lasts (resource->node->until.service))
    return TRUE;
  fiber_sleep (draw_time (1, 1000));
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, "The cluster service has no quorum");
  return FALSE;
}

GHashTable *
fake_attributes_new (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_attribute);
}

GHashTable *
fake_attributes_copy (GHashTable *attributes)
{
  GHashTable *copy = fake_attributes_new ();
  FakeAttribute *attribute;
  GHashTableIter iter;
  gpointer name;

  for (g_hash_table_iter_init (&iter, attributes); g_hash_table_iter_next (&iter, &name, (gpointer *) &attribute);)
    {
      FakeAttribute *twin = get_attribute (copy, name);

      twin->is_permanent = attribute->is_permanent;
      for (guint i = 0; i < G_N_ELEMENTS (twin->values); i++)
        twin->values[i] = g_strdup (attribute->values[i]);
    }
  return copy;
}

void
fake_attributes_forget (const FakeNode *node)
{
  FakeAttribute *attribute;
  GHashTableIter iter;

  for (g_hash_table_iter_init (&iter, world.attributes); g_hash_table_iter_next (&iter, NULL, (gpointer *) &attribute);)
    if (!attribute->is_permanent)
      g_clear_pointer (&attribute->values[node->index], g_free);
}

int
fake_attributes_get_score (const FakeNode *node)
{
  const char *text = get_attribute (world.attributes, SCORE)->values[node->index];

  return text != NULL ? (int) g_ascii_strtoll (text, NULL, 10) : -1;
}

void
fake_attributes_force_quorum (GHashTable *old)
{
  FakeAttribute *attribute;
  GHashTableIter iter;
  gpointer name;

  g_hash_table_unref (world.attributes);
  world.attributes = fake_attributes_copy (old);
  for (g_hash_table_iter_init (&iter, old); g_hash_table_iter_next (&iter, &name, (gpointer *) &attribute);)
    if (g_str_has_suffix (name, "-record"))
      {
        replica_record_free (world.record);
        world.record = replica_record_parse (attribute->values[WHOLE_CLUSTER]);
      }
  attribute = get_attribute (world.attributes, "quorum-forced");
  attribute->is_permanent = TRUE;
  g_free (attribute->values[WHOLE_CLUSTER]);
  attribute->values[WHOLE_CLUSTER] = g_strdup_printf ("%" G_GINT64_FORMAT, g_get_real_time ());
}

/* A write that fails may have been committed. */
static gboolean
commit (ClusterResource *resource,
        const char *node,
        const char *name,
        const char *value,
        ClusterAttributeLifetime lifetime,
        GError **error)
{
  char **stored = find_value (resource, node, name);

  if (g_strcmp0 (*stored, value) != 0)
    world_tell (resource->node, "sets %s%s%s to %s", name, node != NULL && *node != '\0' ? " of " : "",
                node != NULL ? node : "", value != NULL ? value : "nothing");
  g_free (*stored);
  *stored = value != NULL && *value != '\0' ? g_strdup (value) : NULL;
  get_attribute (world.attributes, name)->is_permanent = lifetime == CLUSTER_ATTRIBUTE_PERMANENT;
  if (g_str_has_suffix (name, "-record"))
    fake_data_note_record (resource->node, value);
  world.counts.relayed += g_str_has_suffix (name, "-question") && *stored != NULL;
  return call_service (resource, error);
}

gboolean
cluster_resource_set_attribute (ClusterResource *resource,
                                const char *node,
                                const char *name,
                                const char *value,
                                ClusterAttributeLifetime lifetime,
                                GError **error)
{
  return call_service (resource, error) && commit (resource, node, name, value, lifetime, error);
}

gboolean
cluster_resource_replace_attribute (ClusterResource *resource,
                                    const char *name,
                                    const char *expected,
                                    const char *value,
                                    GError **error)
{
  if (!resource->is_dead && world_lasts (resource->node->until.stumble) && chance (50))
    world_pause (resource->node);
  if (!call_service (resource, error))
    return FALSE;
  if (g_strcmp0 (*find_value (resource, CLUSTER_ATTRIBUTE_CLUSTER, name), expected) == 0)
    return commit (resource, CLUSTER_ATTRIBUTE_CLUSTER, name, value, CLUSTER_ATTRIBUTE_PERMANENT, error);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, "The record was changed by another writer");
  return FALSE;
}

gboolean
cluster_resource_get_attribute (ClusterResource *resource,
                                const char *node,
                                const char *name,
                                char **value,
                                GError **error)
{
  if (!call_service (resource, error))
    return FALSE;
  *value = g_strdup (*find_value (resource, node, name));
  return TRUE;
}

GHashTable *
cluster_resource_list_attribute (ClusterResource *resource, const char *name, GError **error)
{
  const FakeAttribute *attribute;
  GHashTable *values;

  if (!call_service (resource, error))
    return NULL;
  attribute = get_attribute (world.attributes, name);
  values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  FOR_EACH_NODE (node)
    if (attribute->values[node->index] != NULL)
      g_hash_table_insert (values, g_strdup (node->name), g_strdup (attribute->values[node->index]));
  return values;
}

gboolean
cluster_resource_set_promotion_score (ClusterResource *resource,
                                      const char *node,
                                      int score,
                                      ClusterAttributeLifetime lifetime,
                                      GError **error)
{
  g_autofree char *text = g_strdup_printf ("%d", score);

  return cluster_resource_set_attribute (resource, node, SCORE, text, lifetime, error);
}

gboolean
cluster_resource_clear_promotion_score (ClusterResource *resource, const char *node, GError **error)
{
  return cluster_resource_set_attribute (resource, node, SCORE, NULL, CLUSTER_ATTRIBUTE_REBOOT, error);
}
