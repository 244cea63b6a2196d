/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-duration.h"
#include "cluster-sequence-text.h"

typedef struct
{
  const char *word;
  const char *text;
} Wording;

static const char *
find (const Wording *table, const char *word, const char *otherwise)
{
  for (; table->word != NULL; table++)
    if (g_str_equal (table->word, word))
      return _ (table->text);
  return otherwise;
}

const char *
cluster_sequence_describe_kind (const char *kind)
{
  static const Wording kinds[] = {
    { "drill", N_ ("Failover drill") },
    { "fence-drill", N_ ("Fence drill") },
    { "update", N_ ("Cluster update") },
    { NULL },
  };

  return find (kinds, kind, kind);
}

/* @state is that of a sequence or of a step. */
const char *
cluster_sequence_describe_state (const char *state)
{
  static const Wording states[] = {
    { "pending", N_ ("pending") },      { "running", N_ ("running") },
    { "cancelling", N_ ("canceling") }, { "done", N_ ("done") },
    { "failed", N_ ("failed") },        { "cancelled", N_ ("canceled") },
    { "skipped", N_ ("skipped") },      { NULL },
  };

  return find (states, state, state);
}

/* @group and @node are names, and empty or NULL if the step has none. */
char *
cluster_sequence_describe_step (const char *action, const char *group, const char *node)
{
  /* clang-format off */
  static const Wording of_group[] = {
    { "move", N_("Move “%s” to “%s”") },
    { "check", N_("Check “%s” on “%s”") },
    { "return", N_("Return “%s” to “%s”") },
    { NULL },
  };
  static const Wording of_node[] = {
    { "download", N_("Download the updates for “%s”") },
    { "ready", N_("Check that “%s” can be taken down") },
    { "drain", N_("Drain “%s”") },
    { "check", N_("Check the groups of “%s”") },
    { "fence", N_("Fence “%s”") },
    { "watchdog", N_("Let the watchdog reset “%s”") },
    { "command", N_("Run the update command on “%s”") },
    { "reboot", N_("Reboot “%s”") },
    { "rejoin", N_("Wait for “%s” to rejoin") },
    { "resume", N_("Resume “%s”") },
    { "return", N_("Return the groups of “%s”") },
    { "health", N_("Wait until “%s” reports no fault") },
    { NULL },
  };
  static const Wording of_cluster[] = {
    { "return", N_("Return the groups to their nodes") },
    { "health", N_("Wait until the cluster reports no fault") },
    { NULL },
  };
  /* clang-format on */
  gboolean has_group = group != NULL && *group != '\0';
  const char *format = find (has_group ? of_group : of_node, action, NULL);

  if (node == NULL || *node == '\0')
    return g_strdup (find (of_cluster, action, action));
  if (format == NULL)
    return g_strjoin (" ", action, node, has_group ? group : NULL, NULL);
  return has_group ? g_strdup_printf (format, group, node) : g_strdup_printf (format, node);
}

/* Returns the outage and the message of @step, an a{sv}. The text is empty if it has neither. */
char *
cluster_sequence_describe_result (GVariant *step)
{
  GString *text = g_string_new (NULL);
  const char *message;
  gboolean is_live;
  guint outage_ms;

  if (g_variant_lookup (step, "live", "b", &is_live) && is_live)
    g_string_append (text, _ ("migrated live"));
  else if (g_variant_lookup (step, "outage-ms", "u", &outage_ms))
    {
      g_autofree char *duration = cluster_duration_format (outage_ms * G_TIME_SPAN_MILLISECOND);

      /* Translators: a duration */
      g_string_append_printf (text, _ ("outage %s"), duration);
    }
  if (g_variant_lookup (step, "message", "&s", &message) && *message != '\0')
    g_string_append_printf (text, "%s%s", text->len > 0 ? "; " : "", message);
  return g_string_free (text, FALSE);
}
