/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>
#include <sys/types.h>

G_BEGIN_DECLS

/**
 * ClusterProcessChild:
 * @pid: a child of this process
 * @has_ended: it was reaped
 * @wait_status: as waitpid(2) gives it; -1 when somebody else reaped it
 *
 * One child whose end somebody wants to know.
 */
typedef struct
{
  pid_t pid;
  gboolean has_ended;
  int wait_status;
} ClusterProcessChild;

void     cluster_process_children_begin   (void);
void     cluster_process_children_end     (ClusterProcessChild *child);
gboolean cluster_process_children_collect (ClusterProcessChild *child);
void     cluster_process_children_drop    (ClusterProcessChild *child);
gboolean cluster_process_children_has     (pid_t                pid);

G_END_DECLS
