/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-demo-address.h"
#include "cluster-error.h"

#define SAID_MAX 4096

/* Up to the end of a line, or of everything. */
static char *
read_text (int      fd,
           gboolean is_line)
{
  g_autoptr(GString) text = g_string_new (NULL);
  char c;

  while (text->len < SAID_MAX && read (fd, &c, 1) == 1 && !(is_line && c == '\n'))
    g_string_append_c (text, c);
  close (fd);
  return g_strchomp (g_strdup (text->str));
}

/**
 * cluster_demo_find_address:
 * @error: there is no demo in this installation, or it does not start
 *
 * The demo cluster that all programs of this user share; it is started when it does not run, which takes some seconds, and ends by itself ten minutes
 * after the last program left its bus. The environment variable CLUSTER_DEMO_PROGRAM names another cluster-demo than the installed one. Waits: in a
 * program with windows, call it in a thread.
 *
 * Returns: (transfer full) (nullable): the address of its bus, for cluster_client_new_async()
 */
char *
cluster_demo_find_address (GError **error)
{
  const char *named = g_getenv ("CLUSTER_DEMO_PROGRAM");
  const char *const words[] = { named != NULL ? named : CLUSTER_LIBEXEC_DIR "/cluster-demo", "--shared", NULL };
  g_autofree char *address = NULL, *said = NULL;
  int output, errors;

  if (!g_spawn_async_with_pipes (NULL, (char **) words, NULL, G_SPAWN_DEFAULT, NULL, NULL, NULL, NULL, &output, &errors, error))
    {
      g_prefix_error (error, _("Cannot start the demo cluster: "));
      return NULL;
    }
  address = read_text (output, TRUE);
  if (*address != '\0')
    {
      close (errors);
      return g_steal_pointer (&address);
    }
  said = read_text (errors, FALSE);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("The demo cluster failed to start: %s"), said);
  return NULL;
}
