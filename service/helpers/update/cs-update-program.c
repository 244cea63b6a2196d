/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <glob.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>

#include "cluster-duration.h"
#include "cs-update-files.h"

/* cluster-update: runs the command that cluster-setup has stored, and records its output and result. systemd ends the
 * processes that are left when this program exits. */

#define FILE_PATH(name) CLUSTER_STATE_DIR CS_UPDATE_DIR_SUFFIX "/" name
#define OUTPUT_MAX (128 * 1024)
#define PIPE_SIZE (64 * 1024)
#define POLL_MS 200

typedef struct
{
  int fd; /* -1 after the end of the output */
  GString *text;
  gboolean is_saved;
  gint64 saved_us;
} Output;

static void
read_output (Output *output, int timeout_ms)
{
  struct pollfd ready = { .fd = output->fd, .events = POLLIN };
  char buffer[PIPE_SIZE];
  gssize size;

  if (poll (&ready, 1, timeout_ms) <= 0)
    return;
  size = read (output->fd, buffer, sizeof buffer);
  if (size <= 0)
    {
      close (g_steal_fd (&output->fd));
      return;
    }
  g_string_append_len (output->text, buffer, size);
  output->is_saved = FALSE;
  if (output->text->len > OUTPUT_MAX)
    {
      g_string_erase (output->text, 0, (gssize) output->text->len - OUTPUT_MAX);
      g_string_overwrite (output->text, 0, "[earlier output was dropped]\n");
    }
}

/* A full disk must not interrupt the command. */
static void
save_output (Output *output)
{
  g_autoptr(GError) error = NULL;

  if (output->is_saved)
    return;
  if (!g_file_set_contents (FILE_PATH (CS_UPDATE_OUTPUT), output->text->str, (gssize) output->text->len, &error))
    g_printerr ("cluster-update: %s\n", error->message);
  output->is_saved = TRUE;
  output->saved_us = g_get_monotonic_time ();
}

/* Returns FALSE after a timeout. It waits for the process, because a daemon may keep the pipe open for ever. */
static gboolean
follow (GPid pid, int fd, guint64 timeout_ms, int *status)
{
  g_autoptr(GString) text = g_string_new (NULL);
  Output output = { .fd = fd, .text = text };
  gint64 start_us = g_get_monotonic_time ();
  gboolean has_ended;

  do
    {
      if (g_get_monotonic_time () - output.saved_us >= G_USEC_PER_SEC)
        save_output (&output);
      has_ended = waitpid (pid, status, WNOHANG) == pid;
      read_output (&output, has_ended ? 0 : POLL_MS);
    }
  while (!has_ended && (guint64) (g_get_monotonic_time () - start_us) / 1000 < timeout_ms);
  save_output (&output);
  return has_ended;
}

static void
join_outputs_cb (gpointer user_data)
{
  dup2 (STDOUT_FILENO, STDERR_FILENO);
}

/* Returns why the command failed, or an empty string. */
static char *
run_command (guint64 timeout_ms)
{
  const char *words[] = { "/bin/sh", FILE_PATH (CS_UPDATE_COMMAND), NULL };
  g_autofree char *limit = cluster_duration_format_spaced (timeout_ms);
  g_autoptr(GError) error = NULL;
  int fd, status = 0;
  GPid pid;

  if (!g_spawn_async_with_pipes ("/", (char **) words, NULL, G_SPAWN_DO_NOT_REAP_CHILD, join_outputs_cb, NULL, &pid,
                                 NULL, &fd, NULL, &error))
    return g_strdup (error->message);
  if (!follow (pid, fd, timeout_ms, &status))
    return g_strdup_printf (_("The command did not finish within %s and was terminated"), limit);
  if (WIFSIGNALED (status))
    return g_strdup_printf (_("The command was killed by signal %d"), WTERMSIG (status));
  if (WEXITSTATUS (status) != 0)
    return g_strdup_printf (_("The command failed with exit code %d"), WEXITSTATUS (status));
  return g_strdup ("");
}

/* Versions cannot tell: a kernel can be replaced under the same name, and the boot loader may prefer an older one. */
static gboolean
has_new_kernel (void)
{
  struct timespec uptime;
  struct stat file;
  gboolean is_new = FALSE;
  glob_t kernels;

  if (glob ("/boot/vmlinu[xz]*", 0, NULL, &kernels) != 0)
    return FALSE;
  clock_gettime (CLOCK_BOOTTIME, &uptime);
  for (gsize i = 0; i < kernels.gl_pathc && !is_new; i++)
    is_new = stat (kernels.gl_pathv[i], &file) == 0 && file.st_ctime > time (NULL) - uptime.tv_sec;
  globfree (&kernels);
  return is_new;
}

static const char *
find_reboot_reason (void)
{
  if (has_new_kernel ())
    return _("A kernel was installed since the last boot");
  return g_file_test ("/run/reboot-required", G_FILE_TEST_EXISTS) ? _("/run/reboot-required exists") : "";
}

static gboolean
run_once (GKeyFile *status, GError **error)
{
  g_autofree char *failure = NULL;

  g_key_file_set_boolean (status, CS_UPDATE_GROUP, "Started", TRUE);
  if (!g_key_file_save_to_file (status, FILE_PATH (CS_UPDATE_STATUS), error))
    return FALSE;
  failure = run_command (g_key_file_get_uint64 (status, CS_UPDATE_GROUP, "TimeoutMs", NULL));
  g_key_file_set_string (status, CS_UPDATE_GROUP, "Failure", failure);
  g_key_file_set_string (status, CS_UPDATE_GROUP, "RebootReason", find_reboot_reason ());
  return g_key_file_save_to_file (status, FILE_PATH (CS_UPDATE_STATUS), error);
}

/* No locale is set, because clients translate the messages. */
int
main (int argc, char **argv)
{
  g_autoptr(GKeyFile) status = g_key_file_new ();
  g_autoptr(GError) error = NULL;

  if (argc > 1 || !g_key_file_load_from_file (status, FILE_PATH (CS_UPDATE_STATUS), G_KEY_FILE_NONE, NULL)
      || g_key_file_has_key (status, CS_UPDATE_GROUP, "Started", NULL))
    {
      g_printerr ("cluster-update: no command is waiting. To update the nodes, run: cluster update\n");
      return 2;
    }
  if (run_once (status, &error))
    return EXIT_SUCCESS;
  g_printerr ("cluster-update: %s\n", error->message);
  return EXIT_FAILURE;
}
