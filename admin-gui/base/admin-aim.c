/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-aim.h"
#include "cluster-shell.h"

/* A command that is copied says which cluster it is for: without that it would act on the one of the machine where it is pasted. */

#define PROGRAM "cluster "
#define DEMO_KEY "admin-is-demo"

/**
 * admin_aim_mark_demo:
 * @client: one that shows the demo cluster
 */
void
admin_aim_mark_demo (ClusterClient *client)
{
  g_object_set_data (G_OBJECT (client), DEMO_KEY, client);
}

/* Returns: (nullable): %NULL for the cluster of this machine */
static char *
make_option (ClusterClient *client)
{
  ClusterRemote *remote = cluster_client_get_remote (client);
  g_autofree char *quoted = NULL;
  const char *saved, *word;

  if (remote == NULL)
    return g_object_get_data (G_OBJECT (client), DEMO_KEY) != NULL ? g_strdup ("--demo") : NULL;
  saved = cluster_remote_get_name (remote);
  word = saved != NULL ? saved : cluster_remote_get_host (remote);
  quoted = cluster_shell_quote (word);
  return g_strconcat (saved != NULL ? "-C " : "-H ", quoted, NULL);
}

/* A quoted value may have several lines. */
static const char *
find_next (const char *at)
{
  for (gboolean is_quoted = FALSE; *at != '\0'; at++)
    if (*at == '\'')
      is_quoted = !is_quoted;
    else if (!is_quoted && *at == '\\' && at[1] != '\0')
      at++;
    else if (!is_quoted && *at == '\n')
      return at + 1;
  return at;
}

/**
 * admin_aim_commands:
 * @client: (nullable): of the cluster that is meant
 * @commands: (transfer full): lines for a shell, quoted as g_shell_quote() does; those that have an option before their verb stay as they are
 *
 * Returns: (transfer full): the same with the option that leads to that cluster
 */
char *
admin_aim_commands (ClusterClient *client,
                    char          *commands)
{
  g_autofree char *option = client != NULL ? make_option (client) : NULL;
  GString *aimed;

  if (option == NULL)
    return commands;
  aimed = g_string_new (NULL);
  for (const char *line = commands, *next; *line != '\0'; line = next)
    {
      next = find_next (line);
      if (g_str_has_prefix (line, PROGRAM) && line[strlen (PROGRAM)] != '-')
        {
          g_string_append_printf (aimed, PROGRAM "%s ", option);
          line += strlen (PROGRAM);
        }
      g_string_append_len (aimed, line, next - line);
    }
  g_free (commands);
  return g_string_free (aimed, FALSE);
}
