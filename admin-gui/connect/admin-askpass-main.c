/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cluster-askpass QUESTION: asks it in a window, as SSH_ASKPASS of ssh(1) is to do, and writes the answer. Ends with 1 when there is none. */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <locale.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "admin-prompt.h"

/* The Administrator may be blocked, for example by an extension that waits for this very answer. */
#define ACCEPT_TIMEOUT_US (15 * G_USEC_PER_SEC)

typedef struct
{
  GMainLoop *loop;
  int code;
} Question;

static void
response_cb (Question   *self,
             const char *response,
             GtkWidget  *dialog)
{
  const char *answer = admin_prompt_get_answer (dialog, response);

  if (answer != NULL)
    {
      g_print ("%s\n", answer);
      self->code = 0;
    }
  g_main_loop_quit (self->loop);
}

/* ssh says what kind it is, since OpenSSH 8.4; whether a host is the right one it asks with “(yes/no” in it. */
static gboolean
wants_yes (const char *question)
{
  return g_strcmp0 (g_getenv ("SSH_ASKPASS_PROMPT"), "confirm") == 0 || strstr (question, "(yes/no") != NULL;
}

/* Returns: whether the Administrator that started this program has shown @text above its window */
static gboolean
ask_administrator (Question   *self,
                   const char *text)
{
  const char *name = g_getenv (ADMIN_PROMPT_VARIABLE);
  g_autoptr(GSocket) socket = name != NULL ? admin_prompt_new_socket () : NULL;
  g_autoptr(GSocketAddress) address = socket != NULL ? admin_prompt_new_address (name) : NULL;
  g_autofree char *message = g_strdup_printf ("%c%s", wants_yes (text) ? ADMIN_PROMPT_YES : ADMIN_PROMPT_SECRET, text);
  char reply[ADMIN_PROMPT_MAX] = "";

  if (socket == NULL || !g_socket_connect (socket, address, NULL, NULL) || !admin_prompt_is_own_peer (socket)
      || g_socket_send (socket, message, strlen (message), NULL, NULL) <= 0
      || !g_socket_condition_timed_wait (socket, G_IO_IN, ACCEPT_TIMEOUT_US, NULL, NULL)
      || g_socket_receive (socket, reply, 1, NULL, NULL) <= 0)
    return FALSE;
  if (g_socket_receive (socket, reply, sizeof reply - 1, NULL, NULL) > 0)
    {
      g_print ("%s", reply);
      self->code = 0;
    }
  return TRUE;
}

static gboolean
ask_alone (Question   *self,
           const char *text)
{
  GtkWidget *dialog;

  if (!gtk_init_check ())
    return FALSE;
  adw_init ();
  dialog = admin_prompt_new (text, wants_yes (text));
  g_signal_connect_swapped (dialog, "response", G_CALLBACK (response_cb), self);
  gtk_window_present (GTK_WINDOW (dialog));
  g_main_loop_run (self->loop);
  return TRUE;
}

/*
 * ssh takes a missing answer for an empty password: it sends that, the server logs a failed login, and ssh asks again. So ssh is ended before it can go on.
 * libcluster recognizes the line on standard error.
 */
static void
cancel_login (void)
{
  pid_t parent = getppid ();
  g_autofree char *path = g_strdup_printf ("/proc/%d/comm", (int) parent), *name = NULL;

  if (!g_file_get_contents (path, &name, NULL, NULL) || !g_str_equal (name, "ssh\n"))
    return;
  g_printerr ("cluster-askpass: cancelled\n");
  kill (parent, SIGTERM);
}

int
main (int    argc,
      char **argv)
{
  g_autoptr(GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  Question question = { .loop = loop, .code = 1 };

  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  if (argc != 2)
    {
      g_printerr ("usage: cluster-askpass QUESTION\n");
      return 2;
    }
  g_set_prgname ("cluster-askpass");
  if (!ask_administrator (&question, argv[1]) && !ask_alone (&question, argv[1]))
    {
      g_printerr ("cluster-askpass: %s\n", _("cannot open a display for the prompt"));
      return 1;
    }
  if (question.code != 0)
    cancel_login ();
  return question.code;
}
