/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <gio/gio.h>
#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>
#include <libintl.h>
#include <locale.h>
#include <pwd.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-secret.h"
#include "cs-fence-metadata.h"
#include "cs-fence-operations.h"

/* cluster-fence: runs fence agents for the service, as root; one process a connection. It stays until the service closes that. */

#define REQUEST_MAX (256 * 1024)

typedef struct
{
  CsFencePlaces places;
  char *user;
  char *socket;
  char *agents;
  char *secrets;
  gboolean show_version;
  uid_t owner;
} Program;

static gboolean
parse_options (Program  *program,
               int      *argc,
               char   ***argv,
               GError  **error)
{
  const GOptionEntry entries[] = {
    { "user", 0, 0, G_OPTION_ARG_STRING, &program->user, N_("User that the cluster service runs as (default: cluster)"), N_("USER") },
    { "version", 0, 0, G_OPTION_ARG_NONE, &program->show_version, N_("Show the version"), NULL },
#if CLUSTER_TEST_BUILD
    { "socket", 0, 0, G_OPTION_ARG_FILENAME, &program->socket, "Socket to listen on", "PATH" },
    { "agents", 0, 0, G_OPTION_ARG_FILENAME, &program->agents, "Directory that contains the fence agents", "DIR" },
    { "secrets", 0, 0, G_OPTION_ARG_FILENAME, &program->secrets, "Directory that contains the secrets", "DIR" },
#endif
    { NULL },
  };
  g_autoptr(GOptionContext) context = g_option_context_new (NULL);

  g_option_context_set_summary (context, _("Runs fence agents for the cluster service. systemd starts this program on demand."));
  g_option_context_add_main_entries (context, entries, GETTEXT_PACKAGE);
  return g_option_context_parse (context, argc, argv, error);
}

static gboolean
find_user (Program  *program,
           GError  **error)
{
  const char *name = program->user != NULL ? program->user : "cluster";
  struct passwd *entry = getpwnam (name);

  if (entry == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("user “%s” does not exist"), name);
      return FALSE;
    }
  program->owner = entry->pw_uid;
  return TRUE;
}

static gboolean
may_ask (Program  *program,
         GSocket  *socket,
         GError  **error)
{
  g_autoptr(GCredentials) credentials = g_socket_get_credentials (socket, error);
  uid_t uid = credentials != NULL ? g_credentials_get_unix_user (credentials, error) : (uid_t) -1;

  if (credentials == NULL || uid == (uid_t) -1)
    return FALSE;
  if (uid == 0 || uid == program->owner)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED, _("Only the cluster service may send requests to cluster-fence"));
  return FALSE;
}

/* NULL without @error: the service needs no more. */
static GVariant *
read_request (GSocket  *socket,
              GError  **error)
{
  char *data = g_malloc (REQUEST_MAX);
  gssize n = g_socket_receive (socket, data, REQUEST_MAX, NULL, error);
  g_autoptr(GVariant) request = NULL;

  if (n <= 0)
    {
      g_free (data);
      return NULL;
    }
  request = g_variant_ref_sink (g_variant_new_from_data (CS_FENCE_REQUEST_TYPE, data, n, FALSE, g_free, data));
  if (g_variant_is_normal_form (request))
    return g_steal_pointer (&request);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Invalid request. The cluster service and cluster-fence must be the same version"));
  return NULL;
}

/* @error: (nullable): why there is no @result. Returns: whether the service has taken it */
static gboolean
answer (GSocket  *socket,
        GVariant *result,
        GError   *error)
{
  g_autoptr(GError) problem = NULL;
  g_autoptr(GVariant) message = NULL;

  if (result != NULL)
    message = g_variant_ref_sink (g_variant_new ("(us@a{sv})", 0, "", result));
  else
    {
      g_printerr ("cluster-fence: %s\n", error->message);
      message = g_variant_ref_sink (g_variant_new ("(us@a{sv})", (error->domain == CLUSTER_ERROR ? error->code : CLUSTER_ERROR_FAILED) + 1, error->message,
                                                   g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0)));
    }
  if (g_socket_send (socket, g_variant_get_data (message), g_variant_get_size (message), NULL, &problem) >= 0)
    return TRUE;
  g_printerr ("cluster-fence: %s\n", problem->message);
  return FALSE;
}

