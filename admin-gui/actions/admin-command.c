/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-aim.h"
#include "admin-choices.h"
#include "cluster-kind.h"
#include "cluster-shell.h"

static const char *
get_noun (ClusterObject *object)
{
  const ClusterKindInfo *kind = object != NULL ? cluster_kind_find_for_path (cluster_object_get_path (object)) : NULL;

  return kind != NULL && kind->folder != NULL ? kind->noun : "cluster";
}

/* The command takes ids too: for a name that would read as an option. */
static const char *
get_reference (ClusterObject *object)
{
  const char *name = cluster_object_get_name (object);

  return name == NULL || *name == '-' || *name == '\0' ? cluster_object_get_id (object) : name;
}

/* What a placeholder stands for; %NULL: its word is left out. */
static const char *
look_up (char                placeholder,
         ClusterObject      *object,
         const AdminChoices *choices)
{
  ClusterClient *client = cluster_object_get_client (object);
  const char *path = choices->values[ADMIN_CHOICE_NODE], *text = choices->values[ADMIN_CHOICE_TEXT], *type = choices->values[ADMIN_CHOICE_TYPE];
  ClusterObject *node = client != NULL && path != NULL ? cluster_client_get_object (client, path) : NULL;

  switch (placeholder)
    {
    case 'k':
      return get_noun (object);
    case 'o':
      return CLUSTER_IS_CLUSTER (object) ? NULL : get_reference (object);
    case 'n':
      return node != NULL ? get_reference (node) : NULL;
    case 't':
      return text != NULL ? text : "";
    case 'f':
      return text;
    case 'c':
      return choices->values[ADMIN_CHOICE_CONTENT];
    case 'r':
      return type;
    default:
      return type != NULL ? type : "";
    }
}

static void
append_option (GString    *line,
               const char *name,
               const char *value)
{
  g_autofree char *word = g_strdup_printf ("--%s=%s", name, value);

  cluster_shell_append (line, word);
}

static void
append_choices (GString            *line,
                const AdminAction  *action,
                const AdminChoices *choices)
{
  g_auto(GStrv) flags = g_strsplit (choices->values[ADMIN_CHOICE_FLAGS] != NULL ? choices->values[ADMIN_CHOICE_FLAGS] : "", " ", -1);

  for (guint i = 0; flags[i] != NULL; i++)
    {
      g_autofree char *word = g_strconcat ("--", flags[i], NULL);

      cluster_shell_append (line, word);
    }
  if (choices->values[ADMIN_CHOICE_REASON] != NULL)
    append_option (line, "reason", choices->values[ADMIN_CHOICE_REASON]);
  if (choices->until_us != 0)
    {
      g_autoptr(GDateTime) until = g_date_time_new_from_unix_local (choices->until_us / G_USEC_PER_SEC);
      g_autofree char *text = g_date_time_format (until, "%Y-%m-%d %H:%M:%S");

      append_option (line, "until", text);
    }
  /* `cluster drill` asks for confirmation itself. */
  if (choices->values[ADMIN_CHOICE_CONFIRM] != NULL && !g_str_equal (action->method, "DrillFence"))
    append_option (line, "confirm", choices->values[ADMIN_CHOICE_CONFIRM]);
  if (choices->values[ADMIN_CHOICE_FAILBACK] != NULL)
    append_option (line, "failback", choices->values[ADMIN_CHOICE_FAILBACK]);
  if (choices->values[ADMIN_CHOICE_MERGE] != NULL)
    cluster_shell_append (line, "--merge");
}

static void
append_nodes (GString            *line,
              ClusterClient      *client,
              const AdminChoices *choices)
{
  const char *nodes = choices->values[ADMIN_CHOICE_NODES];
  g_auto(GStrv) paths = g_strsplit (nodes != NULL ? nodes : "", " ", -1);

  for (guint i = 0; paths[i] != NULL; i++)
    {
      ClusterObject *node = client != NULL ? cluster_client_get_object (client, paths[i]) : NULL;

      if (node != NULL)
        cluster_shell_append (line, get_reference (node));
    }
}

/* A word for each step, with commas between its devices: one that has a comma in its name is named by its id. */
static void
append_levels (GString            *line,
               ClusterClient      *client,
               const AdminChoices *choices)
{
  g_autoptr(GVariant) levels = admin_choices_parse_levels (choices->values[ADMIN_CHOICE_LEVELS]);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);
      g_autofree const char **names = g_variant_get_strv (level, NULL);
      g_autofree char *word = NULL;

      for (guint j = 0; names[j] != NULL; j++)
        {
          ClusterObject *device = client != NULL ? cluster_client_find (client, CLUSTER_TYPE_FENCE_DEVICE, names[j]) : NULL;

          if (device != NULL)
            names[j] = strchr (names[j], ',') != NULL ? cluster_object_get_id (device) : get_reference (device);
        }
      word = g_strjoinv (",", (char **) names);
      cluster_shell_append (line, word);
    }
}

/**
 * admin_choices_get_command:
 * @self: what was chosen
 * @action: an action
 * @object: what it is done to
 *
 * Returns: (transfer full): the command line that does the same, ready for a shell
 */
char *
admin_choices_get_command (const AdminChoices *self,
                           const AdminAction  *action,
                           ClusterObject      *object)
{
  gboolean is_server = action->argument == ADMIN_ARGUMENT_WITNESS && admin_choices_name_server (self);
  g_auto(GStrv) words = g_strsplit (is_server ? "quorum witness server Host=%t" : action->command, " ", -1);
  GString *line = g_string_new ("cluster");
  const char *last = NULL;

  for (guint i = 0; words[i] != NULL; i++)
    {
      char *mark = strchr (words[i], '%');
      gboolean are_several = mark != NULL && (mark[1] == 'm' || mark[1] == 'l');
      const char *value = mark != NULL && !are_several ? look_up (mark[1], object, self) : "";
      g_autofree char *word = NULL;

      if (are_several && mark[1] == 'm')
        append_nodes (line, cluster_object_get_client (object), self);
      else if (are_several)
        append_levels (line, cluster_object_get_client (object), self);
      /* What is typed may begin like an option: behind `--` there are none. */
      if (mark == words[i] && mark[1] == 't' && *value == '-')
        last = value;
      if (value == NULL || are_several || last == value)
        continue;
      word = mark != NULL ? g_strdup_printf ("%.*s%s", (int) (mark - words[i]), words[i], value) : g_strdup (words[i]);
      cluster_shell_append (line, word);
    }
  if (action->argument != ADMIN_ARGUMENT_CONTROL)
    append_choices (line, action, self);
  if (last != NULL)
    {
      g_string_append (line, " --");
      cluster_shell_append (line, last);
    }
  return admin_aim_commands (cluster_object_get_client (object), g_string_free (line, FALSE));
}
