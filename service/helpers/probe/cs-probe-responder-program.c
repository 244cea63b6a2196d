/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <systemd/sd-daemon.h>

#include "cs-probe-port-wire.h"
#include "cs-probe-responder.h"

/* cluster-probe: answers load balancers for clusterd, which may not use the network. It outlives a restart of clusterd.
 */

#define IDLE_EXIT_S 30

typedef struct
{
  CsProbeResponder *responder;
  guint idle_id;
} Program;

static gboolean
idle_cb (gpointer user_data)
{
  ((Program *) user_data)->idle_id = 0;
  return G_SOURCE_REMOVE;
}

static void
postpone_exit (Program *program)
{
  g_clear_handle_id (&program->idle_id, g_source_remove);
  program->idle_id = g_timeout_add_seconds (IDLE_EXIT_S, idle_cb, program);
}

static gboolean
receive_cb (GSocket *socket, GIOCondition condition, gpointer user_data)
{
  Program *program = user_data;
  g_autofree char *data = g_malloc (CS_PROBE_PORT_MESSAGE_MAX);
  gssize size = g_socket_receive_with_blocking (socket, data, CS_PROBE_PORT_MESSAGE_MAX, FALSE, NULL, NULL);
  g_autoptr (GVariant) table = NULL, reply = NULL;

  if (size <= 0)
    return G_SOURCE_REMOVE;
  table = g_variant_ref_sink (
    g_variant_new_from_data (G_VARIANT_TYPE (CS_PROBE_PORT_TABLE_TYPE), data, size, FALSE, NULL, NULL));
  reply = g_variant_ref_sink (g_variant_new_variant (cs_probe_responder_set_table (program->responder, table)));
  g_socket_send_with_blocking (socket, g_variant_get_data (reply), g_variant_get_size (reply), FALSE, NULL, NULL);
  postpone_exit (program);
  return G_SOURCE_CONTINUE;
}

static void
watch (GSocket *socket, GSocketSourceFunc callback, Program *program)
{
  g_autoptr (GSource) source = g_socket_create_source (socket, G_IO_IN, NULL);

  g_source_set_callback (source, G_SOURCE_FUNC (callback), program, NULL);
  g_source_attach (source, NULL);
}

static gboolean
accept_cb (GSocket *listener, GIOCondition condition, gpointer user_data)
{
  g_autoptr (GSocket) socket = g_socket_accept (listener, NULL, NULL);

  if (socket != NULL)
    watch (socket, receive_cb, user_data);
  return G_SOURCE_CONTINUE;
}

int
main (int argc, char **argv)
{
  g_autoptr (CsProbeResponder) responder = cs_probe_responder_new ();
  g_autoptr (GSocket) listener = sd_listen_fds (TRUE) == 1 ? g_socket_new_from_fd (SD_LISTEN_FDS_START, NULL) : NULL;
  Program program = { responder, 0 };

  if (argc == 2 && g_str_equal (argv[1], "--version"))
    {
      g_print ("cluster-probe %s\n", PACKAGE_VERSION);
      return EXIT_SUCCESS;
    }
  if (listener == NULL)
    {
      g_printerr ("cluster-probe: this program is started on demand by cluster-probe.socket\n");
      return EXIT_FAILURE;
    }
  g_socket_set_blocking (listener, FALSE);
  watch (listener, accept_cb, &program);
  postpone_exit (&program);
  while (program.idle_id != 0)
    g_main_context_iteration (NULL, TRUE);
  return EXIT_SUCCESS;
}
