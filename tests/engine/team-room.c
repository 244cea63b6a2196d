/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-problem-watch.h"
#include "team-room.h"

/* Each node has 8 GiB. */
void
team_room_begin (guint n_nodes)
{
  team = team_new (n_nodes);
  team->trace = g_getenv ("TEAM_TRACE") != NULL ? g_string_new (NULL) : NULL;
  team->has_guests = team->has_probes = TRUE;
  team_start_all (team);
  for (guint i = 1; i <= n_nodes; i++)
    {
      g_autofree char *node = g_strdup_printf ("node:n%u", i);

      team_set (node, "{'Capacity': <{'memory': '8G'}>}");
    }
}

/* Creates a group and a resource of the same name on @node, and asks to bring them online. */
void
team_room_add (const char *name, const char *type, guint node, guint gib)
{
  g_autofree char *group = g_strconcat ("group:", name, NULL), *memory = g_strdup_printf ("%uG", gib);

  ck_assert_fine (team_do (team, node, "cluster", "CreateGroup",
                           g_variant_new_parsed ("(%s, {'Demands': <{'memory': %s}>})", name, memory), NULL));
  ck_assert_fine (team_do (team, node, group, "CreateResource",
                           g_variant_new_parsed ("(%s, %s, @a{sv} {}, @a{sv} {})", name, type), NULL));
  ck_assert_fine (team_do (team, node, group, "Online", NULL, NULL));
  team_run (team, 5000);
}

/* Returns "" if @node has no such problem. */
const char *
team_room_get_details (CsProblemKind kind, const char *node)
{
  const CsProblem *problem = cs_problem_set_find (cs_problem_watch_refresh (team->nodes[0].engine), kind, node, NULL);

  return problem != NULL ? problem->details : "";
}
