/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-kind-table.h"
#include "cluster-property-table.h"
#include "cluster-setting.h"

/* The clients' view of cluster-property-table.h. */

#define CLUSTER_ACCESS_PLAIN CLUSTER_ACCESS_WRITABLE
#define CLUSTER_ACCESS_GUARDED CLUSTER_ACCESS_WRITABLE
#define CLUSTER_ACCESS_COMMAND CLUSTER_ACCESS_WRITABLE
#define CLUSTER_ACCESS_SECRET CLUSTER_ACCESS_WRITABLE

enum
{
  ROW_WRITABLE,
  ROW_READ_ONLY,
  ROW_HIDDEN,
  ROW_PLAIN,
  ROW_GUARDED,
  ROW_COMMAND,
  ROW_SECRET,
};

/* clang-format off */
#define ROW(id, name, type, fallback, minimum, maximum, choices, unit, access, level, description) \
  { name, type, fallback, minimum, maximum, choices, unit, CLUSTER_ACCESS_##access, description, \
    ROW_##access == ROW_SECRET },
#define KIND(id, ...) [CLUSTER_KIND_##id] = (const ClusterSetting[]) { CLUSTER_##id##_PROPERTIES (ROW) { NULL } },

static const ClusterSetting *const tables[CLUSTER_N_KINDS] = { KIND (CLUSTER) CLUSTER_STORED_KINDS (KIND) };
/* clang-format on */

/* Returns: the common properties of @kind, which may be none. A row without a name ends them */
const ClusterSetting *
cluster_setting_list (ClusterKind kind)
{
  static const ClusterSetting none = { NULL };

  return tables[kind] != NULL ? tables[kind] : &none;
}

/* Returns: (nullable): the common property of @kind with exactly this name */
const ClusterSetting *
cluster_setting_find (ClusterKind kind, const char *name)
{
  for (const ClusterSetting *setting = cluster_setting_list (kind); setting->name != NULL; setting++)
    if (g_str_equal (setting->name, name))
      return setting;
  return NULL;
}

/* Returns: (transfer full) (nullable): the default, if there is one */
GVariant *
cluster_setting_get_default (const ClusterSetting *self)
{
  return self->fallback != NULL ? g_variant_parse (G_VARIANT_TYPE (self->type), self->fallback, NULL, NULL, NULL)
                                : NULL;
}
