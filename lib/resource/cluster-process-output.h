/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/**
 * ClusterProcessOutput:
 *
 * The reading end of what a program prints.
 */
typedef struct _ClusterProcessOutput ClusterProcessOutput;

ClusterProcessOutput *cluster_process_output_new           (ClusterResource      *resource,
                                                            int                  *write_fd,
                                                            GError              **error);
int                   cluster_process_output_get_fd        (ClusterProcessOutput *output);
void                  cluster_process_output_keep_whole    (ClusterProcessOutput *output,
                                                            gsize                 max_bytes);
gboolean              cluster_process_output_has_overflowed (ClusterProcessOutput *output);
char                 *cluster_process_output_steal_bytes   (ClusterProcessOutput *output,
                                                            gsize                *size);
void                  cluster_process_output_read_captured (ClusterProcessOutput *output);
char                 *cluster_process_output_dup_text      (ClusterProcessOutput *output);
void                  cluster_process_output_send_to_log   (ClusterProcessOutput *output);
void                  cluster_process_output_free          (ClusterProcessOutput *output);
void                  cluster_process_output_forget        (ClusterResource      *resource);
GArray               *cluster_process_output_reopen        (ClusterResource      *resource);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterProcessOutput, cluster_process_output_free)

G_END_DECLS
