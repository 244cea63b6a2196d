/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdio.h>

#include "compat-tools.h"

/* Stands in for the Pacemaker tool by whose name it is called. It supports the forms that resource agents use, with the
 * output that they parse. Every other form fails, so that an agent never acts on a wrong answer. */

static const struct
{
  const char *name;
  int (*run) (int argc, char **argv);
} tools[] = {
  { "attrd_updater", compat_attrd_updater },
  { "cibadmin", compat_cibadmin },
  { "crm_attribute", compat_crm_attribute },
  { "crm_master", compat_crm_master },
  { "crm_mon", compat_crm_mon },
  { "crm_node", compat_crm_node },
  { "crm_resource", compat_crm_resource },
};

int
main (int argc, char **argv)
{
  g_autofree char *name = g_path_get_basename (argv[0]);

  g_set_prgname (name);
  for (gsize i = 0; i < G_N_ELEMENTS (tools); i++)
    if (g_str_equal (tools[i].name, name))
      return tools[i].run (argc, argv);
  fprintf (stderr, _("%s: this program must be called by the name of a Pacemaker tool\n"), name);
  return COMPAT_USAGE;
}
