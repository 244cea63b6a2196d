/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-sequence.h"
#include "cluster-lookup.h"
#include "cluster-sequence-text.h"

/* Takes @entry. */
static AdminStep *
new_step (GVariant *entry)
{
  AdminStep *step = g_new0 (AdminStep, 1);

  step->entry = entry;
  step->action = cluster_lookup_text (entry, "action");
  step->state = cluster_lookup_text (entry, "state");
  step->node_path = "/";
  g_variant_lookup (entry, "node", "&o", &step->node_path);
  step->node = cluster_lookup_text (entry, "node-name");
  step->group = cluster_lookup_text (entry, "group-name");
  step->title = cluster_sequence_describe_step (step->action, step->group, step->node);
  step->result = cluster_sequence_describe_result (entry);
  return step;
}

static void
free_step (gpointer data)
{
  AdminStep *step = data;

  g_variant_unref (step->entry);
  g_free (step->title);
  g_free (step->result);
  g_free (step);
}

static GVariant *
dup_property (ClusterClient *client, const char *property)
{
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;

  return cluster != NULL ? cluster_object_get_value (CLUSTER_OBJECT (cluster), property) : NULL;
}

/* Whether the cluster has drills and updates. FALSE for a past time, and if @client is NULL. */
gboolean
admin_sequence_is_supported (ClusterClient *client)
{
  return client != NULL && cluster_client_get_record_time (client) == 0;
}

/* Returns: (nullable): NULL if @record is NULL or empty */
AdminSequence *
admin_sequence_new (GVariant *record)
{
  g_autoptr (GVariant) steps =
    record != NULL ? g_variant_lookup_value (record, "steps", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  AdminSequence *self;

  if (steps == NULL)
    return NULL;
  self = g_new0 (AdminSequence, 1);
  self->record = g_variant_ref (record);
  self->kind = cluster_lookup_text (record, "kind");
  self->state = cluster_lookup_text (record, "state");
  self->user = cluster_lookup_text (record, "user");
  self->message = cluster_lookup_text (record, "message");
  g_variant_lookup (record, "started", "t", &self->started_us);
  self->is_active = g_str_equal (self->state, "running") || g_str_equal (self->state, "cancelling");
  self->steps = g_ptr_array_new_with_free_func (free_step);
  for (gsize i = 0; i < g_variant_n_children (steps); i++)
    {
      AdminStep *step = new_step (g_variant_get_child_value (steps, i));

      self->n_ended += !g_str_equal (step->state, "pending") && !g_str_equal (step->state, "running");
      g_ptr_array_add (self->steps, step);
    }
  return self;
}

/* Returns: (nullable): the cluster's LastDrill or LastUpdate */
AdminSequence *
admin_sequence_read (ClusterClient *client, const char *property)
{
  g_autoptr (GVariant) record = admin_sequence_is_supported (client) ? dup_property (client, property) : NULL;

  return admin_sequence_new (record);
}

/* Returns: (nullable): the drill or update that has not ended yet */
AdminSequence *
admin_sequence_read_active (ClusterClient *client)
{
  static const char *const properties[] = { "LastDrill", "LastUpdate" };

  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    {
      g_autoptr (AdminSequence) self = admin_sequence_read (client, properties[i]);

      if (self != NULL && self->is_active)
        return g_steal_pointer (&self);
    }
  return NULL;
}

void
admin_sequence_free (AdminSequence *self)
{
  g_ptr_array_unref (self->steps);
  g_variant_unref (self->record);
  g_free (self);
}
