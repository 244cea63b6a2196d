/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-guests.h"
#include "sim-machine.h"
#include "sim-manual.h"
#include "sim-servers.h"

/* When a story ends: a whole cluster must come to rest after all was mended, and is looked at until it has been so twice in a row. */

#define LOOK_US (2 * SIM_S)

/* From when nothing goes wrong any more. What a member said of itself and was lost is said again after a minute. */
#define PATIENCE_US (66 * SIM_S)
/* With default settings, the wait for a retry can be as long as the outage before it. */
#define RETRY_PATIENCE_US (200 * SIM_S)

/* Returns: (transfer full) (nullable): which resource of the node another node shows in a different state */
static char *
find_stale_status (SimNode *node)
{
  const TeamNode *host = node->machine->host;
  g_autoptr(GPtrArray) resources = cs_model_list_runnable (host->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      const CsResource *own = resources->pdata[i];

      if (own->group == NULL || !g_str_equal (cs_group_get_owner (own->group), host->id))
        continue;
      for (guint32 number = 1; number <= node->sim->n_nodes; number++)
        {
          const SimNode *peer = &node->sim->nodes[number];
          const CsResource *seen =
            peer->replica != NULL ? cs_model_get_resource (peer->machine->host->model, own->id) : NULL;

          if (seen != NULL && seen->state != own->state)
            return g_strdup_printf ("%u shows %s as %s in the end, but it is %s on %u", number, own->id,
                                    cs_resource_state_to_string (seen->state), cs_resource_state_to_string (own->state),
                                    node->number);
        }
    }
  return NULL;
}

/* Returns: (transfer full) (nullable): what is not as it should be in the end */
static char *
find_unrest (SimNode *node)
{
  CsNode *here = node->replica != NULL ? cs_model_get_node (node->machine->host->model, node->machine->host->id) : NULL;
  char *unrest;

  if (here == NULL || !cs_node_is_admitted (here) || !cs_replica_has_contact (node->replica))
    return g_strdup_printf ("%u is not admitted in the end", node->number);
  if (node->machine->host->fed_until_us <= node->sim->now + node->offset_us)
    return g_strdup_printf ("the watchdog of %u is not fed in the end", node->number);
  unrest = sim_manual_is_used (node->sim->story) ? sim_manual_find_unrest (node) : NULL;
  if (unrest != NULL)
    return unrest;
  if (!cs_properties_get_boolean (&here->properties, CS_NODE_PAUSED))
    {
      if (node->sim->sites != NULL)
        unrest = sim_servers_find_unrest (node);
      else
        unrest = sim_guests_are_used (node->sim->story) ? sim_guests_find_unrest (node) : sim_groups_find_unrest (node);
      return unrest != NULL ? unrest : find_stale_status (node);
    }
  if (g_str_equal (cs_properties_get_string (&here->properties, CS_NODE_DRAIN), "draining"))
    return g_strdup_printf ("the drain of %u does not end", node->number);
  sim_operator_resume (node);
  return g_strdup_printf ("%u cannot be resumed", node->number);
}

static gboolean
is_at_rest (Sim *sim)
{
  gboolean is_so = !sim_fences_are_busy (sim);

  if (!is_so && sim->now < sim->healed_at + SIM_DEVICES * SIM_AGENT_LIMIT_US)
    sim->busy_at = sim->now;
  else if (!is_so)
    sim_violate (sim, "nodes are still being cut off in the end");
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      g_autofree char *unrest = find_unrest (&sim->nodes[i]);

      if (unrest != NULL && sim->now >= MAX (sim->healed_at, sim->busy_at) + (sim->sites != NULL ? RETRY_PATIENCE_US : PATIENCE_US))
        sim_violate (sim, "%s", unrest);
      is_so &= unrest == NULL;
    }
  return is_so;
}

void
sim_rest_look (Sim *sim)
{
  gboolean has_engines = (sim->story->way & SIM_ENGINES) != 0, is_so = !has_engines || is_at_rest (sim);

  sim->is_over = is_so && sim->was_at_rest;
  sim->was_at_rest = is_so;
  for (guint32 i = 1; i <= sim->n_nodes && sim->is_over && has_engines; i++)
    sim->counts[SIM_COUNT_ONLINE] += sim_groups_count_online (&sim->nodes[i]);
  if (sim->is_over)
    return;
  sim->settled = sim->entries->len;
  sim_queue_push (&sim->queue, sim->now + LOOK_US, SIM_SETTLED, 0, 0);
}
