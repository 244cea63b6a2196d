/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-presence.h"
#include "cs-review-gossip.h"
#include "cs-review-schedule.h"
#include "cs-reviews.h"

/*
 * Exchanges the answers of reviews. A message is an a{sv} with "incarnation" (t), "review-number" (t) and one of:
 *
 *   "reviews"          a{s CLUSTER_REVIEW_TYPE}: the answers that have changed, or all with "reviews-complete" (b).
 *                      Only such a message raises the number.
 *   "review-resend"    s: the id of a node whose answers the sender has missed
 *   "review-round"     (ts): a number, and the path of the object to review now, or "" for all
 *   "review-finished"  (st): the node that asked for a round, and its number
 *
 * The ordinary status, which is repeated anyway, has the number too. So a lost message is noticed without any message
 * of its own.
 */

#define ANSWERS_TYPE "a{s" CLUSTER_REVIEW_TYPE "}"

struct _CsReviewGossip
{
  gboolean sends_all;
  guint64 last_round;
  GHashTable *awaited; /* set of "ROUND/NODE" */
};

static char *
build_key (guint64 round, const char *node)
{
  return g_strdup_printf ("%" G_GUINT64_FORMAT "/%s", round, node);
}

static void
note_finished (CsEngine *self, guint64 round, const char *node)
{
  g_autofree char *key = build_key (round, node);

  g_hash_table_remove (self->review_gossip->awaited, key);
}

/* Consumes @value. */
static void
send_message (CsEngine *self, const char *key, GVariant *value, gboolean is_complete)
{
  CsMember *here = cs_membership_find (self->presence->membership, cs_model_get_local_node_id (self->model));
  g_autoptr (GVariant) owned = g_variant_ref_sink (value);
  GVariantDict status;

  if (here == NULL || self->presence->membership->members->len < 2)
    return;
  g_variant_dict_init (&status, NULL);
  g_variant_dict_insert (&status, "incarnation", "t", here->incarnation);
  g_variant_dict_insert (&status, "review-number", "t", self->reviews->last_number);
  g_variant_dict_insert_value (&status, key, owned);
  if (is_complete)
    g_variant_dict_insert (&status, "reviews-complete", "b", TRUE);
  cs_action_add (self, CS_ACTION_GOSSIP, g_variant_dict_end (&status));
}

static void
send_answers (CsEngine *self)
{
  GHashTable *own = cs_reviews_get_reviewer (self, cs_model_get_local_node_id (self->model))->answers;
  gboolean sends_all = self->review_gossip->sends_all;
  GVariantBuilder answers;
  GHashTableIter iter;
  gpointer id;

  g_variant_builder_init (&answers, G_VARIANT_TYPE (ANSWERS_TYPE));
  g_hash_table_iter_init (&iter, sends_all ? own : self->reviews->changed);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      GVariant *answer = cs_review_get_value (g_hash_table_lookup (own, id));

      g_variant_builder_add (&answers, "{s@" CLUSTER_REVIEW_TYPE "}", id,
                             answer != NULL ? answer : g_variant_new (CLUSTER_REVIEW_TYPE, NULL));
    }
  self->reviews->last_number++;
  send_message (self, "reviews", g_variant_builder_end (&answers), sends_all);
  g_hash_table_remove_all (self->reviews->changed);
  self->review_gossip->sends_all = FALSE;
}

/* Forgets the answers of @node, except those that @kept (nullable) has. */
static void
forget_answers (CsEngine *self, const char *node, GVariant *kept)
{
  GHashTable *answers = cs_reviews_get_reviewer (self, node)->answers;
  g_autofree const char **known = (const char **) g_hash_table_get_keys_as_array (answers, NULL);
  g_auto (GStrv) ids = g_strdupv ((char **) known);
  g_autoptr (GHashTable) listed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (gsize i = 0; kept != NULL && i < g_variant_n_children (kept); i++)
    {
      char *id;

      g_variant_get_child (kept, i, "{s*}", &id, NULL);
      g_hash_table_add (listed, id);
    }
  for (guint i = 0; ids[i] != NULL; i++)
    if (!g_hash_table_contains (listed, ids[i]))
      cs_reviews_set (self, node, ids[i], NULL);
}

/* A change on another node is often part of a rollout. An outdated answer of this node would then look like drift. */
static void
follow_facts (CsEngine *self, const char *id, const CsReviewAnswer *before, GVariant *value)
{
  g_autoptr (CsReviewAnswer) after = cs_review_answer_new (value);
  g_autoptr (GVariant) old_facts = cs_review_dup_facts (before), new_facts = cs_review_dup_facts (after);

  if (g_variant_n_children (old_facts) > 0 && !g_variant_equal (old_facts, new_facts))
    cs_review_schedule_soon (self, id);
}

