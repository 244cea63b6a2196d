/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-configuration-calls.h"
#include "cs-round-differences.h"

/* Resource.ResolveCheckpoint, and Resource.Sync with the option `checkpoint`, which can also return a plan. The
 * reference of the round is the node whose changes are decided on. The checkpoints do the copies and the reloads. */

typedef struct
{
  const char *path;
  const char *version;
} Choice;

static Choice
get_choice (CsRequest *request)
{
  Choice choice = { "", "" };

  if (g_str_equal (request->method, "ResolveCheckpoint"))
    g_variant_get (request->parameters, "(&s&s)", &choice.path, &choice.version);
  g_variant_lookup (request->options, "checkpoint", "&s", &choice.path);
  g_variant_lookup (request->options, "version", "&s", &choice.version);
  return choice;
}

static gboolean
is_local (CsNodeRound *round)
{
  return g_str_equal (get_choice (round->request).version, "local");
}

static void
conclude (CsNodeRound *round)
{
  CsRoundNode *node = round->reference;
  g_autofree char *files = NULL, *message = NULL;

  if (node->error != NULL)
    {
      cs_request_return_error (round->request, node->error);
      return;
    }
  files = round->differences->len > 0 ? cs_round_name_differences (round) : g_strdup (get_choice (round->request).path);
  message = g_strdup_printf (is_local (round) ? _ ("The version of %s on %s was chosen for all nodes")
                                              : _ ("The cluster's version of %s was chosen for %s"),
                             files, node->name);
  cs_node_round_record (round, "configuration-synced", message);
  cs_node_round_return (round, TRUE, message);
}

static void
resolve (CsNodeRound *round)
{
  Choice choice = get_choice (round->request);

  cs_node_round_ask (round->reference, "checkpoints",
                     g_variant_new_parsed ("{'path': <%s>, 'version': <%s>}", choice.path, choice.version));
  cs_node_round_then (round, conclude);
}

static void
plan (CsNodeRound *round)
{
  g_autoptr (GPtrArray) stale = g_ptr_array_new ();

  round->source = is_local (round) ? g_strdup (round->reference->name) : NULL;
  for (guint i = 0; i < round->nodes->len && round->differences->len > 0; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];

      if ((node == round->reference) == is_local (round))
        continue;
      cs_round_plan_copies (node);
      if (cs_node_round_is_online (node))
        g_ptr_array_add (stale, node);
    }
  cs_reload_plan_nodes (round, stale);
  if (round->reference->error != NULL)
    cs_node_round_warn (round, _ ("The checkpoints of %s were not compared: %s"), round->reference->name,
                        round->reference->error->message);
  cs_node_round_return_plan (round);
}

/* The cluster's version also replaces files that cannot be read, so a failed preview refuses nothing. */
static void
take_preview (CsNodeRound *round)
{
  cs_round_add_preview (round->reference, is_local (round));
  if (round->request->plan)
    plan (round);
  else
    cs_node_round_then_once (round, resolve);
}

static gboolean
check (CsNodeRound *round, GError **error)
{
  CsResource *resource = cs_node_round_get_resource (round);
  g_autofree const char **paths = cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS);
  Choice choice = get_choice (round->request);

  if (!g_strv_contains (paths, choice.path))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("“%s” has no checkpoint “%s”"), round->name,
                 choice.path);
  else if (!is_local (round) && !g_str_equal (choice.version, "cluster"))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("“%s” is not a version. Use “local” or “cluster”"), choice.version);
  else if (round->reference == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_POSSIBLE_OWNER,
                 _ ("The node is down or is not a possible owner of “%s”, so its checkpoints cannot be used"),
                 round->name);
  else
    return TRUE;
  return FALSE;
}

static void
preview (CsNodeRound *round)
{
  Choice choice = get_choice (round->request);
  g_autoptr (GError) error = NULL;

  if (cs_node_round_is_repeated (round))
    return;
  if (!check (round, &error))
    {
      cs_request_return_error (round->request, error);
      return;
    }
  cs_round_ask_for_preview (round->reference, choice.path, choice.version);
  cs_node_round_then (round, take_preview);
}

void
cs_resolve_begin (const CsRoundHost *host, CsRequest *request)
{
  CsModel *model = cs_engine_get_model (host->engine);
  CsNode *here = cs_model_get_node (model, cs_model_get_local_node_id (model));
  const char *path = here != NULL ? here->path : "/";
  CsResource *resource;
  CsNodeRound *round = cs_node_round_new (host, request, &resource);

  if (round == NULL)
    return;
  g_variant_lookup (request->options, "from", "&o", &path);
  g_variant_lookup (request->options, "node", "&o", &path);
  cs_node_round_add_possible_owners (round, resource);
  round->reference = cs_node_round_find (round, path);
  cs_node_round_then (round, preview);
}
