/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/**
 * ClusterProcess:
 *
 * A program that a resource started. All that it starts in turn belongs to the resource's process tree. Where the monitor has a delegated cgroup (a
 * systemd unit with Delegate=yes, or a machine without systemd where the cgroup is writable), the tree lives in a sub-cgroup of its own (v2: killed
 * by cgroup.kill; v1: signals until it is empty), and nothing can leave it. Elsewhere each program is the leader of a session of its own, recorded
 * with its start time in the run directory, and every process is also known by the environment variable CLUSTER_RESOURCE_ID, so that those which
 * made a session of their own are found too; what makes its own session *and* overwrites its environment is lost sight of.
 *
 * A #ClusterProcess belongs to one thread at a time; the tree functions are safe from any thread.
 */
typedef struct _ClusterProcess ClusterProcess;

/**
 * CLUSTER_PROCESS_CAPTURE_ERRORS:
 *
 * A value of @capture in #ClusterProcessOptions, beside %FALSE and %TRUE.
 */
#define CLUSTER_PROCESS_CAPTURE_ERRORS 2

/**
 * ClusterProcessOptions:
 * @argv: (array zero-terminated=1): program and arguments; argv[0] is searched in PATH of the environment when it has no slash
 * @directory: (nullable): working directory; %NULL: /
 * @environment: (nullable) (array zero-terminated=1): NAME=VALUE added to a clean environment (PATH, LANG=C.UTF-8, CLUSTER_*)
 * @user: (nullable): run as this user (with its groups); %NULL: as the monitor
 * @input: (nullable): text given on standard input; %NULL: /dev/null
 * @capture: keep what it prints (the last 64 KiB of each stream) for cluster_process_dup_output(); it is read while cluster_process_wait() runs.
 *   %CLUSTER_PROCESS_CAPTURE_ERRORS: of standard error only, and what it prints to standard output goes nowhere, which costs less.
 *   %FALSE: all goes to the journal under the resource's name, line by line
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
