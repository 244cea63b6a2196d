/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>

#include "volume-world.h"

/*
 * Prints the records that a replicated volume goes through, one per line. record.py compiles this against the control
 * loop of a release and its fake DRBD, and test-volume-records.c reads the result.
 */

static void
settle (GString *last)
{
  for (guint i = 0; i < 2000; i++)
    {
      world_step ();
      if (world.record != NULL && !g_str_equal (world.record, last->str))
        puts (g_string_assign (last, world.record)->str);
    }
}

int
main (void)
{
  g_autoptr (GString) last = g_string_new (NULL);
  Machine *first = &world.machines[0], *second = &world.machines[1];

  world_begin (1);
  second->name = "node 2/ü";
  settle (last);
  world_require (world_control (first, "replace", second->name), "the disk was not replaced");
  settle (last);
  world_require (world_control (first, "verify", ""), "the copies were not compared");
  settle (last);
  world_cut_power (first);
  settle (last);
  if (world.violation != NULL)
    g_printerr ("%s\n", world.violation);
  return world.violation != NULL;
}
