/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-problems.h"

/* Gives all nodes the fence device "switch". */
void
team_add_fencing (void)
{
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice",
                           g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_autofree char *node = g_strconcat ("node:", team->nodes[i].name, NULL);

      ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
    }
  team_run (team, 1000);
}

/* Returns the IDs in their order. A consequence begins with ">". "!" follows an outage, and "~" an acknowledgement. */
char *
team_list_problems (guint number)
{
  GString *text = g_string_new (NULL);
  g_autoptr (GVariant) problems = NULL;

  ck_assert_fine (team_do (team, number, "cluster", "GetProblems", NULL, NULL));
  problems = g_variant_get_child_value (team->result, 0);
  for (gsize i = 0; i < g_variant_n_children (problems); i++)
    {
      g_autoptr (GVariant) problem = g_variant_get_child_value (problems, i);
      const char *id = "", *cause = "", *severity = "";
      gboolean is_acknowledged = FALSE;

      g_variant_lookup (problem, "id", "&s", &id);
      g_variant_lookup (problem, "caused-by", "&s", &cause);
      g_variant_lookup (problem, "severity", "&s", &severity);
      g_variant_lookup (problem, "acknowledged", "b", &is_acknowledged);
      g_string_append_printf (text, "%s%s%s%s%s", i > 0 ? " " : "", *cause != '\0' ? ">" : "", id,
                              g_str_equal (severity, "critical") ? "!" : "", is_acknowledged ? "~" : "");
    }
  return g_string_free (text, FALSE);
}
