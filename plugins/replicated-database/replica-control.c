/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "replica-control.h"

#define STRAY "stray"

/* A confirmation is about the data as the operator saw it, so it expires with the next promotion. */
static char *
format_confirmation (const ReplicaRecord *record)
{
  return g_strdup_printf ("generation=%" G_GUINT64_FORMAT, record != NULL ? record->generation : 0);
}

static gboolean
check_request (ClusterResource *resource, const char *verb, const char *node, GError **error)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (resource, CLUSTER_NODES_ALL);
  g_auto (GStrv) primaries = cluster_resource_dup_nodes (resource, CLUSTER_NODES_PRIMARY);
  g_autofree char *all = g_strjoinv (", ", nodes);
  g_autofree char *address = node != NULL ? cluster_resource_dup_node_address (resource, node) : NULL;

  /* A node that is drained or has failed can be rebuilt when it returns. */
  if (address == NULL
      || (g_str_equal (verb, REPLICA_VERB_FORCE) && !g_strv_contains ((const char *const *) nodes, node)))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("“%s” needs node=NODE, where NODE is one of: %s"), verb, all);
  else if (g_str_equal (verb, REPLICA_VERB_FORCE) && primaries[0] != NULL)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ ("The primary is running on %s, so nothing needs to be forced. To switch over, use: cluster promote"),
      primaries[0]);
  else if (g_str_equal (verb, REPLICA_VERB_REBUILD) && (primaries[0] == NULL || g_str_equal (primaries[0], node)))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("No other node is the primary, so %s has nothing to copy from"), node);
  else
    return TRUE;
  return FALSE;
}

/* An instance that is offline cannot tell. It drops the confirmation when it starts. */
static gboolean
check_has_data (ReplicaInstance *self, const char *node, GError **error)
{
  g_autoptr (GHashTable) states = replica_instance_list_states (self, error);

  if (states == NULL)
    return FALSE;
  if (g_strcmp0 (g_hash_table_lookup (states, node), REPLICA_STATE_EMPTY) != 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("%s has no data, so it cannot be promoted. Choose a node that has data, or restore a backup"), node);
  return FALSE;
}

static gboolean
write_flag (ReplicaInstance *self, const char *node, const char *flag, const char *value, GError **error)
{
  g_autofree char *name = replica_instance_name_attribute (self, flag);

  return cluster_resource_set_attribute (self->server->resource, node, name, value, CLUSTER_ATTRIBUTE_PERMANENT, error);
}

static GHashTable *
list_flag (ReplicaInstance *self, const char *flag, GError **error)
{
  g_autofree char *name = replica_instance_name_attribute (self, flag);

  return cluster_resource_list_attribute (self->server->resource, name, error);
}

static gboolean
parse_disposal (GVariant *input, gboolean *discards, GError **error)
{
  const char *word = "keep";

  g_variant_lookup (input, "old-data", "&s", &word);
  *discards = g_str_equal (word, "delete");
  if (*discards || g_str_equal (word, "keep"))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("old-data must be keep or delete"));
  return FALSE;
}

ClusterResourceResult
replica_control_run (ReplicaInstance *self, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  ClusterResource *resource = self->server->resource;
  gboolean is_force = g_str_equal (verb, REPLICA_VERB_FORCE), is_rebuild = g_str_equal (verb, REPLICA_VERB_REBUILD);
  gboolean is_acceptance = g_str_equal (verb, REPLICA_VERB_ACCEPT) && self->server->driver->has_log, discards;
  g_autoptr (ReplicaRecord) record = NULL;
  g_autofree char *value = NULL;
  g_autofree char *message = NULL;
  const char *node = NULL;

  if (!is_force && !is_rebuild && !is_acceptance)
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (input != NULL)
    g_variant_lookup (input, "node", "&s", &node);
  if (!replica_instance_fetch_record (self, &record, error) || !check_request (resource, verb, node, error)
      || (is_force && !check_has_data (self, node, error)) || !parse_disposal (input, &discards, error))
    return CLUSTER_RESOURCE_FAILED;
  value = format_confirmation (record);
  if ((is_force && !replica_control_assign_flag (self, verb, NULL, error))
      || (is_rebuild && !write_flag (self, node, REPLICA_FLAG_DISCARD, discards ? value : NULL, error))
      || !write_flag (self, node, verb, value, error))
    return CLUSTER_RESOURCE_FAILED;
  if (is_force)
    message = g_strdup_printf (_ ("%s will be promoted with the data that it has."), node);
  else if (is_acceptance)
    message =
      g_strdup_printf (_ ("%s may become the next primary. Rebuild the indexes on text after its promotion."), node);
  else if (discards)
    message = g_strdup_printf (_ ("%s will delete its data and copy the primary's."), node);
  else
    message = g_strdup_printf (_ ("%s will set its data aside and copy the primary's."), node);
  cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", message);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'message': <%s>}", message));
  return CLUSTER_RESOURCE_DONE;
}

