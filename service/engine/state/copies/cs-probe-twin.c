/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-ownership.h"
#include "cs-probe-state.h"
#include "cs-probe-twin.h"
#include "cs-run.h"
#include "cs-traits.h"

/* A disk is the same disk however it is reserved. */
static gboolean
identifies (CsResource *resource, const ClusterPropertySpec *spec)
{
  const char *disk = cs_resource_get_trait (resource, CS_TRAIT_DISK);

  if (disk != NULL)
    return g_str_equal (spec->name, disk);
  return (spec->flags & CLUSTER_PROPERTY_RESTART) != 0;
}

static gboolean
has_same_identity (CsResource *one, CsResource *other)
{
  for (const ClusterPropertySpec *spec = one->type->specs; spec != NULL && spec->name != NULL; spec++)
    if (identifies (one, spec))
      {
        GVariant *first = g_hash_table_lookup (one->private_properties, spec->name);
        GVariant *second = g_hash_table_lookup (other->private_properties, spec->name);

        if (first == NULL || second == NULL ? first != second : !g_variant_equal (first, second))
          return FALSE;
      }
  return TRUE;
}

static gboolean
belongs_here (CsEngine *self, CsResource *resource)
{
  return cs_probe_is_desired (resource) && cs_ownership_may_run_here (self, resource->group);
}

/* Whether a copy on this node could be another resource's: the same unit may be configured in two groups that run on
 * different nodes. */
gboolean
cs_probe_find_twin (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) all = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);
  gboolean is_at_home = belongs_here (self, resource);

  for (guint i = 0; i < all->len && resource->type != NULL; i++)
    {
      CsResource *other = all->pdata[i];

      if (other == resource || other->type != resource->type || !has_same_identity (resource, other))
        continue;
      if (!cs_resource_state_is_down (cs_engine_resource_run (other)->here)
          || (!is_at_home && belongs_here (self, other)))
        return TRUE;
    }
  return FALSE;
}
