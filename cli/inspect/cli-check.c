/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-check.h"
#include "cli-json.h"
#include "cli-problems.h"
#include "cli-state.h"
#include "cluster-problem-list.h"

/* `cluster check` and `cluster problems`. They read no groups or resources from a service that lists its problems. */

#define SUMMARIES_MAX 10

/* The exit codes of a monitoring plugin: https://nagios-plugins.org/doc/guidelines.html */
typedef enum
{
  RESULT_OK,
  RESULT_WARNING,
  RESULT_CRITICAL,
  RESULT_UNKNOWN,
} Result;

typedef struct
{
  guint total;
  guint active;
  guint failed;
} Count;

static void
count_state (Count *count, const char *state, guint number)
{
  int severity = cli_state_find (state)->severity;

  count->total += number;
  if (severity == 0 && !g_str_equal (state, "offline") && !g_str_equal (state, "stopped"))
    count->active += number;
  else if (severity == 2)
    count->failed += number;
}

/* @counts (nullable) is from GetProblems. */
static void
append_data (GString *data, CliModel *model, GVariant *counts, const CliKind *kind)
{
  g_autoptr (GVariantIter) states = NULL;
  g_autoptr (GPtrArray) objects = NULL;
  Count count = { 0 };
  const char *state;
  guint number;

  if (counts == NULL || !g_variant_lookup (counts, kind->noun, "a{su}", &states))
    objects = cli_model_list (model, kind);
  while (states != NULL && g_variant_iter_next (states, "{&su}", &state, &number))
    count_state (&count, state, number);
  for (guint i = 0; objects != NULL && i < objects->len; i++)
    {
      gboolean is_desired =
        kind->id == CLUSTER_KIND_GROUP && cli_object_get_boolean (objects->pdata[i], "PersistentState");

      state = cli_object_get_string (objects->pdata[i], "State");
      count_state (&count, is_desired && g_str_equal (state, "offline") ? "down" : state, 1);
    }
  g_string_append_printf (data, "%s%ss=%u;;;0;%u %ss_failed=%u;;;0;%u", data->len > 0 ? " " : "", kind->noun,
                          count.active, count.total, kind->noun, count.failed, count.total);
}

/* Since release 0.1, a node that is down is critical here, even after a clean shutdown. */
static Result
rate (GVariant *problem)
{
  return g_str_equal (cluster_problem_field (problem, "severity"), "warning")
             && !g_str_equal (cluster_problem_field (problem, "kind"), "node-down")
           ? RESULT_WARNING
           : RESULT_CRITICAL;
}

static Result
check (CliContext *context, CliModel *model, GString *words, GString *data)
{
  g_autoptr (GVariant) counts = NULL;
  g_autoptr (GPtrArray) problems = NULL;
  Result result = RESULT_OK;
  guint n_open = 0;

  cli_problems_refresh (context, model, &counts);
  problems = cli_model_list_problems (model);
  for (guint i = 0; i < problems->len; i++)
    {
      if (cluster_problem_is_acknowledged (problems->pdata[i]))
        continue;
      result = MAX (result, rate (problems->pdata[i]));
      if (n_open++ < SUMMARIES_MAX)
        g_string_append_printf (words, "%s%s", words->len > 0 ? "; " : "",
                                cluster_problem_field (problems->pdata[i], "summary"));
    }
  if (n_open == 0)
    g_string_append (words, "no problems");
  else if (n_open > SUMMARIES_MAX)
    g_string_append_printf (words, "; %u more", n_open - SUMMARIES_MAX);
  if (n_open < problems->len)
    g_string_append_printf (words, " (%u acknowledged)", problems->len - n_open);
  for (ClusterKind kind = CLUSTER_KIND_NODE; kind <= CLUSTER_KIND_RESOURCE; kind++)
    append_data (data, model, counts, &cluster_kinds[kind]);
  return result;
}

/* Returns NULL if the problems cannot be read, so that an error never looks like an empty list. */
static CliModel *
open_model (CliContext *context, GError **error)
{
  CliModel *model = cli_context_open_model (context, error);
  const CliObject *cluster = model != NULL ? cli_model_get_single (model, "cluster") : NULL;
  g_autoptr (GVariant) listed = cluster != NULL ? cli_object_get (cluster, "Problems") : NULL;

  if (model != NULL && cluster == NULL)
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND, _ ("this machine is not in a cluster"));
  return cluster != NULL && (listed != NULL || cli_model_complete (model, error)) ? model : NULL;
}

/* Never sets @error, because an error is a result too. */
CliExit
cli_check_run (CliCommand *command, GError **error)
{
  static const char *const names[] = { "OK", "WARNING", "CRITICAL", "UNKNOWN" };
  CliContext *context = command->context;
  g_autoptr (GError) fault = NULL;
  CliModel *model = open_model (context, &fault);
  g_autoptr (GString) words = g_string_new (fault != NULL ? fault->message : NULL);
  g_autoptr (GString) data = g_string_new (NULL);
  Result result = model != NULL ? check (context, model, words, data) : RESULT_UNKNOWN;
  g_autofree char *clean = cli_terminal_clean (&context->out, words->str);

  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("check");

      json_object_set_string_member (document, "result", names[result]);
      json_object_set_string_member (document, "message", words->str);
      json_object_set_string_member (document, "data", data->str);
      cli_json_print (context, document);
      return (CliExit) result;
    }
  /* A bar begins the performance data. */
  g_strdelimit (clean, "|", '/');
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "CLUSTER %s - %s%s%s\n", names[result], clean,
                      data->len > 0 ? " | " : "", data->str);
  return (CliExit) result;
}

CliExit
cli_check_run_problems (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  CliModel *model = open_model (context, error);
  g_autoptr (GPtrArray) problems = NULL;
  g_autoptr (GVariant) items = NULL;
  JsonObject *document;

  if (model == NULL)
    return CLI_EXIT_GENERAL;
  cli_problems_refresh (context, model, NULL);
  problems = cli_model_list_problems (model);
  if (!cli_context_is_json (context))
    {
      cli_problems_print (context, problems, TRUE);
      return CLI_EXIT_DONE;
    }
  items =
    g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE_VARDICT, (GVariant **) problems->pdata, problems->len));
  document = cli_json_document ("problem-list");
  cli_json_add (document, model, "items", items);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}
