/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-configuration-calls.h"
#include "cs-phrase.h"
#include "cs-round-differences.h"

/* Resource.Reload. The calling node saves its checkpoints, and all running nodes receive and test them. They then
 * reload in turn, so that a failure reaches only one. */

static char *
join_names (CsNodeRound *round, guint count)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < count; i++)
    g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", ((CsRoundNode *) round->nodes->pdata[i])->name);
  return g_string_free (names, FALSE);
}

/* Describes the error of the step "reload" on @node. @outcome is empty, or a sentence and a space. */
char *
cs_reload_describe_failure (CsRoundNode *node, const char *outcome)
{
  CsNodeRound *round = node->round;

  if (g_error_matches (node->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    return g_strdup_printf (
      _ ("“%s” cannot be reloaded on %s: %s. %sTo restart it instead, run: cluster resource restart %s"), round->name,
      node->name, node->error->message, outcome, CS_WORD (round->name));
  return g_strdup_printf (
    _ ("The reload of “%s” failed on %s: %s. %sTo see its log, run: cluster resource log %s --node=%s"), round->name,
    node->name, node->error->message, outcome, CS_WORD (round->name), CS_WORD (node->name));
}

static void
refuse_reload (CsNodeRound *round, CsRoundNode *node)
{
  g_autofree char *done = join_names (round, round->position - 1);
  g_autofree char *rest = *done != '\0' ? g_strdup_printf (_ ("It was reloaded only on %s. "), done) : g_strdup ("");
  g_autofree char *message = cs_reload_describe_failure (node, rest);
  gboolean is_unsupported = g_error_matches (node->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED);

  cs_request_return_new_error (round->request, is_unsupported ? CLUSTER_ERROR_UNSUPPORTED : CLUSTER_ERROR_MODULE_FAILED,
                               "%s", message);
}

static void
reload_next (CsNodeRound *round)
{
  CsRoundNode *last = round->position > 0 ? round->nodes->pdata[round->position - 1] : NULL;
  g_autofree char *names = NULL, *message = NULL;

  if (last != NULL && last->error != NULL)
    refuse_reload (round, last);
  else if (round->position < round->nodes->len)
    {
      cs_node_round_ask (round->nodes->pdata[round->position++], "reload", NULL);
      cs_node_round_then (round, reload_next);
    }
  else
    {
      names = join_names (round, round->nodes->len);
      message = g_strdup_printf (_ ("Reloaded on %s"), names);
      cs_node_round_record (round, "resource-reloaded", message);
      cs_node_round_return (round, TRUE, message);
    }
}

/* A refusal up to here leaves the request-id unused. */
static void
check_tests (CsNodeRound *round)
{
  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];

      if (node->error == NULL)
        continue;
      cs_request_return_new_error (round->request, CLUSTER_ERROR_MODULE_FAILED,
                                   _ ("The configuration test of “%s” failed on %s, so nothing was reloaded: %s"),
                                   round->name, node->name, node->error->message);
      return;
    }
  cs_node_round_then_once (round, reload_next);
}

gboolean
cs_reload_has_test (CsNodeRound *round)
{
  CsResource *resource = cs_node_round_get_resource (round);

  return resource != NULL && *cs_properties_get_string (&resource->properties, CS_RESOURCE_CONFIGURATION_TEST) != '\0';
}

/* Tests the configuration on the nodes of @round, reloads them, and answers the request. */
static void
reload_nodes (CsNodeRound *round)
{
  for (guint i = 0; cs_reload_has_test (round) && i < round->nodes->len; i++)
    cs_node_round_ask (round->nodes->pdata[i], "test", NULL);
  cs_node_round_then (round, check_tests);
}

