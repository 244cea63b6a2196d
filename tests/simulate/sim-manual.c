/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-doubt.h"
#include "cs-inverse.h"
#include "cs-key.h"
#include "cs-maintenance.h"
#include "cs-probe-adoption.h"
#include "cs-probe-state.h"
#include "cs-restore.h"
#include "cs-runtime.h"
#include "sim-clones.h"
#include "sim-manual.h"

/*
 * An operator who works by hand in maintenance mode, restores backups and undoes changes, while probes are slow or
 * fail. The operator may run things twice. The rule is that the cluster itself never adds a second copy or primary.
 */

static const char *const scopes[] = { "cluster", "cluster", "cluster", "group:a", "group:b", "group:d" };
static const char *const resources[] = { "a1", "a2", "b1", "b2", "c1", "d1", "d1", "d1", "d2" };

gboolean
sim_manual_is_used (const SimStory *story)
{
  return (story->way & SIM_MANUAL) != 0;
}

/* The operator waits until all nodes show the mode, and works only on machines that are members. */
static gboolean
may_touch (SimNode *node, const char *name)
{
  for (guint32 i = 1; i <= node->sim->n_nodes && sim_operator_reaches (node); i++)
    {
      SimNode *other = &node->sim->nodes[i];
      CsModel *model = other->replica != NULL ? other->machine->host->model : NULL;
      CsResource *resource = model != NULL ? cs_model_get_resource (model, name) : NULL;

      if (other->has_power
          && (resource == NULL || !cs_group_is_maintained (resource->group)
              || !cs_node_is_admitted (cs_model_get_node (model, node->machine->host->id))))
        return FALSE;
    }
  return sim_operator_reaches (node);
}

static void
touch (SimNode *node, const char *name, gboolean runs, CsRole role)
{
  if (!may_touch (node, name))
    return;
  sim_machine_enter (node->machine);
  team_by_hand (node->machine->host, name, runs, role);
  node->sim->counts[SIM_COUNT_BY_HAND]++;
}

/* Mostly moves the resource, or the primary role, to @node. Otherwise it is only started or stopped there. */
static void
work_by_hand (SimNode *node)
{
  Sim *sim = node->sim;
  const char *name = resources[sim_random_draw (&sim->random, G_N_ELEMENTS (resources))];
  gboolean has_roles = g_str_equal (name, "d1"), is_move = sim_random_hits (&sim->random, 600);

  for (guint32 i = 1; i <= sim->n_nodes && is_move; i++)
    touch (&sim->nodes[i], name, has_roles, has_roles ? CS_ROLE_REPLICA : CS_ROLE_NONE);
  touch (node, name, is_move || sim_random_hits (&sim->random, 500), has_roles ? CS_ROLE_PRIMARY : CS_ROLE_NONE);
}

static void
set_mode (SimNode *node, const char *scope, gboolean is_on)
{
  if (!g_str_equal (scope, "group:d") || sim_clones_are_used (node->sim->story))
    sim_operator_call (node, scope, "SetMaintenance", g_variant_new ("(b)", is_on), NULL);
}

/* The other keys belong to the rules about the log. */
static gboolean
is_configuration (const char *key)
{
  return (g_str_has_prefix (key, "/groups/") || g_str_has_prefix (key, "/cluster/"))
         && !g_str_has_suffix (key, "/Revised");
}

/* Commits a restore or an undo as the service does. Takes @change. */
static void
go_back (SimNode *node, CsTransaction *change)
{
  CsEngine *engine = node->machine->host->engine;

  for (guint i = change->changes->len; i-- > 0;)
    if (!is_configuration (((CsChange *) change->changes->pdata[i])->key))
      g_ptr_array_remove_index (change->changes, i);
  cs_engine_tick (engine, sim_machine_enter (node->machine));
  cs_runtime_keep (change, node->tree);
  cs_doubts_add_rounds (engine, change);
  node->sim->counts[SIM_COUNT_WENT_BACK] += change->changes->len > 0;
  sim_service_host.commit (&(CsAction){ .kind = CS_ACTION_COMMIT, .transaction = change }, node->machine->host);
  cs_transaction_free (change);
}

static gboolean
copy_cb (const char *key, GVariant *value, guint64 revision, gpointer tree)
{
  cs_tree_set (tree, key, value, revision);
  return TRUE;
}

static void
back_up_or_restore (SimNode *node)
{
  g_autoptr (CsTree) backup = g_steal_pointer (&node->sim->backup), wanted = NULL;

  if (backup == NULL)
    {
      node->sim->backup = cs_tree_new ();
      cs_tree_visit (node->tree, "", copy_cb, node->sim->backup);
      return;
    }
  wanted = cs_restore_adapt_backup (node->tree, backup, NULL);
  go_back (node, cs_inverse_to_tree (node->tree, wanted));
}

