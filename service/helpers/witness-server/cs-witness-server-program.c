/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <locale.h>
#include <systemd/sd-daemon.h>

#include "cs-witness-listener.h"
#include "cs-witness-store.h"
#include "cs-witness-user.h"

/* cluster-witness-server: the witness of any number of clusters, on a machine outside them. */

/* The StateDirectory of the unit. */
#define STORE "/var/lib/cluster-witness-server"

static void
serve (const char *directory, GError **error)
{
  g_autoptr (GSocketService) service = g_socket_service_new ();
  int count = sd_listen_fds (TRUE);

  for (int i = 0; i < count; i++)
    {
      g_autoptr (GSocket) socket = g_socket_new_from_fd (SD_LISTEN_FDS_START + i, error);

      if (socket == NULL || !g_socket_listener_add_socket (G_SOCKET_LISTENER (service), socket, NULL, error))
        return;
    }
  if (count > 0)
    cs_witness_listener_run (service, directory);
  g_set_error_literal (
    error, G_IO_ERROR, G_IO_ERROR_FAILED,
    _ ("systemd starts the server on demand. Run: systemctl enable --now cluster-witness-server.socket"));
}

static void
enroll (const char *directory, GError **error)
{
  g_autofree char *token = cs_witness_store_enroll (directory, error);

  if (token != NULL)
    g_print ("%s\n", token);
}

int
main (int argc, char **argv)
{
  g_autofree char *store = NULL;
  gboolean show_version = FALSE;
  const GOptionEntry entries[] = {
    { "store", 0, 0, G_OPTION_ARG_FILENAME, &store, N_ ("Use this directory, as the current user"), N_ ("DIRECTORY") },
    { "version", 0, 0, G_OPTION_ARG_NONE, &show_version, N_ ("Show the version"), NULL },
    { NULL },
  };
  g_autoptr (GOptionContext) context = g_option_context_new ("enroll|serve");
  g_autoptr (GError) error = NULL;

  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  g_option_context_set_summary (
    context, _ ("Casts the tie-breaking vote for clusters. “enroll” prints a token for one cluster."));
  g_option_context_add_main_entries (context, entries, GETTEXT_PACKAGE);
  if (g_option_context_parse (context, &argc, &argv, &error) && show_version)
    {
      g_print ("cluster-witness-server %s\n", PACKAGE_VERSION);
      return 0;
    }
  if (error != NULL || argc != 2 || (!g_str_equal (argv[1], "enroll") && !g_str_equal (argv[1], "serve")))
    {
      g_printerr ("cluster-witness-server: %s\n", error != NULL ? error->message : _ ("Specify “enroll” or “serve”"));
      return 2;
    }
  if (store != NULL || cs_witness_user_become ("cluster-witness", STORE, &error))
    (g_str_equal (argv[1], "enroll") ? enroll : serve) (store != NULL ? store : STORE, &error);
  if (error != NULL)
    g_printerr ("cluster-witness-server: %s\n", error->message);
  return error != NULL;
}
