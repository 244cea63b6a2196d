/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* A volume on this node. The caller owns the members. The functions that take a site block, and keep no state. */
typedef struct
{
  ClusterResource *resource;
  const char *id;                 /* the property VolumeName */
  const char *device;             /* the replicated device; the pool does not need it */
  const char *const *directories; /* the property Directories */
  GCancellable *cancellable;      /* may be NULL */
} VolumeSite;

G_END_DECLS
