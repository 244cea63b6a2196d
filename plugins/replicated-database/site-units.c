/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-shell.h"
#include "replica-file.h"
#include "replica-stray.h"
#include "site-units.h"

/* systemd keeps a link for each enabled unit, and for each active one. Reviews are too frequent to run systemctl. */
#define ENABLED "/etc/systemd/system/*.wants/"
#define ACTIVE "/run/systemd/units/invocation:"
#define GUARD_FILE "cluster-server.conf"

/* Returns the names, separated by spaces, or NULL. */
static char *
list_units (const char *places, const char *pattern)
{
  g_autofree char *paths = g_strconcat (places, pattern, ".service", NULL);
  g_autoptr (GString) names = g_string_new (NULL);
  glob_t found = { 0 };

  glob (paths, GLOB_BRACE, NULL, &found);
  for (gsize i = 0; i < found.gl_pathc; i++)
    {
      const char *path = found.gl_pathv[i];
      gboolean is_active = g_str_has_prefix (path, ACTIVE);
      const char *name = is_active ? path + strlen (ACTIVE) : strrchr (path, '/') + 1;
      g_autofree char *own = g_build_filename ("/etc/systemd/system", name, NULL),
                      *target = g_file_read_link (own, NULL);
      /* The link outlasts the removal of the package, and masking. */
      gboolean can_start = g_file_test (path, G_FILE_TEST_EXISTS) && g_strcmp0 (target, "/dev/null") != 0;

      if ((is_active || can_start) && strstr (names->str, name) == NULL)
        g_string_append_printf (names, names->len > 0 ? " %s" : "%s", name);
    }
  globfree (&found);
  return names->len > 0 ? g_strdup (names->str) : NULL;
}

char *
site_units_describe_rivals (const char *pattern)
{
  g_autofree char *units = list_units ("{" ENABLED "," ACTIVE "}", pattern);

  if (units == NULL)
    return NULL;
  return g_strdup_printf (
    _ (
      "%s is running or starts at boot, and could promote a second primary. To turn it off, run: systemctl disable --now %s"),
    units, units);
}

gboolean
site_units_check_rivals (ReplicaServer *server, const char *pattern, const char *claim, GError **error)
{
  g_autofree char *units =
    replica_file_exists (server->directory, REPLICA_MARKER_FILE) ? NULL : list_units (ACTIVE, pattern);

  if (units != NULL && claim != NULL && replica_file_exists (server->directory, claim))
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
      _ (
        "%s is running, so the server in %s is not taken over. If it manages another database, delete %s there. Otherwise run on every node, the primary last: systemctl disable --now %s"),
      units, server->directory, claim, units);
  else if (units != NULL && replica_stray_exists (server, NULL))
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
      _ (
        "%s is running, so the server in %s is not taken over. If it manages another database, stop this server yourself. Otherwise run on every node: systemctl disable --now %s"),
      units, server->directory, units);
  else
    return TRUE;
  return FALSE;
}

gboolean
site_units_is_enabled (ReplicaServer *server, const char *unit)
{
  return replica_server_call (server, NULL, CLUSTER_ARGV ("systemctl", "is-enabled", "--quiet", "--", unit), NULL);
}

gboolean
site_units_disable (ReplicaServer *server, GError **error)
{
  return server->unit == NULL || !site_units_is_enabled (server, server->unit)
         || replica_server_call (server, NULL, CLUSTER_ARGV ("systemctl", "disable", "--", server->unit), error);
}

gboolean
site_units_enable (ReplicaServer *server, GError **error)
{
  return replica_server_call (server, NULL, CLUSTER_ARGV ("systemctl", "enable", "--", server->unit), error);
}

static char *
complete_name (const char *unit)
{
  return g_strconcat (unit, g_str_has_suffix (unit, ".service") ? "" : ".service", NULL);
}

static char *
dup_drop_in_directory (ReplicaServer *server)
{
  g_autofree char *unit = complete_name (server->unit);

  return g_strdup_printf ("/run/systemd/system/%s.d", unit);
}

void
site_units_append_word (GString *text, const char *word)
{
  g_string_append (text, " \"");
  for (const char *c = word; *c != '\0'; c++)
    if (g_ascii_isalnum (*c) || strchr (" -_./=:", *c) != NULL)
      g_string_append_c (text, *c);
    else if (*c == '%')
      g_string_append (text, "%%");
    else
      g_string_append_printf (text, "\\x%02x", (guchar) *c);
  g_string_append_c (text, '"');
}

/* The shell and grep have @argument too, but not as a word of its own. */
void
site_units_guard (ReplicaServer *server, const char *argument)
{
  const char *name = cluster_resource_get_name (server->resource);
  g_autofree char *directory = dup_drop_in_directory (server), *path = g_build_filename (directory, GUARD_FILE, NULL);
  g_autofree char *word = cluster_shell_quote (name);
  g_autofree char *pattern = g_strconcat ("-e", argument, NULL), *old = NULL;
  g_autofree char *message =
    g_strdup_printf (_ ("Cluster Server runs this server. To restart it, run: cluster resource restart %s"), word);
  g_autoptr (GString) text = g_string_new (
    "[Service]\nExecStartPre=:/bin/sh -c 'if grep -qszxF \"$0\" /proc/[0-9]*/cmdline; then echo \"$1\"; exit 1; fi'");

  site_units_append_word (text, pattern);
  site_units_append_word (text, message);
  g_string_append_c (text, '\n');
  if (g_file_get_contents (path, &old, NULL, NULL) && g_str_equal (old, text->str))
    return;
  g_mkdir_with_parents (directory, 0755);
  g_file_set_contents_full (path, text->str, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, NULL);
}

/* systemd cannot adopt a process, so the service runs a shell in its place. That passes signals on, and exits with the
 * server. Its working directory tells the server from a later process with the same PID. */
static char *
format_stand_in (ReplicaServer *server)
{
  return g_strdup_printf (
    "[Service]\nType=exec\nPIDFile=\nWatchdogSec=0\nExecCondition=\nExecStartPre=\nExecStartPost=\nExecStart=\n"
    "ExecStart=+:/bin/sh -c 'cd /proc/$1 || exit; pause=1; "
    "runs () { read -r _ _ state _ <stat && [ $state != Z ]; } 2>/dev/null; "
    "trap \"pause=0.1; runs && kill -%d $1\" TERM INT; trap \"runs && kill -HUP $1\" HUP; "
    "while runs; do sleep $pause; done 2>/dev/null; exit 0' handed-back-server %d\n",
    server->driver->stop_signal, cluster_process_get_pid (server->process));
}

/* The drop-in applies to this one start. */
gboolean
site_units_attach_server (ReplicaServer *server, GError **error)
{
  const char *const *reload = CLUSTER_ARGV ("systemctl", "daemon-reload");
  g_autofree char *unit = complete_name (server->unit), *text = format_stand_in (server);
  g_autofree char *directory = dup_drop_in_directory (server), *guard = g_build_filename (directory, GUARD_FILE, NULL);
  g_autofree char *path = g_build_filename (directory, "zz-cluster-hand-back.conf", NULL);
  gboolean is_started;

  g_mkdir_with_parents (directory, 0755);
  is_started =
    g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error)
    && replica_server_call (server, NULL, reload, error)
    && replica_server_call (server, NULL,
                            CLUSTER_ARGV ("systemctl", "start", "--job-mode=ignore-dependencies", "--", unit), error);
  unlink (path);
  unlink (guard);
  rmdir (directory);
  return replica_server_call (server, NULL, reload, is_started ? error : NULL) && is_started;
}
