/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "ocf-setup.h"

G_BEGIN_DECLS

/* The settings of a clone that agents see. */
typedef struct
{
  guint max_instances; /* 0: a plain group */
  guint max_primaries;
  guint index; /* of this instance */
  gboolean notify;
} OcfClone;

char **ocf_meta_build_settings (const OcfClone *clone, const OcfMetadata *metadata);
char **
ocf_meta_build (ClusterResource *resource, const OcfSetup *setup, gboolean with_lists, const char *const *notification);
char **ocf_meta_build_recovery (ClusterResource *resource, const OcfSetup *setup, const char *operation);

G_END_DECLS
