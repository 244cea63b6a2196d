/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fitness.h"
#include "cs-preemption.h"

/* Which groups give up their room for a group with a higher priority. */

static gboolean
can_yield (const CsRoom *room, const CsClaim *claim, const CsAccount *account)
{
  return claim->owner == account && cs_room_get_place (room, claim) == account && claim->group->clone == NULL
         && !cs_group_is_held (claim->group);
}

/* Removes the weakest groups from @account until @claim fits, and sets @taken to the room that the others use.
 * Returns how many of the ranked claims it has passed, or -1 if @claim cannot be made to fit. */
static int
make_room (CsEngine *engine, const CsRoom *room, const CsClaim *claim, CsAccount *account, CsAmounts *taken)
{
  const CsLedger *ledger = room->ledger;
  const GPtrArray *ranked;

  *taken = room->staying[account->index];
  if (cs_room_get_place (room, claim) == account)
    cs_ledger_add (ledger, taken, &claim->amounts, -1);
  if (cs_room_fits (ledger, account, taken, &claim->amounts))
    return 0;
  if (claim->priority == ledger->lowest_priority || cs_group_is_held (claim->group)
      || cs_fitness_get_wait (&(CsPlacement){ .engine = engine }, claim->group, account->node, CS_TO_DISPLACE) > 0)
    return -1;
  ranked = cs_account_rank_claims (account);
  for (guint i = 0; i < ranked->len && ((CsClaim *) ranked->pdata[i])->priority < claim->priority; i++)
    {
      const CsClaim *other = ranked->pdata[i];

      if (!can_yield (room, other, account))
        continue;
      cs_ledger_add (ledger, taken, &other->amounts, -1);
      if (cs_room_fits (ledger, account, taken, &claim->amounts))
        return (int) i + 1;
    }
  return -1;
}

/* Returns the groups that must leave @node so that @group, which has demands, fits there. The list is empty if it fits
 * once the current moves have ended, and NULL if it cannot be made to fit. */
GPtrArray *
cs_preemption_find_victims (CsEngine *engine, const CsRoom *room, CsGroup *group, CsNode *node)
{
  const CsLedger *ledger = room->ledger;
  const CsClaim *claim = cs_ledger_get_claim (ledger, group);
  CsAccount *account = cs_ledger_get_account (ledger, node);
  CsAmounts taken;
  int count = make_room (engine, room, claim, account, &taken);
  GPtrArray *victims = count >= 0 ? g_ptr_array_new () : NULL;

  /* A large victim may leave enough room to spare a weaker one. */
  while (count-- > 0)
    {
      const CsClaim *other = cs_account_rank_claims (account)->pdata[count];

      if (!can_yield (room, other, account))
        continue;
      cs_ledger_add (ledger, &taken, &other->amounts, 1);
      if (cs_room_fits (ledger, account, &taken, &claim->amounts))
        continue;
      cs_ledger_add (ledger, &taken, &other->amounts, -1);
      g_ptr_array_add (victims, other->group);
    }
  return victims;
}

/* Returns 0 if @group displaces nothing from @node, a number that grows with the priority of its victims, or -1 if it
 * cannot be made to fit. */
gint64
cs_preemption_get_cost (CsEngine *engine, const CsRoom *room, CsGroup *group, CsNode *node)
{
  CsAccount *account = cs_ledger_get_account (room->ledger, node);
  CsAmounts taken;
  int count = make_room (engine, room, cs_ledger_get_claim (room->ledger, group), account, &taken);

  return count <= 0 ? count : 1 + (gint64) ((CsClaim *) cs_account_rank_claims (account)->pdata[count - 1])->priority;
}
