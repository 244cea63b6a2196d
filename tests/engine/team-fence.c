/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fence-targets.h"
#include "team.h"

/* Fence devices that do as they are told, or not. */

typedef struct
{
  char *id;
  char *verb;
  guint target; /* number of a node, 0: none */
  guint boots; /* of the machine that runs the agents */
} Order;

static void
order_free (gpointer data)
{
  Order *order = data;

  g_free (order->id);
  g_free (order->verb);
  g_free (order);
}

static TeamNode *
find (Team       *self,
      const char *name,
      gboolean    by_id)
{
  for (guint i = 0; i < self->n_nodes; i++)
    if (g_str_equal (by_id ? self->nodes[i].id : self->nodes[i].name, name))
      return &self->nodes[i];
  return NULL;
}

static void
boot_cb (Team     *self,
         TeamNode *node,
         gpointer  data)
{
  if (!node->is_on)
    team_power_on (self, node->number);
}

static void
cut (Team     *self,
     TeamNode *node)
{
  team_power_off (self, node->number);
  if (self->fence_boot_ms > 0)
    team_later (self, self->fence_boot_ms, node, boot_cb, NULL, NULL);
}

/* All that can be reached are told. */
static void
answer_cb (Team     *self,
           TeamNode *from,
           gpointer  data)
{
  Order *order = data;
  gboolean is_fence = g_str_equal (order->verb, "fence"), ok = self->fence != FENCE_FAILS && self->fence != FENCE_IS_NOT_ASKED;
  const char *remark = self->fence == FENCE_IS_WEAK_SBD && g_str_equal (order->verb, "sbd") ? CS_SBD_WEAK : "";

  if (self->fence == FENCE_ONLY_ANSWERS)
    ok = g_str_equal (order->verb, "status") || g_str_equal (order->verb, "monitor");
  if (!from->is_on || from->boots != order->boots)
    return; /* the agents have ended with the machine */
  if (is_fence && self->fence == FENCE_WORKS && order->target != 0 && self->nodes[order->target - 1].is_on)
    cut (self, &self->nodes[order->target - 1]);
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->nodes[i].engine != NULL && !self->nodes[i].is_frozen && (from == &self->nodes[i] || (from->is_connected && self->nodes[i].is_connected)))
      cs_engine_fence_result (self->nodes[i].engine, order->id, ok, self->fence == FENCE_IS_NOT_ASKED ? "" : "switch", NULL, ok ? remark : "it does not answer", &self->now);
}

static void
note_plug (Team *self, GVariant *order)
{
  g_autoptr(GVariant) levels = g_variant_lookup_value (order, "levels", NULL);
  g_autoptr(GVariant) level = g_variant_n_children (levels) > 0 ? g_variant_get_child_value (levels, 0) : NULL;
  const char *plug = "";

  if (level != NULL)
    g_variant_get_child (level, 0, "(&s&s&s&sua{ss})", NULL, NULL, &plug, NULL, NULL, NULL);
  team_note (self, "the first device switches plug '%s'", plug);
}

void
team_fence (TeamNode *node,
            GVariant *order)
{
  Team *self = node->team;
  const char *id, *verb, *executor, *target;
  TeamNode *runs_there, *cut_off;
  Order *copy;

  if (g_variant_lookup (order, "withdrawn", "&s", &id))
    {
      self->fence_withdrawals++; /* the only device is at work already */
      return;
    }
  copy = g_new0 (Order, 1);
  g_assert_true (g_variant_lookup (order, "id", "&s", &id));
  g_assert_true (g_variant_lookup (order, "verb", "&s", &verb));
  g_assert_true (g_variant_lookup (order, "executor", "&s", &executor));
  g_assert_true (g_variant_lookup (order, "target", "&s", &target));
  runs_there = find (self, executor, TRUE);
  cut_off = find (self, target, FALSE);
  g_assert_nonnull (runs_there);
  *(g_str_equal (verb, "fence") ? &self->fences : &self->fence_tests) += 1;
  copy->id = g_strdup (id);
  copy->verb = g_strdup (verb);
  copy->boots = runs_there->boots;
  copy->target = cut_off != NULL ? cut_off->number : 0;
  if (g_str_equal (verb, "fence"))
    {
      self->fenced_from = runs_there->number;
      note_plug (self, order);
    }
  team_note (self, "%s asks %s for %s of %s", node->name, runs_there->name, verb, target);
  if (self->fence == FENCE_IS_MUTE)
    order_free (copy);
  else
    team_later (self, self->fence_ms, runs_there, answer_cb, copy, order_free);
}
