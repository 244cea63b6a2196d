/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <unistd.h>

#include "admin-askpass.h"
#include "admin-prompt.h"

/* A prompt that cluster-askpass has handed over, so that its dialog has a parent. See admin-prompt.h. */
typedef struct
{
  GSocket *socket;   /* (owned) */
  GSource *source;   /* (owned): watches it */
  GtkWindow *dialog; /* (nullable) */
} Prompt;

/* Returns: (nullable): the newest modal window, else the active one, else the newest */
static GtkWindow *
find_parent (void)
{
  GListModel *windows = gtk_window_get_toplevels ();
  GtkWindow *parent = NULL;
  int best = 0;

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWindow) window = g_list_model_get_item (windows, i);
      int rank = gtk_window_get_modal (window) ? 2 : gtk_window_is_active (window) ? 1 : 0;

      if (rank >= best && gtk_widget_get_mapped (GTK_WIDGET (window)) && !admin_prompt_is_dialog (window))
        {
          parent = window;
          best = rank;
        }
    }
  return parent;
}

/* The prompt outlives a dialog that closes while its call is on the way. */
static void
attach (GtkWindow *dialog)
{
  GtkWindow *old = gtk_window_get_transient_for (dialog), *parent = find_parent ();

  if (old != NULL)
    g_signal_handlers_disconnect_by_func (old, attach, dialog);
  gtk_window_set_transient_for (dialog, parent);
  if (parent != NULL)
    g_signal_connect_object (parent, "unmap", G_CALLBACK (attach), dialog, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
}

static void
finish (Prompt *self)
{
  if (self->dialog != NULL)
    {
      GtkWindow *parent = gtk_window_get_transient_for (self->dialog);

      if (parent != NULL)
        g_signal_handlers_disconnect_by_func (parent, attach, self->dialog);
      g_signal_handlers_disconnect_by_data (self->dialog, self);
      /* GTK 4.8 can crash when it destroys a password entry that has the focus. */
      gtk_window_set_focus (self->dialog, NULL);
      gtk_window_destroy (self->dialog);
    }
  g_source_destroy (self->source);
  g_source_unref (self->source);
  g_object_unref (self->socket);
  g_free (self);
}

/* The shutdown wakes readable_cb(), which cleans up. */
static void
response_cb (Prompt *self, const char *response)
{
  const char *answer = admin_prompt_get_answer (GTK_WIDGET (self->dialog), response);
  GOutputVector line[] = { { answer, answer != NULL ? strlen (answer) : 0 }, { "\n", 1 } };

  if (answer != NULL)
    g_socket_send_message (self->socket, NULL, line, G_N_ELEMENTS (line), NULL, 0, 0, NULL, NULL);
  g_socket_shutdown (self->socket, TRUE, TRUE, NULL);
}

static gboolean
readable_cb (GSocket *socket, GIOCondition condition, gpointer user_data)
{
  Prompt *self = user_data;
  char message[ADMIN_PROMPT_MAX] = "";
  g_autofree char *question = NULL;

  if (self->dialog != NULL || g_socket_receive (socket, message, sizeof message - 1, NULL, NULL) <= 0
      || g_socket_send (socket, message, 1, NULL, NULL) <= 0)
    {
      finish (self);
      return G_SOURCE_REMOVE;
    }
  question = g_utf8_make_valid (message + 1, -1);
  self->dialog = GTK_WINDOW (admin_prompt_new (question, *message == ADMIN_PROMPT_YES));
  g_signal_connect_swapped (self->dialog, "response", G_CALLBACK (response_cb), self);
  attach (self->dialog);
  gtk_window_present (self->dialog);
  return G_SOURCE_CONTINUE;
}

static GSource *
watch (GSocket *socket, GSocketSourceFunc callback, gpointer user_data)
{
  GSource *source = g_socket_create_source (socket, G_IO_IN, NULL);

  g_socket_set_blocking (socket, FALSE);
  g_source_set_callback (source, G_SOURCE_FUNC (callback), user_data, NULL);
  g_source_attach (source, NULL);
  return source;
}

static gboolean
incoming_cb (GSocket *listener, GIOCondition condition, gpointer user_data)
{
  g_autoptr(GSocket) socket = g_socket_accept (listener, NULL, NULL);

  if (socket != NULL && admin_prompt_is_own_peer (socket))
    {
      Prompt *prompt = g_new0 (Prompt, 1);

      prompt->socket = g_object_ref (socket);
      prompt->source = watch (socket, readable_cb, prompt);
    }
  return G_SOURCE_CONTINUE;
}

/* Takes over the prompts of cluster-askpass. It changes the environment, so call it before any thread starts. */
void
admin_askpass_listen (void)
{
  g_autofree char *id = g_uuid_string_random (), *name = g_strconcat ("cluster-administrator-", id, NULL);
  g_autoptr(GSocketAddress) address = admin_prompt_new_address (name);
  g_autoptr(GSocket) listener = admin_prompt_new_socket ();

  if (listener == NULL || !g_socket_bind (listener, address, FALSE, NULL) || !g_socket_listen (listener, NULL))
    return;
  g_setenv (ADMIN_PROMPT_VARIABLE, name, TRUE);
  g_source_unref (watch (listener, incoming_cb, NULL));
}

/**
 * admin_askpass_use:
 * @remote: the way to a cluster
 *
 * Has all questions of ssh and polkit asked in a window of ours. The environment variable CLUSTER_ASKPASS_PROGRAM names another program than the installed
 * one; without any, ssh asks as it does by itself.
 */
void
admin_askpass_use (ClusterRemote *remote)
{
  const char *named = g_getenv ("CLUSTER_ASKPASS_PROGRAM");
  const char *program = named != NULL ? named : CLUSTER_LIBEXEC_DIR "/cluster-askpass";

  if (access (program, X_OK) == 0)
    cluster_remote_set_askpass (remote, program);
}
