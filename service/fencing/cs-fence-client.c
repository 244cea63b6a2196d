/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>
#include <sys/socket.h>

#include "cluster-error.h"
#include "cs-fence-client.h"
#include "cs-fence-operations.h"
#include "cs-fence-parameters.h"

#define ANSWER_MAX (256 * 1024)
/* Longer than any operation takes beyond the device's own delays and timeouts; the program keeps the time of the agents. */
#define TIMEOUT_S 900

struct _CsFenceClient
{
  gatomicrefcount references;
  char *path;
  GMutex lock;
  GSocket *idle; /* (nullable): a program at its other end waits for more */
};

static GSocket *
open_connection (const char  *path,
                 GError     **error)
{
  g_autoptr(GSocketAddress) address = g_unix_socket_address_new (path);
  g_autoptr(GSocket) socket = g_socket_new (G_SOCKET_FAMILY_UNIX, G_SOCKET_TYPE_SEQPACKET, G_SOCKET_PROTOCOL_DEFAULT, error);

  if (socket == NULL)
    return NULL;
  g_socket_set_timeout (socket, TIMEOUT_S);
  if (g_socket_connect (socket, address, NULL, error))
    return g_steal_pointer (&socket);
  g_prefix_error (error, _("Cannot connect to cluster-fence, which runs the fence agents (%s). Check that cluster-fence.socket is active. "), path);
  return NULL;
}

static GVariant *
read_answer (GSocket  *socket,
             GError  **error)
{
  char *data = g_malloc (ANSWER_MAX);
  gssize n = g_socket_receive (socket, data, ANSWER_MAX, NULL, error);
  g_autoptr(GVariant) answer = NULL;

  if (n < 0)
    {
      g_free (data);
      return NULL;
    }
  answer = g_variant_ref_sink (g_variant_new_from_data (CS_FENCE_ANSWER_TYPE, data, n, FALSE, g_free, data));
  if (n > 0 && g_variant_is_normal_form (answer))
    return g_steal_pointer (&answer);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cluster-fence exited without a reply. For details, run: journalctl -t cluster-fence"));
  return NULL;
}

/**
 * cs_fence_client_new:
 * @socket_path: where cluster-fence listens
 *
 * Returns: (transfer full): somebody to ask fence agents by, from any thread
 */
CsFenceClient *
cs_fence_client_new (const char *socket_path)
{
  CsFenceClient *self = g_new0 (CsFenceClient, 1);

  g_atomic_ref_count_init (&self->references);
  self->path = g_strdup (socket_path);
  g_mutex_init (&self->lock);
  return self;
}

/**
 * cs_fence_client_ref:
 * @self: a client
 *
 * Returns: (transfer full): @self
 */
CsFenceClient *
cs_fence_client_ref (CsFenceClient *self)
{
  g_atomic_ref_count_inc (&self->references);
  return self;
}

/**
 * cs_fence_client_unref:
 * @self: (transfer full): a client
 *
 * Drops a reference; with the last one the program that waits ends.
 */
void
cs_fence_client_unref (CsFenceClient *self)
{
  if (!g_atomic_ref_count_dec (&self->references))
    return;
  g_clear_object (&self->idle);
  g_mutex_clear (&self->lock);
  g_free (self->path);
  g_free (self);
}

/* Takes the place of the connection whose program waits. @socket: (transfer full) (nullable). Returns: (transfer full) (nullable): that one */
static GSocket *
exchange_idle (CsFenceClient *self,
               GSocket       *socket)
{
  GSocket *before;

  g_mutex_lock (&self->lock);
  before = self->idle;
  self->idle = socket;
  g_mutex_unlock (&self->lock);
  return before;
}

/**
 * cs_fence_client_let_go:
 * @self: a client
 *
 * Ends the program that waits: no device is left that it could be needed for.
 */
void
cs_fence_client_let_go (CsFenceClient *self)
{
  G_GNUC_UNUSED g_autoptr(GSocket) idle = exchange_idle (self, NULL);
}

static void
withdraw_cb (GCancellable *withdrawal, gpointer socket)
{
  shutdown (g_socket_get_fd (socket), SHUT_WR);
}

static GVariant *
converse (GSocket *socket, GVariant *request, GCancellable *withdrawal, GError **error)
{
  g_autoptr(GVariant) parameters = g_variant_get_child_value (request, 5);
  GVariant *answer;
  gulong handler;

  g_socket_set_timeout (socket, TIMEOUT_S + cs_fence_parameters_get_wait_s (parameters));
  if (g_socket_send (socket, g_variant_get_data (request), g_variant_get_size (request), NULL, error) < 0)
    return NULL;
  handler = withdrawal != NULL ? g_cancellable_connect (withdrawal, G_CALLBACK (withdraw_cb), socket, NULL) : 0;
  answer = read_answer (socket, error);
  g_cancellable_disconnect (withdrawal, handler);
  return answer;
}

/**
 * cs_fence_client_call:
 * @self: a client
 * @request: %CS_FENCE_REQUEST_TYPE; a floating reference is taken over
 * @withdrawal: (nullable): kills the agent, which is then reported as failed
 * @error: why not
 *
 * Has a fence agent run. Waits: for a thread of its own. The program stays for the next call: when a node is to be cut off, systemd may be slow to
 * start another one, or not able to.
 *
 * Returns: (transfer full) (nullable): what came of it, `a{sv}`
 */
GVariant *
cs_fence_client_call (CsFenceClient  *self,
                      GVariant       *request,
                      GCancellable   *withdrawal,
                      GError        **error)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (request), answer = NULL, result = NULL;
  g_autoptr(GSocket) socket = exchange_idle (self, NULL), before = NULL;
  const char *message;
  guint code;

  if (socket != NULL)
    answer = converse (socket, owned, withdrawal, NULL);
  if (answer == NULL) /* none waited, or it has ended meanwhile */
    {
      g_clear_object (&socket);
      socket = open_connection (self->path, error);
      answer = socket != NULL ? converse (socket, owned, withdrawal, error) : NULL;
    }
  if (answer == NULL)
    return NULL;
  if (!g_cancellable_is_cancelled (withdrawal))
    before = exchange_idle (self, g_steal_pointer (&socket));
  g_variant_get (answer, "(u&s@a{sv})", &code, &message, &result);
  if (code == 0)
    return g_steal_pointer (&result);
  g_set_error (error, CLUSTER_ERROR, MIN (code - 1, CLUSTER_ERROR_FAILED), "%s", message);
  return NULL;
}
