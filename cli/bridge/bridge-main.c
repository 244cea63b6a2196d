/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "bridge-agent.h"
#include "bridge-link.h"

/*
 * cluster-bridge: ssh runs it on a node, for a program on another machine that wants to speak with the cluster service. It has no rights but those of who
 * logged in.
 */

/* Says what speaks from now on; the number grows when what comes behind it changes. */
#define GREETING "cluster-bridge 1\n"

/* Where polkit looks too; only tests have another bus. */
static char *
find_bus (GError **error)
{
  const char *address = g_getenv ("CLUSTER_BUS_ADDRESS");

  if (address != NULL && *address != '\0')
    g_setenv ("DBUS_SYSTEM_BUS_ADDRESS", address, TRUE);
  return g_dbus_address_get_for_bus_sync (G_BUS_TYPE_SYSTEM, NULL, error);
}

int
main (int    argc,
      char **argv)
{
  g_autoptr(GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  g_autoptr(GError) error = NULL;
  g_autofree char *address = NULL;
  BridgeLink *link;

  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  signal (SIGPIPE, SIG_IGN);
  if (isatty (STDIN_FILENO))
    {
      fprintf (stderr, _("cluster-bridge relays remote connections and is started by ssh.\n"
                         "To connect from another machine, run: cluster -H %s status\n"), g_get_host_name ());
      return 2;
    }
  address = find_bus (&error);
  link = address != NULL ? bridge_link_open (address, &error) : NULL;
  if (link == NULL)
    {
      fprintf (stderr, "cluster-bridge: %s\n", error->message);
      return 1;
    }
  /* Without polkit, or where it is too old, what needs a question is refused. */
  if (!bridge_agent_register (link, &error))
    fprintf (stderr, "cluster-bridge: %s\n", error->message);
  if (write (STDOUT_FILENO, GREETING, sizeof GREETING - 1) < 0)
    return 1;
  bridge_link_start (link);
  g_main_loop_run (loop);
  return 0;
}
