/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-problems.h"
#include "cli-state.h"
#include "cli-time.h"
#include "cluster-problem-list.h"

/* Shows the service's list of problems. */

/* Of one cause, in the overview. */
#define CONSEQUENCES_MAX 5

static gboolean
is_cause (GVariant *problem)
{
  return *cluster_problem_field (problem, "caused-by") == '\0';
}

/* Whether @problem says for one node what its @cause says for all. */
static gboolean
repeats (GVariant *problem, GVariant *cause)
{
  return *cluster_problem_field (cause, "node") == '\0' && *cluster_problem_field (problem, "node") != '\0'
         && g_str_equal (cluster_problem_field (problem, "kind"), cluster_problem_field (cause, "kind"))
         && g_str_equal (cluster_problem_field (problem, "details"), cluster_problem_field (cause, "details"));
}

G_GNUC_PRINTF (4, 5)
static void
print_line (CliContext *context, int indent, CliColour colour, const char *format, ...)
{
  g_autofree char *text = NULL, *clean = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  clean = cli_terminal_clean (&context->out, text);
  cli_terminal_print (&context->out, colour, "%*s%s\n", indent, "", clean);
}

/* Returns NULL if the time is unknown. */
static char *
format_time (GVariant *problem, const char *key)
{
  guint64 time_us = 0;

  g_variant_lookup (problem, key, "t", &time_us);
  return time_us != 0 ? cli_time_format ((gint64) time_us, g_get_real_time ()) : NULL;
}

/* Prints the details and the remedies, except those that @said has. Adds them to it. */
static void
print_advice (CliContext *context, GVariant *problem, int indent, gboolean is_full, GHashTable *said)
{
  g_autoptr (GVariant) remedies = g_variant_lookup_value (problem, "remedies", G_VARIANT_TYPE ("aa{sv}"));
  const char *details = cluster_problem_field (problem, "details");

  if (*details != '\0' && (g_hash_table_add (said, g_strdup (details)) || is_full))
    print_line (context, indent, CLI_COLOUR_NONE, "%s", details);
  for (gsize i = 0;
       remedies != NULL && i < g_variant_n_children (remedies) && (is_full || (i == 0 && is_cause (problem))); i++)
    {
      g_autoptr (GVariant) remedy = g_variant_get_child_value (remedies, i);
      const char *command = cluster_problem_field (remedy, "command");
      const char *description = cluster_problem_field (remedy, "description");

      if (strstr (details, command) == NULL && g_hash_table_add (said, g_strdup (command)))
        print_line (context, indent, CLI_COLOUR_NONE, "%s%s%s", description, *description != '\0' ? ": " : "", command);
    }
}

static void
print_problem (CliContext *context, GVariant *problem, gboolean is_full, GHashTable *said)
{
  const char *severity = cluster_problem_field (problem, "severity"), *id = cluster_problem_field (problem, "id");
  const CliState *look = cli_state_find (g_str_equal (severity, "warning") ? "partial" : "failed");
  g_autofree char *since = format_time (problem, "since"), *until = format_time (problem, "acknowledged-until");
  int indent = is_cause (problem) ? 2 : 4;

  print_line (context, indent, until != NULL ? CLI_COLOUR_DIM : look->colour, "%s %s",
              cli_state_mark (look, &context->out), cluster_problem_field (problem, "summary"));
  if (is_full || until == NULL)
    print_advice (context, problem, indent + 2, is_full, said);
  if (until != NULL && g_hash_table_add (said, g_strdup (until)))
    print_line (context, indent + 2, CLI_COLOUR_DIM, _ ("Acknowledged until %s: %s"), until,
                cluster_problem_field (problem, "acknowledged-reason"));
  if (is_full && since != NULL)
    print_line (context, indent + 2, CLI_COLOUR_DIM, _ ("ID: %s  Severity: %s  Since: %s"), id, severity, since);
}

/* The property Problems lags behind the states, so this replaces it with the current list. @counts (nullable)
 * gets those of GetProblems. Does nothing for a snapshot or a past state. */
