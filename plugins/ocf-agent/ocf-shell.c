/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "cluster-process-children.h"
#include "cluster-process-launch.h"
#include "cluster-process-private.h"
#include "ocf-shell.h"

/* What an agent orphans meanwhile is reaped this often: some wait until a process is gone that they ended. */
#define REAP_INTERVAL_MS 50
/* Most checks end before this; to be able to cancel them costs more than it brings. */
#define QUICK_MS 20
/* A shell that was started answers sooner. */
#define START_MS 1000
/* More than a pipe holds would have to be written in pieces. */
#define SCRIPT_MAX (32 * 1024)

/* Reads one script after the other. `basename` is what every agent runs first; as a function it costs no program. */
#define DRIVER \
  "basename () { case $#/$1 in 1/ | 1/-* | 1/*/) command basename \"$@\";; 1/*) printf '%s\\n' \"${1##*/}\";; *) command basename \"$@\";; esac; }\n" \
  ". /dev/stdin"

/**
 * OcfShell:
 *
 * A shell that is kept for the checks of one agent. The kernel's work for a new program and the shell's own start are more than half of what a check costs.
 */
struct _OcfShell
{
  ClusterProcessChild child;
  int pidfd;
  int scripts; /* written to, -1 when it cannot be used any more */
  int answers; /* read from */
};

static gboolean
launch (OcfShell   *self,
        const char *path,
        int         scripts,
        int         answers,
        int         nowhere)
{
  const char *argv[] = { "sh", "-c", (DRIVER), path, NULL };
  const char *environment[] = { "PATH=/usr/sbin:/usr/bin:/sbin:/bin", NULL };
  const ClusterProcessPlan plan = {
    .path = "/bin/sh",
    .argv = (char *const *) argv,
    .environment = (char *const *) environment,
    .directory = "/",
    .streams = { scripts, answers, nowhere },
    .cgroup_fd = -1,
    .cgroup_tasks_fd = -1,
  };
  ClusterProcessStage stage;
  pid_t pid;

  cluster_process_children_begin ();
  pid = cluster_process_launch (&plan, &self->pidfd, &stage);
  if (pid > 0)
    self->child.pid = pid;
  cluster_process_children_end (pid > 0 ? &self->child : NULL);
  return pid > 0;
}

static void
close_fd (int *fd)
{
  if (*fd >= 0)
    close (*fd);
  *fd = -1;
}

/* Ends the shell and all that it runs. */
static void
kill_all (OcfShell *self)
{
  struct pollfd end = { .fd = self->pidfd, .events = POLLIN };

  if (!cluster_process_children_collect (&self->child))
    kill (-self->child.pid, SIGKILL);
  /* What was killed is gone at once; where it is not, somebody else reaps it. */
  if (self->pidfd >= 0)
    poll (&end, 1, 1000);
  cluster_process_children_collect (&self->child);
  close_fd (&self->scripts);
}

static OcfShellAnswer
read_answer (OcfShell *self)
{
  char text[16];
  gssize size = read (self->answers, text, sizeof text);

  if (size == 2 && memcmp (text, "0\n", 2) == 0)
    return OCF_SHELL_SUCCESS;
  if (size <= 0)
    kill_all (self);
  return OCF_SHELL_UNSURE;
}

/* Returns: whether there is an answer; otherwise the time is over or it was cancelled */
static gboolean
wait_for_answer (OcfShell     *self,
                 gint64        deadline,
                 GCancellable *cancellable)
{
  GPollFD cancel = { .fd = -1 };
  struct pollfd fds[] = { { .fd = self->answers, .events = POLLIN }, { .fd = -1, .events = POLLIN } };
  gboolean has_cancel_fd;
  gint64 left;

  if (poll (fds, 1, QUICK_MS) > 0)
    return TRUE;
  has_cancel_fd = cancellable != NULL && g_cancellable_make_pollfd (cancellable, &cancel);
  fds[1].fd = has_cancel_fd ? cancel.fd : -1;
  while (fds[0].revents == 0 && !g_cancellable_is_cancelled (cancellable) && (left = deadline - g_get_monotonic_time ()) > 0)
    {
      poll (fds, G_N_ELEMENTS (fds), (int) MIN ((left + 999) / 1000, REAP_INTERVAL_MS));
      cluster_process_reap_orphans ();
    }
  if (has_cancel_fd)
    g_cancellable_release_fd (cancellable);
  return fds[0].revents != 0;
}

