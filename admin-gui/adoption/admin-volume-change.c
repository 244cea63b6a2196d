/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-volume-change.h"
#include "admin-volume.h"
#include "cluster-adoption-text.h"
#include "cluster-volume-change.h"
#include "cluster-volume-record.h"

/* Adds the calls of `cluster volume pool`, `grow` and `replace` to a procedure. With @is_plan, it changes nothing. */

static const char *
get_group_name (ClusterObject *resource)
{
  ClusterGroup *group = cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (resource));

  return cluster_object_get_name (group != NULL ? CLUSTER_OBJECT (group) : resource);
}

static gpointer
find_node (gpointer client, const char *name)
{
  return client != NULL ? cluster_client_find_node (client, name) : NULL;
}

static gpointer
get_object (gpointer client, const char *path)
{
  return cluster_client_get_object (client, path);
}

static const char *
get_path (gpointer object)
{
  return cluster_object_get_path (object);
}

static GVariant *
get_value (gpointer object, const char *property)
{
  return cluster_object_get_value (object, property);
}

#define SOURCE(client) (&(ClusterVolumeSource){ client, find_node, get_object, get_path, get_value })

static gboolean
is_new_pool (ClusterObject *node, const char *pool)
{
  g_autofree char *old = admin_volume_change_dup_pool (node);

  return *pool != '\0' && !g_str_equal (old, pool);
}

static void
ask_node (AdminProcedure *procedure, const ClusterVolumeCall *call)
{
  ClusterResourceType *type = admin_volume_find_type (admin_procedure_get_client (procedure));

  if (type == NULL)
    admin_procedure_refuse (procedure, "%s", _ ("This cluster has no resource type for replicated volumes."));
  admin_procedure_add_control (procedure, type, call->object, call->verb, call->arguments,
                               call->phase == CLUSTER_VOLUME_ASK ? ADMIN_CALL_IS_OPTIONAL : 0);
}

static void
add_method (AdminProcedure *procedure, const ClusterVolumeCall *call, gboolean is_plan)
{
  GVariantBuilder parameters = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_TUPLE);

  for (gsize i = 0; i < g_variant_n_children (call->arguments); i++)
    {
      g_autoptr (GVariant) argument = g_variant_get_child_value (call->arguments, i);

      g_variant_builder_add_value (&parameters, argument);
    }
  g_variant_builder_add_parsed (&parameters, "{'plan': <%b>}", is_plan);
  admin_procedure_add (procedure, call->object, call->method, g_variant_builder_end (&parameters), 0);
}

/* A control command has no plan, and the calls after it depend on it. */
static void
add_calls (AdminProcedure *procedure, const GPtrArray *calls, gboolean is_plan)
{
  for (guint i = 0; i < calls->len; i++)
    {
      const ClusterVolumeCall *call = calls->pdata[i];

      if (call->phase < CLUSTER_VOLUME_CHANGE)
        ask_node (procedure, call);
      else if (call->method != NULL)
        add_method (procedure, call, is_plan);
      else if (is_plan)
        return;
      else
        admin_procedure_add_control (procedure, call->object, NULL, call->verb, call->arguments,
                                     call->phase == CLUSTER_VOLUME_AWAIT ? ADMIN_CALL_REPEATS : 0);
    }
}

/* Returns an empty string if @node has no pool. */
char *
admin_volume_change_dup_pool (ClusterObject *node)
{
  return cluster_volume_dup_pool (SOURCE (NULL), node);
}

char *
admin_volume_change_dup_setting (ClusterObject *resource, const char *name)
{
  g_autoptr (GVariant) properties = cluster_object_get_value (resource, "PrivateProperties");

  return g_strdup (properties != NULL ? cluster_adoption_get_text (properties, name) : "");
}

/* @attributes is the reply of ListAttributes. Returns NULL if the volume has no record yet. */
char *
admin_volume_change_find_record (ClusterObject *resource, GVariant *attributes)
{
  g_autoptr (GPtrArray) items = cluster_adoption_get_list (attributes, "items");
  g_autofree char *name = admin_volume_change_dup_setting (resource, "VolumeName");
  g_autofree char *key = g_strconcat (CLUSTER_VOLUME_RECORD_PREFIX, name, NULL);

  for (guint i = 0; i < items->len; i++)
    if (g_str_equal (cluster_adoption_get_text (items->pdata[i], "name"), key))
      return g_strdup (cluster_adoption_get_text (items->pdata[i], "value"));
  return NULL;
}

/* Checks and sets the pool of a node, unless @pool is empty or the present one. */
void
admin_volume_change_add_pool (AdminProcedure *procedure, const char *node_name, const char *pool)
{
  ClusterClient *client = admin_procedure_get_client (procedure);
  ClusterObject *node = find_node (client, node_name);
  g_autoptr (GPtrArray) calls = NULL;

  if (node == NULL || !is_new_pool (node, pool))
    return;
  calls = cluster_volume_list_pool_calls (SOURCE (client), node, pool);
  add_calls (procedure, calls, FALSE);
  admin_procedure_add_command (procedure, (const char *[]){ "volume", "pool", node_name, pool, NULL });
}

void
admin_volume_change_add_growth (AdminProcedure *procedure, ClusterObject *resource, const char *size, gboolean is_plan)
{
  g_autoptr (GPtrArray) calls =
    cluster_volume_list_growth_calls (SOURCE (admin_procedure_get_client (procedure)), resource, size);

  admin_procedure_add_command (procedure, (const char *[]){ "volume", "grow", get_group_name (resource), size, NULL });
  add_calls (procedure, calls, is_plan);
}

/* The node @old_name may have been removed from the cluster. @pool is that of the node @new_name. */
void
admin_volume_change_add_replacement (AdminProcedure *procedure,
                                     ClusterObject *resource,
                                     const char *record,
                                     const char *old_name,
                                     const char *new_name,
                                     const char *pool,
                                     gboolean is_plan)
{
  ClusterClient *client = admin_procedure_get_client (procedure);
  ClusterObject *node = find_node (client, new_name);
  gboolean moves = !g_str_equal (old_name, new_name);
  const char *new_pool = node != NULL && is_new_pool (node, pool) ? pool : NULL;
  g_autoptr (GPtrArray) calls = NULL;
  g_autoptr (GError) error = NULL;

  if (node == NULL)
    {
      admin_procedure_refuse (procedure, "%s", _ ("Choose a node for the new copy."));
      return;
    }
  if (new_pool != NULL)
    admin_procedure_add_command (procedure, (const char *[]){ "volume", "pool", new_name, pool, NULL });
  admin_procedure_add_command (procedure, (const char *[]){ "volume", "replace", get_group_name (resource), old_name,
                                                            moves ? new_name : NULL, NULL });
  calls = cluster_volume_list_replacement_calls (SOURCE (client), resource, record, old_name, node, new_pool, &error);
  if (calls != NULL)
    add_calls (procedure, calls, is_plan);
  else
    admin_procedure_refuse (procedure, "%s", error->message);
}
