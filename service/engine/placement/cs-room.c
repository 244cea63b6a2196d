/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-object-keys.h"
#include "cs-room.h"
#include "cs-run.h"
#include "cs-ties.h"

/* When loads are compared, a node with this many virtual CPUs for each real one counts as full. */
#define CPU_OVERCOMMIT 4

/* Returns NULL if no group has demands. The result is valid until the model changes. */
CsRoom *
cs_room_new (CsModel *model)
{
  const CsLedger *ledger = cs_ledger_get (model);
  CsRoom *self;

  if (ledger == NULL)
    return NULL;
  self = g_new0 (CsRoom, 1);
  self->model = model;
  self->used = g_new (CsAmounts, ledger->accounts->len);
  self->staying = g_new (CsAmounts, ledger->accounts->len);
  self->places = g_hash_table_new (NULL, NULL);
  cs_room_reset (self, ledger);
  return self;
}

/* Begins again from @ledger, which is the model's or a copy of it. */
void
cs_room_reset (CsRoom *self, const CsLedger *ledger)
{
  self->ledger = ledger;
  g_hash_table_remove_all (self->places);
  for (guint i = 0; i < ledger->accounts->len; i++)
    {
      const CsAccount *account = ledger->accounts->pdata[i];

      self->used[i] = account->used;
      self->staying[i] = account->staying;
    }
}

void
cs_room_free (CsRoom *self)
{
  g_free (self->used);
  g_free (self->staying);
  g_hash_table_unref (self->places);
  g_free (self);
}

/* Returns the node on which @claim has room once all moves have ended, or NULL. */
const CsAccount *
cs_room_get_place (const CsRoom *self, const CsClaim *claim)
{
  gpointer place;

  if (g_hash_table_lookup_extended (self->places, claim, NULL, &place))
    return place;
  if (!claim->is_counted)
    return NULL;
  return claim->target != NULL ? claim->target : claim->owner;
}

/* A group uses its owner's room until it has left. */
static void
count (CsRoom *self, const CsClaim *claim, const CsAccount *account, int factor)
{
  if (account == NULL)
    return;
  cs_ledger_add (self->ledger, &self->staying[account->index], &claim->amounts, factor);
  if (account != claim->owner || !claim->is_counted)
    cs_ledger_add (self->ledger, &self->used[account->index], &claim->amounts, factor);
}

/* Counts @group on @node from now on, or nowhere if that is NULL. */
void
cs_room_put (CsRoom *self, const CsGroup *group, const CsNode *node)
{
  CsClaim *claim = cs_ledger_get_claim (self->ledger, group);
  CsAccount *account = cs_ledger_get_account (self->ledger, node);

  if (claim == NULL || !claim->is_wanted)
    return;
  count (self, claim, cs_room_get_place (self, claim), -1);
  count (self, claim, account, 1);
  g_hash_table_insert (self->places, claim, account);
}

/* Returns the index of the first capacity that is too small, or -1. */
static int
find_lack (const CsLedger *ledger, const CsAccount *account, const CsAmounts *taken, const CsAmounts *need)
{
  for (guint i = 0; i < ledger->names->len; i++)
    if (need->of[i] > 0 && taken->of[i] + need->of[i] > account->limit.of[i])
      return (int) i;
  return -1;
}

gboolean
cs_room_fits (const CsLedger *ledger, const CsAccount *account, const CsAmounts *taken, const CsAmounts *need)
{
  return find_lack (ledger, account, taken, need) < 0;
}

/* Returns the missing amount, such as "2 GiB of memory", or NULL if @need fits. */
char *
cs_room_describe_lack (const CsLedger *ledger, const CsAccount *account, const CsAmounts *taken, const CsAmounts *need)
{
  int i = find_lack (ledger, account, taken, need);

  return i < 0 ? NULL : cs_amount_describe (ledger->names->pdata[i], taken->of[i] + need->of[i] - account->limit.of[i]);
}

static guint64
get_move_revision (const CsRoom *self, const CsClaim *claim)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_GROUP, claim->group->id, "MovingTo");
  guint64 revision = 0;

  cs_tree_lookup (cs_model_get_tree (self->model), key, &revision);
  return revision;
}

/* Two nodes can send groups to the last room at the same time. The order of the log decides: a move ignores those that
 * were committed after it, so only the later one is turned back. Its owner sees that before it stops anything. */
static char *
describe_lack_on_arrival (const CsRoom *self, const CsClaim *claim)
{
  const CsAccount *target = claim->target;
  CsAmounts taken = self->staying[target->index];
  g_autoptr (GPtrArray) tie = NULL;
  guint64 own;

  cs_ledger_add (self->ledger, &taken, &claim->amounts, -1);
  if (cs_room_fits (self->ledger, target, &taken, &claim->amounts))
    return NULL;
  tie = cs_ties_collect (self->model, claim->group);
  own = get_move_revision (self, claim);
  for (guint i = 0; i < target->claims->len; i++)
    {
      const CsClaim *other = target->claims->pdata[i];
      guint64 its;

      if (other == claim || other->target != target || cs_room_get_place (self, other) != target)
        continue;
      its = get_move_revision (self, other);
      if (its > own
          || (its == own
              && (g_ptr_array_find (tie, other->group, NULL)
                  || cs_engine_compare_priorities (&claim->group, &other->group) < 0)))
        cs_ledger_add (self->ledger, &taken, &other->amounts, -1);
    }
  return cs_room_describe_lack (self->ledger, target, &taken, &claim->amounts);
}

