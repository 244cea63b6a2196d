/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <fcntl.h>
#include <gio/gunixinputstream.h>
#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-heard-stream.h"
#include "cluster-ssh-caller.h"
#include "cluster-ssh.h"

/* ssh itself goes to the node, with everything a person has set up for it, and runs the node's end of the connection. */

#define SSH_FAILED 255
/* Three times this, and a silent node is given up. So is one that takes as long to let somebody in: a second factor needs its time. */
#define ALIVE_INTERVAL "ServerAliveInterval=10"
/* How long it may take from the start until the node's end answers: when people are asked meanwhile, and when not. */
#define ASKED_US (5 * G_TIME_SPAN_MINUTE)
#define ALONE_US (1 * G_TIME_SPAN_MINUTE)
/* What ssh says is kept up to so many bytes. */
#define SAID_MAX 16384

/* What the node's end says first; cluster-bridge says its own name itself, also when a key allows nothing else. */
#define OURS "cluster-bridge 1"
#define PLAIN "systemd-stdio-bridge"
#define NONE "no-cluster-bridge"
#define ENROLLING "cluster-witness-enrolling"
/* What cluster-askpass writes before it ends ssh. */
#define CANCELLED "cluster-askpass: cancelled"

/* In quotes for a shell of any kind, as the login shell over there may be one of its own. */
static const char far_command[] =
  "exec /bin/sh -c '"
  "command -v cluster-bridge >/dev/null && exec cluster-bridge; "
  "command -v systemd-stdio-bridge >/dev/null && echo " PLAIN " && exec systemd-stdio-bridge; "
  "echo " NONE "'";

/* What ssh says when it gives up, and what a person can do. */
static const struct
{
  const char *says;
  const char *step;
  ClusterError code;
  const char *text; /* the host, what ssh said */
} failures[] = {
  { "Could not resolve", "reach", CLUSTER_ERROR_NOT_READY,
    N_("Cannot resolve the host name “%s” (%s). Check the spelling, or use an IP address") },
  { "Host key verification failed", "host-key", CLUSTER_ERROR_NOT_AUTHORIZED,
    N_("The host key of “%s” could not be verified (%s). Log in once with ssh and check the key. If the machine was "
       "reinstalled, update ~/.ssh/known_hosts") },
  { "HOST IDENTIFICATION HAS CHANGED", "host-key", CLUSTER_ERROR_NOT_AUTHORIZED,
    N_("The host key of “%s” has changed (%s). If the machine was reinstalled, update ~/.ssh/known_hosts") },
  { "Permission denied", "login", CLUSTER_ERROR_NOT_AUTHORIZED,
    N_("Login to “%s” failed (%s). Check the user name, and that ssh accepts your key or password") },
  { "Too many authentication failures", "login", CLUSTER_ERROR_NOT_AUTHORIZED,
    N_("Login to “%s” failed (%s). Select the correct key in ~/.ssh/config") },
  { "", "reach", CLUSTER_ERROR_NOT_READY,
    N_("“%s” is unreachable: %s. Check that it is powered on and accepts ssh connections") },
};

/* Ctrl-C is for the program that runs ssh: it may have something left to say to the node. */
static void
ignore_interrupts (gpointer user_data)
{
  signal (SIGINT, SIG_IGN);
}

/* A file in memory, so that nobody has to read along; it cannot grow. */
static int
open_said (void)
{
  int fd = memfd_create ("ssh", MFD_CLOEXEC | MFD_ALLOW_SEALING);

  if (fd >= 0 && ftruncate (fd, SAID_MAX) == 0)
    fcntl (fd, F_ADD_SEALS, F_SEAL_GROW | F_SEAL_SHRINK);
  return fd;
}

