/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <json-glib/json-glib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process.h"
#include "share-samba.h"

#define TIMEOUT_MS 20000

/* Returns the program once it has exited, with whatever status. */
static ClusterProcess *
run (ClusterResource *resource, const char *const *argv, GError **error)
{
  ClusterProcessOptions options = { .argv = argv, .capture = TRUE };
  g_autoptr (ClusterProcess) process = cluster_process_spawn (resource, &options, error);

  if (process == NULL)
    return NULL;
  if (cluster_process_wait (process, TIMEOUT_MS, NULL, error))
    return g_steal_pointer (&process);
  cluster_process_signal (process, SIGKILL);
  return NULL;
}

static gboolean
check_success (ClusterProcess *process, const char *program, GError **error)
{
  g_autofree char *complaint = NULL;

  if (cluster_process_get_wait_status (process) == 0)
    return TRUE;
  complaint = cluster_process_dup_output (process, STDERR_FILENO);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("%1$s failed: %2$s"), program, g_strstrip (complaint));
  return FALSE;
}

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
  g_autoptr (ClusterProcess) process = run (resource, argv, error);

  return process != NULL && check_success (process, argv[0], error);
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
  g_autofree char *section = g_strconcat ("--section-name=", name, NULL), *complaint = NULL;
  const char *argv[] = {
    "testparm", "--suppress-prompt", "--skip-logic-checks", section, "--parameter-name=path", NULL
  };
  g_autoptr (ClusterProcess) process = run (resource, argv, error);

  *path = NULL;
  if (process == NULL)
    return FALSE;
  complaint = cluster_process_dup_output (process, STDERR_FILENO);
  if (strstr (complaint, "Unknown section") != NULL)
    return TRUE;
  if (!check_success (process, argv[0], error))
    return FALSE;
  *path = g_strchomp (cluster_process_dup_output (process, STDOUT_FILENO));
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
  g_autofree char *file = NULL, *folded_name = g_utf8_casefold (name, -1);
  /* With hundreds of clients, the list is longer than the output that is kept of a process. */
  int fd = g_file_open_tmp ("cluster-smbstatus-XXXXXX", &file, error);
  const char *argv[] = { "sh", "-c", "exec smbstatus --shares --json >\"$0\"", file, NULL };
  g_autoptr (JsonParser) parser = json_parser_new_immutable ();
  g_autoptr (ClusterProcess) process = NULL;
  g_autoptr (JsonNode) connections = NULL;
  GArray *clients;

  if (fd < 0)
    return NULL;
  close (fd);
  process = run (resource, argv, error);
  if (process != NULL && check_success (process, "smbstatus", error)
      && json_parser_load_from_file (parser, file, error))
    connections = json_path_query ("$.tcons.*", json_parser_get_root (parser), error);
  unlink (file);
  if (connections == NULL)
    return NULL;
  clients = g_array_new (FALSE, FALSE, sizeof (int));
  for (guint i = 0; i < json_array_get_length (json_node_get_array (connections)); i++)
    add_client (clients, json_array_get_element (json_node_get_array (connections), i), folded_name);
  return clients;
}