/* Returns why @node has no free room for @group, or NULL. A node decides by itself about the groups that it owns, about
 * those that come to it to displace others, and about its instance of a clone that runs everywhere. */
char *
cs_room_why_not (const CsRoom *self, const CsGroup *group, const CsNode *node)
{
  const CsClaim *claim = cs_ledger_get_claim (self->ledger, group);
  const CsAccount *account = cs_ledger_get_account (self->ledger, node);
  g_autofree char *lack = NULL;

  if (claim == NULL || !claim->is_wanted || account == claim->owner || (account == claim->target && claim->is_waiting)
      || (cs_parts[group->part].is_pinned && cs_properties_get_uint (&group->properties, CS_GROUP_INSTANCE_COUNT) == 0))
    return NULL;
  if (self->is_quiet && cs_room_get_place (self, claim) != account)
    return cs_room_fits (self->ledger, account, &self->used[account->index], &claim->amounts) ? NULL : g_strdup ("");
  if (cs_room_get_place (self, claim) != account)
    lack = cs_room_describe_lack (self->ledger, account, &self->used[account->index], &claim->amounts);
  else if (account == claim->target)
    lack = describe_lack_on_arrival (self, claim);
  return lack != NULL ? g_strdup_printf (_ ("it lacks %s"), lack) : NULL;
}

/* The same for @groups together. */
char *
cs_room_why_not_all (const CsRoom *self, const GPtrArray *groups, const CsNode *node)
{
  const CsAccount *account = cs_ledger_get_account (self->ledger, node);
  g_autofree char *lack = NULL;
  gboolean any_arrives = FALSE;
  CsAmounts need = { { 0 } };

  for (guint i = 0; i < groups->len; i++)
    {
      const CsClaim *claim = cs_ledger_get_claim (self->ledger, groups->pdata[i]);

      if (claim == NULL || !claim->is_wanted || cs_room_get_place (self, claim) == account
          || (claim->is_counted && claim->owner == account))
        continue;
      cs_ledger_add (self->ledger, &need, &claim->amounts, 1);
      any_arrives |= claim->owner != account && claim->target != account;
    }
  if (any_arrives)
    lack = cs_room_describe_lack (self->ledger, account, &self->used[account->index], &need);
  return lack != NULL ? g_strdup_printf (_ ("it lacks %s for the groups that must run together"), lack) : NULL;
}

/* Returns the used share of the node's fullest capacity, or -1 if it has no known size. With @claim, only the
 * capacities that it needs count, and it is added @factor times. */
double
cs_room_get_fill (const CsRoom *self, const CsAccount *account, const CsClaim *claim, int factor)
{
  double fill = -1;

  for (guint i = 0; i < self->ledger->names->len; i++)
    {
      gint64 used = self->staying[account->index].of[i] + (claim != NULL ? factor * claim->amounts.of[i] : 0);
      gint64 size = account->size.of[i];

      if (size == CS_AMOUNT_UNLIMITED || (claim != NULL && claim->amounts.of[i] == 0))
        continue;
      if (account->limit.of[i] == CS_AMOUNT_UNLIMITED && g_str_equal (self->ledger->names->pdata[i], CS_AMOUNT_CPU))
        size *= CPU_OVERCOMMIT;
      fill = MAX (fill, size > 0 ? (double) used / (double) size : 2.0 * (double) used);
    }
  return fill;
}

static int
compare_turns (gconstpointer first, gconstpointer second, gpointer ledger)
{
  const CsGroup *one = *(CsGroup *const *) first, *other = *(CsGroup *const *) second;
  const CsClaim *a = cs_ledger_get_claim (ledger, one), *b = cs_ledger_get_claim (ledger, other);
  guint of_a = a != NULL ? a->priority : cs_properties_get_uint (&one->properties, CS_GROUP_PRIORITY);
  guint of_b = b != NULL ? b->priority : cs_properties_get_uint (&other->properties, CS_GROUP_PRIORITY);

  if (of_a != of_b)
    return of_a > of_b ? -1 : 1;
  if (a == NULL || b == NULL)
    return a == b ? strcmp (one->id, other->id) : (a == NULL) - (b == NULL);
  if (a->is_waiting != b->is_waiting)
    return a->is_waiting - b->is_waiting;
  return a->depth != b->depth ? (int) b->depth - (int) a->depth : cs_claim_compare_sizes (a, b);
}

/* Sorts @groups in the order in which they get room: by priority, then providers, then the large ones, because small
 * groups still fit into the gaps. */
void
cs_room_sort (CsModel *model, GPtrArray *groups)
{
  cs_room_sort_by (cs_ledger_get (model), groups);
}

/* The same for a copy of the ledger, or NULL. */
void
cs_room_sort_by (const CsLedger *ledger, GPtrArray *groups)
{
  g_ptr_array_sort_with_data (groups, compare_turns, (gpointer) ledger);
}
