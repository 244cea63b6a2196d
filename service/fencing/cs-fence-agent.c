/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-secret.h"
#include "cs-fence-agent.h"
#include "cs-fence-device.h"
#include "cs-secret.h"

/*
 * A fence agent is run as it is: no arguments, nothing in its environment, what it is to do at its standard input, in a process group of its
 * own that is killed when its time is over.
 */

#define OUTPUT_MAX (1024 * 1024)
#define SECRET_PREFIX "secret:"

/* Only root can change it, or anything on the way to it. */
static gboolean
check_owner (const char  *path,
             GError     **error)
{
  g_autofree char *up = g_path_get_dirname (path);
  struct stat info;

  if (lstat (path, &info) < 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("cannot access %s: %s"), path, g_strerror (errno));
  else if (info.st_uid != 0 && info.st_uid != geteuid ())
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED, _("%s is owned by user %u; make root its owner"), path, info.st_uid);
  else if ((info.st_mode & 0022) != 0 && !(S_ISDIR (info.st_mode) && (info.st_mode & S_ISVTX) != 0))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED, _("%s is writable by other users; run: chmod go-w %s"), path, path);
  else
    return g_str_equal (path, "/") || check_owner (up, error);
  return FALSE;
}

static gboolean
check_program (const char  *path,
               GError     **error)
{
  char *real = realpath (path, NULL);
  g_autofree char *resolved = g_strdup (real);

  free (real);
  if (resolved != NULL && access (path, X_OK) == 0)
    return check_owner (resolved, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Fence agent %s is not installed on this node (%s). Install the package that provides it, such as fence-agents"), path,
               g_strerror (errno));
  return FALSE;
}

/**
 * cs_fence_agent_new:
 * @folder: where agents are
 * @name: `fence_…`
 * @deadline_us: monotonic time when it is killed
 * @error: there is no such agent, or others than root can change it
 *
 * Returns: (transfer full) (nullable): the agent
 */
CsFenceAgent *
cs_fence_agent_new (const char  *folder,
                    const char  *name,
                    gint64       deadline_us,
                    GError     **error)
{
  g_autoptr(CsFenceAgent) self = g_new0 (CsFenceAgent, 1);

  self->path = g_build_filename (folder, name, NULL);
  self->lines = g_string_new (NULL);
  self->secrets = g_ptr_array_new_with_free_func (g_free);
  self->deadline_us = deadline_us;
  self->caller_fd = -1;
  if (cs_fence_device_is_agent_name (name))
    return check_program (self->path, error) ? g_steal_pointer (&self) : NULL;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” is not a valid fence agent name. Fence agents are programs such as /usr/sbin/fence_ipmilan"), name);
  return NULL;
}

/**
 * cs_fence_agent_free:
 * @self: (transfer full): an agent
 *
 * Frees @self.
 */
void
cs_fence_agent_free (CsFenceAgent *self)
{
  g_free (self->path);
  g_string_free (self->lines, TRUE);
  g_ptr_array_unref (self->secrets);
  g_free (self);
}

static gboolean
is_key (const char *key)
{
  if (*key == '\0' || g_str_equal (key, "action") || g_str_equal (key, "option"))
    return FALSE;
  for (; *key != '\0'; key++)
    if (!g_ascii_isalnum (*key) && strchr ("_-.", *key) == NULL)
      return FALSE;
  return TRUE;
}

/**
 * cs_fence_agent_add:
 * @self: an agent
 * @key: name of a parameter
 * @value: its value; `secret:NAME` stands for the first line of a file
 * @secrets_folder: where such files are
 * @error: the agent could take it for something else, or the secret cannot be read
 *
 * Returns: whether the agent gets it
 */
gboolean
cs_fence_agent_add (CsFenceAgent  *self,
                    const char    *key,
                    const char    *value,
                    const char    *secrets_folder,
                    GError       **error)
{
  g_autofree char *secret = NULL;

  if (!is_key (key) || strpbrk (value, "\r\n") != NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Parameter “%s” cannot be passed to a fence agent. The name may contain only letters, digits, “_” and “-”, and "
                                                                           "the value must be a single line"), key);
      return FALSE;
    }
  if (g_str_has_prefix (value, SECRET_PREFIX))
    {
      secret = cluster_secret_read (secrets_folder, value + strlen (SECRET_PREFIX), error);
      if (secret == NULL)
        return FALSE;
      value = secret;
    }
  if ((secret != NULL || cs_fence_device_is_secret (key)) && *value != '\0')
    g_ptr_array_add (self->secrets, g_strdup (value));
  g_string_append_printf (self->lines, "%s=%s\n", key, value);
  return TRUE;
}

