/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-lease.h"
#include "cs-maintenance-state.h"
#include "cs-pair.h"
#include "cs-run.h"

gboolean
cs_lease_is_held (CsEngine *self)
{
  return self->now.steady_us < self->lease->until_us;
}

/* Whether OnLeaseLost leaves resources running when the lease ends. */
gboolean
cs_lease_always_keeps (CsEngine *self)
{
  return g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_ON_LEASE_LOST), "keep");
}

/* Whether resources may outlive the lease for now, unless other nodes count on this node's watchdog. */
gboolean
cs_lease_may_run_on (CsEngine *self)
{
  return cs_pair_runs_on (self) || cs_maintenance_outlives_lease (self);
}

/* Whether the resources that run now stay running when the lease ends, or stayed running when it did. */
gboolean
cs_lease_runs_on (CsEngine *self)
{
  return cs_lease_always_keeps (self) || (self->lease->is_over ? self->lease->runs_on : cs_lease_may_run_on (self));
}

/* Whether one of two voters may start @resource again although its lease has ended. The other node starts the group
 * only when this node is off, so a restart is as safe as running on. Storage is excluded, because its failure can be a
 * lost reservation, which is the last protection after a false proof. So is a role, which needs the log. */
gboolean
cs_lease_may_restart (CsEngine *self, CsResource *resource)
{
  if (!self->lease->is_over || !self->lease->runs_on || !cs_pair_runs_on (self) || cs_pair_get_lost (self) == NULL)
    return FALSE;
  if (resource->is_role || (cs_resource_is_instance (resource) && cs_resource_is_promotable (resource->definition)))
    return FALSE;
  return cs_engine_resource_run (resource)->has_run && resource->type != NULL
         && g_strcmp0 (resource->type->class_name, "storage") != 0;
}
