/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-maintenance-state.h"
#include "cs-object-keys.h"
#include "cs-presence.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"

/* With @with_all, the whole cluster shuts down, so no group is moved. */
void
cs_shutdown_begin (CsEngine *self, const char *reason, gboolean with_all)
{
  if (self->shutdown->is_begun)
    {
      self->shutdown->is_cluster_wide |= with_all;
      return;
    }
  self->shutdown->is_begun = TRUE;
  self->shutdown->since_us = self->now.steady_us;
  self->shutdown->is_cluster_wide = with_all;
  self->due->drain = TRUE;
  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "shutdown", CS_PATH_ROOT "/Cluster",
                                        cs_model_get_name (self->model, CS_OBJECT_CLUSTER, ""), NULL, NULL, reason));
  cs_engine_mark_all (self);
}

/* Shuts this node down with all others. In maintenance mode the resources keep running, if that is safe. */
void
cs_shutdown_begin_with_all (CsEngine *self)
{
  if (self->shutdown->is_begun || !cs_maintenance_outlives_lease (self))
    {
      cs_shutdown_begin (self, _ ("a cluster shutdown was requested"), TRUE);
      return;
    }
  cs_action_add (self, CS_ACTION_EXIT, g_variant_new_string ("maintenance"));
}

/* Such a node's resources ended with its lease. It knows nothing of a policy that was set later. */
static gboolean
has_ended_unfenced (CsEngine *self, CsNode *node)
{
  guint64 ended_at = cs_engine_get_revision (self, CS_OBJECT_NODE, node->id, "Ended");
  guint64 set_at = cs_engine_get_revision (self, CS_OBJECT_CLUSTER, "", "FencingPolicy");

  return set_at < ended_at
         && g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_FENCING_POLICY),
                         "none");
}

/* Whether another node's service exited cleanly while its machine is still present. Its groups keep running, and that
 * is no failure however long it lasts. */
gboolean
cs_shutdown_is_unattended (CsEngine *self, CsNode *node)
{
  guint64 ended = cs_properties_get_uint64 (&node->properties, CS_NODE_ENDED);

  return ended != 0 && ended == cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION)
         && node->last_incarnation <= ended && !node->is_up
         && cs_membership_has_machine (self->presence->membership, node->id) && !has_ended_unfenced (self, node);
}
