/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "ocf-data.h"
#include "ocf-engine.h"
#include "ocf-inspect.h"
#include "ocf-run-options.h"
#include "ocf-setup.h"
#include "ocf-storage.h"

/* The verb `inspect`, for the agents that ocf-agent.type lists as Inspectable. It finds their data and their ports. */

/* The defaults are the agents' own. */
static const struct
{
  const char *agent;
  const char *parameter;
  const char *fallback;
} databases[] = {
  { "ocf:heartbeat:mariadb", "datadir", "/var/lib/mysql" },
  { "ocf:heartbeat:mysql", "datadir", "/var/lib/mysql" },
  { "ocf:heartbeat:pgsql", "pgdata", "/var/lib/pgsql/data" },
};

/* A volume with a device is a bind mount, or has its data elsewhere, as one of another driver has. */
static gboolean
add_volume (OcfData *data, const char *engine, const char *name, gboolean is_written, GError **error)
{
  GError *problem = NULL;
  g_autoptr (JsonNode) volume = ocf_engine_inspect (engine, "volume", name, &problem);
  const char *device = ocf_engine_get_text (volume, "Options/device");

  if (g_str_equal (ocf_engine_get_text (volume, "Driver"), "local"))
    ocf_data_add (data, *device != '\0' ? device : ocf_engine_get_text (volume, "Mountpoint"), NULL, is_written);
  if (problem != NULL)
    g_propagate_error (error, problem);
  return problem == NULL;
}

/* An anonymous volume has another path on each node, so it is called CONTAINER:DESTINATION, as for `podman cp`. */
static gboolean
add_present_mounts (OcfData *data, const char *engine, const char *name, JsonNode *container, GError **error)
{
  g_autoptr (GList) mounts = ocf_engine_list (container, "Mounts");

  for (GList *link = mounts; link != NULL; link = link->next)
    {
      g_autofree char *alias = g_strconcat (name, ":", ocf_engine_get_text (link->data, "Destination"), NULL);
      gboolean is_anonymous = ocf_engine_is_anonymous (link->data);
      gboolean is_written = ocf_engine_get_number (link->data, "RW") != 0;

      if (is_anonymous || !g_str_equal (ocf_engine_get_text (link->data, "Type"), "volume"))
        ocf_data_add (data, ocf_engine_get_text (link->data, "Source"), is_anonymous ? alias : NULL, is_written);
      else if (!add_volume (data, engine, ocf_engine_get_text (link->data, "Name"), is_written, error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
add_configured_mounts (OcfData *data, const char *engine, GVariant *parameters, GError **error)
{
  g_auto (GStrv) words = ocf_run_options_split (ocf_storage_get_parameter (parameters, "run_opts", ""));
  g_autoptr (GArray) mounts = ocf_run_options_list_mounts (words);

  for (guint i = 0; i < mounts->len; i++)
    {
      const OcfRunMount *mount = &g_array_index (mounts, OcfRunMount, i);

      if (mount->source == NULL || *mount->source == '\0')
        continue;
      if (*mount->source == '/')
        ocf_data_add (data, mount->source, NULL, !mount->is_read_only);
      else if (!add_volume (data, engine, mount->source, !mount->is_read_only, error))
        return FALSE;
    }
  return TRUE;
}

static void
add_port_cb (JsonObject *ports, const char *name, JsonNode *node, gpointer listeners)
{
  g_autoptr (GList) bindings = ocf_engine_list (node, "");

  for (GList *link = bindings; link != NULL && g_str_has_suffix (name, "/tcp"); link = link->next)
    {
      const char *address = ocf_engine_get_text (link->data, "HostIp");
      guint64 port;

      if (g_ascii_string_to_unsigned (ocf_engine_get_text (link->data, "HostPort"), 10, 1, G_MAXUINT16, &port, NULL))
        g_variant_builder_add_parsed (listeners, "{'protocol': <'tcp'>, 'address': <%s>, 'port': <%u>}",
                                      g_hostname_is_ip_address (address) ? address : "0.0.0.0", (guint) port);
    }
}

/* A container in the node's network publishes nothing, so the resource monitor looks at its `process`. */
static void
add_listeners (JsonNode *container, GVariantDict *result)
{
  GVariantBuilder listeners = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  JsonNode *ports = ocf_engine_get (container, "HostConfig/PortBindings");

  if (ports != NULL && JSON_NODE_HOLDS_OBJECT (ports))
    json_object_foreach_member (json_node_get_object (ports), add_port_cb, &listeners);
  g_variant_dict_insert_value (result, "listeners", g_variant_builder_end (&listeners));
  if (g_str_equal (ocf_engine_get_text (container, "HostConfig/NetworkMode"), "host"))
    g_variant_dict_insert (result, "process", "i", (int) ocf_engine_get_number (container, "State/Pid"));
}

static gboolean
inspect_container (OcfData *data, const char *engine, GVariant *input, GVariantDict *result, GError **error)
{
  g_autoptr (GVariant) parameters = g_variant_lookup_value (input, "Parameters", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (JsonNode) container = NULL;
  g_autofree char *instance = NULL;
  const char *name = "", *id = NULL;
  GError *problem = NULL;

  g_variant_lookup (input, "resource", "&s", &name);
  g_variant_lookup (input, "id", "&s", &id);
  instance = ocf_setup_build_instance (name, id);
  name = ocf_engine_get_container_name (parameters, instance);
  container = ocf_engine_inspect (engine, "container", name, &problem);
  if (problem != NULL)
    {
      g_propagate_error (error, problem);
      return FALSE;
    }
  if (!ocf_engine_is_running (container))
    return add_configured_mounts (data, engine, parameters, error)
           && add_present_mounts (data, engine, name, container, error);
  add_listeners (container, result);
  return add_present_mounts (data, engine, name, container, error);
}

/* @input has the resource's properties, its name as `resource`, its `id` unless it is cloned, and the group's mount
 * points as `skip`. Blocks. */
ClusterResourceResult
ocf_inspect (GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (GVariant) parameters = g_variant_lookup_value (input, "Parameters", G_VARIANT_TYPE ("a{ss}"));
  g_auto (GVariantDict) result = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (OcfIdentity) identity = NULL;
  g_auto (OcfData) data = { 0 };
  const char *agent = NULL, *engine;

  g_variant_lookup (input, "Agent", "&s", &agent);
  identity = ocf_identity_parse (agent, error);
  if (identity == NULL)
    return CLUSTER_RESOURCE_FAILED;
  ocf_data_init (&data, input);
  engine = ocf_engine_find (identity);
  if (engine != NULL && !inspect_container (&data, engine, input, &result, error))
    return CLUSTER_RESOURCE_FAILED;
  if (identity->is_lsb)
    ocf_data_add_of_script (&data, identity->type);
  for (guint i = 0; i < G_N_ELEMENTS (databases); i++)
    if (g_str_equal (identity->text, databases[i].agent))
      ocf_data_add (&data, ocf_storage_get_parameter (parameters, databases[i].parameter, databases[i].fallback), NULL,
                    TRUE);
  g_variant_dict_insert_value (&result, "filled", ocf_data_to_variant (&data));
  *output = g_variant_ref_sink (g_variant_dict_end (&result));
  return CLUSTER_RESOURCE_DONE;
}
