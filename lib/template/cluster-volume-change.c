/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-adoption-text.h"
#include "cluster-error.h"
#include "cluster-volume-change.h"
#include "cluster-volume-record.h"

static void
free_call (gpointer data)
{
  ClusterVolumeCall *call = data;

  g_variant_unref (call->arguments);
  g_free (call);
}

static void
add (GPtrArray *calls, ClusterVolumeCall call)
{
  g_variant_ref_sink (call.arguments);
  g_ptr_array_add (calls, g_memdup2 (&call, sizeof call));
}

static void
add_control (GPtrArray *calls, ClusterVolumePhase phase, gpointer object, const char *verb, GVariant *input)
{
  add (calls, (ClusterVolumeCall){ .phase = phase, .object = object, .verb = verb, .arguments = input });
}

static void
add_method (GPtrArray *calls, gpointer object, const char *method, GVariant *arguments)
{
  add (calls, (ClusterVolumeCall){ CLUSTER_VOLUME_CHANGE, object, method, NULL, arguments });
}

static char *
dup_text (const ClusterVolumeSource *source, gpointer object, const char *property)
{
  g_autoptr (GVariant) value = source->get_value (object, property);

  return value != NULL ? g_variant_dup_string (value, NULL) : g_strdup ("");
}

/* Returns paths. There are none if all nodes are possible owners. */
static char **
dup_owners (const ClusterVolumeSource *source, gpointer resource)
{
  g_autoptr (GVariant) owners = source->get_value (resource, "PossibleOwners");

  return owners != NULL ? g_variant_dup_objv (owners, NULL) : g_new0 (char *, 1);
}

/* Returns the input that checks whether @node has the software, the space and the network for a copy of @resource.
 * @new_pool is NULL for the node's present pool. */
static GVariantDict *
describe_copy (const ClusterVolumeSource *source, gpointer resource, gpointer node, const char *new_pool)
{
  g_autoptr (GVariant) properties = source->get_value (resource, "PrivateProperties");
  g_autofree char *name = dup_text (source, node, "Name"), *pool = cluster_volume_dup_pool (source, node);
  GVariantDict *input = g_variant_dict_new (properties);

  g_variant_dict_insert (input, "pool", "s", new_pool != NULL ? new_pool : pool);
  g_variant_dict_insert (input, "node", "s", name);
  return input;
}

static void
set_pool (GPtrArray *calls, const char *node_name, const char *pool)
{
  add_method (calls, NULL, "SetAttribute", g_variant_new ("(sss)", node_name, CLUSTER_VOLUME_POOL, pool));
}

/* Adds nothing if @node (nullable) is as wanted already, so that an interrupted replacement can be repeated. */
static void
set_owner (GPtrArray *calls, const ClusterVolumeSource *source, gpointer resource, gpointer node, gboolean is_wanted)
{
  g_auto (GStrv) owners = dup_owners (source, resource);

  if (node != NULL
      && (owners[0] == NULL || g_strv_contains ((const char *const *) owners, source->get_path (node))) != is_wanted)
    add_method (calls, resource, is_wanted ? "AddPossibleOwner" : "RemovePossibleOwner",
                g_variant_new ("(o)", source->get_path (node)));
}

/* Returns an empty string if @node has no pool. */
char *
cluster_volume_dup_pool (const ClusterVolumeSource *source, gpointer node)
{
  g_autoptr (GVariant) attributes = source->get_value (node, "Attributes");

  return g_strdup (attributes != NULL ? cluster_adoption_get_text (attributes, CLUSTER_VOLUME_POOL) : "");
}

/* Returns: (element-type ClusterVolumeCall) */
GPtrArray *
cluster_volume_list_pool_calls (const ClusterVolumeSource *source, gpointer node, const char *pool)
{
  GPtrArray *calls = g_ptr_array_new_with_free_func (free_call);
  g_autofree char *name = dup_text (source, node, "Name");

  add_control (calls, CLUSTER_VOLUME_CHECK, node, "check-pool", g_variant_new_parsed ("{'pool': <%s>}", pool));
  set_pool (calls, name, pool);
  return calls;
}

/* The nodes grow their copies, then DRBD and then the file system. That is no operation of the cluster, so the client
 * asks until it has ended. */