static void
take_answers (CsEngine *self, const char *node, GVariant *status, guint64 number)
{
  g_autoptr (GVariant) answers = g_variant_lookup_value (status, "reviews", G_VARIANT_TYPE (ANSWERS_TYPE));
  CsReviewer *reviewer = cs_reviews_get_reviewer (self, node);
  gboolean is_complete = g_variant_lookup (status, "reviews-complete", "b", NULL);

  if (number < reviewer->number)
    return;
  if (!is_complete && number != reviewer->number + (answers != NULL ? 1 : 0))
    reviewer->is_complete = FALSE;
  reviewer->is_complete |= is_complete;
  reviewer->number = number;
  if (is_complete)
    forget_answers (self, node, answers);
  for (gsize i = 0; answers != NULL && i < g_variant_n_children (answers); i++)
    {
      g_autoptr (GVariant) answer = NULL;
      g_autofree char *id = NULL;

      g_variant_get_child (answers, i, "{s@" CLUSTER_REVIEW_TYPE "}", &id, &answer);
      follow_facts (self, id, g_hash_table_lookup (reviewer->answers, id), answer);
      cs_reviews_set (self, node, id, answer);
    }
  /* Two requests must not answer each other. */
  if (!reviewer->is_complete && !g_variant_lookup (status, "review-resend", "&s", NULL))
    send_message (self, "review-resend", g_variant_new_string (node), FALSE);
}

CsReviewGossip *
cs_review_gossip_new (void)
{
  CsReviewGossip *self = g_new0 (CsReviewGossip, 1);

  self->awaited = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

void
cs_review_gossip_free (CsReviewGossip *self)
{
  g_hash_table_unref (self->awaited);
  g_free (self);
}

void
cs_review_gossip_flush (CsEngine *self)
{
  const char *here = cs_model_get_local_node_id (self->model);
  guint64 round;
  char *node;

  if (self->review_gossip->sends_all || g_hash_table_size (self->reviews->changed) > 0)
    send_answers (self);
  while (cs_review_schedule_take_finished (self, &node, &round))
    {
      if (g_str_equal (node, here))
        note_finished (self, round, here);
      else
        send_message (self, "review-finished", g_variant_new ("(st)", node, round), FALSE);
      g_free (node);
    }
}

/* @status: any `a{sv}` that @node has sent; other messages are ignored. Returns: whether answers may have changed */
gboolean
cs_review_gossip_hear (CsEngine *self, const char *node, GVariant *status)
{
  const char *here = cs_model_get_local_node_id (self->model), *text;
  guint64 incarnation, number, round;
  gboolean is_news;
  CsReviewer *reviewer;

  if (!self->reviews->is_enabled || g_str_equal (node, here) || !g_variant_is_of_type (status, G_VARIANT_TYPE_VARDICT)
      || !g_variant_lookup (status, "review-number", "t", &number)
      || !g_variant_lookup (status, "incarnation", "t", &incarnation))
    return FALSE;
  reviewer = cs_reviews_get_reviewer (self, node);
  if (incarnation < reviewer->incarnation)
    return FALSE;
  is_news = number != reviewer->number || incarnation > reviewer->incarnation;
  if (incarnation > reviewer->incarnation)
    {
      forget_answers (self, node, NULL);
      *reviewer = (CsReviewer){ .incarnation = incarnation, .is_complete = TRUE, .answers = reviewer->answers };
    }
  take_answers (self, node, status, number);
  if (g_variant_lookup (status, "review-resend", "&s", &text) && g_str_equal (text, here))
    self->review_gossip->sends_all = TRUE;
  if (g_variant_lookup (status, "review-round", "(t&s)", &round, &text))
    cs_review_schedule_begin_round (self, node, round, text);
  if (g_variant_lookup (status, "review-finished", "(&st)", &text, &round) && g_str_equal (text, here))
    note_finished (self, round, node);
  return is_news;
}

/* Has every node review the resource or group at the path @object now, or everything if that is "". Returns a number
 * for cs_review_gossip_end_round(). */
guint64
cs_review_gossip_begin_round (CsEngine *self, const char *object)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  /* The answer to a round of the previous service must not match. */
  guint64 round = MAX (self->review_gossip->last_round + 1, (guint64) self->now.steady_us);

  self->review_gossip->last_round = round;
  for (guint i = 0; i < nodes->len; i++)
    {
      const CsNode *node = nodes->pdata[i];
      const CsMember *member = cs_membership_find (self->presence->membership, node->id);

      if (node->is_local
          || (member != NULL && cs_reviews_get_reviewer (self, node->id)->incarnation == member->incarnation))
        g_hash_table_add (self->review_gossip->awaited, build_key (round, node->id));
    }
  cs_review_schedule_begin_round (self, cs_model_get_local_node_id (self->model), round, object);
  send_message (self, "review-round", g_variant_new ("(ts)", round, object), FALSE);
  return round;
}

gboolean
cs_review_gossip_is_awaited (CsEngine *self, guint64 round, const CsNode *node)
{
  g_autofree char *key = build_key (round, node->id);

  return (node->is_local || node->is_up) && g_hash_table_contains (self->review_gossip->awaited, key);
}

static gboolean
has_prefix (gpointer key, gpointer value, gpointer prefix)
{
  return g_str_has_prefix (key, prefix);
}

/* Nothing waits for the round any longer. Its reviews continue. */
void
cs_review_gossip_end_round (CsEngine *self, guint64 round)
{
  g_autofree char *prefix = build_key (round, "");

  g_hash_table_foreach_remove (self->review_gossip->awaited, has_prefix, prefix);
}
