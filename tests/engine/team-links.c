/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-links.h"

static int
call (const char *group, const char *method, GVariant *arguments, const char *options)
{
  g_autofree char *object = g_strconcat ("group:", group, NULL);

  return team_do (team, team->leader, object, method, arguments, options);
}

int
team_depend (const char *group, const char *provider, const char *options)
{
  return call (group, "AddDependency", g_variant_new ("(o)", team_group (team, team->leader, provider)->path), options);
}

int
team_undepend (const char *group, const char *provider)
{
  return call (group, "RemoveDependency", g_variant_new ("(o)", team_group (team, team->leader, provider)->path), NULL);
}

int
team_ask (const char *group, const char *method)
{
  return call (group, method, NULL, NULL);
}

int
team_move (const char *group, const char *node)
{
  return call (group, "Move", team_path (team, node), NULL);
}

/* Makes a group that is offline on @node. */
void
team_place (const char *group, guint n_resources, const char *node)
{
  team_make (team, group, n_resources);
  ck_assert_fine (team_move (group, node));
  team_run (team, 200);
  ck_assert_owner (group, node);
}

/* @other: (nullable): a second possible owner */
void
team_allow_only (const char *resource, const char *node, const char *other)
{
  g_autofree char *object = g_strconcat ("resource:", resource, NULL);

  for (guint i = 0; i < team->n_nodes; i++)
    if (!g_str_equal (team->nodes[i].name, node) && g_strcmp0 (team->nodes[i].name, other) != 0)
      ck_assert_fine (
        team_do (team, team->leader, object, "RemovePossibleOwner", team_path (team, team->nodes[i].name), NULL));
  team_run (team, 50);
}

static gboolean
is_down_everywhere (const char *resource)
{
  const char *id = team_resource (team, team->leader, resource)->id;

  for (guint i = 0; i < team->n_nodes; i++)
    {
      TeamMonitor *monitor = g_hash_table_lookup (team->nodes[i].monitors, id);

      if (monitor != NULL && monitor->state != MONITOR_DOWN)
        return FALSE;
    }
  return TRUE;
}

/* Runs for @ms. After every step, the resource @dependent must be down unless the resource @provider is up. */
void
team_run_ordered (guint ms, const char *dependent, const char *provider)
{
  gint64 until_us = team->now.steady_us + (gint64) ms * 1000;

  while (team_step (team, until_us))
    if (!is_down_everywhere (dependent) && *team_runs_on (team, provider) == '\0')
      ck_abort_msg ("%s runs without %s", dependent, provider);
}

guint
team_count_starts (void)
{
  guint count = 0;

  for (guint i = 0; i < team->n_nodes; i++)
    count += team->nodes[i].orders[CS_ORDER_ONLINE];
  return count;
}

/* The entry that wrote the property; 0 if it is not set. */
guint64
team_get_revision (const char *group, const char *property)
{
  g_autofree char *key = g_strdup_printf ("/groups/%s/%s", team_group (team, team->leader, group)->id, property);
  guint64 revision = 0;

  cs_tree_lookup (cs_model_get_tree (team->nodes[team->leader - 1].model), key, &revision);
  return revision;
}

/* The node loses power, and an operator confirms that. */
void
team_lose_node (guint number)
{
  g_autofree char *object = g_strdup_printf ("node:n%u", number);

  team_power_off (team, number);
  team_run (team, 1000);
  ck_assert_fine (team_do (team, team->leader, object, "ConfirmDown", NULL, TEAM_CONFIRM));
}

/* The starts and stops in the plan that the last call returned, such as "offline app-0 n2, online app-0 n3". */
char *
team_describe_steps (void)
{
  g_autoptr (GVariant) result = g_variant_get_child_value (team->result, 1);
  g_autoptr (GVariant) plan = g_variant_lookup_value (result, "plan", NULL);
  g_autoptr (GVariant) steps = g_variant_lookup_value (plan, "steps", NULL);
  GString *text = g_string_new (NULL);
  const char *action, *name, *node;
  GVariantIter iter;

  g_variant_iter_init (&iter, steps);
  while (g_variant_iter_next (&iter, "(&s&o&s&su)", &action, NULL, &name, &node, NULL))
    if (!g_str_equal (action, "configure"))
      g_string_append_printf (text, "%s%s %s %s", text->len > 0 ? ", " : "", action, name, node);
  return g_string_free (text, FALSE);
}
