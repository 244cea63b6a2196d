/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-value.h"
#include "admin-volume-change.h"
#include "cluster-adoption-text.h"
#include "cluster-volume-record.h"

/* The calls of `cluster volume pool`, `grow` and `replace`. With @is_plan, only their checks are added. */

static char *
dup_entry (ClusterObject *object, const char *property, const char *key)
{
  g_autoptr (GVariant) entries = cluster_object_get_value (object, property);

  return g_strdup (entries != NULL ? cluster_adoption_get_text (entries, key) : "");
}

static const char *
get_group_name (ClusterObject *resource)
{
  ClusterGroup *group = cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (resource));

  return cluster_object_get_name (group != NULL ? CLUSTER_OBJECT (group) : resource);
}

static gpointer
find_node (AdminProcedure *procedure, const char *name)
{
  ClusterClient *client = admin_procedure_get_client (procedure);

  return client != NULL ? cluster_client_find_node (client, name) : NULL;
}

/* @input is floating. */
static void
ask_node (AdminProcedure *procedure, gpointer node, const char *verb, GVariant *input, AdminCallFlags flags)
{
  ClusterResourceType *type =
    cluster_client_find_resource_type (admin_procedure_get_client (procedure), CLUSTER_VOLUME_TYPE);

  if (type == NULL)
    admin_procedure_refuse (procedure, "%s", _ ("This cluster has no resource type for replicated volumes."));
  admin_procedure_add_control (procedure, type, node, verb, input, flags);
}

static GVariantDict *
describe_copy (ClusterObject *resource, ClusterObject *node, const char *pool)
{
  g_autoptr (GVariant) properties = cluster_object_get_value (resource, "PrivateProperties");
  GVariantDict *input = g_variant_dict_new (properties);

  g_variant_dict_insert (input, "pool", "s", pool);
  g_variant_dict_insert (input, "node", "s", cluster_object_get_name (node));
  return input;
}

static gboolean
is_new_pool (ClusterObject *node, const char *pool)
{
  g_autofree char *old = admin_volume_change_dup_pool (node);

  return *pool != '\0' && !g_str_equal (old, pool);
}

static void
set_pool (AdminProcedure *procedure, const char *node, const char *pool)
{
  admin_procedure_add (procedure, NULL, "SetAttribute",
                       g_variant_new ("(sssa{sv})", node, CLUSTER_VOLUME_POOL, pool, NULL), 0);
}

/* Adds nothing if @node (nullable) is as wanted already, so that an interrupted replacement can be repeated. */
static void
set_owner (AdminProcedure *procedure, ClusterObject *resource, ClusterObject *node, gboolean is_wanted)
{
  g_autoptr (GPtrArray) owners = admin_value_list_objects (resource, "PossibleOwners");

  if (node != NULL && (owners->len == 0 || g_ptr_array_find (owners, node, NULL)) != is_wanted)
    admin_procedure_add (procedure, resource, is_wanted ? "AddPossibleOwner" : "RemovePossibleOwner",
                         g_variant_new ("(oa{sv})", cluster_object_get_path (node), NULL), 0);
}

/* The old copy is kept, so the new one needs its full size even on the same node. */
static void
check_replacement (AdminProcedure *procedure,
                   ClusterObject *resource,
                   const char *record,
                   const char *old_name,
                   GVariantDict *input,
                   ClusterObject *node)
{
  g_autofree char *first = cluster_volume_record_get (record, "node0"),
                  *port = cluster_volume_record_get (record, "port");
  gboolean is_first = g_str_equal (first, old_name);
  g_autofree char *peer = cluster_volume_record_get (record, is_first ? "node1" : "node0");
  g_autofree char *address = cluster_volume_record_get (record, is_first ? "address1" : "address0");
  g_autoptr (GVariant) properties = cluster_object_get_value (resource, "PrivateProperties");

  if (g_str_equal (peer, cluster_object_get_name (node)))
    admin_procedure_refuse (procedure, _ ("Node “%s” has the other copy. Choose another node."), peer);
  if (find_node (procedure, peer) != NULL && properties != NULL)
    ask_node (procedure, find_node (procedure, peer), "check-create", properties, ADMIN_CALL_IS_OPTIONAL);
  g_variant_dict_insert (input, "is-replacement", "b", TRUE);
  g_variant_dict_insert (input, "peer", "s", address);
  g_variant_dict_insert (input, "port", "u", (guint) g_ascii_strtoull (port, NULL, 10));
  ask_node (procedure, node, "check-pool", g_variant_dict_end (input), 0);
}

