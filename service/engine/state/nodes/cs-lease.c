/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-harmless.h"
#include "cs-lease.h"
#include "cs-maintenance-state.h"
#include "cs-pair.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-run.h"
#include "cs-safety.h"
#include "cs-watch.h"

gboolean
cs_lease_is_held (CsEngine *self)
{
  return self->now.steady_us < self->lease->until_us;
}

/* Whether this node is an admitted member of a majority. A leader that has lost the others keeps its quorum for a few
 * heartbeats, so the view counts too. */
gboolean
cs_lease_is_connected (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);

  return self->presence->membership->has_quorum && self->presence->minority_us == 0 && cs_lease_is_held (self)
         && here != NULL && cs_node_is_admitted (here);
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

/* Whether OnLeaseLost stops only the groups that it must. */
gboolean
cs_lease_is_selective (CsEngine *self)
{
  return g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_ON_LEASE_LOST), "auto");
}

/* Whether @group is harmless, and continues without a lease even if other nodes start it too. */
gboolean
cs_lease_is_irrelevant (CsEngine *self, CsGroup *group)
{
  return cs_lease_is_selective (self) ? cs_harmless_is_group (self->model, group)
                                      : cs_harmless_needs_no_quorum (self->model, group);
}

/* Whether the configuration lets other nodes start @group without proof, although a lasting second copy does harm. */
gboolean
cs_lease_must_end (CsEngine *self, CsGroup *group)
{
  return (cs_safety_is_safe (self->model, group) || cs_safety_is_waived (self->model, group))
         && !cs_harmless_is_group (self->model, group);
}

/* Whether the log says that @node stops @group when its lease ends. See cs-lease-promise.c. */
gboolean
cs_lease_is_stop_promised (const CsNode *node, const CsGroup *group)
{
  g_autofree const char **ids = NULL;
  gboolean keeps_others;

  g_variant_get (cs_properties_get (&node->properties, CS_NODE_LEASE_PROMISE), "(b^a&s)", &keeps_others, &ids);
  return !keeps_others || g_strv_contains (ids, (group->clone != NULL ? group->clone : group)->id);
}

static gboolean
has_watchdog_promise (CsEngine *self, CsNode *here)
{
  CsSelfFencing promise;

  cs_protection_get_promise (here, &promise);
  return promise.stops_ms != 0 || self->watch->least_ms != G_MAXUINT;
}

/* Whether @group, or a group that it needs on this node, must stop with the lease. */
static gboolean
is_bound_to_lease (CsEngine *self, CsNode *here, CsGroup *group)
{
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();

  g_ptr_array_add (groups, group);
  for (guint i = 0; i < groups->len; i++)
    {
      const GArray *links = cs_group_links_get (self->model, groups->pdata[i]);

      if (cs_lease_is_stop_promised (here, groups->pdata[i]) || cs_lease_must_end (self, groups->pdata[i]))
        return TRUE;
      for (guint j = 0; j < links->len; j++)
        {
          const CsLink *link = &g_array_index (links, CsLink, j);
          CsGroup *provider = cs_model_get_group (self->model, link->provider);

          if (provider != NULL && cs_link_is_binding (link) && (link->flags & CS_LINK_SAME_NODE)
              && !g_ptr_array_find (groups, provider, NULL))
            g_ptr_array_add (groups, provider);
        }
    }
  return FALSE;
}

/* Whether other nodes start @group only after this node was fenced or confirmed to be off. */
static gboolean
awaits_proof (CsEngine *self, CsGroup *group)
{
  CsNode *here = cs_presence_get_local_node (self);

  return cs_lease_is_selective (self) && here != NULL && !self->lease->is_promising
         && !has_watchdog_promise (self, here) && !cs_safety_is_safe (self->model, group)
         && !is_bound_to_lease (self, here, group);
}

/* Whether the end of the lease leaves @group running. */
gboolean
cs_lease_keeps (CsEngine *self, CsGroup *group)
{
  return cs_lease_runs_on (self) || group->stand_in != NULL || cs_lease_is_irrelevant (self, group)
         || awaits_proof (self, group);
}

/* Whether @resource may start again although the lease has ended. Other nodes start its group only when this node is
 * off, so a restart is as safe as running on. Storage is excluded, because its failure can be a lost reservation, which
 * is the last protection after a false proof. So is a role, which needs the log. */
gboolean
cs_lease_may_restart (CsEngine *self, CsResource *resource)
{
  if (resource->group->stand_in != NULL)
    return TRUE;
  if (!self->lease->is_over
      || !((self->lease->runs_on && cs_pair_runs_on (self) && cs_pair_get_lost (self) != NULL)
           || awaits_proof (self, resource->group)))
    return FALSE;
  if (resource->is_role || (cs_resource_is_instance (resource) && cs_resource_is_promotable (resource->definition)))
    return FALSE;
  return cs_engine_resource_run (resource)->has_run && resource->type != NULL
         && g_strcmp0 (resource->type->class_name, "storage") != 0;
}
