/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "application-probe.h"
#include "application-wrapper.h"
#include "cluster-resource-state.h"

/*
 * A wrapper replaces itself with another program, so a copy no longer has the configured command line. The owner saves
 * what its own instance has become, and probes on all nodes look for that too.
 */

G_LOCK_DEFINE_STATIC (unlearned);
static GHashTable *unlearned; /* resource id -> the main process, until what it executes has been saved */

/* Loading the state costs a call to the service, so it is done only for scripts and for the usual launchers. */
static gboolean
may_be_wrapper (const ApplicationOptions *options)
{
  static const char *const launchers[] = { "bash",    "chrt",    "dash",    "env", "ionice", "nice",    "nohup",
                                           "numactl", "prlimit", "setpriv", "sh",  "stdbuf", "taskset", NULL };
  g_autofree char *name = g_path_get_basename (options->argv[0]), *path = NULL;
  char start[2];
  ssize_t length;
  int fd;

  if (g_strv_contains (launchers, name))
    return TRUE;
  path = g_find_program_in_path (options->argv[0]);
  if (path == NULL) /* it may be on storage that is not here */
    return TRUE;
  fd = open (path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (fd < 0)
    return FALSE;
  length = read (fd, start, sizeof start);
  close (fd);
  return length == sizeof start && start[0] == '#' && start[1] == '!';
}

static char *
read_user (int pid)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d", pid);
  struct passwd entry, *user = NULL;
  struct stat info;
  char buffer[4096];

  if (stat (path, &info) != 0 || getpwuid_r (info.st_uid, &entry, buffer, sizeof buffer, &user) != 0 || user == NULL)
    return NULL;
  return g_strdup (user->pw_name);
}

/* Returns the state that describes the process @pid, or NULL if it still has the configured command line. */
static GVariant *
describe (const ApplicationOptions *options, int pid)
{
  g_auto (GStrv) argv = application_probe_read_other_command (options, pid);
  g_autofree char *link = g_strdup_printf ("/proc/%d/cwd", pid);
  g_autofree char *directory = g_file_read_link (link, NULL), *user = read_user (pid);

  if (argv == NULL || directory == NULL || user == NULL)
    return NULL;
  return g_variant_ref_sink (
    g_variant_new_parsed ("{'wrapper': <%^aay>, 'executed': <%^aay>, 'user': <%^ay>, 'directory': <%^ay>}",
                          options->argv, argv, user, directory));
}

/* @pid is 0 when the application has stopped. */
void
application_wrapper_set_main (ClusterResource *resource, int pid)
{
  G_LOCK (unlearned);
  if (unlearned == NULL)
    unlearned = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  if (pid == 0)
    g_hash_table_remove (unlearned, cluster_resource_get_id (resource));
  else
    g_hash_table_insert (unlearned, g_strdup (cluster_resource_get_id (resource)), GINT_TO_POINTER (pid));
  G_UNLOCK (unlearned);
}

/* Saves at most once for each start, because some programs keep changing their command line. */
void
application_wrapper_learn (ClusterResource *resource, const ApplicationOptions *options)
{
  g_autoptr (GVariant) state = NULL, saved = NULL;
  guint64 revision;
  int pid;

  G_LOCK (unlearned);
  pid = unlearned != NULL ? GPOINTER_TO_INT (g_hash_table_lookup (unlearned, cluster_resource_get_id (resource))) : 0;
  G_UNLOCK (unlearned);
  state = pid != 0 && (options->pid_file == NULL || may_be_wrapper (options)) ? describe (options, pid) : NULL;
  saved = state != NULL ? cluster_resource_load_state (resource, &revision, NULL, NULL) : NULL;
  if (saved != NULL
      && (g_variant_equal (saved, state) || cluster_resource_save_state (resource, state, revision, NULL)))
    application_wrapper_set_main (resource, 0);
}

/* Returns the options of the resource as its wrapper has changed them, or NULL if it has no wrapper. With @is_title,
 * this is instead about a program that has rewritten its own command line. */
ApplicationOptions *
application_wrapper_resolve (ClusterResource *resource, gboolean is_title)
{
  g_autoptr (ApplicationOptions) options = application_options_read (resource, NULL);
  g_autoptr (GVariant) state = options != NULL && may_be_wrapper (options) != is_title
                                 ? cluster_resource_load_state (resource, NULL, NULL, NULL)
                                 : NULL;
  g_auto (GStrv) wrapper = NULL, executed = NULL;
  const char *user, *directory;

  if (state == NULL || !g_variant_lookup (state, "wrapper", "^aay", &wrapper)
      || !g_variant_lookup (state, "executed", "^aay", &executed) || !g_variant_lookup (state, "user", "^&ay", &user)
      || !g_variant_lookup (state, "directory", "^&ay", &directory) || executed[0] == NULL
      || !g_strv_equal ((const char *const *) wrapper, (const char *const *) options->argv))
    return NULL;
  g_strfreev (options->argv);
  options->argv = g_steal_pointer (&executed);
  g_free (options->user);
  options->user = g_strdup (user);
  if (options->directory != NULL)
    {
      g_free (options->directory);
      options->directory = g_strdup (directory);
    }
  return g_steal_pointer (&options);
}
