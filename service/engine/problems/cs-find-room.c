/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-find-room.h"

/* Finds the nodes that are over their capacity, and those whose loss would leave a group without room. */

#define NAMED_MAX 3

static void
check_excess (CsProblemSet *set, const CsLedger *ledger, const CsAccount *account)
{
  CsAmounts none = { { 0 } }, running = account->staying;
  g_autofree char *excess = NULL;
  CsProblem *problem;

  /* Groups that are about to get room, or to be refused, exceed nothing. */
  for (guint i = 0; i < account->claims->len; i++)
    {
      const CsClaim *claim = account->claims->pdata[i];
      gboolean is_up = claim->group->state == CS_GROUP_ONLINE || claim->group->state == CS_GROUP_PARTIAL;

      if (claim->is_counted && (claim->target == account || (claim->target == NULL && !is_up)))
        cs_ledger_add (ledger, &running, &claim->amounts, -1);
    }
  excess = cs_room_describe_lack (ledger, account, &none, &running);
  if (excess == NULL)
    return;
  problem = cs_problem_set_add_for_node (set, CS_PROBLEM_OVER_CAPACITY, account->node);
  cs_problem_describe (problem, _ ("Its groups keep running. Move or stop one of them, or raise the node's Capacity."),
                       _ ("Node “%s” exceeds its capacity by %s"), problem->name, excess);
  cs_problem_offer_for (problem, CS_REMEDY_REBALANCE, CS_PATH_ROOT "/Cluster", "");
  cs_problem_offer (problem, CS_REMEDY_CAPACITY);
}

/* Reports the groups that have no room in the @forecast of the loss of @node. */
void
cs_find_room_after_loss (CsProblemSet *set, const CsForecast *forecast, CsNode *node)
{
  g_autoptr (GPtrArray) nodes = NULL;
  g_autoptr (GString) details = NULL;
  CsProblem *problem = NULL;

  for (guint i = 0; i < forecast->outcomes->len; i++)
    {
      const CsOutcome *outcome = forecast->outcomes->pdata[i];

      if (outcome->obstacle.kind != CS_OBSTACLE_NO_ROOM || !outcome->is_running)
        continue;
      if (problem == NULL)
        {
          problem = cs_problem_set_add_for_node (set, CS_PROBLEM_NO_ROOM, node);
          details = g_string_new (NULL);
        }
      g_ptr_array_add (problem->related, g_strdup (outcome->group->path));
      if (problem->related->len <= NAMED_MAX)
        g_string_append_printf (details, "%s%s", details->len > 0 ? "; " : "", outcome->obstacle.reason);
    }
  if (problem == NULL)
    return;
  cs_problem_describe (problem, details->str,
                       g_dngettext (GETTEXT_PACKAGE, "If node “%s” fails, %u group has no room",
                                    "If node “%s” fails, %u groups have no room", problem->related->len),
                       problem->name, problem->related->len);
  cs_problem_offer (problem, CS_REMEDY_CAPACITY);
  nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);
  for (guint i = 0; i < nodes->len && problem->cause == NULL; i++)
    {
      CsNode *other = nodes->pdata[i];

      if (other != node && cs_properties_get_boolean (&other->properties, CS_NODE_CAN_HOST))
        problem->cause = cs_problem_set_find_absence (set, other);
    }
}

void
cs_find_room_problems (CsProblemSet *set)
{
  const CsLedger *ledger = cs_ledger_get (set->engine->model);

  for (guint i = 0; ledger != NULL && i < ledger->accounts->len; i++)
    {
      const CsAccount *account = ledger->accounts->pdata[i];

      if (account->node->is_up && account->claims->len > 0)
        check_excess (set, ledger, account);
    }
}

/* Adds only the problems with room that follow from the loss of a node. */
void
cs_find_room_reserve (CsProblemSet *set)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      g_autoptr (CsForecast) forecast =
        cs_forecast_new_for_node (set->engine, nodes->pdata[i], NULL, CS_FORECAST_ATTENDED | CS_FORECAST_BRIEF);

      cs_find_room_after_loss (set, forecast, nodes->pdata[i]);
    }
}
