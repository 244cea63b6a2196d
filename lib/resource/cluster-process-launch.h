/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <sys/types.h>

G_BEGIN_DECLS

/**
 * ClusterProcessPlan:
 * @path: program
 * @argv: arguments
 * @environment: whole environment
 * @directory: working directory
 * @switch_user: whether @uid, @gid and @groups are taken on
 * @streams: descriptors that become standard input, output and error
 * @cgroup_fd: directory of the v2 cgroup to start in, or -1
 * @cgroup_tasks_fd: list of tasks of the cgroup to enter before the program runs (v1), or -1
 *
 * All that a child needs between the fork and the exec, made ready before: the child allocates nothing.
 */
typedef struct
{
  const char *path;
  char *const *argv;
  char *const *environment;
  const char *directory;
  gboolean switch_user;
  uid_t uid;
  gid_t gid;
  const gid_t *groups;
  gsize n_groups;
  int streams[3];
  int cgroup_fd;
  int cgroup_tasks_fd;
} ClusterProcessPlan;

/**
 * ClusterProcessStage:
 *
 * The step at which a launch failed.
 */
typedef enum
{
  CLUSTER_PROCESS_STAGE_FORK,
  CLUSTER_PROCESS_STAGE_CGROUP,
  CLUSTER_PROCESS_STAGE_STREAMS,
  CLUSTER_PROCESS_STAGE_USER,
  CLUSTER_PROCESS_STAGE_DIRECTORY,
  CLUSTER_PROCESS_STAGE_EXEC,
} ClusterProcessStage;

pid_t cluster_process_launch           (const ClusterProcessPlan  *plan,
                                        int                       *pidfd,
                                        ClusterProcessStage       *stage);
int   cluster_process_launch_keep_fd   (int                        fd);
void  cluster_process_launch_set_error (GError                   **error,
                                        const ClusterProcessPlan  *plan,
                                        ClusterProcessStage        stage,
                                        int                        error_number);

G_END_DECLS