GPtrArray *
cluster_volume_list_growth_calls (const ClusterVolumeSource *source, gpointer resource, const char *size)
{
  GPtrArray *calls = g_ptr_array_new_with_free_func (free_call);
  g_auto (GStrv) owners = dup_owners (source, resource);
  g_autofree char *state = dup_text (source, resource, "State");

  for (guint i = 0; owners[i] != NULL; i++)
    {
      gpointer node = source->get_object (source->client, owners[i]);
      g_autoptr (GVariantDict) input = node != NULL ? describe_copy (source, resource, node, NULL) : NULL;

      if (input == NULL)
        continue;
      g_variant_dict_insert (input, "Size", "s", size);
      add_control (calls, CLUSTER_VOLUME_CHECK, node, "check-pool", g_variant_dict_end (input));
    }
  add_method (calls, resource, "SetPrivateProperties", g_variant_new_parsed ("({'Size': <%s>},)", size));
  if (g_str_equal (state, "online"))
    add_control (calls, CLUSTER_VOLUME_AWAIT, resource, "growth", g_variant_new_parsed ("{'Size': <%s>}", size));
  return calls;
}

/* Gives up the copy on @old_name, which may have been removed from the cluster, and makes a new one on @node. The old
 * copy is kept, so the new one needs its full size even on the same node. @record and @new_pool may be NULL. */
GPtrArray *
cluster_volume_list_replacement_calls (const ClusterVolumeSource *source,
                                       gpointer resource,
                                       const char *record,
                                       const char *old_name,
                                       gpointer node,
                                       const char *new_pool,
                                       GError **error)
{
  g_autoptr (ClusterVolumeRecord) volume = cluster_volume_record_new (record);
  const ClusterVolumeCopy *kept = &volume->copies[g_str_equal (volume->copies[0].node, old_name) ? 1 : 0];
  g_autofree char *new_name = dup_text (source, node, "Name");
  g_autoptr (GVariant) properties = source->get_value (resource, "PrivateProperties");
  g_autoptr (GVariantDict) input = describe_copy (source, resource, node, new_pool);
  gpointer peer = source->find_node (source->client, kept->node), old = source->find_node (source->client, old_name);
  GPtrArray *calls;

  if (peer == node)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("Node “%s” has the other copy. Choose another node."), kept->node);
      return NULL;
    }
  calls = g_ptr_array_new_with_free_func (free_call);
  if (peer != NULL && properties != NULL)
    {
      g_autoptr (GVariantDict) question = g_variant_dict_new (properties);

      g_variant_dict_insert (question, "recorded-address", "s", kept->address);
      add_control (calls, CLUSTER_VOLUME_ASK, peer, "check-create", g_variant_dict_end (question));
    }
  g_variant_dict_insert (input, "is-replacement", "b", TRUE);
  g_variant_dict_insert (input, "peer", "s", kept->address);
  g_variant_dict_insert (input, "port", "u", volume->port);
  add_control (calls, CLUSTER_VOLUME_CHECK, node, "check-pool", g_variant_dict_end (input));
  if (new_pool != NULL)
    set_pool (calls, new_name, new_pool);
  add_control (calls, CLUSTER_VOLUME_CHANGE, resource, "replace",
               g_variant_new_parsed ("{'node': <%s>, 'new-node': <%s>}", old_name, new_name));
  set_owner (calls, source, resource, node, TRUE);
  if (old != node)
    set_owner (calls, source, resource, old, FALSE);
  return calls;
}

/* The check of a node gets the address, the owners of the data and the sector size from the call before it.
 * @previous_output is nullable. Returns a floating a{sv}. */
GVariant *
cluster_volume_complete_input (GVariant *input, GVariant *previous_output)
{
  static const char *const keys[] = { "address", "owners", "sector-bytes" };
  g_auto (GVariantDict) all = G_VARIANT_DICT_INIT (input);

  for (gsize i = 0; previous_output != NULL && i < G_N_ELEMENTS (keys); i++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (previous_output, keys[i], NULL);

      if (value != NULL)
        g_variant_dict_insert_value (&all, keys[i], value);
    }
  return g_variant_dict_end (&all);
}

/* Returns NULL if the reply of a node has no problem. */
char *
cluster_volume_describe_problem (const char *node_name, GVariant *output)
{
  g_autoptr (GPtrArray) problems = cluster_adoption_get_list (output, "problems");

  if (problems->len == 0)
    return NULL;
  return g_strdup_printf (_ ("Node “%s” cannot hold the volume: %s"), node_name,
                          cluster_adoption_get_text (problems->pdata[0], "message"));
}