/* Returns: (transfer none) (nullable): @object if it is a volume, or the volume of the group @object */
ClusterObject *
admin_volume_change_find_resource (ClusterObject *object)
{
  g_autoptr (GPtrArray) resources = NULL;

  if (!CLUSTER_IS_GROUP (object))
    return CLUSTER_IS_RESOURCE_OBJECT (object) && admin_value_is (object, "Type", CLUSTER_VOLUME_TYPE) ? object : NULL;
  resources = admin_value_list_objects (object, "Resources");
  for (guint i = 0; i < resources->len; i++)
    if (admin_value_is (resources->pdata[i], "Type", CLUSTER_VOLUME_TYPE))
      return resources->pdata[i];
  return NULL;
}

/* Returns an empty string if @node has no pool. */
char *
admin_volume_change_dup_pool (ClusterObject *node)
{
  return dup_entry (node, "Attributes", CLUSTER_VOLUME_POOL);
}

char *
admin_volume_change_dup_setting (ClusterObject *resource, const char *name)
{
  return dup_entry (resource, "PrivateProperties", name);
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
  ClusterObject *node = find_node (procedure, node_name);

  if (node == NULL || !is_new_pool (node, pool))
    return;
  ask_node (procedure, node, "check-pool", g_variant_new_parsed ("{'pool': <%s>}", pool), 0);
  set_pool (procedure, node_name, pool);
  admin_procedure_add_command (procedure, (const char *[]){ "volume", "pool", node_name, pool, NULL });
}

void
admin_volume_change_add_growth (AdminProcedure *procedure, ClusterObject *resource, const char *size, gboolean is_plan)
{
  g_autoptr (GPtrArray) owners = admin_value_list_objects (resource, "PossibleOwners");

  admin_procedure_add_command (procedure, (const char *[]){ "volume", "grow", get_group_name (resource), size, NULL });
  for (guint i = 0; i < owners->len; i++)
    {
      g_autofree char *pool = admin_volume_change_dup_pool (owners->pdata[i]);
      g_autoptr (GVariantDict) input = describe_copy (resource, owners->pdata[i], pool);

      g_variant_dict_insert (input, "Size", "s", size);
      ask_node (procedure, owners->pdata[i], "check-pool", g_variant_dict_end (input), 0);
    }
  admin_procedure_add (procedure, resource, "SetPrivateProperties",
                       g_variant_new_parsed ("({'Size': <%s>}, {'plan': <%b>})", size, is_plan), 0);
  if (!is_plan && admin_value_is (resource, "State", "online"))
    admin_procedure_add_control (procedure, resource, NULL, "growth", g_variant_new_parsed ("{'Size': <%s>}", size),
                                 ADMIN_CALL_REPEATS);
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
  ClusterObject *node = find_node (procedure, new_name);
  gboolean moves = !g_str_equal (old_name, new_name);
  g_autoptr (GVariantDict) input = node != NULL ? describe_copy (resource, node, pool) : NULL;

  if (node == NULL)
    {
      admin_procedure_refuse (procedure, "%s", _ ("Choose a node for the new copy."));
      return;
    }
  if (is_new_pool (node, pool))
    admin_procedure_add_command (procedure, (const char *[]){ "volume", "pool", new_name, pool, NULL });
  admin_procedure_add_command (procedure, (const char *[]){ "volume", "replace", get_group_name (resource), old_name,
                                                            moves ? new_name : NULL, NULL });
  check_replacement (procedure, resource, record, old_name, input, node);
  if (is_plan)
    return;
  if (is_new_pool (node, pool))
    set_pool (procedure, new_name, pool);
  admin_procedure_add_control (procedure, resource, NULL, "replace",
                               g_variant_new_parsed ("{'node': <%s>, 'new-node': <%s>}", old_name, new_name), 0);
  set_owner (procedure, resource, node, TRUE);
  if (moves)
    set_owner (procedure, resource, find_node (procedure, old_name), FALSE);
}
