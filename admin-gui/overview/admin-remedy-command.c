/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-remedy-command.h"
#include "admin-value.h"

/* A resource module can advise only in its message, which then names a command. These commands become remedies in the
 * form of Cluster.Problems. */

#define MARKER ": cluster "
#define MAX_COMMANDS 8

typedef struct
{
  GPtrArray *remedies;
  ClusterClient *client;
  const char *command;
} Advice;

/* @key (nullable) is a further field. */
static void
add (Advice *self, const char *action, ClusterObject *object, const char *node, const char *key, const char *value)
{
  GVariantDict fields = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_insert (&fields, "action", "s", action);
  g_variant_dict_insert (&fields, "object", "o", object != NULL ? cluster_object_get_path (object) : "/");
  g_variant_dict_insert (&fields, "node", "s", node);
  g_variant_dict_insert (&fields, "command", "s", self->command);
  if (key != NULL)
    g_variant_dict_insert (&fields, key, "s", value);
  g_ptr_array_add (self->remedies, g_variant_ref_sink (g_variant_dict_end (&fields)));
}

/* Returns: (nullable): the NAME=VALUE words of a `set` command. A value may be a placeholder, such as URL. */
char **
admin_remedy_command_dup_settings (const char *command)
{
  g_auto (GStrv) words = NULL;
  int count, first;

  if (!g_shell_parse_argv (command, &count, &words, NULL) || count < 4 || !g_str_equal (words[2], "set"))
    return NULL;
  first = g_str_equal (words[1], "cluster") ? 3 : 4;
  for (int i = first; i < count; i++)
    if (!g_regex_match_simple ("^[A-Za-z0-9]+=", words[i], 0, 0))
      return NULL;
  return first < count ? g_strdupv (words + first) : NULL;
}

static ClusterObject *
find_volume (ClusterObject *group)
{
  g_autoptr (GPtrArray) resources = group != NULL ? admin_value_list_objects (group, "Resources") : NULL;

  for (guint i = 0; resources != NULL && i < resources->len; i++)
    if (admin_value_is (resources->pdata[i], "Type", "replicated-volume"))
      return resources->pdata[i];
  return NULL;
}

/* The placeholder NODE stands for each node that has a copy. */
static void
offer_copies (Advice *self, ClusterObject *volume, const char *node)
{
  g_autoptr (GVariant) reports = cluster_object_get_value (volume, "Health");

  if (cluster_client_find_node (self->client, node) != NULL)
    {
      add (self, "control", volume, node, "control", "use");
      return;
    }
  for (gsize i = 0; reports != NULL && i < g_variant_n_children (reports); i++)
    {
      g_autoptr (GVariant) report = g_variant_get_child_value (reports, i);
      const char *path = "/";
      ClusterObject *holder;

      g_variant_lookup (report, "node", "&o", &path);
      holder = cluster_client_get_object (self->client, path);
      if (holder != NULL)
        add (self, "control", volume, cluster_object_get_name (holder), "control", "use");
    }
}

/* @words begins with the verb, and has at least the name of a group and one argument. */
static void
add_for_volume (Advice *self, char **words)
{
  ClusterObject *volume = find_volume (cluster_client_find (self->client, CLUSTER_TYPE_GROUP, words[1]));

  if (volume == NULL)
    return;
  if (g_str_equal (words[0], "grow"))
    add (self, "grow-volume", volume, "", NULL, NULL);
  else if (g_str_equal (words[0], "replace"))
    add (self, "replace-copy", volume, words[2], NULL, NULL);
  else if (g_str_equal (words[0], "use"))
    offer_copies (self, volume, words[2]);
}

/* @words begins with the verb, and has at least the name of a resource and one argument. */
static void
add_for_resource (Advice *self, char **words)
{
  ClusterObject *resource = cluster_client_find (self->client, CLUSTER_TYPE_RESOURCE_OBJECT, words[1]);
  gboolean has_node = words[3] != NULL && g_str_has_prefix (words[3], "--node=");

  if (resource == NULL || (words[3] != NULL && (!has_node || words[4] != NULL)))
    return;
  if (g_str_equal (words[0], "control"))
    add (self, "control", resource, has_node ? strchr (words[3], '=') + 1 : "", "control", words[2]);
  else if (g_str_equal (words[0], "accept") || g_str_equal (words[0], "add-checkpoint"))
    add (self, words[0], resource, "", "path", words[2]);
}

static ClusterObject *
find_configured (ClusterClient *client, const char *noun, const char *name)
{
  if (g_str_equal (noun, "cluster"))
    return CLUSTER_OBJECT (cluster_client_get_cluster (client));
  return cluster_client_find (client, g_str_equal (noun, "group") ? CLUSTER_TYPE_GROUP : CLUSTER_TYPE_RESOURCE_OBJECT,
                              name);
}

/* A command that has no action can be copied. */
static void
add_command (Advice *self)
{
  g_auto (GStrv) settings = admin_remedy_command_dup_settings (self->command), words = NULL;
  guint before = self->remedies->len;
  int count;

  if (!g_shell_parse_argv (self->command, &count, &words, NULL))
    return;
  if (settings != NULL)
    add (self, "properties", find_configured (self->client, words[1], words[3]), "", NULL, NULL);
  else if (count >= 5 && g_str_equal (words[1], "volume"))
    add_for_volume (self, words + 2);
  else if (count >= 5 && g_str_equal (words[1], "resource"))
    add_for_resource (self, words + 2);
  if (self->remedies->len == before)
    add (self, "", NULL, "", NULL, NULL);
}

/* Returns the length of the command at @text, which ends with its clause. */
static gsize
measure (const char *text)
{
  gboolean is_quoted = FALSE;
  gsize length;

  for (length = 0; text[length] != '\0'; length++)
    if (text[length] == '\'')
      is_quoted = !is_quoted;
    else if (!is_quoted && text[length] == '\\' && text[length + 1] != '\0')
      length++;
    else if (!is_quoted && strchr (".;,", text[length]) != NULL
             && (text[length + 1] == ' ' || text[length + 1] == '\0'))
      break;
  return length;
}

static gboolean
has_command (const GPtrArray *remedies, const char *command)
{
  for (guint i = 0; i < remedies->len; i++)
    {
      const char *known = "";

      g_variant_lookup (remedies->pdata[i], "command", "&s", &known);
      if (g_str_equal (known, command))
        return TRUE;
    }
  return FALSE;
}

/* Adds the commands in @text to @remedies (element-type GVariant), unless they are there. */
void
admin_remedy_command_add_all (GPtrArray *remedies, ClusterClient *client, const char *text)
{
  for (guint i = 0; i < MAX_COMMANDS && (text = strstr (text, MARKER)) != NULL; i++)
    {
      g_autofree char *command = NULL;

      text += strlen (": ");
      command = g_strndup (text, measure (text));
      if (!has_command (remedies, command))
        add_command (&(Advice){ remedies, client, command });
    }
}
