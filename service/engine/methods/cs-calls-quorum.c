/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-attributes.h"
#include "cs-calls-member.h"
#include "cs-calls-submit.h"
#include "cs-commit.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-listening.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-quorum.h"
#include "cs-run.h"
#include "cs-survivor.h"

/* Calls about votes and forced quorum. */

/* A first vote counts only when its node is there, and so costs no majority. */
static gboolean
check_majority (CsEngine  *self,
                CsNode    *node,
                guint      votes,
                GError   **error)
{
  if ((votes == 1 && cs_quorum_get_votes (self, node) <= 1) || cs_quorum_keeps_with (self, node, votes, FALSE))
    return TRUE;
  if (votes == 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_WOULD_LOSE_QUORUM,
                 _("Without the vote of “%s”, the cluster would lose quorum. First start the nodes that are down, or "
                   "remove their votes"), cs_node_get_name (node));
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_WOULD_LOSE_QUORUM,
                 _("With the votes of “%s” set to %u, the cluster would lose quorum. Start the other nodes first"), cs_node_get_name (node), votes);
  return FALSE;
}

static char *
say_votes (CsNode *node,
           guint   votes)
{
  if (votes > 1 || cs_properties_get_uint (&node->properties, CS_NODE_VOTES) > 1)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                         "Node “%s” has %u vote",
                                         "Node “%s” has %u votes", votes), cs_node_get_name (node), votes);
  return g_strdup_printf (votes == 0 ? _("Node “%s” no longer has a vote") : _("Node “%s” now has a vote"), cs_node_get_name (node));
}

static void
note_outweighing (CsEngine      *self,
                  CsTransaction *change,
                  CsNode        *heavy)
{
  g_autofree char *cost = cs_quorum_describe_outweighing (cs_node_get_name (heavy));

  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "votes-changed", heavy->path, cs_node_get_name (heavy), NULL, NULL, cost));
}

void
cs_method_quorum_set_votes (CsEngine  *self,
                            CsRequest *request)
{
  g_autoptr(CsTransaction) change = NULL;
  g_autoptr(GError) error = NULL;
  const char *path;
  CsNode *node, *heavy;
  guint votes;

  g_variant_get (request->parameters, "(&ou)", &path, &votes);
  node = cs_calls_find_node (self, request, path);
  if (node == NULL)
    return;
  if (!cs_quorum_check_votes (self, votes, &error) || !check_majority (self, node, votes, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  change = cs_engine_new_change (self, request);
  change->summary = say_votes (node, votes);
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "Votes", g_variant_new_uint32 (votes));
  cs_calls_note_operator (self, change, request, "votes-changed", change->summary);
  heavy = cs_quorum_find_outweighing (self, node, votes);
  if (heavy != NULL)
    note_outweighing (self, change, heavy);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

/* @named: (out): set of ids. Whoever is there must be named, and this node with them: its database is the one that counts. */
static gboolean
check_force (CsEngine    *self,
             CsRequest   *request,
             GHashTable  *named)
{
  g_autoptr(GVariant) paths = g_variant_get_child_value (request->parameters, 0);
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  for (gsize i = 0; i < g_variant_n_children (paths); i++)
    {
      const char *path;
      CsNode *node;

      g_variant_get_child (paths, i, "&o", &path);
      node = cs_calls_find_node (self, request, path);
      if (node == NULL)
        return FALSE;
      g_hash_table_add (named, node->id);
    }
  if (self->presence->membership->has_quorum && self->listening->rival == 0)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("The cluster has quorum, so it cannot be "
                                                                           "forced. To confirm that a node is powered "
                                                                           "off, run: cluster node confirm-down NODE"));
      return FALSE;
    }
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if ((node != here && !node->is_up) || g_hash_table_contains (named, node->id))
        continue;
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("Node “%s” is reachable but not listed. "
                                                                              "Add it to the list, or stop it first"), cs_node_get_name (node));
      return FALSE;
    }
  return TRUE;
}

/* All that was not named is off, by the operator's word. */
static void
note_forced (CsEngine  *self,
             CsRequest *request)
{
  g_autoptr(GVariant) paths = g_variant_get_child_value (request->parameters, 0);
  g_autofree const char **named = g_variant_get_objv (paths, NULL);
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autoptr(GString) off = g_string_new (NULL);
  g_autofree char *now = g_strdup_printf ("%" G_GINT64_FORMAT, self->now.wall_us / G_TIME_SPAN_SECOND);
  CsTransaction *change = cs_engine_new_change (self, request);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (g_strv_contains (named, node->path))
        continue;
      g_string_append_printf (off, "%s“%s”", off->len > 0 ? ", " : "", cs_node_get_name (node));
      if (cs_doubt_is_node_off (self, node) || *cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP) == '\0')
        continue;
      cs_ownership_require_node (self, change, node);
      cs_engine_set (change, CS_OBJECT_NODE, node->id, "Membership", g_variant_new_string (CS_MEMBERSHIP_FENCED));
      cs_engine_set (change, CS_OBJECT_NODE, node->id, "StoppedBy", g_variant_new_string ("operator"));
    }
  /* Tells the instances of clones that their attributes may be outdated. */
  if (cs_model_get_clones (self->model)->len > 0)
    cs_attributes_put (change, "", "quorum-forced", now, CS_ATTRIBUTE_PERMANENT);
  change->summary = g_strdup_printf (_("Quorum forced with this node's database. Nodes declared powered off: %s"), off->len > 0 ? off->str : "–");
  cs_calls_note_operator (self, change, request, "quorum-forced", change->summary);
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

void
cs_method_quorum_force_quorum (CsEngine  *self,
                               CsRequest *request)
{
  g_autoptr(GHashTable) named = g_hash_table_new (g_str_hash, g_str_equal);

  if (!check_force (self, request, named) ||
      !cs_calls_is_confirmed (self, request, _("Make sure that the other nodes are powered off. If one is still "
                                               "running, this causes split brain. Changes that only those nodes have "
                                               "are lost")))
    return;
  if (request->plan)
    note_forced (self, request);
  else
    cs_survivor_force (self, request, note_forced);
}
