/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-clone.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-failover-history.h"
#include "cs-method-handlers.h"
#include "cs-problem-watch.h"

/* The methods that read, acknowledge and clear problems. */

#define DEFAULT_SPAN_US G_TIME_SPAN_DAY

static const char *
get_state (CsObjectKind kind, gpointer object)
{
  if (kind == CS_OBJECT_NODE)
    return cs_node_get_state (object);
  return kind == CS_OBJECT_GROUP ? cs_group_state_to_string (((CsGroup *) object)->state)
                                 : cs_resource_state_to_string (((CsResource *) object)->state);
}

/* Returns a floating a{su}: the number of objects in each state. */
static GVariant *
count_states (CsEngine *self, CsObjectKind kind)
{
  g_autoptr (GPtrArray) objects = cs_model_list (self->model, kind);
  g_autoptr (GHashTable) counts = g_hash_table_new (g_str_hash, g_str_equal);
  g_auto (GVariantBuilder) result = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{su}"));
  GHashTableIter iter;
  gpointer state, count;

  for (guint i = 0; i < objects->len; i++)
    {
      state = (gpointer) get_state (kind, objects->pdata[i]);
      if (kind == CS_OBJECT_GROUP && g_str_equal (state, "offline") && cs_group_is_desired (objects->pdata[i]))
        state = (gpointer) "down";
      g_hash_table_insert (counts, state,
                           GUINT_TO_POINTER (GPOINTER_TO_UINT (g_hash_table_lookup (counts, state)) + 1));
    }
  g_hash_table_iter_init (&iter, counts);
  while (g_hash_table_iter_next (&iter, &state, &count))
    g_variant_builder_add (&result, "{su}", state, GPOINTER_TO_UINT (count));
  return g_variant_builder_end (&result);
}

/* Returns the problem that @request names. Otherwise it answers with an error and returns NULL. */
static const CsProblem *
find_problem (CsEngine *self, CsRequest *request)
{
  const CsProblem *problem;
  const char *id;

  g_variant_get_child (request->parameters, 0, "&s", &id);
  problem = g_hash_table_lookup (cs_problem_watch_refresh (self)->by_id, id);
  if (problem == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND,
                                 _ ("There is no problem with the ID “%s”. To list the IDs, run: cluster problems"),
                                 id);
  return problem;
}

/* Stores @value as the acknowledgement of @problem. NULL deletes it. */
static void
submit (CsEngine *self, CsRequest *request, const CsProblem *problem, GVariant *value)
{
  CsTransaction *change = cs_engine_new_change (self, request);
  g_autofree char *key = cs_problem_build_key (CS_ACKNOWLEDGEMENTS_FOLDER, problem->id);
  g_autofree char *message =
    g_strdup_printf (value != NULL ? _ ("Acknowledged: %s") : _ ("No longer acknowledged: %s"), problem->summary);

  if (value != NULL)
    cs_transaction_set (change, key, value);
  else
    cs_transaction_delete (change, key);
  cs_calls_note_operator (self, change, request, value != NULL ? "problem-acknowledged" : "problem-unacknowledged",
                          message);
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

void
cs_method_cluster_get_problems (CsEngine *self, CsRequest *request)
{
  g_auto (GVariantBuilder) counts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  GVariant *problems = cs_problem_set_to_variant (cs_problem_watch_refresh (self), G_MAXUINT);

  cs_dictionary_add (&counts, "node", count_states (self, CS_OBJECT_NODE));
  cs_dictionary_add (&counts, "group", count_states (self, CS_OBJECT_GROUP));
  cs_dictionary_add (&counts, "resource", count_states (self, CS_OBJECT_RESOURCE));
  cs_request_return (request, g_variant_new ("(@aa{sv}a{sv})", problems, &counts));
}

void
cs_method_cluster_acknowledge_problem (CsEngine *self, CsRequest *request)
{
  const CsProblem *problem = find_problem (self, request);
  guint64 until_us = 0;

  if (problem == NULL)
    return;
  if (!g_variant_lookup (request->options, "until", "t", &until_us) || until_us == 0)
    until_us = self->now.wall_us + DEFAULT_SPAN_US;
  if (!request->plan && (request->reason == NULL || *request->reason == '\0'))
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                 _ ("An acknowledgement needs a reason. Add one with --reason"));
  else if (until_us <= (guint64) self->now.wall_us)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                 _ ("The end of an acknowledgement must be in the future"));
  else
    submit (self, request, problem,
            g_variant_new (CS_ACKNOWLEDGEMENT_TYPE, until_us, problem->rank,
                           request->reason != NULL ? request->reason : "",
                           request->author != NULL ? request->author : "", problem->id));
}

void
cs_method_cluster_unacknowledge_problem (CsEngine *self, CsRequest *request)
{
  const CsProblem *problem = find_problem (self, request);

  if (problem == NULL)
    return;
  /* A consequence may have the acknowledgement of its cause. */
  if (problem->cause != NULL && problem->acknowledgement == problem->cause->acknowledgement)
    problem = problem->cause;
  submit (self, request, problem, NULL);
}

void
cs_method_group_clear_failures (CsEngine *self, CsRequest *request)
{
  CsGroup *group = cs_model_get_group (self->model, request->object_id);
  const char *path = NULL;
  CsNode *node =
    g_variant_lookup (request->options, "node", "&o", &path) ? cs_calls_find_node (self, request, path) : NULL;
  CsTransaction *change;

  if (path != NULL && node == NULL)
    return;
  change = cs_engine_new_change (self, request);
  for (guint i = 0; i < group->resources->len; i++)
    cs_failed_starts_clear (self, change, group->resources->pdata[i], node);
  cs_failover_backdate (self, change, group, node, CS_RECENT_FAILURE_US);
  for (guint i = 0; cs_group_is_clone (group) && i < group->primaries->len; i++)
    cs_failover_backdate (self, change, group->primaries->pdata[i], node, CS_RECENT_FAILURE_US);
  cs_calls_note_operator (self, change, request, "failures-reset", _ ("Failed starts cleared"));
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}