static void
serve (Program *program,
       GSocket *socket)
{
  gboolean is_wanted = TRUE;

  while (is_wanted)
    {
      g_autoptr(GError) error = NULL;
      g_autoptr(GVariant) request = may_ask (program, socket, &error) ? read_request (socket, &error) : NULL;
      GVariant *result = request != NULL ? cs_fence_operations_run (&program->places, request, g_socket_get_fd (socket), &error) : NULL;

      is_wanted = (result != NULL || error != NULL) && answer (socket, result, error) && request != NULL;
    }
}

/* For tests: without systemd. */
static int
listen_there (Program  *program,
              GError  **error)
{
  g_autoptr(GSocketAddress) address = g_unix_socket_address_new (program->socket);
  g_autoptr(GSocket) listener = g_socket_new (G_SOCKET_FAMILY_UNIX, G_SOCKET_TYPE_SEQPACKET, G_SOCKET_PROTOCOL_DEFAULT, error);

  unlink (program->socket);
  if (listener == NULL || !g_socket_bind (listener, address, TRUE, error) || !g_socket_listen (listener, error))
    return EXIT_FAILURE;
  signal (SIGCHLD, SIG_IGN);
  for (;;)
    {
      g_autoptr(GSocket) socket = g_socket_accept (listener, NULL, error);

      if (socket == NULL)
        return EXIT_FAILURE;
      if (fork () != 0)
        continue;
      signal (SIGCHLD, SIG_DFL);
      serve (program, socket);
      _exit (EXIT_SUCCESS);
    }
}

static int
run (Program  *program,
     GError  **error)
{
  g_autoptr(GSocket) socket = NULL;

  if (!find_user (program, error))
    return EXIT_FAILURE;
  if (program->socket != NULL)
    return listen_there (program, error);
  if (sd_listen_fds (TRUE) != 1)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("This program is started on demand by systemd (cluster-fence.socket) and cannot be run directly"));
      return EXIT_FAILURE;
    }
  socket = g_socket_new_from_fd (SD_LISTEN_FDS_START, error);
  if (socket == NULL)
    return EXIT_FAILURE;
  serve (program, socket);
  return EXIT_SUCCESS;
}

int
main (int    argc,
      char **argv)
{
  Program program = { { NULL } };
  g_autoptr(GError) error = NULL;
  int status = EXIT_SUCCESS;

  /* Passwords are in its memory. */
  prctl (PR_SET_DUMPABLE, 0);
  signal (SIGPIPE, SIG_IGN);
  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  g_set_prgname ("cluster-fence");
  if (!parse_options (&program, &argc, &argv, &error))
    {
      g_printerr ("cluster-fence: %s\n", error->message);
      return 2;
    }
  /* Messages leave this process in English, and each client translates them. */
  setlocale (LC_MESSAGES, "C");
  program.places.agents = program.agents != NULL ? program.agents : "/usr/sbin";
  program.places.known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) cs_fence_metadata_free);
  program.places.secrets = program.secrets != NULL ? program.secrets : CLUSTER_SECRET_FOLDER;
  if (program.show_version)
    g_print ("cluster-fence %s\n", PACKAGE_VERSION);
  else
    status = run (&program, &error);
  if (error != NULL)
    g_printerr ("cluster-fence: %s\n", error->message);
  g_hash_table_unref (program.places.known);
  g_free (program.user);
  g_free (program.socket);
  g_free (program.agents);
  g_free (program.secrets);
  return status;
}
