/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cs-clocks.h"
#include "cs-membership.h"

/**
 * cs_clocks_compare:
 * @skewed: (element-type guint32): set of nodes whose clocks showed another time
 * @model: knows their names
 * @node: a node
 * @facts: `a{sv}`, what it says of itself just now
 *
 * Says when its clock shows another time than this node's. People read it in events and logs.
 *
 * Returns: whether they show the same, as far as is known
 */
gboolean
cs_clocks_compare (GHashTable *skewed,
                   CsModel    *model,
                   guint32     node,
                   GVariant   *facts)
{
  g_autofree char *id = g_strdup_printf ("%" PRIu32, node);
  const char *name = cs_model_get_name (model, CS_OBJECT_NODE, id);
  gint64 clock, seconds;

  if (!g_variant_lookup (facts, "clock", "x", &clock))
    return TRUE;
  seconds = (clock - g_get_real_time ()) / G_TIME_SPAN_SECOND;
  if (seconds >= -CS_MEMBERSHIP_CLOCK_SLACK_S && seconds <= CS_MEMBERSHIP_CLOCK_SLACK_S)
    {
      g_hash_table_remove (skewed, GUINT_TO_POINTER (node));
      return TRUE;
    }
  if (g_hash_table_add (skewed, GUINT_TO_POINTER (node)))
    g_warning (seconds > 0 ? _("The clock of node “%s” is %" PRIi64 " s ahead of this node's, so event and log times are wrong. Synchronize both with NTP")
                           : _("The clock of node “%s” is %" PRIi64 " s behind this node's, so event and log times are wrong. Synchronize both with NTP"),
               name != NULL ? name : id, ABS (seconds));
  return FALSE;
}
