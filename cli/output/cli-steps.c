/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-figures.h"
#include "cli-json.h"
#include "cli-state.h"
#include "cli-steps.h"
#include "cli-time.h"
#include "cluster-sequence-text.h"

#define STATE_WIDTH 8

static GPtrArray *
list_steps (GVariant *sequence)
{
  g_autoptr (GVariant) steps = g_variant_lookup_value (sequence, "steps", G_VARIANT_TYPE ("aa{sv}"));
  GPtrArray *list = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (gsize i = 0; steps != NULL && i < g_variant_n_children (steps); i++)
    g_ptr_array_add (list, g_variant_get_child_value (steps, i));
  return list;
}

static gboolean
has (GVariant *dictionary, const char *key, const char *text)
{
  return g_str_equal (cli_steps_get_text (dictionary, key), text);
}

static gboolean
is_finished (GVariant *step)
{
  return !has (step, "state", "pending") && !has (step, "state", "running");
}

static char *
describe (GVariant *step)
{
  g_autofree char *result = cluster_sequence_describe_result (step);
  g_autofree char *title =
    cluster_sequence_describe_step (cli_steps_get_text (step, "action"), cli_steps_get_text (step, "group-name"),
                                    cli_steps_get_text (step, "node-name"));

  return g_strconcat (title, *result != '\0' ? ": " : "", result, NULL);
}

static gboolean
is_moved (GPtrArray *steps, const CliObject *resource)
{
  for (guint i = 0; i < steps->len; i++)
    if (has (steps->pdata[i], "action", "move") && !is_finished (steps->pdata[i])
        && has (steps->pdata[i], "group", cli_object_get_string (resource, "Group")))
      return TRUE;
  return FALSE;
}

/* Returns the names of the resources without a check that @steps move, or NULL. */
static char *
list_unchecked (const CliTerminal *out, CliModel *model, GPtrArray *steps)
{
  g_autoptr (GPtrArray) resources = cli_model_list (model, cluster_kind_find ("resource"));
  g_autoptr (GString) names = g_string_new (NULL);

  for (guint i = 0; i < resources->len; i++)
    if (cli_figures_lacks_check (resources->pdata[i]) && is_moved (steps, resources->pdata[i]))
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", cli_object_get_name (resources->pdata[i]));
  return names->len > 0 ? cli_terminal_clean (out, names->str) : NULL;
}

/* Returns an empty string if there is no such key. */
const char *
cli_steps_get_text (GVariant *sequence_or_step, const char *key)
{
  const char *text = "";

  if (!g_variant_lookup (sequence_or_step, key, "&s", &text))
    g_variant_lookup (sequence_or_step, key, "&o", &text);
  return text;
}

gboolean
cli_steps_are_running (GVariant *sequence)
{
  return has (sequence, "state", "running") || has (sequence, "state", "cancelling");
}

/* Whether the node may still be fenced or rebooted. */
gboolean
cli_steps_take_down (GVariant *sequence, const char *node_path)
{
  g_autoptr (GPtrArray) steps = list_steps (sequence);

  for (guint i = 0; i < steps->len; i++)
    {
      GVariant *step = steps->pdata[i];

      if (has (step, "node", node_path) && !is_finished (step)
          && (has (step, "action", "fence") || has (step, "action", "reboot")))
        return TRUE;
    }
  return FALSE;
}

/* Returns a line about the current step. It may contain control characters. */
char *
cli_steps_describe_progress (GVariant *sequence)
{
  g_autoptr (GPtrArray) steps = list_steps (sequence);
  const char *kind = cluster_sequence_describe_kind (cli_steps_get_text (sequence, "kind"));
  const char *state = cluster_sequence_describe_state (cli_steps_get_text (sequence, "state"));

  for (guint i = 0; i < steps->len; i++)
    if (!is_finished (steps->pdata[i]))
      {
        g_autofree char *step = describe (steps->pdata[i]);

        /* Translators: "Fence drill (running), step 1 of 5: Drain “n1”" */
        return g_strdup_printf (_ ("%s (%s), step %u of %u: %s"), kind, state, i + 1, steps->len, step);
      }
  return g_strdup_printf ("%s (%s)", kind, state);
}

