/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-kind.h"

G_BEGIN_DECLS

typedef enum
{
  CLUSTER_ACCESS_WRITABLE,
  CLUSTER_ACCESS_READ_ONLY,
  CLUSTER_ACCESS_HIDDEN,
} ClusterAccess;

/* A common property. cluster-property-table.h describes the members. The description is not translated yet. */
typedef struct
{
  const char *name;
  const char *type;
  const char *fallback;
  gint64 minimum;
  gint64 maximum;
  const char *choices;
  const char *unit;
  ClusterAccess access;
  const char *description;
  gboolean is_secret; /* whatever its value is */
} ClusterSetting;

const ClusterSetting *cluster_setting_list (ClusterKind kind);
const ClusterSetting *cluster_setting_find (ClusterKind kind, const char *name);
GVariant *cluster_setting_get_default (const ClusterSetting *self);

G_END_DECLS
