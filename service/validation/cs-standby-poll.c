/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-level.h"
#include "cs-reviews.h"
#include "cs-standby-poll.h"

/* Asks the other possible owners of a resource whether they reach something that its module has lost on this node. */

/* The module waits for 10 s. */
#define TIMEOUT_MS 6000

/* A reference-counted box that answers the module when it is freed. */
typedef struct
{
  GDBusMethodInvocation *invocation;
  GPtrArray *nodes; /* for each question, the node's name if it has said yes, or else NULL */
} Poll;

typedef struct
{
  Poll *poll;
  guint position;
  char *node;
} Question;

static void
finish (gpointer data)
{
  Poll *self = data;
  GVariantBuilder names = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  for (guint i = 0; i < self->nodes->len; i++)
    if (self->nodes->pdata[i] != NULL)
      g_variant_builder_add (&names, "s", self->nodes->pdata[i]);
  g_dbus_method_invocation_return_value (self->invocation, g_variant_new ("(v)", g_variant_builder_end (&names)));
  g_ptr_array_unref (self->nodes);
}

static void
answered_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  g_autofree Question *question = user_data;
  g_autoptr (GVariant) output = result != NULL ? g_variant_get_child_value (result, 0) : NULL;
  gboolean is_reachable;

  if (output != NULL && g_variant_lookup (output, "reachable", "b", &is_reachable) && is_reachable)
    question->poll->nodes->pdata[question->position] = g_steal_pointer (&question->node);
  g_free (question->node);
  g_rc_box_release_full (question->poll, finish);
}

static CsRequest *
new_request (Poll *self, const char *type, CsNode *node, GVariant *input)
{
  Question question = { g_rc_box_acquire (self), self->nodes->len, g_strdup (cs_node_get_name (node)) };

  g_ptr_array_add (self->nodes, NULL);
  return cs_request_new (CS_OBJECT_RESOURCE_TYPE, type, "org.cluster.ResourceType", "Control",
                         g_variant_new ("(s@a{sv})", "check-reach", input),
                         g_variant_new_parsed ("{'node': <%o>, 'timeout-ms': <%u>}", node->path, TIMEOUT_MS),
                         answered_cb, g_memdup2 (&question, sizeof question));
}

/*
 * @carry_out gets @service, and handles a request on the node that its options name. The pool has verified `type`.
 * Returns: whether this call of ResourceMonitor.Ask was a valid PollStandbys
 */
gboolean
cs_standby_poll_answer (CsModel *model, CsForwardHandle carry_out, gpointer service, GDBusMethodInvocation *invocation)
{
  g_autoptr (GVariant) options = NULL, input = NULL;
  g_autofree const char **words = NULL;
  g_autoptr (GPtrArray) nodes = NULL;
  const char *method, *type;
  CsResource *resource;
  Poll *self;

  g_variant_get (g_dbus_method_invocation_get_parameters (invocation), "(&s^a&s@a{sv})", &method, &words, &options);
  resource = g_str_equal (method, "PollStandbys") && words[0] != NULL ? cs_model_get_resource (model, words[0]) : NULL;
  if (resource == NULL || !g_variant_lookup (options, "type", "&s", &type)
      || !g_variant_lookup (options, "input", "@a{sv}", &input))
    return FALSE;
  self = g_rc_box_new (Poll);
  *self = (Poll){ invocation, g_ptr_array_new_with_free_func (g_free) };
  nodes = cs_model_list (model, CS_OBJECT_NODE);
  /* Older nodes do not know the verb. */
  for (guint i = 0; i < nodes->len && cs_level_is_reached (model, CS_LEVEL_6); i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autoptr (CsRequest) request = NULL;

      if (node->is_local || !node->is_up || !cs_reviews_apply (cs_resource_get_definition (resource), node))
        continue;
      request = new_request (self, type, node, input);
      carry_out (request, service);
    }
  g_rc_box_release_full (self, finish);
  return TRUE;
}
