/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-reviews.h"
#include "cs-standby-poll.h"

/* Asks the other possible owners of a resource whether they reach something that its module has lost on this node. */

/* The module waits for 10 s. */
#define TIMEOUT_MS 6000

static void
answered_cb (const GPtrArray *answers, gboolean is_stopped, gpointer invocation)
{
  GVariantBuilder names = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  for (guint i = 0; i < answers->len; i++)
    {
      const CsRoundAnswer *answer = answers->pdata[i];
      g_autoptr (GVariant) output = cs_round_answer_dup_output (answer);
      gboolean is_reachable;

      if (output != NULL && g_variant_lookup (output, "reachable", "b", &is_reachable) && is_reachable)
        g_variant_builder_add (&names, "s", answer->node_name);
    }
  g_dbus_method_invocation_return_value (invocation, g_variant_new ("(v)", g_variant_builder_end (&names)));
}

/* Returns: whether this call of ResourceMonitor.Ask was a valid PollStandbys. The pool has verified `type`. */
gboolean
cs_standby_poll_answer (CsModel *model, const CsRoute *route, GDBusMethodInvocation *invocation)
{
  g_autoptr (GVariant) options = NULL, input = NULL;
  g_autofree const char **words = NULL;
  g_autoptr (GPtrArray) nodes = NULL;
  const char *method, *type;
  CsResource *resource;
  CsRound *round;

  g_variant_get (g_dbus_method_invocation_get_parameters (invocation), "(&s^a&s@a{sv})", &method, &words, &options);
  resource = g_str_equal (method, "PollStandbys") && words[0] != NULL ? cs_model_get_resource (model, words[0]) : NULL;
  if (resource == NULL || !g_variant_lookup (options, "type", "&s", &type)
      || !g_variant_lookup (options, "input", "@a{sv}", &input))
    return FALSE;
  round = cs_round_new (route, NULL, invocation);
  nodes = cs_model_list (model, CS_OBJECT_NODE);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsQuestion question;

      if (node->is_local || !node->is_up || !cs_reviews_apply (cs_resource_get_definition (resource), node))
        continue;
      question = cs_question_for_module (type, "check-reach", input, TIMEOUT_MS);
      cs_round_ask (round, node, &question);
    }
  cs_round_then (round, answered_cb);
  return TRUE;
}
