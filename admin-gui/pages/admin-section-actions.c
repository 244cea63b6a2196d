/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-section-actions.h"

/* Sections that have a key, or an entry in a menu. */
static const char *const sections[] = { "history", "quorum", "fence-devices", "sequences" };

static void
activated_cb (GSimpleAction *action,
              GVariant      *parameter,
              gpointer       user_data)
{
  gtk_widget_activate_action (GTK_WIDGET (admin_context_get_window (user_data)), "win.show", "s", g_action_get_name (G_ACTION (action)));
}

/**
 * admin_section_actions_add:
 * @context: the context of a window
 *
 * Adds the actions that show a section of the cluster, such as `win.history`. A screen reader can call them, unlike `win.show`.
 */
void
admin_section_actions_add (AdminContext *context)
{
  for (guint i = 0; i < G_N_ELEMENTS (sections); i++)
    {
      g_autoptr(GSimpleAction) action = g_simple_action_new (sections[i], NULL);

      g_signal_connect_object (action, "activate", G_CALLBACK (activated_cb), context, 0);
      admin_context_add_action (context, action);
    }
}
