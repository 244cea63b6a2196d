/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-process-private.h"
#include "cluster-resource-private.h"
#include "cs-side-command.h"

#define TIMEOUT_MS 30000

static void
host_log (ClusterResource *resource, GLogLevelFlags level, const char *message)
{
}

static const ClusterResourceHost silent_host = { .log = host_log };

void
cs_side_output_clear (CsSideOutput *self)
{
  g_clear_pointer (&self->printed, g_free);
  g_clear_pointer (&self->errors, g_free);
}

static gboolean
run (ClusterResource *resource,
     const char *const *argv,
     const char *input,
     guint timeout_ms,
     GCancellable *cancellable,
     CsSideOutput *output,
     GError **error)
{
  g_autofree char *id = g_strdup_printf ("%08x%08x", g_random_int (), g_random_int ());
  ClusterResource *tree = cluster_resource_new (&silent_host, NULL, id, resource->name, resource->type_name,
                                                resource->group_name, resource->node_name, resource->run_directory);
  ClusterProcessOptions options = { .argv = argv, .input = input, .capture = TRUE };
  ClusterProcess *process = cluster_process_spawn (tree, &options, error);
  gboolean has_ended = process != NULL && cluster_process_wait (process, timeout_ms, cancellable, error);

  if (has_ended)
    *output = (CsSideOutput){ cluster_process_get_wait_status (process), cluster_process_dup_output (process, 1),
                              cluster_process_dup_output (process, 2) };
  cluster_process_tree_kill (tree);
  g_clear_pointer (&process, cluster_process_free);
  cluster_process_forget (tree);
  cluster_resource_free (tree);
  return has_ended;
}

/*
 * Runs a command on behalf of @resource, and blocks for up to @timeout_ms. The command has a process tree of its own,
 * so it may run beside any entry point. Returns FALSE if it could not start or did not end.
 */
gboolean
cs_side_command_run_for (ClusterResource *resource,
                         const char *const *argv,
                         guint timeout_ms,
                         GCancellable *cancellable,
                         CsSideOutput *output,
                         GError **error)
{
  return run (resource, argv, NULL, timeout_ms, cancellable, output, error);
}

/* The same for up to 30 s. */
gboolean
cs_side_command_run (ClusterResource *resource,
                     const char *const *argv,
                     GCancellable *cancellable,
                     CsSideOutput *output,
                     GError **error)
{
  return cs_side_command_run_for (resource, argv, TIMEOUT_MS, cancellable, output, error);
}

/* The same with @input (nullable) as the standard input. */
gboolean
cs_side_command_feed (ClusterResource *resource,
                      const char *const *argv,
                      const char *input,
                      CsSideOutput *output,
                      GError **error)
{
  return run (resource, argv, input, TIMEOUT_MS, NULL, output, error);
}
