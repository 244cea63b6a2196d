/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-probe-ports.h"
#include "team-check.h"

static void
problem_cb (gpointer user_data)
{
}

static gboolean
is_scheduled (CsProbePorts *ports)
{
  return g_main_context_find_source_by_user_data (NULL, ports) != NULL;
}

static void
apply (CsProbePorts *ports, const char *key)
{
  g_autoptr (GPtrArray) changes = g_ptr_array_new ();
  CsAppliedChange change = { .key = (char *) key };

  g_ptr_array_add (changes, &change);
  cs_probe_ports_applied (ports, &(CsApplied){ .changes = changes });
}

START_TEST (only_a_change_of_the_ports_has_them_read)
{
  CsProbePorts *ports;

  team_begin (1);
  team_make (team, "web", 1);
  ports = cs_probe_ports_new (team->nodes[0].engine, "/nonexistent", problem_cb, NULL);
  while (is_scheduled (ports))
    g_main_context_iteration (NULL, TRUE);
  apply (ports, "/groups/1/Owner");
  ck_assert (!is_scheduled (ports));
  team_set ("resource:web-0", "{'ProbePort': <uint32 9200>}");
  apply (ports, "/resources/1/ProbePort");
  ck_assert (is_scheduled (ports));
  while (!cs_probe_ports_may_hold (ports, 9200))
    g_main_context_iteration (NULL, TRUE);
  cs_probe_ports_free (ports);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { only_a_change_of_the_ports_has_them_read };

  return team_check_run ("probe-ports", tests, G_N_ELEMENTS (tests));
}