static GSubprocess *
start (const ClusterSsh  *self,
       const char        *command,
       int                said,
       GError           **error)
{
  g_autofree char *timeout = g_strdup_printf ("ConnectTimeout=%u", self->timeout_s);
  const char *words[] = {
    "ssh", "-axT", "-o", "ControlMaster=no", "-o", timeout, "-o", ALIVE_INTERVAL, "-o", "ServerAliveCountMax=3", "-o", "ClearAllForwardings=yes",
    "-o", "LogLevel=INFO", "-o", "RemoteCommand=none", "-o", self->may_ask ? "BatchMode=no" : "BatchMode=yes", "--", self->host, command, NULL,
  };
  g_autoptr(GSubprocessLauncher) launcher = g_subprocess_launcher_new (G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE);
  g_auto(GStrv) wrapped = self->is_for_caller ? cluster_ssh_caller_wrap (words) : NULL;

  g_subprocess_launcher_set_child_setup (launcher, ignore_interrupts, NULL, NULL);
  if (self->askpass != NULL)
    {
      g_subprocess_launcher_setenv (launcher, "SSH_ASKPASS", self->askpass, TRUE);
      g_subprocess_launcher_setenv (launcher, "SSH_ASKPASS_REQUIRE", "force", TRUE);
    }
  if (said >= 0)
    g_subprocess_launcher_take_stderr_fd (launcher, fcntl (said, F_DUPFD_CLOEXEC, 3));
  return g_subprocess_launcher_spawnv (launcher, wrapped != NULL ? (const char *const *) wrapped : words, error);
}

/* Waits until there is something to read: who types a password may take long, a machine may not. */
static gboolean
await_byte (const ClusterSsh  *self,
            GSubprocess       *process,
            gint64             deadline,
            GCancellable      *cancellable,
            GError           **error)
{
  GPollFD fds[] = { { g_unix_input_stream_get_fd (G_UNIX_INPUT_STREAM (g_subprocess_get_stdout_pipe (process))), G_IO_IN, 0 }, { -1, 0, 0 } };
  gboolean can_cancel = g_cancellable_make_pollfd (cancellable, &fds[1]);
  gint64 left = MAX (deadline - g_get_monotonic_time (), 0);
  int n_ready = g_poll (fds, can_cancel ? 2 : 1, (int) (left / 1000));

  if (can_cancel)
    g_cancellable_release_fd (cancellable);
  if (n_ready == 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("The ssh session to “%s” timed out. Check that "
                                                                  "machine, or connect to another node"), self->host);
  return n_ready != 0 && !g_cancellable_set_error_if_cancelled (cancellable, error);
}

/* Whatever a profile there may write first is passed over. Byte by byte: what comes behind the greeting is for the bus. */
static const char *
await_greeting (const ClusterSsh  *self,
                GSubprocess       *process,
                GCancellable      *cancellable,
                GError           **error)
{
  static const char *const greetings[] = { OURS, PLAIN, NONE, ENROLLING };
  gint64 deadline = g_get_monotonic_time () + (self->may_ask ? ASKED_US : ALONE_US);
  g_autoptr(GString) line = g_string_new (NULL);
  char c;

  while (await_byte (self, process, deadline, cancellable, error) && g_input_stream_read (g_subprocess_get_stdout_pipe (process), &c, 1, cancellable, error) == 1)
    {
      if (c != '\n')
        {
          if (line->len < SAID_MAX)
            g_string_append_c (line, c);
          continue;
        }
      for (guint i = 0; i < G_N_ELEMENTS (greetings); i++)
        if (g_str_has_suffix (line->str, greetings[i])) /* a profile may leave its line open */
          return greetings[i];
      g_string_truncate (line, 0);
    }
  return NULL;
}

/* The last line that says something. */
static char *
find_last_line (const char *text)
{
  g_auto(GStrv) lines = g_strsplit_set (text, "\r\n", -1);

  for (guint i = g_strv_length (lines); i-- > 0;)
    if (*g_strstrip (lines[i]) != '\0')
      return g_utf8_make_valid (lines[i], -1);
  return g_strdup (_("ssh gave no error message"));
}

static void
explain_failure (const ClusterSsh  *self,
                 GSubprocess       *process,
                 int                said,
                 const char       **step,
                 GError           **error)
{
  char text[SAID_MAX + 1] = "";
  g_autofree char *last = NULL;
  guint i = 0;

  if (said >= 0 && pread (said, text, SAID_MAX, 0) < 0)
    *text = '\0';
  last = find_last_line (text);
  if (strstr (text, CANCELLED) != NULL)
    {
      *step = "cancelled";
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED, _("Login to “%s” was cancelled"), self->host);
      return;
    }
  if (!g_subprocess_get_if_exited (process) || g_subprocess_get_exit_status (process) != SSH_FAILED)
    {
      *step = "bridge";
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                   _("Logged in to “%s”, but cannot connect to its message bus (%s). To check it, run there: systemctl "
                     "status dbus"), self->host, last);
      return;
    }
  while (strstr (text, failures[i].says) == NULL)
    i++;
  *step = failures[i].step;
  g_set_error (error, CLUSTER_ERROR, failures[i].code, _(failures[i].text), self->host, last);
}

