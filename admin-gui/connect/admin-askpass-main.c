/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cluster-askpass QUESTION: asks it in a window, as SSH_ASKPASS of ssh(1) is to do, and writes the answer. Ends with 1 when there is none. */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>
#include <locale.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

typedef struct
{
  GMainLoop *loop;
  GtkWidget *entry;   /* (nullable): a question to be answered with yes or no has none */
  int code;
} Question;

static void
response_cb (Question   *self,
             const char *response)
{
  if (g_str_equal (response, "answer"))
    {
      g_print ("%s\n", self->entry != NULL ? gtk_editable_get_text (GTK_EDITABLE (self->entry)) : "yes");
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

static GtkWidget *
build (Question   *self,
       const char *question)
{
  GtkWidget *dialog = adw_message_dialog_new (NULL, wants_yes (question) ? _("Trust This Host?") : _("Password Required"), question);
  AdwMessageDialog *message = ADW_MESSAGE_DIALOG (dialog);

  adw_message_dialog_add_responses (message, "cancel", _("_Cancel"), "answer", wants_yes (question) ? _("_Yes") : _("_Continue"), NULL);
  adw_message_dialog_set_response_appearance (message, "answer", ADW_RESPONSE_SUGGESTED);
  /* GTK 4.8 can crash when it destroys a password entry that has the focus. */
  gtk_window_set_hide_on_close (GTK_WINDOW (dialog), TRUE);
  adw_message_dialog_set_close_response (message, "cancel");
  if (!wants_yes (question))
    {
      self->entry = gtk_password_entry_new ();
      gtk_password_entry_set_show_peek_icon (GTK_PASSWORD_ENTRY (self->entry), TRUE);
      g_object_set (self->entry, "activates-default", TRUE, NULL);
      gtk_accessible_update_property (GTK_ACCESSIBLE (self->entry), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Response"), -1);
      adw_message_dialog_set_extra_child (message, self->entry);
      adw_message_dialog_set_default_response (message, "answer");
      gtk_window_set_focus (GTK_WINDOW (dialog), self->entry);
    }
  g_signal_connect_swapped (dialog, "response", G_CALLBACK (response_cb), self);
  return dialog;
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
  if (!gtk_init_check ())
    {
      g_printerr ("cluster-askpass: %s\n", _("cannot open a display for the prompt"));
      return 1;
    }
  adw_init ();
  gtk_window_present (GTK_WINDOW (build (&question, argv[1])));
  g_main_loop_run (loop);
  if (question.code != 0)
    cancel_login ();
  return question.code;
}
