/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <sys/types.h>

#include "cluster-process.h"

G_BEGIN_DECLS

/* What the monitor and clusterd need of process trees and a module does not. Not installed. */

void     cluster_process_tree_sweep    (const char      *run_directory,
                                        const char      *resource_id);
gboolean cluster_process_tree_delegate (uid_t            uid,
                                        gid_t            gid,
                                        GError         **error);
void     cluster_process_tree_signal   (ClusterResource *resource, int signal_number);
void     cluster_process_set_units     (ClusterResource *resource, const char *const *names);
void     cluster_process_set_scopes    (ClusterResource *resource, const char *const *names);
void     cluster_process_set_watched   (ClusterResource *resource, const char *const *pids);
void     cluster_process_signal_servers (ClusterResource *resource, int signal_number, GHashTable *signaled);
void     cluster_process_signal_containers (const char *const *paths, int signal_number, GHashTable *signaled);
guint    cluster_process_reap_orphans  (void);
void     cluster_process_forget        (ClusterResource *resource);

G_END_DECLS
