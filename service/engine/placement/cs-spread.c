/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-ownership.h"
#include "cs-spread.h"

/* Spreads the groups over the nodes where no preference decides. */

typedef struct
{
  guint8 bytes[32];
} Lot;

/* A substitute for chance. It is the same on all nodes, and differs for each group and each of its owners. */
static void
draw_lot (CsPlacement *self, CsGroup *group, CsNode *node, Lot *lot)
{
  g_autoptr (GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  gsize size = sizeof lot->bytes;
  char text[128];

  g_snprintf (text, sizeof text, "%s %" G_GUINT64_FORMAT " %s", group->id, cs_ownership_get_token (self->engine, group),
              node->id);
  g_checksum_update (checksum, (const guchar *) text, -1);
  g_checksum_get_digest (checksum, lot->bytes, &size);
}

static CsNode *
find_fewest_groups (CsPlacement *self, CsGroup *group, const GPtrArray *nodes)
{
  CsNode *best = NULL;
  Lot best_lot, lot;
  guint best_load = G_MAXUINT;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      guint load = cs_placement_get_load (self, node);

      if (load > best_load)
        continue;
      draw_lot (self, group, node, &lot);
      if (best != NULL && load == best_load && memcmp (&lot, &best_lot, sizeof lot) > 0)
        continue;
      best = node;
      best_load = load;
      best_lot = lot;
    }
  return best;
}

/* Returns NULL if the size of a node is unknown. */
static CsNode *
find_least_filled (const CsRoom *room, const CsClaim *claim, const GPtrArray *nodes)
{
  const CsAccount *current = cs_room_get_place (room, claim);
  double lowest = G_MAXDOUBLE;
  CsNode *best = NULL;

  for (guint i = 0; i < nodes->len; i++)
    {
      const CsAccount *account = cs_ledger_get_account (room->ledger, nodes->pdata[i]);
      double fill = cs_room_get_fill (room, account, claim, account != current);

      best = fill < lowest ? account->node : best;
      lowest = MIN (fill, lowest);
    }
  return lowest >= 0 ? best : NULL;
}

/* Sets the node and the rule of @place. */
void
cs_spread_choose (CsPlacement *self, CsGroup *group, const GPtrArray *nodes, CsPlace *place)
{
  const CsClaim *claim = cs_placement_get_claim (self, group);

  place->node = claim != NULL ? find_least_filled (self->room, claim, nodes) : NULL;
  place->rule = place->node != NULL ? "LowestLoad" : "FewestGroups";
  if (place->node == NULL)
    place->node = find_fewest_groups (self, group, nodes);
}
