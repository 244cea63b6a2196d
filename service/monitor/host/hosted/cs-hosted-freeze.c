/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <time.h>
#include <unistd.h>

#include "cluster-process-private.h"
#include "cs-freeze-record.h"
#include "cs-hosted-private.h"

/* A server is frozen while its deadline has passed, whether or not clusterd still runs. Signals also work without the
 * unified cgroup hierarchy, and a stopped process can still be killed. See docs/decisions/0037-freezing.md. */

/* clusterd can bring a deadline forward, and systemd can start a process at any time. */
#define LOOK_US (200 * G_TIME_SPAN_MILLISECOND)

/* Returns the microseconds until the deadline. A record that cannot be read extends nothing. */
static gint64
read_rest (CsHosted *self)
{
  g_autoptr (GVariant) deadlines = cs_freeze_record_load (self->context->run_dir);
  gint64 until_us = G_MAXINT64;
  struct timespec now;

  if (deadlines != NULL)
    {
      g_variant_lookup (deadlines, self->instance.resource->id, "(tx)", NULL, &until_us);
      self->freeze.until_us = MAX (until_us, 1);
    }
  clock_gettime (CLOCK_BOOTTIME, &now);
  return (self->freeze.until_us != 0 ? self->freeze.until_us : G_MAXINT64) - now.tv_sec * G_TIME_SPAN_SECOND
         - now.tv_nsec / 1000;
}

/* The file lists the stopped processes outside the monitor's own tree. They outlive a monitor that crashes, and a
 * container cannot be found again once its volume is unmounted. */
static char *
build_list_path (CsHosted *self)
{
  g_autofree char *id = g_uri_escape_string (self->instance.resource->id, NULL, FALSE);

  return g_strdup_printf ("%s/frozen-%s", self->context->run_directory, id);
}

static GHashTable *
load_stopped (const char *path)
{
  GHashTable *stopped = g_hash_table_new (NULL, NULL);
  g_autofree char *text = NULL;
  g_auto (GStrv) words = g_strsplit (g_file_get_contents (path, &text, NULL, NULL) ? text : "", " ", -1);
  guint64 pid;

  for (guint i = 0; words[i] != NULL; i++)
    if (g_ascii_string_to_unsigned (words[i], 10, 1, G_MAXINT, &pid, NULL))
      g_hash_table_add (stopped, GINT_TO_POINTER ((int) pid));
  return stopped;
}

static void
save_stopped (const char *path, GHashTable *stopped)
{
  g_autoptr (GList) pids = g_hash_table_get_keys (stopped);
  g_autoptr (GString) text = g_string_new (NULL);

  for (const GList *pid = pids; pid != NULL; pid = pid->next)
    g_string_append_printf (text, "%d ", GPOINTER_TO_INT (pid->data));
  g_file_set_contents_full (path, text->str, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, NULL);
}

/* A resource that is being terminated must not run again, but its stop commands must. */
static void
freeze (CsHosted *self, const char *const *paths)
{
  ClusterResource *resource = self->instance.resource;
  g_autofree char *path = build_list_path (self);
  g_autoptr (GHashTable) stopped = load_stopped (path);
  guint n_known = g_hash_table_size (stopped);

  if (self->termination.is_active && self->freeze.is_frozen)
    return;
  cluster_process_signal_servers (resource, self->termination.is_active ? SIGKILL : SIGSTOP, stopped);
  cluster_process_signal_containers (paths, SIGSTOP, stopped);
  if (g_hash_table_size (stopped) > n_known)
    save_stopped (path, stopped);
  if (!self->freeze.is_frozen)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s",
                          _ ("Frozen, because this node is out of contact and another node may take over"));
  self->freeze.is_frozen = TRUE;
}

static void
thaw (CsHosted *self, const char *const *paths)
{
  g_autofree char *path = build_list_path (self);
  g_autoptr (GHashTable) stopped = load_stopped (path);
  g_autoptr (GList) pids = g_hash_table_get_keys (stopped);

  for (const GList *pid = pids; pid != NULL; pid = pid->next)
    kill (GPOINTER_TO_INT (pid->data), SIGCONT);
  unlink (path);
  cluster_process_signal_containers (paths, SIGCONT, stopped);
  self->freeze.is_frozen = self->freeze.is_inherited = FALSE;
  if (cs_hosted_is_stopped (self))
    return;
  cluster_process_signal_servers (self->instance.resource, SIGCONT, stopped);
  cluster_resource_log (self->instance.resource, G_LOG_LEVEL_WARNING, "%s", _ ("No longer frozen"));
}

static void
inherit (CsHosted *self)
{
  g_autofree char *path = build_list_path (self);

  self->freeze.is_frozen = self->freeze.is_inherited = g_file_test (path, G_FILE_TEST_EXISTS);
  self->freeze.has_looked = TRUE;
}

/* Returns when to call it again, in monotonic microseconds like @now, or %G_MAXINT64. */
gint64
cs_hosted_tick_freeze (CsHosted *self, gint64 now)
{
  static const char *const none[] = { NULL };
  g_autofree const char **served = NULL;
  gint64 rest_us = G_MAXINT64;
  gboolean is_active;

  if (!self->freeze.has_looked && self->config.is_server)
    inherit (self);
  is_active = !cs_hosted_is_stopped (self) || self->termination.is_active || self->freeze.is_inherited;
  if (self->config.is_server || self->freeze.is_frozen)
    g_variant_lookup (self->config.values, "ServedPaths", "^a&s", &served);
  if (served != NULL && is_active)
    rest_us = read_rest (self);
  if (rest_us <= 0)
    freeze (self, served);
  else if (self->freeze.is_frozen && !self->termination.is_active)
    thaw (self, served != NULL ? served : none);
  if (served == NULL || !is_active)
    return G_MAXINT64;
  return now + (rest_us > 0 ? MIN (rest_us, LOOK_US) : LOOK_US);
}
