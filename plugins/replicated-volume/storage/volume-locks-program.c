/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "volume-locks.h"

/* cluster-volume-locks: dpkg's hooks lift and restore the locks, and the package removes them before it goes. */

int
main (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;
  guint64 pid = 0;
  gboolean has_pid = argc == 3 && g_ascii_string_to_unsigned (argv[2], 10, 1, G_MAXINT, &pid, NULL);

  if (argc == 2 && g_str_equal (argv[1], "remove"))
    volume_locks_keep (NULL, &error);
  else if (has_pid && g_str_equal (argv[1], "lift"))
    volume_locks_admit_installer ((int) pid, &error);
  else if (has_pid && g_str_equal (argv[1], "restore"))
    volume_locks_dismiss_installer ((int) pid, &error);
  else
    {
      g_printerr ("Usage: cluster-volume-locks lift PID | restore PID | remove\n");
      return 2;
    }
  if (error != NULL)
    g_printerr ("cluster-volume-locks: %s\n", error->message);
  return error == NULL ? EXIT_SUCCESS : EXIT_FAILURE;
}
