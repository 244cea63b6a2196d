/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-happening.h"

static const AdminHappening happenings[] = {
  { "resource-online", ADMIN_MARK_NONE, "offline", "online" },
  { "resource-offline", ADMIN_MARK_NONE, "online", "offline" },
  { "resource-failed", ADMIN_MARK_FAILURE, "online", "failed" },
  { "gave-up", ADMIN_MARK_FAILURE, "failed", "failed" },
  { "restart", ADMIN_MARK_NONE, "failed", NULL },
  { "offline-failed", ADMIN_MARK_FAILURE, NULL, NULL },
  { "resource-remains", ADMIN_MARK_FAILURE, NULL, NULL },
  { "stray-copy", ADMIN_MARK_FAILURE, NULL, NULL },
  { "maintenance-failure", ADMIN_MARK_FAILURE, NULL, NULL },
  { "group-moved", ADMIN_MARK_MOVE, NULL, NULL },
  { "failover", ADMIN_MARK_MOVE, NULL, NULL },
  { "failback", ADMIN_MARK_MOVE, NULL, NULL },
  { "move", ADMIN_MARK_MOVE, NULL, NULL },
  { "move-requested", ADMIN_MARK_CHANGE, NULL, NULL },
  { "failover-tested", ADMIN_MARK_CHANGE, NULL, NULL },
  { "move-ended", ADMIN_MARK_MOVE, NULL, NULL },
  { "group-blocked", ADMIN_MARK_FAILURE, NULL, NULL },
  { "node-up", ADMIN_MARK_NONE, "down", "up" },
  { "node-down", ADMIN_MARK_FAILURE, "up", "down" },
  { "node-lost", ADMIN_MARK_FAILURE, "up", "unclean" },
  { "node-away", ADMIN_MARK_NONE, NULL, NULL },
  { "node-left", ADMIN_MARK_NONE, "up", "down" },
  { "node-fenced", ADMIN_MARK_FENCING, "unclean", "down" },
  { "node-paused", ADMIN_MARK_CHANGE, "up", "paused" },
  { "node-resumed", ADMIN_MARK_CHANGE, "paused", "up" },
  { "node-stopped", ADMIN_MARK_CHANGE, "up", "stopped" },
  { "node-started", ADMIN_MARK_CHANGE, "stopped", "up" },
  { "network-down", ADMIN_MARK_FAILURE, "up", "down" },
  { "network-up", ADMIN_MARK_NONE, "down", "up" },
  { "interface-down", ADMIN_MARK_FAILURE, "up", "failed" },
  { "interface-up", ADMIN_MARK_NONE, "failed", "up" },
  { "fencing-wanted", ADMIN_MARK_FENCING, NULL, NULL },
  { "fencing-started", ADMIN_MARK_FENCING, NULL, NULL },
  { "fencing-cancelled", ADMIN_MARK_FENCING, NULL, NULL },
  { "fencing-suspicious", ADMIN_MARK_FENCING, NULL, NULL },
  { "fencing-failed", ADMIN_MARK_FAILURE, NULL, NULL },
};

/* Of kinds that are not in the table. */
static const AdminHappening other = { "", ADMIN_MARK_NONE, NULL, NULL };
static const AdminHappening other_change = { "operator", ADMIN_MARK_CHANGE, NULL, NULL };
static const AdminHappening other_failure = { "error", ADMIN_MARK_FAILURE, NULL, NULL };

/**
 * admin_happening_of:
 * @event: an event
 *
 * Returns: (transfer none): what it means
 */
const AdminHappening *
admin_happening_of (ClusterEvent *event)
{
  const char *kind = cluster_event_get_kind (event), *severity = cluster_event_get_severity (event);

  for (guint i = 0; i < G_N_ELEMENTS (happenings); i++)
    if (g_strcmp0 (happenings[i].kind, kind) == 0)
      return &happenings[i];
  if (g_strcmp0 (severity, "error") == 0 || g_strcmp0 (severity, "critical") == 0)
    return &other_failure;
  return g_strcmp0 (cluster_event_get_rule (event), "operator") == 0 ? &other_change : &other;
}

/**
 * admin_happening_of_change:
 *
 * Returns: (transfer none): what a revision of the configuration means
 */
const AdminHappening *
admin_happening_of_change (void)
{
  return &other_change;
}

/**
 * admin_mark_get_word:
 * @mark: a mark
 *
 * Returns: (transfer none): what people read
 */
const char *
admin_mark_get_word (AdminMark mark)
{
  static const char *const words[] = { N_("Event"), N_("Change"), N_("Move"), N_("Fencing"), N_("Failure") };

  return _(words[mark]);
}
