/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <poll.h>
#include <sys/wait.h>

#include "cluster-duration.h"
#include "cluster-excerpt.h"
#include "cluster-package-lock.h"
#include "cluster-run.h"
#include "cs-password.h"
#include "cs-reboot-reason.h"
#include "cs-secret.h"
#include "cs-update-files.h"

/* cluster-update: runs the command that cluster-setup has stored, and records its output and result. systemd ends the
 * processes that are left when this program exits. */

#define SEARCH_LIMIT_MS 60000
#define FILE_PATH(name) CLUSTER_STATE_DIR CS_UPDATE_DIR_SUFFIX "/" name
#define OUTPUT_MAX (128 * 1024)
#define LINE_MAX_BYTES 4096
#define PIPE_SIZE (64 * 1024)
#define POLL_MS 200
#define KEPT_BACK_MAX 500 /* bytes */
#define APT_ERROR_MAX 200 /* characters */
#define DPKG_STATUS "/var/lib/dpkg/status"
#define DPKG_JOURNAL "/var/lib/dpkg/updates"

typedef struct
{
  int fd; /* -1 after the end of the output */
  GString *text;
  GPtrArray *secrets; /* the passwords in the command */
  gboolean is_saved;
  gint64 saved_us;
} Output;

/* A part of a secret is not recognized, so secrets are hidden before the cut. The rest of a line is dropped too, unless
 * it is very long. */
static void
drop_start (GString *text, GPtrArray *secrets)
{
  const char *newline = strrchr (text->str, '\n');
  /* The last line may still end inside a secret. */
  gsize count = newline != NULL && strlen (newline) < LINE_MAX_BYTES ? (gsize) (newline - text->str) : text->len;
  g_autofree char *complete = g_strndup (text->str, count), *scrubbed = cs_secret_scrub (complete, secrets);

  if (g_string_prepend (g_string_erase (text, 0, (gssize) count), scrubbed)->len <= OUTPUT_MAX)
    return;
  count = text->len - OUTPUT_MAX + strlen (CLUSTER_EXCERPT_DROPPED);
  newline = memchr (text->str + count, '\n', LINE_MAX_BYTES);
  g_string_erase (text, 0, newline != NULL ? newline + 1 - text->str : (gssize) count);
  g_string_prepend (text, CLUSTER_EXCERPT_DROPPED);
}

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
  for (gssize i = 0; i < size; i++)
    g_string_append_c (output->text, buffer[i] != '\0' ? buffer[i] : '?');
  output->is_saved = FALSE;
  if (output->text->len > OUTPUT_MAX)
    drop_start (output->text, output->secrets);
}

/* A full disk must not interrupt the command. */
static void
save_output (Output *output)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *scrubbed = NULL;

  if (output->is_saved)
    return;
  scrubbed = cs_secret_scrub (output->text->str, output->secrets);
  if (!g_file_set_contents (FILE_PATH (CS_UPDATE_OUTPUT), scrubbed, -1, &error))
    g_printerr ("cluster-update: %s\n", error->message);
  output->is_saved = TRUE;
  output->saved_us = g_get_monotonic_time ();
}

static GPtrArray *
list_secrets (void)
{
  GPtrArray *secrets = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *command = NULL;

  if (g_file_get_contents (FILE_PATH (CS_UPDATE_COMMAND), &command, NULL, NULL))
    cs_password_find (command, secrets);
  return secrets;
}

/* Returns FALSE after a timeout. It waits for the process, because a daemon may keep the pipe open for ever. */
static gboolean
follow (GPid pid, int fd, guint64 timeout_ms, int *status)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GPtrArray) secrets = list_secrets ();
  Output output = { .fd = fd, .text = text, .secrets = secrets };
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

/* Returns why the command failed, or an empty string. Sets @exit_code if the command exits. */
static char *
run_command (guint64 timeout_ms, int *exit_code)
{
  const char *words[] = { "/bin/sh", FILE_PATH (CS_UPDATE_COMMAND), NULL };
  g_autofree char *limit = cluster_duration_format_spaced (timeout_ms);
  g_autoptr (GError) error = NULL;
  int fd, status = 0;
  GPid pid;

  if (!g_spawn_async_with_pipes ("/", (char **) words, NULL, G_SPAWN_DO_NOT_REAP_CHILD, join_outputs_cb, NULL, &pid,
                                 NULL, &fd, NULL, &error))
    return g_strdup (error->message);
  if (!follow (pid, fd, timeout_ms, &status))
    return g_strdup_printf (_ ("The command did not finish within %s and was terminated"), limit);
  if (WIFSIGNALED (status))
    return g_strdup_printf (_ ("The command was killed by signal %d"), WTERMSIG (status));
  *exit_code = WEXITSTATUS (status);
  if (*exit_code != 0)
    return g_strdup_printf (_ ("The command failed with exit code %d"), *exit_code);
  return g_strdup ("");
}

/* dpkg records each step in its journal, and moves the journal into the status file when it ends. */
static char *
digest_packages (void)
{
  g_autoptr (GDir) journal = g_dir_open (DPKG_JOURNAL, 0, NULL);
  g_autofree char *text = NULL, *digest = NULL;
  guint n_entries = 0;

  if (!g_file_get_contents (DPKG_STATUS, &text, NULL, NULL))
    text = g_strdup ("");
  while (journal != NULL && g_dir_read_name (journal) != NULL)
    n_entries++;
  digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);
  return g_strdup_printf ("%s %u", digest, n_entries);
}

