/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/**
 * ClusterProcess:
 *
 * A program started by a resource. The program and all its descendants form the resource's process tree.
 *
 * If the resource monitor has a delegated cgroup, the tree runs in its own sub-cgroup, which no process can leave.
 * This is the case in a systemd unit with Delegate=yes, and without systemd if the cgroup is writable. The tree is
 * killed with cgroup.kill on cgroup v2, and with repeated signals on v1.
 *
 * Otherwise each program leads its own session, which is recorded with its start time in the run directory. A
 * process that creates a new session is still found by the environment variable CLUSTER_RESOURCE_ID. A process that
 * creates a new session *and* overwrites its environment cannot be tracked.
 *
 * Use a #ClusterProcess from one thread at a time. The tree functions are thread-safe.
 */
typedef struct _ClusterProcess ClusterProcess;

/**
 * CLUSTER_PROCESS_CAPTURE_ERRORS:
 *
 * A third value for @capture in #ClusterProcessOptions, in addition to %FALSE and %TRUE.
 */
#define CLUSTER_PROCESS_CAPTURE_ERRORS 2

/**
 * ClusterProcessOptions:
 * @argv: (array zero-terminated=1): the program and its arguments; if argv[0] has no slash, it is looked up in the
 *   PATH of the environment
 * @directory: (nullable): the working directory, or %NULL for /
 * @environment: (nullable) (array zero-terminated=1): NAME=VALUE entries to add to a clean environment (PATH,
 *   LANG=C.UTF-8, CLUSTER_*)
 * @user: (nullable): the user to run as, with that user's groups, or %NULL for the monitor's user
 * @input: (nullable): the text for standard input, or %NULL for /dev/null
 * @capture: %TRUE keeps the last 64 KiB of each output stream for cluster_process_dup_output(); the output is read
 *   during cluster_process_wait(). %CLUSTER_PROCESS_CAPTURE_ERRORS keeps standard error and discards standard
 *   output, which is cheaper. %FALSE sends all output to the journal line by line, under the resource's name
 */
typedef struct
{
  const char *const *argv;
  const char *directory;
  const char *const *environment;
  const char *user;
  const char *input;
  gboolean capture;
} ClusterProcessOptions;

ClusterProcess *cluster_process_spawn           (ClusterResource             *resource,
                                                 const ClusterProcessOptions *options,
                                                 GError                     **error);
ClusterProcess *cluster_process_adopt           (ClusterResource             *resource,
                                                 int                          pid,
                                                 GError                     **error);
int             cluster_process_get_pid         (ClusterProcess              *process);
int             cluster_process_get_pidfd       (ClusterProcess              *process);
gboolean        cluster_process_is_running      (ClusterProcess              *process);
gboolean        cluster_process_wait            (ClusterProcess              *process,
                                                 guint                        timeout_ms,
                                                 GCancellable                *cancellable,
                                                 GError                     **error);
int             cluster_process_get_wait_status (ClusterProcess              *process);
char           *cluster_process_dup_output      (ClusterProcess              *process,
                                                 int                          fd);
void            cluster_process_signal          (ClusterProcess              *process,
                                                 int                          signal_number);
void            cluster_process_signal_group    (ClusterProcess              *process,
                                                 int                          signal_number);
void            cluster_process_free            (ClusterProcess              *process);

gboolean        cluster_process_tree_stop       (ClusterResource             *resource,
                                                 int                          signal_number,
                                                 guint                        grace_ms,
                                                 GCancellable                *cancellable);
void            cluster_process_tree_kill       (ClusterResource             *resource);
gboolean        cluster_process_tree_is_empty   (ClusterResource             *resource);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterProcess, cluster_process_free)

G_END_DECLS
