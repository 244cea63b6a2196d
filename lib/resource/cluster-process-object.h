/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-process-children.h"
#include "cluster-process-output.h"
#include "cluster-process-prepare.h"
#include "cluster-process-private.h"

G_BEGIN_DECLS

struct _ClusterProcess
{
  ClusterResource *resource; /* (unowned) (nullable) */
  ClusterProcessChild child;
  gboolean is_adopted;
  int pidfd;
  ClusterProcessOutput *captured[2]; /* (nullable) (owned): standard output and error */
};

ClusterProcess *cluster_process_new (ClusterResource *resource);
ClusterProcess *cluster_process_start (ClusterResource             *resource,
                                       const ClusterProcessOptions *options,
                                       const ClusterProcessUser    *identity,
                                       gsize                        input_size,
                                       GError                     **error);

G_END_DECLS