void
cli_problems_refresh (CliContext *context, CliModel *model, GVariant **counts)
{
  const CliObject *cluster = cli_model_get_single (model, "cluster");
  g_autoptr (GVariant) known = cluster != NULL ? cli_object_get (cluster, "Problems") : NULL;
  g_autoptr (GVariant) reply = NULL, problems = NULL, changed = NULL;

  if (known != NULL && context->snapshot == NULL)
    reply = cli_context_call (context, cluster->path, "Cluster", "GetProblems", NULL, "(aa{sv}a{sv})", NULL);
  if (reply == NULL)
    return;
  problems = g_variant_get_child_value (reply, 0);
  changed = g_variant_ref_sink (g_variant_new_parsed ("{'Problems': <%*>}", problems));
  cli_object_update ((CliObject *) cluster, changed, FALSE);
  if (counts != NULL)
    *counts = g_variant_get_child_value (reply, 1);
}

/* Returns the objects (CliObject) that have a fault. Scripts wait until there are none, so this leaves out what an
 * administrator has configured or acknowledged, and the differences that a rolling change of the nodes causes. */
GPtrArray *
cli_problems_list_faulty (CliModel *model)
{
  static const char *const chosen[] = { "group-held",           "maintenance",           "no-standby", "node-stopped",
                                        "resource-maintenance", "configuration-differs", NULL };
  g_autoptr (GPtrArray) problems = cli_model_list_problems (model);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  GPtrArray *objects = g_ptr_array_new ();

  for (guint i = 0; i < problems->len; i++)
    {
      GVariant *problem = problems->pdata[i];
      const CliObject *object = cli_model_get (model, cluster_problem_field (problem, "object"));

      if (object != NULL && !cluster_kind_is_single (object->kind) && !cluster_problem_is_acknowledged (problem)
          && !g_strv_contains (chosen, cluster_problem_field (problem, "kind"))
          && g_hash_table_add (seen, (gpointer) object))
        g_ptr_array_add (objects, (gpointer) object);
    }
  return objects;
}

/* Returns the set of the paths of all objects that have a problem. */
GHashTable *
cli_problems_collect_paths (CliModel *model)
{
  g_autoptr (GPtrArray) problems = cli_model_list_problems (model);
  GHashTable *paths = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < problems->len; i++)
    g_hash_table_add (paths, g_strdup (cluster_problem_field (problems->pdata[i], "object")));
  return paths;
}

/* Whether --problems shows @object. @paths is from cli_problems_collect_paths(). The list has no entry for a failed
 * operation, or for each resource of an unreachable node, so their states decide. */
gboolean
cli_problems_concern (GHashTable *paths, const CliObject *object)
{
  return g_hash_table_contains (paths, object->path)
         || ((object->kind->id == CLUSTER_KIND_JOB || object->kind->id == CLUSTER_KIND_RESOURCE)
             && cli_state_find (cli_object_get_string (object, "State"))->severity > 0);
}

/* Whether @problem counts for monitoring: it is neither a consequence nor acknowledged. */
gboolean
cli_problem_needs_attention (GVariant *problem)
{
  return is_cause (problem) && !cluster_problem_is_acknowledged (problem);
}

/* @is_full adds IDs, times, all remedies and all consequences. */
void
cli_problems_print (CliContext *context, const GPtrArray *problems, gboolean is_full)
{
  g_autoptr (GHashTable) said = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint n_causes = 0, position = 0;
  GVariant *cause = NULL;

  for (guint i = 0; i < problems->len; i++)
    n_causes += is_cause (problems->pdata[i]);
  if (problems->len == 0)
    cli_terminal_print (&context->out, CLI_COLOUR_SUCCESS, _ ("No problems.\n"));
  else
    cli_terminal_print (&context->out, CLI_COLOUR_BOLD, _ ("Problems (%u)\n"), n_causes);
  for (guint i = 0; i < problems->len; i++)
    {
      if (is_cause (problems->pdata[i]))
        cause = problems->pdata[i];
      else if (!is_full && cause != NULL && repeats (problems->pdata[i], cause))
        continue;
      position = is_cause (problems->pdata[i]) ? 0 : position + 1;
      if (position == 0)
        g_hash_table_remove_all (said);
      if (is_full || position <= CONSEQUENCES_MAX)
        print_problem (context, problems->pdata[i], is_full, said);
      else if (position == CONSEQUENCES_MAX + 1)
        print_line (context, 4, CLI_COLOUR_DIM, _ ("To see all consequences, run: cluster problems"));
    }
}