/* Adds the tests and reloads of @nodes to the plan. */
void
cs_reload_plan_nodes (CsNodeRound *round, const GPtrArray *nodes)
{
  for (guint pass = cs_reload_has_test (round) ? 0 : 1; pass < 2; pass++)
    for (guint i = 0; i < nodes->len; i++)
      cs_node_round_add_step (round, pass == 0 ? "test" : "reload", round->name,
                              ((CsRoundNode *) nodes->pdata[i])->name);
}

/* Returns FALSE if it has refused the request. Otherwise, @has_news says whether the revision has risen. */
static gboolean
check_checkpoints (CsNodeRound *round, gboolean *has_news)
{
  guint64 before = round->revision, revision;

  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];

      if (node->error != NULL)
        {
          cs_request_return_new_error (
            round->request, CLUSTER_ERROR_MODULE_FAILED,
            _ ("The checkpoints of “%s” are not up to date on %s, so nothing was reloaded: %s"), round->name,
            node->name, node->error->message);
          return FALSE;
        }
      if (node->output != NULL && g_variant_lookup (node->output, "revision", "t", &revision))
        round->revision = MAX (round->revision, revision);
    }
  *has_news = round->revision > before;
  return TRUE;
}

static gboolean
has_checkpoints (CsResource *resource)
{
  return resource != NULL
         && g_variant_n_children (cs_properties_get (&resource->properties, CS_RESOURCE_CHECKPOINTS)) > 0;
}

static void
ask_for_checkpoints (CsNodeRound *round, gboolean publish)
{
  for (guint i = 0; i < round->nodes->len; i++)
    cs_node_round_ask (round->nodes->pdata[i], "checkpoints",
                       g_variant_new_parsed ("{'revision': <%t>, 'publish': <%b>}", round->revision, publish));
}

static void
test (CsNodeRound *round)
{
  gboolean has_news;

  if (check_checkpoints (round, &has_news))
    reload_nodes (round);
}

/* One instance may just have saved an edit that the others need. */
static void
exchange_checkpoints (CsNodeRound *round)
{
  gboolean has_news;

  if (!check_checkpoints (round, &has_news))
    return;
  if (has_news && round->nodes->len > 1)
    ask_for_checkpoints (round, FALSE);
  cs_node_round_then (round, test);
}

/* A copy that is starting may have read the old files already, so the caller has to try again. */
static gboolean
add_copy (CsNodeRound *round, CsResource *copy)
{
  CsNode *node = cs_model_get_node (cs_engine_get_model (round->host.engine), cs_group_get_owner (copy->group));

  if (node != NULL && copy->state == CS_RESOURCE_ONLINE_PENDING)
    {
      cs_request_return_new_error (round->request, CLUSTER_ERROR_INVALID_STATE,
                                   _ ("“%s” is starting on %s, so nothing was reloaded. Try again when it is online"),
                                   round->name, cs_node_get_name (node));
      return FALSE;
    }
  if (node != NULL && !node->is_up)
    cs_node_round_warn (round, _ ("Node “%s” is not up, so it was left out"), cs_node_get_name (node));
  else if (node != NULL && copy->state == CS_RESOURCE_ONLINE)
    cs_node_round_add (round, node);
  return TRUE;
}

static void
record_edits (CsNodeRound *round)
{
  g_autofree char *files = cs_round_name_differences (round);
  g_autofree char *message =
    g_strdup_printf (_ ("A reload has copied the edits of %s from %s to the other nodes"), files, round->source);

  cs_node_round_record (round, "configuration-synced", message);
}

