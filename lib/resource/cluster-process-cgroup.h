/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>
#include <sys/types.h>

G_BEGIN_DECLS

/**
 * ClusterProcessCgroupKind:
 * @CLUSTER_PROCESS_CGROUP_NONE: no cgroup that is ours to divide
 * @CLUSTER_PROCESS_CGROUP_V1: the hierarchy `name=systemd`
 * @CLUSTER_PROCESS_CGROUP_V2: the unified hierarchy
 */
typedef enum
{
  CLUSTER_PROCESS_CGROUP_NONE,
  CLUSTER_PROCESS_CGROUP_V1,
  CLUSTER_PROCESS_CGROUP_V2,
} ClusterProcessCgroupKind;

ClusterProcessCgroupKind cluster_process_cgroup_get_kind (void);
gboolean                 cluster_process_cgroup_delegate (uid_t        uid,
                                                          gid_t        gid,
                                                          GError     **error);
int                      cluster_process_cgroup_open     (const char  *resource_id,
                                                          GError     **error);
gboolean                 cluster_process_cgroup_exists   (const char  *resource_id);
GArray                  *cluster_process_cgroup_list     (const char  *resource_id);
void  cluster_process_cgroup_collect  (const char *directory, GArray *pids);
char *cluster_process_cgroup_dup_root (void);
gboolean                 cluster_process_cgroup_kill     (const char  *resource_id);
gboolean                 cluster_process_cgroup_remove_empty (const char *resource_id);
void                     cluster_process_cgroup_remove   (const char  *resource_id);
gboolean                 cluster_process_cgroup_add_unit (const char  *resource_id,
                                                          const char  *unit,
                                                          pid_t        pid);
void                     cluster_process_cgroup_remove_unit (const char *resource_id);

G_END_DECLS
