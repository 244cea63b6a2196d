/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-error.h"
#include "ocf-engine.h"
#include "ocf-program.h"
#include "ocf-storage.h"

/* Asks Podman or Docker about a container, an image or a volume. */

#define RANDOM_NAME_LENGTH 64

/* Returns the program of the container engine that the agent drives, or NULL. */
const char *
ocf_engine_find (const OcfIdentity *identity)
{
  return g_str_equal (identity->text, "ocf:heartbeat:podman") || g_str_equal (identity->text, "ocf:heartbeat:docker")
           ? identity->type
           : NULL;
}

const char *
ocf_engine_get_container_name (GVariant *parameters, const char *instance)
{
  return ocf_storage_get_parameter (parameters, "container", ocf_storage_get_parameter (parameters, "name", instance));
}

/* Returns NULL without an error if there is no such object, or no such engine. Blocks. */
JsonNode *
ocf_engine_inspect (const char *engine, const char *kind, const char *name, GError **error)
{
  const char *const argv[] = { engine, kind, "inspect", "--", name, NULL };
  g_autoptr (GError) problem = NULL;
  g_autofree char *text = ocf_program_ask (argv, OCF_STORAGE_TIMEOUT_MS, &problem);
  g_autoptr (JsonNode) root = text != NULL ? json_from_string (text, &problem) : NULL;
  g_autoptr (GList) objects = ocf_engine_list (root, "");

  if (problem != NULL && !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND)
      && !g_regex_match_simple ("no such (container|image|object|volume)|image not known", problem->message,
                                G_REGEX_CASELESS, 0))
    g_propagate_error (error, g_steal_pointer (&problem));
  return objects != NULL ? json_node_copy (objects->data) : NULL;
}

/* @path is like "State/Pid". @object and the result may be NULL. */
JsonNode *
ocf_engine_get (JsonNode *object, const char *path)
{
  g_auto (GStrv) names = g_strsplit (path, "/", -1);

  for (char **name = names; *name != NULL; name++)
    {
      if (object == NULL || !JSON_NODE_HOLDS_OBJECT (object))
        return NULL;
      object = json_object_get_member (json_node_get_object (object), *name);
    }
  return object;
}

/* Returns an empty string if there is none. */
const char *
ocf_engine_get_text (JsonNode *object, const char *path)
{
  JsonNode *node = ocf_engine_get (object, path);

  return node != NULL && json_node_get_value_type (node) == G_TYPE_STRING ? json_node_get_string (node) : "";
}

/* Returns 0 if there is no such number or boolean. */
gint64
ocf_engine_get_number (JsonNode *object, const char *path)
{
  JsonNode *node = ocf_engine_get (object, path);

  return node != NULL && JSON_NODE_HOLDS_VALUE (node) ? json_node_get_int (node) : 0;
}

/* Returns: (transfer container) (element-type JsonNode) */
GList *
ocf_engine_list (JsonNode *object, const char *path)
{
  JsonNode *node = ocf_engine_get (object, path);

  return node != NULL && JSON_NODE_HOLDS_ARRAY (node) ? json_array_get_elements (json_node_get_array (node)) : NULL;
}

/* @container may be NULL. */
gboolean
ocf_engine_is_running (JsonNode *container)
{
  return ocf_engine_get_number (container, "State/Running") || ocf_engine_get_number (container, "State/Paused")
         || ocf_engine_get_number (container, "State/Restarting");
}

/* Whether the entry @mount of a container's Mounts is a volume that the engine has named. */
gboolean
ocf_engine_is_anonymous (JsonNode *mount)
{
  const char *name = ocf_engine_get_text (mount, "Name");

  return strlen (name) == RANDOM_NAME_LENGTH && strspn (name, "0123456789abcdef") == RANDOM_NAME_LENGTH;
}
