/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* An entry of the cluster's Settings property, which the introspection XML does not describe. */
typedef struct
{
  const char *name;
  const char *help; /* not translated yet */
} CliClusterSetting;

/* A row without a name ends the table. */
extern const CliClusterSetting cli_cluster_settings[];

G_END_DECLS
