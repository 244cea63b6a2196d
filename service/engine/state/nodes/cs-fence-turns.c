/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-fence-targets.h"
#include "cs-fence-time.h"
#include "cs-fence-turns.h"
#include "cs-fencing-order.h"
#include "cs-presence.h"
#include "cs-quorum.h"

/* Two voters that have lost each other take turns at fencing. A device completes an order even if its sender has lost
 * power, so a turn must outlast the devices. Both nodes compute it from the replicated configuration. */

#define DEFAULT_TURN_MS 5000
/* Until the devices have been timed. This is the customary delay for two nodes with management controllers. */
#define UNMEASURED_TURN_MS 15000
/* The nodes do not notice the loss at the same moment. */
#define SKEW_MS 3000
/* A retry may come this much early, rather than wait for a whole round. */
#define EARLY_US (2 * G_TIME_SPAN_SECOND)

static guint
get_slowest_ms (CsEngine *self, CsNode *node)
{
  g_autoptr (GPtrArray) devices = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);
  guint slowest_ms = 0;

  for (guint i = 0; i < devices->len; i++)
    if (cs_fence_targets_has (devices->pdata[i], node))
      slowest_ms = MAX (slowest_ms, cs_fence_time_read (self->model, ((CsFenceDevice *) devices->pdata[i])->id).ms);
  return slowest_ms;
}

/* Call it only for two voters. */
guint
cs_fence_turns_get_length_ms (CsEngine *self)
{
  const GPtrArray *voters = self->presence->membership->voters;
  guint turn_ms = cs_properties_get_uint (cs_model_get_cluster (self->model), CS_CLUSTER_FENCE_DELAY);
  guint least_delay_ms = G_MAXUINT, most_delay_ms = 0, lead_ms;

  turn_ms = turn_ms != 0 ? turn_ms : DEFAULT_TURN_MS;
  for (guint i = 0; i < voters->len; i++)
    {
      CsNode *node = cs_model_get_node (self->model, voters->pdata[i]);
      guint slowest_ms = node != NULL ? get_slowest_ms (self, node) : 0;
      guint delay_ms = node != NULL ? cs_fencing_get_device_delay_ms (self, node) : 0;

      if (node != NULL && cs_fence_turns_find_unmeasured (self, node) != NULL)
        turn_ms = MAX (turn_ms, UNMEASURED_TURN_MS);
      if (slowest_ms > 0)
        turn_ms = MAX (turn_ms, slowest_ms + slowest_ms / 2 + SKEW_MS);
      least_delay_ms = MIN (least_delay_ms, delay_ms);
      most_delay_ms = MAX (most_delay_ms, delay_ms);
    }
  /* Unequal delays of the devices would move one node's order into the other node's turn. A difference of a whole
   * round decides the race by itself, as the administrator intends. */
  lead_ms = most_delay_ms - MIN (least_delay_ms, most_delay_ms);
  return lead_ms < 2 * turn_ms ? turn_ms + lead_ms : turn_ms;
}

/* Returns the steady time of a retry that is wanted at @wanted_us: the start of a later turn of the node whose first
 * turn began at @first_us. */
gint64
cs_fence_turns_align (CsEngine *self, gint64 first_us, gint64 wanted_us)
{
  gint64 round_us = 2 * G_TIME_SPAN_MILLISECOND * cs_fence_turns_get_length_ms (self);

  return first_us + (MAX (wanted_us - EARLY_US - first_us, 0) / round_us + 1) * round_us;
}

/* A fence delay that the administrator has set stands in for the measurement. With a quorum device, only one node
 * fences. */
static CsFenceDevice *
find_unmeasured (CsEngine *self, CsNode *node, gboolean only_slow)
{
  GVariant *levels = cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS);
  g_autofree const char **ids = NULL;

  if (g_variant_n_children (levels) == 0 || cs_quorum_has_device (self)
      || cs_properties_get_uint (cs_model_get_cluster (self->model), CS_CLUSTER_FENCE_DELAY) != 0)
    return NULL;
  g_variant_get_child (levels, 0, "^a&s", &ids);
  for (guint i = 0; ids[i] != NULL; i++)
    {
      CsFenceDevice *device = cs_model_get_fence_device (self->model, ids[i]);

      if (device != NULL && cs_fence_targets_get_proof (device) != CLUSTER_FENCE_PROOF_DUMMY
          && !cs_fence_time_read (self->model, ids[i]).is_proven
          && (!only_slow
              || cluster_fence_agent_may_be_slow (
                cs_properties_get_string (&device->properties, CS_FENCE_DEVICE_AGENT))))
        return device;
    }
  return NULL;
}

/* Returns a device in the first fence level of @node whose time the turns must guess, or NULL. */
CsFenceDevice *
cs_fence_turns_find_unmeasured (CsEngine *self, CsNode *node)
{
  return find_unmeasured (self, node, FALSE);
}

/* Like cs_fence_turns_find_unmeasured(), if this cluster takes turns and the device could outlast the guess. */
CsFenceDevice *
cs_fence_turns_find_risky (CsEngine *self, CsNode *node)
{
  const CsMembership *membership = self->presence->membership;

  if (!cs_membership_is_pair (membership)
      || !g_ptr_array_find_with_equal_func (membership->voters, node->id, g_str_equal, NULL))
    return NULL;
  return find_unmeasured (self, node, TRUE);
}