static gboolean
has_same_packages (const char *digest)
{
  g_autofree char *now = digest_packages ();

  return g_str_equal (digest, now) && !cluster_package_lock_is_held (CLUSTER_DPKG_LOCK);
}

/* Whether software and configuration are older than the status file, which was written just before the command began.
 * Files that get the same coarse timestamp count as newer. */
static gboolean
has_same_files (void)
{
  static const char script[] = "since=$(($(stat --format=%Z \"$0\") - 1)) || exit\n"
                               "for tree in /etc /usr /opt /boot /srv /var/www; do\n"
                               "  [ ! -d $tree ] || set -- \"$@\" $tree/\n"
                               "done\n"
                               "new=$(find \"$@\" -xdev -newerct @$since -print -quit) && [ -z \"$new\" ]";
  const char *stamp = FILE_PATH (CS_UPDATE_STATUS), *words[] = { "/bin/sh", "-c", script, stamp, NULL };

  return cluster_run (&(ClusterRun){ .argv = words }, SEARCH_LIMIT_MS, NULL, NULL);
}

/* Returns why the administrator's command failed, or an empty string. An error of apt (100), or a program that the
 * shell cannot run (126, 127), says nothing about the node. Any other failure may be the command's verdict on it. */
static char *
run_custom (GKeyFile *status, guint64 timeout_ms)
{
  g_autofree char *before = digest_packages ();
  int code = 0;
  char *failure = run_command (timeout_ms, &code);

  g_key_file_set_boolean (status, CS_UPDATE_GROUP, "Unchanged",
                          (code == 100 || code == 126 || code == 127) && has_same_packages (before)
                            && has_same_files ());
  return failure;
}

static char *
read_kept_back (void)
{
  g_autofree char *text = NULL;
  g_auto (GStrv) words = NULL;
  GString *names = g_string_new (NULL);

  if (g_file_get_contents (FILE_PATH (CS_UPDATE_KEPT_BACK), &text, NULL, NULL) && g_str_is_ascii (text))
    words = g_strsplit_set (text, " \n", -1);
  for (guint i = 0; words != NULL && words[i] != NULL && !g_str_has_suffix (names->str, "…"); i++)
    if (*words[i] != '\0')
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", names->len < KEPT_BACK_MAX ? words[i] : "…");
  return g_string_free (names, FALSE);
}

/* Returns the first error that apt or dpkg has printed, or NULL. Later errors are usually its consequences. */
static char *
find_apt_error (void)
{
  g_autofree char *text = NULL, *valid = NULL, *line = NULL;
  g_autoptr (GRegex) pattern =
    g_regex_new ("^(?:E: |dpkg: (?=error))\\K[ -~]*[^\\s:.[:cntrl:]]", G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  if (!g_file_get_contents (FILE_PATH (CS_UPDATE_OUTPUT), &text, NULL, NULL))
    return NULL;
  valid = g_utf8_make_valid (text, -1);
  line = g_regex_match (pattern, valid, 0, &match) ? g_match_info_fetch (match, 0) : NULL;
  return line != NULL ? cluster_excerpt_characters (line, APT_ERROR_MAX) : NULL;
}

/* Returns why apt failed, or an empty string. After a timeout dpkg may still be running, with nothing recorded yet. */
static char *
run_apt (GKeyFile *status, const char *stage, guint64 timeout_ms)
{
  g_autofree char *before = digest_packages (), *kept_back = NULL, *failure = NULL, *cause = NULL;
  gboolean is_unchanged;
  int code = 0;

  unlink (FILE_PATH (CS_UPDATE_CURRENT));
  unlink (FILE_PATH (CS_UPDATE_KEPT_BACK));
  failure = run_command (timeout_ms, &code);
  kept_back = read_kept_back ();
  if (g_str_equal (stage, "download"))
    is_unchanged = g_file_test (FILE_PATH (CS_UPDATE_CURRENT), G_FILE_TEST_EXISTS);
  else
    is_unchanged = has_same_packages (before);
  g_key_file_set_boolean (status, CS_UPDATE_GROUP, "Unchanged", is_unchanged);
  g_key_file_set_string (status, CS_UPDATE_GROUP, "KeptBack", kept_back);
  cause = code != 0 ? find_apt_error () : NULL;
  return cause != NULL ? g_strdup_printf (_ ("apt failed with exit code %d: %s"), code, cause)
                       : g_steal_pointer (&failure);
}

static gboolean
run_once (GKeyFile *status, GError **error)
{
  g_autofree char *stage = g_key_file_get_string (status, CS_UPDATE_GROUP, "Stage", NULL);
  guint64 timeout_ms = g_key_file_get_uint64 (status, CS_UPDATE_GROUP, "TimeoutMs", NULL);
  g_autofree char *failure = NULL, *reboot_reason = NULL;

  g_key_file_set_boolean (status, CS_UPDATE_GROUP, "Started", TRUE);
  if (!g_key_file_save_to_file (status, FILE_PATH (CS_UPDATE_STATUS), error))
    return FALSE;
  failure = stage != NULL ? run_apt (status, stage, timeout_ms) : run_custom (status, timeout_ms);
  reboot_reason = cs_reboot_reason_find ();
  g_key_file_set_string (status, CS_UPDATE_GROUP, "Failure", failure);
  g_key_file_set_string (status, CS_UPDATE_GROUP, "RebootReason", reboot_reason);
  return g_key_file_save_to_file (status, FILE_PATH (CS_UPDATE_STATUS), error);
}

/* No locale is set, because clients translate the messages. */
int
main (int argc, char **argv)
{
  g_autoptr (GKeyFile) status = g_key_file_new ();
  g_autoptr (GError) error = NULL;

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
