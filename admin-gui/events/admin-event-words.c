/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-event-words.h"
#include "admin-moment.h"
#include "admin-value.h"

/* What people read of an event. */

/**
 * admin_event_dup_text:
 * @event: an event
 *
 * Returns: (transfer full): what happened, with the name of what it happened to
 */
char *
admin_event_dup_text (ClusterEvent *event)
{
  const char *name = cluster_event_get_name (event), *message = cluster_event_get_message (event);

  if (message == NULL)
    message = cluster_event_get_kind (event);
  if (name == NULL || *name == '\0' || strstr (message, name) != NULL)
    return admin_value_flatten (g_strdup (message));
  return admin_value_flatten (g_strdup_printf ("%s: %s", name, message));
}

/**
 * admin_event_dup_when:
 * @event: an event
 * @now_us: the time, in microseconds UTC
 *
 * Returns: (transfer full): when it was, as admin_moment_format_age() says it
 */
char *
admin_event_dup_when (ClusterEvent *event,
                      gint64        now_us)
{
  return admin_moment_format_age (cluster_event_get_time_us (event), now_us);
}

/**
 * admin_event_dup_why:
 * @event: an event
 * @client: knows the objects that were considered
 *
 * Returns: (transfer full) (nullable): the rule that decided it, and what it went by; %NULL when nothing was decided
 */
char *
admin_event_dup_why (ClusterEvent  *event,
                     ClusterClient *client)
{
  const char *rule = cluster_event_get_rule (event);
  g_autoptr(GVariant) inputs = g_variant_lookup_value (cluster_event_get_fields (event), "inputs", G_VARIANT_TYPE_VARDICT);
  g_autofree char *words = NULL;

  if (rule == NULL || *rule == '\0')
    return NULL;
  if (inputs == NULL || g_variant_n_children (inputs) == 0)
    return g_strdup_printf (_("Rule: %s"), rule);
  words = admin_value_format (client, "inputs", inputs);
  /* Translators: the rule that decided something, and the values it went by. */
  return g_strdup_printf (_("Rule: %s (%s)"), rule, words);
}

/**
 * admin_event_mentions:
 * @event: an event
 * @folded: text, as g_utf8_casefold() gives it
 *
 * Returns: whether the text is in what people read of it
 */
gboolean
admin_event_mentions (ClusterEvent *event,
                      const char   *folded)
{
  g_autofree char *text = admin_event_dup_text (event), *own = g_utf8_casefold (text, -1);

  return strstr (own, folded) != NULL;
}
