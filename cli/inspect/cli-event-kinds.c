/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-event-kinds.h"
#include "cli-exit.h"
#include "cluster-event-kinds.h"
#include "cluster-spelling.h"

/* A newer service may know more kinds, so an unknown kind is accepted unless it looks like a typing error. */

static gboolean
was_recorded (CliContext *context, const char *kind)
{
  g_autoptr (GVariant) reply =
    cli_context_call (context, "/org/cluster/Cluster", "Cluster", "Events",
                      g_variant_new_parsed ("({'kind': <%s>, 'limit': <uint32 1>},)", kind), "(aa{sv})", NULL);
  g_autoptr (GVariant) events = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  return events != NULL && g_variant_n_children (events) > 0;
}

/* Corrects the spelling of @kind. */
static gboolean
check_kind (CliContext *context, char **kind, GError **error)
{
  ClusterSuggestion suggestion = { *kind };
  g_autofree char *warning = NULL;

  if (*kind == NULL || **kind == '\0')
    return TRUE;
  for (const ClusterEventKind *known = cluster_event_kinds; known->name != NULL; known++)
    {
      if (cluster_spelling_is_property (known->name, *kind))
        {
          g_free (*kind);
          *kind = g_strdup (known->name);
          return TRUE;
        }
      cluster_suggestion_consider (&suggestion, known->name);
    }
  if (was_recorded (context, *kind))
    return TRUE;
  if (suggestion.best == NULL)
    {
      warning = g_strdup_printf (_ ("“%s” is not a known event kind, and no such event was recorded."), *kind);
      cli_context_warn (context, warning);
      return TRUE;
    }
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _ ("“%s” is not a known event kind"), *kind);
  cluster_suggestion_add_to_error (&suggestion, error);
  return FALSE;
}

/**
 * cli_event_kinds_check:
 * @context: a context; the spelling of its option --kind is corrected
 * @error: %CLI_EXIT_USAGE, with a suggestion
 *
 * A misspelled kind would match no event, which looks like good news. May wait.
 *
 * Returns: %FALSE if the kind is unknown, was never recorded, and resembles a known one
 */
gboolean
cli_event_kinds_check (CliContext *context, GError **error)
{
  return check_kind (context, &context->options->event_kind, error);
}

/* Likewise for the filter of an alert. @list (nullable) is an `as`, which may also name classes of events. */
gboolean
cli_event_kinds_check_list (CliContext *context, GVariant *list, GError **error)
{
  g_auto (GStrv) words = list != NULL ? g_variant_dup_strv (list, NULL) : NULL;

  for (guint i = 0; words != NULL && words[i] != NULL; i++)
    if (cluster_event_kinds_get_severity (words[i]) == NULL && !check_kind (context, &words[i], error))
      return FALSE;
  return TRUE;
}