/* Keeps the inverse of the operator's last change. */
void
sim_manual_read (Sim *sim, const CsApplied *applied)
{
  g_autoptr (CsTransaction) undo = cs_transaction_new ();
  gboolean is_operational = FALSE;

  for (guint i = 0; i < applied->changes->len && sim_manual_is_used (sim->story); i++)
    {
      const CsAppliedChange *change = applied->changes->pdata[i];
      CsKey key;

      if (g_str_has_suffix (change->key, "/Name"))
        return;
      is_operational |= cs_key_parse (change->key, &key) && cs_key_is_operational (&key);
      if (change->before != NULL)
        cs_transaction_set (undo, change->key, change->before);
      else
        cs_transaction_delete (undo, change->key);
    }
  if (!is_operational)
    return;
  g_clear_pointer (&sim->undo, cs_transaction_free);
  sim->undo = g_steal_pointer (&undo);
}

/* One step of the operator, who takes them until all faults are repaired. */
void
sim_manual_work (Sim *sim)
{
  SimNode *node = &sim->nodes[1 + sim_random_draw (&sim->random, sim->n_nodes)];
  guint choice = (guint) sim_random_draw (&sim->random, 100);

  if (sim->is_healed)
    return;
  sim_queue_push (&sim->queue, sim->now + (gint64) sim_random_draw (&sim->random, SIM_S), SIM_MANUAL_WORK, 0, 0);
  if (!sim_operator_reaches (node))
    return;
  if (choice < 24)
    set_mode (node, scopes[sim_random_draw (&sim->random, G_N_ELEMENTS (scopes))], choice < 9);
  else if (choice < 28)
    back_up_or_restore (node);
  else if (choice < 31 && sim->undo != NULL)
    go_back (node, g_steal_pointer (&sim->undo));
  else if (choice < 35)
    sim_operator_call (node, sim_clones_are_used (sim->story) ? "resource:d1" : "resource:a1", "Probe", NULL, NULL);
  else if (choice < 45)
    {
      node->machine->host->probe_ms = choice < 37 ? (guint) sim_random_draw (&sim->random, 15000) : 0;
      node->machine->host->fails_probes = choice == 37;
    }
  else
    work_by_hand (node);
}

/* Sees each order before the monitor does. */
void
sim_manual_check_order (TeamNode *host, const CsOrder *order)
{
  SimNode *node = ((SimMachine *) host->team->user_data)->node;
  CsResource *resource = cs_model_get_resource (host->model, order->resource_id);
  gboolean is_promotion = order->kind == CS_ORDER_PROMOTE;
  guint count = 0;
  CsRole role;

  if (!is_promotion && order->kind != CS_ORDER_ONLINE)
    return;
  if (!is_promotion && team_really_runs (host, order->resource_id, &role))
    {
      node->sim->counts[SIM_COUNT_ADOPTED]++;
      return;
    }
  for (guint32 i = 1; i <= node->sim->n_nodes; i++)
    {
      TeamNode *other = node->sim->nodes[i].machine != NULL ? node->sim->nodes[i].machine->host : host;
      const char *id = is_promotion ? cs_resource_get_part_on (resource->definition, other->id)->id : resource->id;

      count += other != host && team_really_runs (other, id, &role) && (!is_promotion || role != CS_ROLE_REPLICA);
    }
  if (count >= (is_promotion ? resource->group->clone->primaries->len : 1))
    sim_violate (node->sim, "the cluster creates a second %s of %s on %u", is_promotion ? "primary" : "copy",
                 order->resource_id, node->number);
}

/* Ends the operator's work. Afterwards nothing may be in doubt, or run other than the cluster believes. */
char *
sim_manual_find_unrest (SimNode *node)
{
  TeamNode *host = node->machine->host;
  g_autoptr (GPtrArray) all = cs_model_list_runnable (host->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < all->len; i++)
    if (cs_resource_is_maintained (all->pdata[i]))
      {
        for (guint j = 0; j < G_N_ELEMENTS (scopes); j++)
          set_mode (node, scopes[j], FALSE);
        node->sim->busy_at = MIN (node->sim->now, node->sim->story->end_at + 30 * SIM_S); /* the recovery begins now */
        return g_strdup ("maintenance mode does not end");
      }
  for (guint i = 0; i < all->len; i++)
    {
      CsResource *resource = all->pdata[i];
      const TeamMonitor *monitor = g_hash_table_lookup (host->monitors, resource->id);

      /* Such a copy may be a service that someone is about to hand over, so the cluster only reports it. */
      if (!cs_probe_was_ever_started (resource)
          && (!cs_probe_is_desired (resource)
              || (cs_probes_has_copy (host->engine, resource)
                  && cs_probe_adoption_needs_offline_group (host->engine, resource->group))))
        continue;
      if (g_hash_table_contains (host->strays, resource->id) || cs_doubt_is_open_here (host->engine, resource)
          || (monitor != NULL && monitor->state == MONITOR_UP
              && (monitor->is_gone || monitor->is_maintained || monitor->hand_role != CS_ROLE_NONE)))
        return g_strdup_printf ("%s is not under control on %u in the end", resource->id, node->number);
    }
  return NULL;
}
