/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "replica-control.h"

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

  if (node == NULL || !g_strv_contains ((const char *const *) nodes, node))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("“%s” needs node=NODE, where NODE is one of: %s"), verb, all);
  else if (g_str_equal (verb, REPLICA_VERB_FORCE) && primaries[0] != NULL)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
      _("The primary is running on %s, so nothing needs to be forced. To switch over, use: cluster promote"),
         primaries[0]);
  else if (g_str_equal (verb, REPLICA_VERB_REBUILD) && (primaries[0] == NULL || g_str_equal (primaries[0], node)))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("No other node is the primary, so %s has nothing to copy from"), node);
  else
    return TRUE;
  return FALSE;
}

ClusterResourceResult
replica_control_run (ReplicaInstance *self, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  ClusterResource *resource = self->server->resource;
  g_autofree char *name = replica_instance_name_attribute (self, verb);
  g_autoptr (ReplicaRecord) record = NULL;
  g_autofree char *value = NULL;
  g_autofree char *message = NULL;
  const char *node = NULL;

  if (!g_str_equal (verb, REPLICA_VERB_FORCE) && !g_str_equal (verb, REPLICA_VERB_REBUILD))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (input != NULL)
    g_variant_lookup (input, "node", "&s", &node);
  if (!replica_instance_fetch_record (self, &record, error) || !check_request (resource, verb, node, error))
    return CLUSTER_RESOURCE_FAILED;
  value = format_confirmation (record);
  if (!cluster_resource_set_attribute (resource, node, name, value, CLUSTER_ATTRIBUTE_PERMANENT, error))
    return CLUSTER_RESOURCE_FAILED;
  message = g_str_equal (verb, REPLICA_VERB_FORCE)
    ? g_strdup_printf (_("%s will be promoted with the data that it has."), node)
    : g_strdup_printf (_("%s will set its data aside and copy the primary's."), node);
  cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", message);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'message': <%s>}", message));
  return CLUSTER_RESOURCE_DONE;
}

gboolean
replica_control_is_confirmed (ReplicaInstance *self, const char *verb)
{
  g_autofree char *name = replica_instance_name_attribute (self, verb);
  g_autofree char *expected = format_confirmation (self->record);
  g_autofree char *value = NULL;

  return cluster_resource_get_attribute (self->server->resource, NULL, name, &value, NULL)
         && g_strcmp0 (value, expected) == 0;
}

gboolean
replica_control_withdraw (ReplicaInstance *self, const char *verb, GError **error)
{
  g_autofree char *name = replica_instance_name_attribute (self, verb);

  return cluster_resource_set_attribute (self->server->resource, NULL, name, NULL, CLUSTER_ATTRIBUTE_PERMANENT, error);
}
