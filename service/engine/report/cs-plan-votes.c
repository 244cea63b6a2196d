/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-node-references.h"
#include "cs-plan.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-quorum.h"

/* What is to be said against a change before it is made, as far as the majority goes. */

static CsNode *
find_node (CsPlan     *plan,
           const char *path)
{
  g_autofree char *id = NULL;
  CsObjectKind kind;

  return cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_NODE ? cs_model_get_node (plan->engine->model, id) : NULL;
}

static gboolean
warn_of_outweighing (CsPlan *plan,
                     CsNode *node,
                     guint   votes)
{
  CsNode *heavy = cs_quorum_find_outweighing (plan->engine, node, votes);

  if (heavy != NULL)
    g_ptr_array_add (plan->notes, cs_quorum_describe_outweighing (cs_node_get_name (heavy)));
  return heavy != NULL;
}

static void
warn_of_next_failure (CsPlan *plan,
                      CsNode *node,
                      guint   votes)
{
  if (!cs_quorum_keeps_with (plan->engine, node, votes, TRUE))
    g_ptr_array_add (plan->notes, g_strdup (_("after this change, a single node failure can cause loss of quorum")));
}

static void
warn_of_votes (CsPlan    *plan,
               CsRequest *request)
{
  const char *path;
  CsNode *node;
  guint votes;

  g_variant_get (request->parameters, "(&ou)", &path, &votes);
  node = find_node (plan, path);
  if (node == NULL || warn_of_outweighing (plan, node, votes) || (votes == 1 && cs_quorum_get_votes (plan->engine, node) <= 1))
    return;
  warn_of_next_failure (plan, node, votes);
}

static void
warn_of_newcomer (CsPlan    *plan,
                  CsRequest *request)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (plan->engine->model, CS_OBJECT_NODE);
  g_autoptr(GVariant) values = NULL;
  const char *name;
  guint votes = 1, others = 0;

  g_variant_get (request->parameters, "(&s@a{sv})", &name, &values);
  g_variant_lookup (values, "Votes", "u", &votes);
  for (guint i = 0; i < nodes->len; i++)
    others += cs_properties_get_uint (&((CsNode *) nodes->pdata[i])->properties, CS_NODE_VOTES);
  if (votes > others)
    g_ptr_array_add (plan->notes, cs_quorum_describe_outweighing (name));
  else
    warn_of_outweighing (plan, NULL, votes);
}

/* A paused node votes, but is usually about to be switched off. Of a pair the other one goes on when it leaves in order. */
static void
warn_of_absence (CsPlan *plan,
                 CsNode *node)
{
  CsMembership *membership = plan->engine->presence->membership;
  g_autoptr(GHashTable) down = g_hash_table_new (g_str_hash, g_str_equal);
  CsQuorumCount count;

  if (membership->voters->len < 2 || cs_membership_is_pair (membership) || cs_quorum_outlasts_departure (plan->engine, node))
    return;
  g_hash_table_add (down, node->id);
  if (cs_quorum_judge (plan->engine, down, &count) == CS_QUORUM_IS_LOST)
    g_ptr_array_add (plan->notes, g_strdup_printf (_("the cluster loses quorum if “%s” is powered off"), cs_node_get_name (node)));
}

static void
warn_of_force (CsPlan *plan)
{
  g_ptr_array_add (plan->notes, g_strdup (_("changes that only the other nodes have are lost, and any of those nodes "
                                            "that is still running causes split brain")));
  g_ptr_array_add (plan->notes, g_strdup (_("start the other nodes only when they can reach this node, or they may form "
                                            "a separate quorum with the old database (see Quorum in the manual)")));
}

void
cs_plan_votes (CsPlan    *plan,
               CsRequest *request)
{
  CsNode *node = request->kind == CS_OBJECT_NODE ? cs_model_get_node (plan->engine->model, request->object_id) : NULL;

  if (g_str_equal (request->method, "ForceQuorum"))
    warn_of_force (plan);
  else if (g_str_equal (request->method, "SetVotes"))
    warn_of_votes (plan, request);
  else if (g_str_equal (request->method, "AddNode"))
    warn_of_newcomer (plan, request);
  else if (node != NULL && g_str_equal (request->method, "Evict"))
    {
      /* Two nodes can fail over with fence devices, but not with watchdogs alone. */
      if (!warn_of_outweighing (plan, node, 0) && cs_protection_get_wait_ms (plan->engine->model) > 0)
        warn_of_next_failure (plan, node, 0);
      g_ptr_array_extend_and_steal (plan->notes, cs_node_references_warn (plan->engine, node));
    }
  else if (node != NULL && (g_str_equal (request->method, "Pause") || g_str_equal (request->method, "Stop")))
    warn_of_absence (plan, node);
}