void
cli_steps_print_heading (const CliTerminal *out, GVariant *sequence)
{
  g_autofree char *kind =
    cli_terminal_clean (out, cluster_sequence_describe_kind (cli_steps_get_text (sequence, "kind")));
  g_autofree char *user = cli_terminal_clean (out, cli_steps_get_text (sequence, "user")), *time = NULL;
  guint64 started_us = 0;

  g_variant_lookup (sequence, "started", "t", &started_us);
  time = cli_time_format ((gint64) started_us, g_get_real_time ());
  /* Translators: "Fence drill, started 10:30:00 by root" */
  cli_terminal_print (out, CLI_COLOUR_BOLD, _ ("%s, started %s by %s\n"), kind, time, user);
}

void
cli_steps_print_plan (const CliTerminal *out, GVariant *sequence)
{
  g_autoptr (GPtrArray) steps = list_steps (sequence);

  cli_terminal_print (out, CLI_COLOUR_BOLD, "%s\n", _ ("Plan"));
  for (guint i = 0; i < steps->len; i++)
    {
      g_autofree char *text = describe (steps->pdata[i]), *clean = cli_terminal_clean (out, text);

      if (has (steps->pdata[i], "state", "skipped"))
        cli_terminal_print (out, CLI_COLOUR_DIM, "%3u. (%s) %s\n", i + 1, cluster_sequence_describe_state ("skipped"),
                            clean);
      else
        cli_terminal_print (out, CLI_COLOUR_NONE, "%3u. %s\n", i + 1, clean);
    }
  fflush (out->file);
}

/* Prints what a failover drill does not prove. */
void
cli_steps_print_caveats (const CliTerminal *out, CliModel *model, GVariant *sequence)
{
  g_autoptr (GPtrArray) steps = list_steps (sequence);
  g_autofree char *unchecked = list_unchecked (out, model, steps);

  if (unchecked != NULL)
    cli_terminal_print (out, CLI_COLOUR_WARNING,
                        _ ("Checked only for running, not for answering (no HealthCheck): %s\n"), unchecked);
  fflush (out->file);
}

/* Prints the steps from the index @first on. Returns the index of the first step that it has not printed. */
guint
cli_steps_print_results (const CliTerminal *out, GVariant *sequence, guint first, gboolean with_unfinished)
{
  g_autoptr (GPtrArray) steps = list_steps (sequence);
  guint i;

  for (i = first; i < steps->len && (with_unfinished || is_finished (steps->pdata[i])); i++)
    {
      const char *state = cli_steps_get_text (steps->pdata[i], "state");
      g_autofree char *word = cli_terminal_clean (out, cluster_sequence_describe_state (state));
      g_autofree char *text = describe (steps->pdata[i]), *clean = cli_terminal_clean (out, text);

      cli_terminal_print (out, cli_state_find (state)->colour, "  %s", word);
      cli_terminal_print (out, CLI_COLOUR_NONE, "%*s %s\n", MAX (STATE_WIDTH - cli_terminal_measure (word), 0), "",
                          clean);
    }
  fflush (out->file);
  return i;
}

/* @kind is that of the document. An empty sequence becomes null. */
void
cli_steps_print_json (CliContext *context, const char *kind, GVariant *sequence)
{
  JsonObject *document = cli_json_document (kind);

  if (g_variant_n_children (sequence) > 0)
    cli_json_add (document, cli_context_peek_model (context), "sequence", sequence);
  else
    json_object_set_null_member (document, "sequence");
  cli_json_print (context, document);
}

/* Prints a line for the status if the sequence in @property is running. */
void
cli_steps_print_banner (const CliTerminal *out, const CliObject *cluster, const char *property, const char *verb)
{
  g_autoptr (GVariant) sequence = cli_object_get (cluster, property);
  g_autofree char *progress = NULL, *clean = NULL;

  if (sequence == NULL || !g_variant_is_of_type (sequence, G_VARIANT_TYPE_VARDICT) || !cli_steps_are_running (sequence))
    return;
  progress = cli_steps_describe_progress (sequence);
  clean = cli_terminal_clean (out, progress);
  cli_terminal_print (out, CLI_COLOUR_ACCENT, _ ("%s. To follow it, run: cluster %s --status\n"), clean, verb);
}