static void
end_process (gpointer process)
{
  g_subprocess_force_exit (process);
  g_object_unref (process);
}

/*
 * cluster_ssh_open:
 * @end: (out): what answers
 * @step: (out): when it fails: how far it came: `reach`, `host-key`, `login`, `cancelled`, `bridge`
 * @error: %CLUSTER_ERROR_NOT_READY, %CLUSTER_ERROR_NOT_AUTHORIZED, %G_IO_ERROR_CANCELLED
 *
 * Logs in, and blocks until the node's end answers: people may be asked meanwhile. ssh ends with the stream.
 *
 * Returns: (transfer full) (nullable): the way to the node's message bus
 */
GIOStream *
cluster_ssh_open (const ClusterSsh  *self,
                  ClusterSshEnd     *end,
                  const char       **step,
                  GCancellable      *cancellable,
                  GError           **error)
{
  int said = open_said ();
  GSubprocess *process = start (self, far_command, said, error);
  const char *greeting = process != NULL ? await_greeting (self, process, cancellable, error) : NULL;
  GIOStream *stream = NULL;

  *step = "reach";
  if (greeting != NULL && !g_str_equal (greeting, NONE))
    {
      g_autoptr(GInputStream) input = cluster_heard_stream_new (g_subprocess_get_stdout_pipe (process));

      *end = g_str_equal (greeting, OURS) ? CLUSTER_SSH_END_OURS : CLUSTER_SSH_END_PLAIN;
      stream = g_simple_io_stream_new (input, g_subprocess_get_stdin_pipe (process));
      g_object_set_data_full (G_OBJECT (stream), "ssh", g_steal_pointer (&process), end_process);
    }
  else if (greeting != NULL)
    {
      *step = "bridge";
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                   _("Logged in to “%s”, but neither cluster-bridge nor systemd-stdio-bridge is installed. Install "
                     "Cluster Server on that machine"), self->host);
    }
  else if (process != NULL && (error == NULL || *error == NULL))
    {
      if (g_subprocess_wait (process, cancellable, error))
        explain_failure (self, process, said, step, error);
    }
  if (process != NULL)
    end_process (process);
  if (said >= 0)
    close (said);
  return stream;
}

/* Returns a new token of the witness server on the host. Blocks. */
char *
cluster_ssh_enroll (const ClusterSsh  *self,
                    GCancellable      *cancellable,
                    GError           **error)
{
  int said = open_said ();
  g_autofree char *command = g_strdup_printf ("echo " ENROLLING " && exec %scluster-witness-server enroll 2>&1",
                                              g_str_has_prefix (self->host, "root@") ? "" : "sudo -n ");
  GSubprocess *process = start (self, command, said, error);
  g_autofree char *output = NULL, *last = NULL;
  g_autoptr(GError) cause = NULL;
  gboolean is_logged_in = process != NULL && await_greeting (self, process, cancellable, &cause) != NULL;
  char *token = NULL;
  const char *step;

  if (cause != NULL)
    g_propagate_error (error, g_steal_pointer (&cause));
  else if (process != NULL && g_subprocess_communicate_utf8 (process, "", cancellable, &output, NULL, error))
    {
      last = find_last_line (output);
      if (!is_logged_in && g_subprocess_get_if_exited (process) && g_subprocess_get_exit_status (process) != SSH_FAILED)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED, _("“%s” may not run commands"), self->host);
      else if (!is_logged_in)
        explain_failure (self, process, said, &step, error);
      else if (g_subprocess_get_successful (process))
        token = g_steal_pointer (&last);
      else if (g_str_has_prefix (last, "cluster-witness-server: "))
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s: %s", self->host, last);
      else if (strstr (last, "sudo") != NULL && !g_str_has_prefix (last, "sudo: cluster-witness-server"))
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("“%s” needs sudo without a password (%s)"), self->host, last);
      else
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                     _("Cannot enroll on “%s” (%s). Check that the package cluster-witness-server is installed there"), self->host, last);
    }
  if (process != NULL)
    end_process (process);
  if (said >= 0)
    close (said);
  return token;
}
