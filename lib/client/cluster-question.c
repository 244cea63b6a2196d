/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "cluster-question.h"

/* A question to the person at this machine, asked in the way ssh asks its own: by a program, or on the terminal. */

#define ANSWER_MAX 1024
#define CTRL_C 3
#define CTRL_D 4

static GError *
make_dismissed (void)
{
  return g_error_new_literal (G_IO_ERROR, G_IO_ERROR_CANCELLED, _("The prompt was not answered"));
}

static char *
ask_program (const char  *program,
             const char  *text,
             GError     **error)
{
  g_autoptr(GSubprocess) process = g_subprocess_new (G_SUBPROCESS_FLAGS_STDOUT_PIPE, error, program, text, NULL);
  g_autofree char *answer = NULL;

  if (process == NULL || !g_subprocess_communicate_utf8 (process, NULL, NULL, &answer, NULL, error))
    return NULL;
  if (!g_subprocess_get_successful (process))
    {
      g_propagate_error (error, make_dismissed ());
      return NULL;
    }
  answer[strcspn (answer, "\r\n")] = '\0';
  return g_steal_pointer (&answer);
}

/* While a question is open in a thread of its own, the program may end. */
static struct termios asked_before;
static int asked_terminal = -1;

static void
restore_terminal (void)
{
  if (asked_terminal >= 0)
    tcsetattr (asked_terminal, TCSANOW, &asked_before);
}

static void
note_terminal (int                   terminal,
               const struct termios *before)
{
  static gsize is_registered;

  if (g_once_init_enter (&is_registered))
    {
      atexit (restore_terminal);
      g_once_init_leave (&is_registered, 1);
    }
  asked_before = *before;
  asked_terminal = terminal;
}

/* Ctrl-C is an answer too: the terminal must not be left without its echo. */
static char *
ask_terminal (int          terminal,
              const char  *text,
              gboolean     is_visible,
              GError     **error)
{
  struct termios before, quiet;
  char answer[ANSWER_MAX + 1] = "";
  ssize_t length;
  char last, *copy;

  if (tcgetattr (terminal, &before) != 0)
    {
      g_propagate_error (error, make_dismissed ());
      return NULL;
    }
  quiet = before;
  quiet.c_lflag &= ~(tcflag_t) (ISIG | (is_visible ? 0 : ECHO));
  quiet.c_cc[VEOL] = CTRL_C;
  note_terminal (terminal, &before);
  tcsetattr (terminal, TCSAFLUSH, &quiet);
  dprintf (terminal, "%s", text);
  length = read (terminal, answer, ANSWER_MAX);
  tcsetattr (terminal, TCSAFLUSH, &before);
  asked_terminal = -1;
  dprintf (terminal, "\n");

  last = length > 0 ? answer[length - 1] : CTRL_D;
  if (last != '\n')
    {
      explicit_bzero (answer, sizeof answer);
      g_propagate_error (error, make_dismissed ());
      return NULL;
    }
  answer[length - 1] = '\0';
  copy = g_strdup (answer);
  explicit_bzero (answer, sizeof answer);
  return copy;
}

/*
 * cluster_question_ask:
 * @askpass: (nullable): the program to ask with; %NULL: as ssh(1) does, by `SSH_ASKPASS` or on the terminal
 * @text: the question
 * @is_visible: whether what is typed may be seen
 * @error: %G_IO_ERROR_CANCELLED: nobody answered
 *
 * Asks, and blocks until there is an answer: not for the thread of a main loop.
 *
 * Returns: (transfer full) (nullable): the answer
 */
char *
cluster_question_ask (const char  *askpass,
                      const char  *text,
                      gboolean     is_visible,
                      GError     **error)
{
  const char *require = g_getenv ("SSH_ASKPASS_REQUIRE"), *program = g_getenv ("SSH_ASKPASS");
  gboolean is_preferred = g_strcmp0 (require, "force") == 0 || g_strcmp0 (require, "prefer") == 0;
  char *answer;
  int terminal;

  if (askpass != NULL || (is_preferred && program != NULL))
    return ask_program (askpass != NULL ? askpass : program, text, error);
  terminal = open ("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC);
  if (terminal >= 0)
    {
      answer = ask_terminal (terminal, text, is_visible, error);
      close (terminal);
      return answer;
    }
  if (program != NULL && g_strcmp0 (require, "never") != 0)
    return ask_program (program, text, error);
  g_propagate_error (error, make_dismissed ());
  return NULL;
}
