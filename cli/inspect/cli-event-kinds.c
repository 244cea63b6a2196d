/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-event-kinds.h"
#include "cli-exit.h"
#include "cluster-spelling.h"

/* Only for suggestions. The service may know more kinds, so a kind that is missing here is still accepted. */
static const char *const kinds[] = {
  "alert-dropped",
  "alert-failed",
  "alert-ready",
  "attribute-changed",
  "attribute-flapping",
  "changes-discarded",
  "cluster-created",
  "database-recovered",
  "database-replaced",
  "databases-differ",
  "demote-failed",
  "demoted",
  "dependent-stopping",
  "failback",
  "failover",
  "failover-tested",
  "failure-requested",
  "failures-reset",
  "fence-device-failed",
  "fence-device-ready",
  "fencing-cancelled",
  "fencing-failed",
  "fencing-started",
  "fencing-suspicious",
  "fencing-wanted",
  "gave-up",
  "group-blocked",
  "group-moved",
  "group-placed",
  "hold",
  "instance-added",
  "instance-removed",
  "interface-down",
  "interface-up",
  "key-rotated",
  "leader-changed",
  "lease-changed",
  "maintenance-failure",
  "maintenance-off",
  "maintenance-on",
  "move",
  "move-ended",
  "move-requested",
  "network-down",
  "network-up",
  "node-added",
  "node-away",
  "node-confirmed-down",
  "node-copied",
  "node-down",
  "node-drain",
  "node-evicted",
  "node-fenced",
  "node-left",
  "node-lost",
  "node-paused",
  "node-resumed",
  "node-started",
  "node-stopped",
  "node-up",
  "notify-failed",
  "offline-confirmed",
  "offline-failed",
  "offline-requested",
  "online-requested",
  "owner-assigned",
  "primary-released",
  "promote-failed",
  "promoted",
  "protocol-raised",
  "quorum-device-lost",
  "quorum-forced",
  "quorum-lost",
  "quorum-regained",
  "release",
  "resource-failed",
  "resource-offline",
  "resource-online",
  "resource-remains",
  "restart",
  "restart-requested",
  "separate-monitor",
  "shutdown",
  "shutdown-requested",
  "storage-free",
  "storage-full",
  "unexpected-role",
  "until-reached",
  "voters-changed",
  "votes-changed",
  "witness-changed",
};

static gboolean
was_recorded (CliContext *context, const char *kind)
{
  g_autoptr(GVariant) reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "Events",
                                                 g_variant_new_parsed ("({'kind': <%s>, 'limit': <uint32 1>},)", kind),
                                                 "(aa{sv})", NULL);
  g_autoptr(GVariant) events = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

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
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      if (cluster_spelling_is_property (kinds[i], *kind))
        {
          g_free (*kind);
          *kind = g_strdup (kinds[i]);
          return TRUE;
        }
      cluster_suggestion_consider (&suggestion, kinds[i]);
    }
  if (was_recorded (context, *kind))
    return TRUE;
  if (suggestion.best == NULL)
    {
      warning = g_strdup_printf (_("“%s” is not a known event kind, and no such event was recorded."), *kind);
      cli_context_warn (context, warning);
      return TRUE;
    }
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” is not a known event kind"), *kind);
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
  static const char *const classes[] = { "attribute", "fencing", "node", "resource", NULL };
  g_auto(GStrv) words = list != NULL ? g_variant_dup_strv (list, NULL) : NULL;

  for (guint i = 0; words != NULL && words[i] != NULL; i++)
    if (!g_strv_contains (classes, words[i]) && !check_kind (context, &words[i], error))
      return FALSE;
  return TRUE;
}