gboolean
replica_control_awaits_acceptance (ReplicaInstance *self)
{
  return self->server->other_collation != NULL && !replica_control_has_flag (self, REPLICA_VERB_ACCEPT)
         && !replica_control_has_flag (self, REPLICA_VERB_FORCE);
}

char *
replica_control_explain_collation (ReplicaInstance *self)
{
  g_autofree char *command = replica_instance_format_command (self, REPLICA_VERB_ACCEPT);

  return g_strdup_printf (_ ("%s. Its indexes on text can give wrong results, so it serves no clients and is not "
                             "promoted. Install the same version on all nodes. To allow its promotion, run: %s"),
                          self->server->other_collation, command);
}

gboolean
replica_control_has_flag (ReplicaInstance *self, const char *flag)
{
  g_autoptr (GHashTable) values = list_flag (self, flag, NULL);
  g_autofree char *expected = format_confirmation (self->record);

  return values != NULL && g_strcmp0 (g_hash_table_lookup (values, self->node), expected) == 0;
}

gboolean
replica_control_set_flag (ReplicaInstance *self, const char *flag, gboolean is_set, GError **error)
{
  g_autofree char *value = is_set ? format_confirmation (self->record) : NULL;

  return write_flag (self, NULL, flag, value, error);
}

gboolean
replica_control_find_flag (ReplicaInstance *self, const char *flag, char **node, GError **error)
{
  g_autoptr (GHashTable) values = list_flag (self, flag, error);
  g_autoptr (GList) nodes = values != NULL ? g_hash_table_get_keys (values) : NULL;
  g_autofree char *expected = format_confirmation (self->record);

  for (GList *item = nodes; item != NULL && *node == NULL; item = item->next)
    if (!g_str_equal (item->data, self->node) && g_str_equal (g_hash_table_lookup (values, item->data), expected))
      *node = g_strdup (item->data);
  return values != NULL;
}

gboolean
replica_control_assign_flag (ReplicaInstance *self, const char *flag, const char *const *nodes, GError **error)
{
  g_autoptr (GHashTable) values = list_flag (self, flag, error);
  g_autoptr (GList) holders = values != NULL ? g_hash_table_get_keys (values) : NULL;
  g_autofree char *value = nodes != NULL ? format_confirmation (self->record) : NULL;

  for (GList *item = holders; item != NULL; item = item->next)
    if ((nodes == NULL || !g_strv_contains (nodes, item->data)) && !write_flag (self, item->data, flag, NULL, error))
      return FALSE;
  for (guint i = 0; values != NULL && nodes != NULL && nodes[i] != NULL; i++)
    if (g_strcmp0 (g_hash_table_lookup (values, nodes[i]), value) != 0
        && !write_flag (self, nodes[i], flag, value, error))
      return FALSE;
  return values != NULL;
}

void
replica_control_publish_stray (ReplicaInstance *self, gboolean exists)
{
  g_autoptr (GHashTable) values = list_flag (self, STRAY, NULL);
  g_autofree char *name = replica_instance_name_attribute (self, STRAY);

  if (exists != (values != NULL && g_hash_table_contains (values, self->node)))
    cluster_resource_set_attribute (self->server->resource, NULL, name, exists ? "yes" : NULL,
                                    CLUSTER_ATTRIBUTE_PRIVATE, NULL);
}

gboolean
replica_control_find_stray (ReplicaInstance *self, char **node, GError **error)
{
  g_autoptr (GHashTable) values = list_flag (self, STRAY, error);
  g_autoptr (GList) nodes = values != NULL ? g_hash_table_get_keys (values) : NULL;
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);

  for (GList *item = nodes; item != NULL && *node == NULL; item = item->next)
    if (!g_str_equal (item->data, self->node) && !g_strv_contains ((const char *const *) active, item->data))
      *node = g_strdup (item->data);
  return values != NULL;
}
