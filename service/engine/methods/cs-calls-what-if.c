/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-calls-submit.h"
#include "cs-engine-state.h"
#include "cs-forecast.h"
#include "cs-method-handlers.h"

/* Quorum.WhatIfDown, which puts a forecast into words. */

static char *
describe_quorum (const CsForecast *forecast)
{
  const CsQuorumCount *votes = &forecast->votes;

  if (forecast->quorum == CS_QUORUM_HOLDS)
    return g_strdup_printf (_ ("The cluster keeps quorum (votes: %u of %u, needed: %u)."), votes->left, votes->all,
                            votes->needed);
  if (forecast->quorum == CS_QUORUM_NEEDS_FENCING)
    return g_strdup (
      _ ("Exactly half of the votes remain. The cluster continues as soon as the other node is fenced."));
  return g_strdup_printf (
    _ ("The cluster loses quorum (votes: %u of %u, needed: %u). Changes and failovers are then impossible."),
    votes->left, votes->all, votes->needed);
}

static char *
describe_outage (const CsOutcome *outcome)
{
  const CsObstacle *obstacle = &outcome->obstacle;
  const char *name = cs_group_get_name (outcome->group);

  if (obstacle->kind == CS_OBSTACLE_HOLD)
    return g_strdup_printf (_ ("“%s” is on hold and does not fail over."), name);
  if (obstacle->kind == CS_OBSTACLE_FENCING)
    return g_strdup_printf (_ ("“%s” is blocked until an operator confirms that “%s” is powered off, because that "
                               "node cannot be fenced."),
                            name, cs_node_get_name (outcome->from));
  if (outcome->impact == CS_IMPACT_LOST)
    return g_strdup_printf (_ ("“%s” cannot fail over: %s."), name, obstacle->reason);
  if (outcome->impact == CS_IMPACT_DISPLACED)
    return g_strdup_printf (_ ("“%s” is displaced and stops: %s."), name, obstacle->reason);
  return g_strdup_printf (_ ("“%s” stops and cannot start again: %s."), name, obstacle->reason);
}

/* Returns NULL if there is nothing to say. */
static char *
describe_outcome (const CsForecast *forecast, const CsOutcome *outcome)
{
  CsGroup *group = outcome->group;
  const char *name = cs_group_get_name (group), *node;

  if (outcome->obstacle.kind != CS_OBSTACLE_NONE)
    return outcome->impact == CS_IMPACT_NONE
               || (group->clone != NULL && cs_forecast_get_node (forecast, group->clone) != NULL)
             ? NULL
             : describe_outage (outcome);
  node = cs_node_get_name (outcome->place.node);
  if (outcome->impact == CS_IMPACT_LOST)
    return g_strdup_printf (_ ("“%s” fails over to “%s”."), name, node);
  if (outcome->impact == CS_IMPACT_NONE)
    return outcome->is_running && outcome->place.node == outcome->from
             ? NULL
             : g_strdup_printf (_ ("“%s” can then start on “%s”."), name, node);
  if (outcome->place.node != outcome->from)
    return g_strdup_printf (outcome->impact == CS_IMPACT_DISPLACED ? _ ("“%s” is displaced to “%s”.")
                                                                   : _ ("“%s” moves to “%s”."),
                            name, node);
  if (outcome->impact == CS_IMPACT_INTERRUPTED && outcome->cause != NULL)
    return g_strdup_printf (_ ("“%s” stops until “%s” is available again."), name, cs_group_get_name (outcome->cause));
  return g_strdup_printf (_ ("“%s” restarts on “%s”."), name, node);
}

static char *
describe (const CsForecast *forecast)
{
  g_autoptr (GPtrArray) sentences = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (sentences, describe_quorum (forecast));
  for (guint i = 0; i < forecast->outcomes->len && forecast->quorum != CS_QUORUM_IS_LOST; i++)
    {
      const CsOutcome *outcome = forecast->outcomes->pdata[i];
      gboolean matters = outcome->group->resources->len > 0
                         && (outcome->is_running || cs_forecast_get_node (forecast, outcome->group) != NULL);
      char *sentence = matters ? describe_outcome (forecast, outcome) : NULL;

      if (sentence != NULL)
        g_ptr_array_add (sentences, sentence);
      if (sentence != NULL && outcome->doubt != NULL)
        g_ptr_array_add (sentences, g_strdup (outcome->doubt));
    }
  g_ptr_array_add (sentences, NULL);
  return g_strjoinv (" ", (char **) sentences->pdata);
}

static GVariant *
list_places (CsModel *model, const CsForecast *forecast)
{
  g_autoptr (GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP);
  g_auto (GVariantBuilder) places = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{oo}"));

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      const CsNode *node = group->resources->len > 0 ? cs_forecast_get_node (forecast, group) : NULL;

      if (node != NULL)
        g_variant_builder_add (&places, "{oo}", group->path, node->path);
    }
  return g_variant_builder_end (&places);
}

void
cs_method_quorum_what_if_down (CsEngine *self, CsRequest *request)
{
  g_autoptr (GHashTable) down = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GVariant) paths = g_variant_get_child_value (request->parameters, 0);
  g_autoptr (CsForecast) forecast = NULL;
  GVariantDict answer;

  for (gsize i = 0; i < g_variant_n_children (paths); i++)
    {
      const char *path;
      CsNode *node;

      g_variant_get_child (paths, i, "&o", &path);
      node = cs_calls_find_node (self, request, path);
      if (node == NULL)
        return;
      g_hash_table_add (down, node->id);
    }
  forecast = cs_forecast_new (self, down, NULL, 0);
  g_variant_dict_init (&answer, NULL);
  g_variant_dict_insert (&answer, "quorate", "b", forecast->quorum != CS_QUORUM_IS_LOST);
  g_variant_dict_insert_value (&answer, "groups", list_places (self->model, forecast));
  g_variant_dict_insert_value (&answer, "text", g_variant_new_take_string (describe (forecast)));
  cs_request_return (request, g_variant_new ("(@a{sv})", g_variant_dict_end (&answer)));
}