/**
 * ocf_shell_run:
 * @self: a shell that is usable
 * @script: what ocf_shell_build_script() made
 * @timeout_ms: how long it may take
 * @cancellable: (nullable): ends it early
 *
 * Runs @script and waits for its end.
 *
 * Returns: what became of it
 */
OcfShellAnswer
ocf_shell_run (OcfShell     *self,
               const char   *script,
               guint         timeout_ms,
               GCancellable *cancellable)
{
  gint64 deadline = g_get_monotonic_time () + (gint64) timeout_ms * 1000;
  gsize size = strlen (script);
  gssize written;

  do
    written = write (self->scripts, script, size);
  while (written < 0 && errno == EINTR);
  if (written == (gssize) size && wait_for_answer (self, deadline, cancellable))
    return read_answer (self);
  kill_all (self);
  if (written != (gssize) size)
    return OCF_SHELL_UNSURE;
  return g_cancellable_is_cancelled (cancellable) ? OCF_SHELL_CANCELLED : OCF_SHELL_LATE;
}

/**
 * ocf_shell_is_usable:
 * @self: a shell
 *
 * Returns: whether it can run another script
 */
gboolean
ocf_shell_is_usable (OcfShell *self)
{
  return self->scripts >= 0;
}

/**
 * ocf_shell_free:
 * @self: (transfer full): a shell that runs nothing
 *
 * Lets it end: there is nothing more to read for it.
 */
void
ocf_shell_free (OcfShell *self)
{
  close_fd (&self->scripts);
  close_fd (&self->answers);
  close_fd (&self->pidfd);
  cluster_process_children_drop (&self->child);
  g_free (self);
}

/**
 * ocf_shell_new:
 * @path: an agent that is a script for /bin/sh
 *
 * Some shells (bash among them) read to the end before they run anything: they would never answer, and what is checked would seem dead.
 *
 * Returns: (transfer full) (nullable): a shell in which `$0` is @path; %NULL when none can be started now, or this system's cannot be kept
 */
OcfShell *
ocf_shell_new (const char *path)
{
  OcfShell *self = g_new0 (OcfShell, 1);
  int scripts[2] = { -1, -1 };
  int answers[2] = { -1, -1 };
  int nowhere = open ("/dev/null", O_WRONLY | O_CLOEXEC);
  gboolean is_started = nowhere >= 0 && pipe2 (scripts, O_CLOEXEC) == 0 && pipe2 (answers, O_CLOEXEC) == 0
                        && launch (self, path, scripts[0], answers[1], nowhere);

  close_fd (&nowhere);
  close_fd (&scripts[0]);
  close_fd (&answers[1]);
  if (is_started)
    {
      self->scripts = scripts[1];
      self->answers = answers[0];
      if (ocf_shell_run (self, "echo 0\n", START_MS, NULL) == OCF_SHELL_SUCCESS)
        return self;
      ocf_shell_free (self);
      return NULL;
    }
  close_fd (&scripts[1]);
  close_fd (&answers[0]);
  g_free (self);
  return NULL;
}

/* A shell knows no others, and gives no others to what it starts. */
static gboolean
is_variable (const char *entry)
{
  gsize length = strcspn (entry, "=");

  return length > 0 && entry[length] == '=' && !g_ascii_isdigit (*entry)
         && strspn (entry, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_") == length;
}

static void
add_quoted (GString    *script,
            const char *text)
{
  g_autofree char *quoted = g_shell_quote (text);

  g_string_append (script, quoted);
}

/**
 * ocf_shell_build_script:
 * @environment: the whole environment, NAME=VALUE
 * @path: the agent
 * @action: its action
 *
 * Returns: (transfer full) (nullable): what runs the agent in a shell of its own that is made for it, and answers with its exit code; %NULL when it is too
 *   long for that
 */
char *
ocf_shell_build_script (char       **environment,
                        const char  *path,
                        const char  *action)
{
  g_autoptr(GString) script = g_string_new ("(\nexport");

  for (guint i = 0; environment[i] != NULL; i++)
    if (is_variable (environment[i]))
      {
        const char *value = strchr (environment[i], '=') + 1;

        g_string_append_c (script, ' ');
        g_string_append_len (script, environment[i], value - environment[i]);
        add_quoted (script, value);
      }
  g_string_append (script, "\nset -- ");
  add_quoted (script, action);
  g_string_append (script, "\n. ");
  add_quoted (script, path);
  g_string_append (script, "\n) </dev/null >/dev/null\necho $?\n");
  return script->len <= SCRIPT_MAX ? g_string_free (g_steal_pointer (&script), FALSE) : NULL;
}