static void
begin (CsNodeRound *round)
{
  CsResource *resource = cs_node_round_get_resource (round);
  gboolean is_cloned = resource != NULL && cs_resource_is_cloned (resource), has_news;

  if (!round->request->plan && !check_checkpoints (round, &has_news))
    return;
  if (!round->request->plan && round->publishes && round->differences->len > 0)
    record_edits (round);
  round->reference = NULL;
  g_ptr_array_set_size (round->nodes, 0);
  if (resource != NULL && !is_cloned && !add_copy (round, resource))
    return;
  for (guint i = 0; is_cloned && i < resource->parts->len; i++)
    if (!((CsResource *) resource->parts->pdata[i])->is_role && !add_copy (round, resource->parts->pdata[i]))
      return;
  if (round->request->plan && (round->nodes->len > 0 || round->steps->len > 0))
    {
      cs_reload_plan_nodes (round, round->nodes);
      cs_node_round_return_plan (round);
      return;
    }
  if (resource == NULL || round->nodes->len == 0)
    {
      cs_request_return_new_error (
        round->request, CLUSTER_ERROR_INVALID_STATE,
        _ ("“%s” is not online on any node, so nothing was reloaded. It reads its configuration when it starts"),
        round->name);
      return;
    }
  if (has_checkpoints (resource))
    ask_for_checkpoints (round, FALSE);
  cs_node_round_then (round, exchange_checkpoints);
}

static void
plan_edits (CsNodeRound *round, CsRoundNode *here, gboolean is_standby)
{
  g_autofree char *files = cs_round_name_differences (round);
  guint warned;

  if (is_standby)
    cs_node_round_warn (
      round, _ ("“%s” does not run on %s, but the edits of %s on that node replace the files on all other nodes"),
      round->name, here->name, files);
  warned = round->warnings->len;
  g_ptr_array_set_size (round->nodes, 0);
  cs_node_round_add_possible_owners (round, cs_node_round_get_resource (round));
  g_ptr_array_set_size (round->warnings, (int) warned);
  for (guint i = 0; i < round->nodes->len; i++)
    if (!g_str_equal (((CsRoundNode *) round->nodes->pdata[i])->name, round->source))
      cs_round_plan_copies (round->nodes->pdata[i]);
}

/* The edits of a standby replace the files of the running resource, so they need the right to configure. */
static void
save_edits (CsNodeRound *round)
{
  CsRoundNode *here = round->nodes->pdata[0];
  gboolean may_save = FALSE;

  if (here->output != NULL)
    g_variant_lookup (here->output, "may-save", "b", &may_save);
  round->publishes = (round->request->denied & CS_RIGHT_CONFIGURE) == 0;
  round->source = g_strdup (here->name);
  if (cs_round_add_preview (here, TRUE) > 0 && !round->publishes && !may_save)
    {
      g_autofree char *files = cs_round_name_differences (round);

      cs_node_round_warn (
        round, _ ("The edits of %s on %s are not used, because that needs the permission to configure the cluster"),
        files, here->name);
      g_ptr_array_set_size (round->differences, 0);
    }
  if (!round->request->plan)
    ask_for_checkpoints (round, round->publishes);
  else if (round->differences->len > 0 && cs_node_round_get_resource (round) != NULL)
    plan_edits (round, here, !may_save);
  cs_node_round_then (round, begin);
}

/* The checkpoints come first also if the resource is offline or failing over, so that it starts with these files. */
static void
find_edits (CsNodeRound *round)
{
  CsModel *model = cs_engine_get_model (round->host.engine);

  if (cs_node_round_is_repeated (round))
    return;
  if (!has_checkpoints (cs_node_round_get_resource (round)))
    {
      begin (round);
      return;
    }
  cs_round_ask_for_preview (cs_node_round_add (round, cs_model_get_node (model, cs_model_get_local_node_id (model))),
                            NULL, "edits");
  cs_node_round_then (round, save_edits);
}

void
cs_reload_begin (const CsRoundHost *host, CsRequest *request)
{
  CsResource *resource = cs_model_get_resource (cs_engine_get_model (host->engine), request->object_id);
  CsNodeRound *round;

  request->is_need_optional = TRUE;
  if (has_checkpoints (resource) && !cs_request_require (request, CS_RIGHT_CONFIGURE & ~request->denied))
    return;
  round = cs_node_round_new (host, request, &resource);
  if (round != NULL)
    cs_node_round_then (round, find_edits);
}
