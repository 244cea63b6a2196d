/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "scenario-transcript.h"

/* The order of lines that have the same time */
typedef enum
{
  LINE_PLAIN,
  LINE_FAILURE,
  LINE_EVENT,
  LINE_ORDER,
} LineKind;

typedef struct
{
  gint64 wall_us;
  LineKind kind;
  char *text;
} Line;

/* Takes @text. */
static void
add (Team *team, gint64 wall_us, LineKind kind, char *text)
{
  Line line = { wall_us, kind };

  line.text = text;
  g_array_append_val (team->user_data, line);
}

static void
order_cb (TeamNode *node, const CsOrder *order)
{
  static const char *const verbs[CS_ORDER_N_KINDS] = {
    [CS_ORDER_ONLINE] = "START",       [CS_ORDER_OFFLINE] = "STOP",          [CS_ORDER_TERMINATE] = "TERMINATE",
    [CS_ORDER_PROMOTE] = "PROMOTE",    [CS_ORDER_DEMOTE] = "DEMOTE",         [CS_ORDER_MIGRATE_PREPARE] = "PREPARE",
    [CS_ORDER_MIGRATE_TO] = "MIGRATE", [CS_ORDER_MIGRATE_SETTLE] = "SETTLE",
  };
  CsResource *resource = cs_model_get_resource (node->model, order->resource_id);
  const char *name = resource != NULL ? cs_resource_get_name (resource) : order->resource_id;
  const char *verb = verbs[order->kind];

  if (order->kind == CS_ORDER_ONLINE && g_variant_lookup (order->config, "Found", "b", NULL))
    verb = "ADOPT";
  if (order->kind == CS_ORDER_ONLINE && g_variant_lookup (order->config, "Resume", "b", NULL))
    verb = "RESUME";
  if (verb != NULL)
    add (node->team, node->team->now.wall_us, LINE_ORDER, g_strdup_printf ("%s  %s %s", node->name, verb, name));
}

static void
event_cb (TeamNode *node, GVariant *event)
{
  const char *kind = "", *name = "", *message = "", *rule = NULL;
  g_autofree char *suffix = g_variant_lookup (event, "rule", "&s", &rule) ? g_strdup_printf (" [%s]", rule) : NULL;
  guint64 wall_us = 0;

  g_variant_lookup (event, "kind", "&s", &kind);
  g_variant_lookup (event, "name", "&s", &name);
  g_variant_lookup (event, "message", "&s", &message);
  g_variant_lookup (event, "time", "t", &wall_us);
  if (!g_str_equal (kind, "resource-online") && !g_str_equal (kind, "resource-offline"))
    add (node->team, (gint64) wall_us, g_str_equal (kind, "resource-failed") ? LINE_FAILURE : LINE_EVENT,
         g_strconcat (node->name, "  ", kind, " ", name, ": ", message, suffix, NULL));
}

static int
compare_lines (gconstpointer a, gconstpointer b)
{
  const Line *one = a, *other = b;

  if (one->wall_us != other->wall_us)
    return one->wall_us < other->wall_us ? -1 : 1;
  return (int) one->kind - (int) other->kind;
}

static int
compare_groups (gconstpointer a, gconstpointer b)
{
  return strcmp (cs_group_get_name (*(CsGroup *const *) a), cs_group_get_name (*(CsGroup *const *) b));
}

void
scenario_transcript_begin (Team *team)
{
  team->user_data = g_array_new (FALSE, FALSE, sizeof (Line));
  team->on_order = order_cb;
  team->on_event = event_cb;
}

void
scenario_transcript_add_heading (Team *team, const char *event)
{
  add (team, team->now.wall_us, LINE_PLAIN, g_strconcat ("> ", event, NULL));
}

void
scenario_transcript_add_refusal (Team *team, const char *message)
{
  add (team, team->now.wall_us, LINE_PLAIN, g_strconcat ("  refused: ", message, NULL));
}

void
scenario_transcript_add_status (Team *team, const TeamNode *viewer)
{
  g_autoptr (GPtrArray) groups = cs_model_list (viewer->model, CS_OBJECT_GROUP);

  g_ptr_array_sort (groups, compare_groups);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      const char *owner = cs_model_get_name (viewer->model, CS_OBJECT_NODE, cs_group_get_shown_owner (group));
      GString *text = g_string_new (NULL);

      g_string_printf (text, "  %s is %s", cs_group_get_name (group), cs_group_state_to_string (group->state));
      if (owner != NULL)
        g_string_append_printf (text, " on %s", owner);
      if (group->reason != NULL)
        g_string_append_printf (text, ": %s", group->reason);
      add (team, team->now.wall_us, LINE_PLAIN, g_string_free (text, FALSE));
    }
}