static void
become_group (gpointer user_data)
{
  setpgid (0, 0);
  signal (SIGPIPE, SIG_DFL);
}

static GPid
start (CsFenceAgent  *self,
       int           *input,
       int           *output,
       GError       **error)
{
  char *const arguments[] = { self->path, NULL };
  char *const environment[] = { NULL };
  int to[2], from[2];
  GPid pid = 0;

  if (!g_unix_open_pipe (to, FD_CLOEXEC, error))
    return 0;
  if (!g_unix_open_pipe (from, FD_CLOEXEC, error))
    {
      close (to[0]);
      close (to[1]);
      return 0;
    }
  g_spawn_async_with_fds ("/", (char **) arguments, (char **) environment, G_SPAWN_DO_NOT_REAP_CHILD, become_group, NULL, &pid, to[0], from[1], from[1], error);
  close (to[0]);
  close (from[1]);
  *input = to[1];
  *output = from[0];
  return pid;
}

/* Waits for @fd. A withdrawal moves the deadline to now. A service that has died withdraws nothing. */
static gboolean
await_input (CsFenceAgent *self, int fd, gint64 timeout_ms)
{
  struct pollfd waits[] = { { .fd = fd, .events = POLLIN }, { .fd = self->caller_fd, .events = POLLRDHUP } };

  if (poll (waits, G_N_ELEMENTS (waits), (int) MIN (timeout_ms, G_MAXINT)) <= 0)
    return FALSE;
  if (waits[1].revents == POLLRDHUP)
    self->deadline_us = g_get_monotonic_time ();
  else if (waits[1].revents != 0)
    self->caller_fd = -1;
  return waits[0].revents != 0;
}

/* TRUE: it closed its output in time. */
static gboolean
listen_to (CsFenceAgent *self,
           int           fd,
           GString      *text)
{
  char buffer[4096];
  gssize n;

  for (;;)
    {
      gint64 left_ms = (self->deadline_us - g_get_monotonic_time ()) / 1000;

      if (left_ms <= 0)
        return FALSE;
      if (!await_input (self, fd, left_ms))
        continue;
      n = read (fd, buffer, sizeof buffer);
      if (n <= 0)
        return TRUE;
      if (text->len < OUTPUT_MAX)
        g_string_append_len (text, buffer, n);
    }
}

static gboolean
wait_for (CsFenceAgent *self,
          GPid          pid,
          int          *status)
{
  int pidfd = pidfd_open (pid, 0);
  gboolean has_ended;

  while (!(has_ended = waitpid (pid, status, WNOHANG) != 0))
    {
      gint64 left_ms = (self->deadline_us - g_get_monotonic_time ()) / 1000;

      if (left_ms <= 0)
        break;
      await_input (self, pidfd, pidfd >= 0 ? left_ms : MIN (left_ms, 10));
    }
  if (pidfd >= 0)
    close (pidfd);
  return has_ended;
}

/* Metadata is XML, in which the usage of `--password=` would be taken for a password. */
static char *
without_secrets (CsFenceAgent *self,
                 gboolean      is_metadata,
                 GString      *text)
{
  g_autofree char *valid = g_utf8_make_valid (text->str, text->len);

  return is_metadata ? g_steal_pointer (&valid) : cs_secret_scrub (valid, self->secrets);
}

/**
 * cs_fence_agent_run:
 * @self: an agent
 * @action: what it is to do
 * @output: (out) (transfer full): what it said, without secrets
 * @error: it could not be run, was killed, or its time was over
 *
 * Waits for it.
 *
 * Returns: its exit status, or -1
 */
int
cs_fence_agent_run (CsFenceAgent  *self,
                    const char    *action,
                    char         **output,
                    GError       **error)
{
  g_autofree char *lines = g_strdup_printf ("%saction=%s\n", self->lines->str, action);
  g_autoptr(GString) text = g_string_new (NULL);
  int input, from, status = 0;
  GPid pid = start (self, &input, &from, error);
  gboolean is_in_time;

  *output = NULL;
  if (pid == 0)
    return -1;
  if (write (input, lines, strlen (lines)) < 0)
    g_string_append (text, _("the agent did not read its parameters"));
  close (input);
  is_in_time = listen_to (self, from, text) && wait_for (self, pid, &status);
  kill (-pid, SIGKILL); /* whatever it left behind, too */
  close (from);
  if (!is_in_time)
    waitpid (pid, &status, 0);
  *output = without_secrets (self, g_str_equal (action, "metadata") && status == 0, text);
  if (!is_in_time)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("%s timed out: it did not finish “%s” and was killed"), self->path, action);
  else if (!WIFEXITED (status))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s was killed by signal %d during “%s”"), self->path, WTERMSIG (status), action);
  else
    return WEXITSTATUS (status);
  return -1;
}
