/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "cluster-run.h"
#include "share-samba.h"

#define TIMEOUT_MS 20000

/**
 * share_samba_tell:
 * @resource: the caller
 * @message: a message of smbcontrol(1)
 * @argument: (nullable): its argument
 * @error: return location for an error
 *
 * smbd passes `reload-config` and `close-share` on to the processes that serve clients, in order. Only `ping` waits for
 * a reply.
 *
 * Returns: %FALSE if smbd is not running
 */
gboolean
share_samba_tell (ClusterResource *resource, const char *message, const char *argument, GError **error)
{
  const char *argv[] = { "smbcontrol", "--timeout=10", "smbd", message, argument, NULL };

  return cluster_run (&(ClusterRun){ .argv = argv, .resource = resource }, TIMEOUT_MS, NULL, error);
}

/**
 * share_samba_look_up:
 * @resource: the caller
 * @name: a share
 * @path: (out) (nullable): its directory, or %NULL if Samba's configuration has no such share
 * @error: return location for an error
 *
 * Returns: whether the configuration could be read
 */
gboolean
share_samba_look_up (ClusterResource *resource, const char *name, char **path, GError **error)
{
  g_autofree char *section = g_strconcat ("--section-name=", name, NULL);
  const char *argv[] = {
    "testparm", "--suppress-prompt", "--skip-logic-checks", section, "--parameter-name=path", NULL
  };
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) problem = NULL;

  *path = NULL;
  cluster_run (&(ClusterRun){ .argv = argv, .resource = resource }, TIMEOUT_MS, &result, &problem);
  if (result.has_ended && strstr (result.errors, "Unknown section") != NULL)
    return TRUE;
  if (problem != NULL)
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  *path = g_strchomp (g_steal_pointer (&result.output));
  return TRUE;
}

static void
add_client (GArray *clients, JsonNode *connection, const char *folded_name)
{
  JsonObject *object = JSON_NODE_HOLDS_OBJECT (connection) ? json_node_get_object (connection) : NULL;
  JsonNode *server = object != NULL ? json_object_get_member (object, "server_id") : NULL;
  g_autofree char *service = NULL;
  gint64 pid;

  if (server == NULL || !JSON_NODE_HOLDS_OBJECT (server))
    return;
  service = g_utf8_casefold (json_object_get_string_member_with_default (object, "service", ""), -1);
  if (g_str_equal (service, folded_name)
      && g_ascii_string_to_signed (
        json_object_get_string_member_with_default (json_node_get_object (server), "pid", ""), 10, 2, G_MAXINT, &pid,
        NULL))
    {
      int value = pid;

      g_array_append_val (clients, value);
    }
}

/**
 * share_samba_list_clients:
 * @resource: the caller
 * @name: a share
 * @error: return location for an error
 *
 * Returns: (element-type int) (nullable): the smbd processes that have a client connected to the share
 */
GArray *
share_samba_list_clients (ClusterResource *resource, const char *name, GError **error)
{
  const ClusterRun run = { .argv = CLUSTER_ARGV ("smbstatus", "--shares", "--json"), .resource = resource };
  g_autofree char *status = cluster_run_for_output (&run, TIMEOUT_MS, error), *folded_name = g_utf8_casefold (name, -1);
  g_autoptr (JsonParser) parser = json_parser_new_immutable ();
  g_autoptr (JsonNode) connections = NULL;
  GArray *clients;

  if (status != NULL && json_parser_load_from_data (parser, status, -1, error))
    connections = json_path_query ("$.tcons.*", json_parser_get_root (parser), error);
  if (connections == NULL)
    return NULL;
  clients = g_array_new (FALSE, FALSE, sizeof (int));
  for (guint i = 0; i < json_array_get_length (json_node_get_array (connections)); i++)
    add_client (clients, json_array_get_element (json_node_get_array (connections), i), folded_name);
  return clients;
}
