/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-replay-actions.h"
#include "admin-snapshot-actions.h"

/* What can be done with the time that a window shows, wherever it is. */

static void
earlier_cb (GSimpleAction *action,
            GVariant      *parameter,
            gpointer       context)
{
  if (!admin_replay_step (admin_replay_of (admin_context_get_connection (context)), -1))
    gtk_widget_error_bell (GTK_WIDGET (admin_context_get_window (context)));
}

static void
later_cb (GSimpleAction *action,
          GVariant      *parameter,
          gpointer       context)
{
  admin_replay_step (admin_replay_of (admin_context_get_connection (context)), 1);
}

static void
now_cb (GSimpleAction *action,
        GVariant      *parameter,
        gpointer       context)
{
  admin_replay_end (admin_replay_of (admin_context_get_connection (context)));
}

/**
 * admin_replay_actions_add:
 * @context: the context of a window
 *
 * Adds the actions `win.timeline-earlier`, `-later` and `-now`, and those for snapshots.
 */
void
admin_replay_actions_add (AdminContext *context)
{
  static const GActionEntry actions[] = {
    { "timeline-earlier", earlier_cb, NULL, NULL, NULL },
    { "timeline-later", later_cb, NULL, NULL, NULL },
    { "timeline-now", now_cb, NULL, NULL, NULL },
  };

  g_action_map_add_action_entries (G_ACTION_MAP (admin_context_get_window (context)), actions, G_N_ELEMENTS (actions), context);
  admin_snapshot_actions_add (context);
}

/**
 * admin_replay_actions_update:
 * @widget: in a window
 * @replay: of the cluster that the window shows
 *
 * Their keys belong to others while there is nothing to go back from.
 */
void
admin_replay_actions_update (GtkWidget   *widget,
                             AdminReplay *replay)
{
  static const char *const names[] = { "timeline-later", "timeline-now" };
  GtkRoot *root = gtk_widget_get_root (widget);

  for (guint i = 0; root != NULL && G_IS_ACTION_MAP (root) && i < G_N_ELEMENTS (names); i++)
    {
      GAction *action = g_action_map_lookup_action (G_ACTION_MAP (root), names[i]);

      if (action != NULL)
        g_simple_action_set_enabled (G_SIMPLE_ACTION (action), admin_replay_get_wish (replay) != 0);
    }
}