/* Adds the summary and the advice of Explain, or the text of what-if, with one sentence on each line. */
void
scenario_transcript_add_answer (Team *team, GVariant *answer)
{
  g_auto (GStrv) sentences = NULL, advice = NULL;
  const char *text = "";

  if (!g_variant_lookup (answer, "summary", "^as", &sentences) && g_variant_lookup (answer, "text", "&s", &text))
    sentences = g_regex_split_simple ("(?<=\\.) ", text, 0, 0);
  g_variant_lookup (answer, "advice", "^as", &advice);
  for (guint i = 0; sentences != NULL && sentences[i] != NULL; i++)
    add (team, team->now.wall_us, LINE_PLAIN, g_strconcat ("  ", sentences[i], NULL));
  for (guint i = 0; advice != NULL && advice[i] != NULL; i++)
    add (team, team->now.wall_us, LINE_PLAIN, g_strconcat ("  ", advice[i], NULL));
}

/* A consequence is indented under its cause. */
void
scenario_transcript_add_problems (Team *team, GVariant *problems)
{
  if (g_variant_n_children (problems) == 0)
    add (team, team->now.wall_us, LINE_PLAIN, g_strdup ("  none"));
  for (gsize i = 0; i < g_variant_n_children (problems); i++)
    {
      g_autoptr (GVariant) problem = g_variant_get_child_value (problems, i);
      const char *id = "", *severity = "", *summary = "", *details = "", *cause = "";

      g_variant_lookup (problem, "id", "&s", &id);
      g_variant_lookup (problem, "severity", "&s", &severity);
      g_variant_lookup (problem, "summary", "&s", &summary);
      g_variant_lookup (problem, "details", "&s", &details);
      g_variant_lookup (problem, "caused-by", "&s", &cause);
      add (team, team->now.wall_us, LINE_PLAIN,
           g_strdup_printf ("  %s%s %s: %s%s%s", *cause != '\0' ? "  " : "", severity, id, summary,
                            *details != '\0' ? ": " : "", details));
    }
}

/* Returns the nodes whose monitors run the resource, separated by blanks. */
char *
scenario_list_nodes (Team *team, const char *resource)
{
  g_autofree char *instances = team_list_instances (team, resource);

  return g_strdup (*instances != '\0' ? instances : team_runs_on (team, resource));
}

static int
compare_resources (gconstpointer a, gconstpointer b)
{
  return strcmp (cs_resource_get_name (*(CsResource *const *) a), cs_resource_get_name (*(CsResource *const *) b));
}

void
scenario_transcript_add_running (Team *team, const TeamNode *viewer)
{
  g_autoptr (GPtrArray) resources = cs_model_list (viewer->model, CS_OBJECT_RESOURCE);

  g_ptr_array_sort (resources, compare_resources);
  for (guint i = 0; i < resources->len; i++)
    {
      const char *name = cs_resource_get_name (resources->pdata[i]);
      g_autofree char *nodes = scenario_list_nodes (team, name), *primaries = team_list_primaries (team, name);

      add (team, team->now.wall_us, LINE_PLAIN,
           g_strdup_printf ("  %s runs on [%s], primary on [%s]", name, nodes, primaries));
    }
}

/* Engines commit their events in batches, so the lines are sorted only now. */
char *
scenario_transcript_end (Team *team)
{
  g_autoptr (GArray) lines = g_steal_pointer (&team->user_data);
  GString *text = g_string_new (NULL);

  g_array_sort (lines, compare_lines);
  for (guint i = 0; i < lines->len; i++)
    {
      const Line *line = &g_array_index (lines, Line, i);

      if (line->kind != LINE_PLAIN)
        g_string_append_printf (text, "%8.3f  ",
                                (double) (line->wall_us - g_array_index (lines, Line, 0).wall_us) / G_USEC_PER_SEC);
      g_string_append_printf (text, "%s\n", line->text);
      g_free (line->text);
    }
  return g_string_free (text, FALSE);
}
