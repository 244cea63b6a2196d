/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-outlook.h"
#include "cluster-problem-list.h"

/* A running service is asked for its forecast and its current outages. A snapshot has only the problems. */

#define CLUSTER_PATH "/org/cluster/Cluster"

struct CliOutlook
{
  CliContext *context;
  gboolean is_live;
  guint n_nodes;
  GHashTable *down;      /* set of the paths of the groups that do not serve */
  GHashTable *stranded;  /* likewise, those that cannot fail over according to a problem */
  GHashTable *forecasts; /* path of a node -> Forecast */
};

/* What happens if one node is lost. */
typedef struct
{
  gboolean is_quorate;
  GHashTable *running; /* set of the paths of the groups that run afterwards */
} Forecast;

static GHashTable *
new_set (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
}

static void
forecast_free (gpointer data)
{
  g_hash_table_unref (((Forecast *) data)->running);
  g_free (data);
}

static void
read_problems (CliOutlook *self, CliModel *model)
{
  static const char *const down[] = { "group-down", "group-unreachable", "no-primary", NULL };
  static const char *const stranded[] = { "no-standby", "no-replica", "no-primary", NULL };
  g_autoptr (GPtrArray) problems = cli_model_list_problems (model);

  for (guint i = 0; i < problems->len; i++)
    {
      const char *kind = cluster_problem_field (problems->pdata[i], "kind");
      const char *path = cluster_problem_field (problems->pdata[i], "object");

      if (g_strv_contains (down, kind))
        g_hash_table_add (self->down, g_strdup (path));
      if (g_strv_contains (stranded, kind))
        g_hash_table_add (self->stranded, g_strdup (path));
    }
}

/* Notes the outages that have not ended. The service's clock may be behind this one. */
static void
read_outages (CliOutlook *self)
{
  guint64 since_us = (guint64) (g_get_real_time () - G_TIME_SPAN_MINUTE);
  g_autoptr (GVariant) reply = cli_context_call (
    self->context, CLUSTER_PATH, "Cluster", "GetOutages",
    g_variant_new_parsed ("({'since': <%t>, 'availability': <false>},)", since_us), "(aa{sv}aa{sv})", NULL);
  g_autoptr (GVariant) outages = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  for (gsize i = 0; outages != NULL && i < g_variant_n_children (outages); i++)
    {
      g_autoptr (GVariant) outage = g_variant_get_child_value (outages, i);
      char *path;

      if (!g_variant_lookup (outage, "end", "t", NULL) && g_variant_lookup (outage, "group", "o", &path))
        g_hash_table_add (self->down, path);
    }
}

/* Returns NULL if the service makes no forecast. */
static const Forecast *
get_forecast (CliOutlook *self, const char *node)
{
  Forecast *forecast = g_hash_table_lookup (self->forecasts, node);
  g_autoptr (GVariant) reply = NULL, answer = NULL;
  g_autoptr (GVariantIter) places = NULL;
  char *path;

  if (forecast != NULL || !self->is_live)
    return forecast;
  reply = cli_context_call (self->context, CLUSTER_PATH, "Quorum", "WhatIfDown", g_variant_new_parsed ("([%o],)", node),
                            "(a{sv})", NULL);
  answer = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  self->is_live = answer != NULL && g_variant_lookup (answer, "groups", "a{oo}", &places);
  if (!self->is_live)
    return NULL;
  forecast = g_memdup2 (&(Forecast){ FALSE, new_set () }, sizeof (Forecast));
  g_variant_lookup (answer, "quorate", "b", &forecast->is_quorate);
  while (g_variant_iter_next (places, "{o&o}", &path, NULL))
    g_hash_table_add (forecast->running, path);
  g_hash_table_insert (self->forecasts, g_strdup (node), forecast);
  return forecast;
}

/* Returns the paths of the nodes that serve @group: its owner, its primaries, or the instances of another clone. */
static char **
list_serving_nodes (const CliObject *group)
{
  const char *owner = cli_object_get_string (group, "OwnerNode");
  g_autoptr (GVariant) parts =
    cli_object_get (group, cli_object_get_number (group, "PrimaryCount") > 0 ? "Primaries" : "Instances");

  if (cli_object_get_boolean (group, "Clone") && parts != NULL
      && g_variant_is_of_type (parts, G_VARIANT_TYPE_OBJECT_PATH_ARRAY))
    return g_variant_dup_objv (parts, NULL);
  return g_strdupv (
    (char *[]){ g_variant_is_object_path (owner) && !g_str_equal (owner, "/") ? (char *) owner : NULL, NULL });
}

/* The forecast ends with the loss of quorum, which FailoverWithoutQuorum outlasts. */
static gboolean
survives_loss (CliOutlook *self, const CliObject *group)
{
  g_auto (GStrv) nodes = list_serving_nodes (group);

  for (guint i = 0; nodes[i] != NULL; i++)
    {
      const Forecast *forecast = get_forecast (self, nodes[i]);

      if (forecast != NULL && !g_hash_table_contains (forecast->running, group->path)
          && (forecast->is_quorate || !cli_object_get_boolean (group, "FailoverWithoutQuorum")))
        return FALSE;
    }
  return nodes[0] != NULL;
}

CliOutlook *
cli_outlook_new (CliContext *context, CliModel *model)
{
  g_autoptr (GPtrArray) nodes = cli_model_list (model, cluster_kind_find ("node"));
  CliOutlook *self = g_new0 (CliOutlook, 1);

  self->context = context;
  self->is_live = context->connection != NULL && context->snapshot == NULL && context->options->at == NULL;
  self->n_nodes = nodes->len;
  self->down = new_set ();
  self->stranded = new_set ();
  self->forecasts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, forecast_free);
  read_problems (self, model);
  if (self->is_live)
    read_outages (self);
  return self;
}

void
cli_outlook_free (CliOutlook *self)
{
  g_hash_table_unref (self->down);
  g_hash_table_unref (self->stranded);
  g_hash_table_unref (self->forecasts);
  g_free (self);
}

/* Returns the word for people. Scripts get the property State. */
const char *
cli_outlook_get_state (CliOutlook *self, const CliObject *group)
{
  const char *state = cli_object_get_string (group, "State");
  g_auto (GStrv) nodes = list_serving_nodes (group);
  gboolean is_down =
    g_hash_table_contains (self->down, group->path) || (cli_object_get_boolean (group, "Clone") && nodes[0] == NULL);

  return g_str_equal (state, "online") && is_down ? "not serving" : state;
}

/* Returns NULL if there is no failover to speak of: with one node, or for a group that is offline. */
const char *
cli_outlook_describe_failover (CliOutlook *self, const CliObject *group)
{
  static const struct
  {
    const char *protection;
    const char *words;
  } phrases[] = {
    { "fencing", N_ ("fails over after fencing") },
    { "safe", N_ ("fails over without fencing") },
    { "unfenced", N_ ("fails over at the risk of split brain") },
    { "partial", N_ ("fails over only from nodes with fencing") },
  };
  const char *protection = cli_object_get_string (group, "FailoverProtection");

  if (self->n_nodes < 2 || *protection == '\0')
    return NULL;
  if (g_hash_table_contains (self->stranded, group->path))
    return _ ("cannot fail over");
  if (g_str_equal (protection, "none"))
    return _ ("no automatic failover");
  if (g_str_equal (cli_object_get_string (group, "State"), "offline"))
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (phrases); i++)
    if (g_str_equal (protection, phrases[i].protection))
      return survives_loss (self, group) ? _ (phrases[i].words) : _ ("cannot fail over");
  return NULL;
}
