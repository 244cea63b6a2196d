/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-action.h"
#include "admin-shortcuts.h"

/* What the program can do: from one table come the keys, the window that lists them, and what Ctrl+K finds. What is done to the cluster is in
 * admin-actions.c. */
static const struct
{
  const char *group;
  const char *action;
  const char *key;     /* (nullable): only in a menu */
  const char *title;
} shortcuts[] = {
  { N_("Navigation"), "win.back", "<Alt>Left", N_("Back") },
  { N_("Navigation"), "win.forward", "<Alt>Right", N_("Forward") },
  { N_("Navigation"), "win.up", "<Alt>Up", N_("Go to Parent") },
  { N_("Navigation"), "win.jump", "<Control>K", N_("Go to Object or Action") },
  { N_("Navigation"), "win.find", "<Control>F", N_("Search List") },
  { N_("Navigation"), "win.problems-only", "<Control><Shift>F", N_("Problems Only") },
  { N_("Navigation"), "win.sidebar", "F9", N_("Go to Sidebar") },
  { N_("Navigation"), "win.inspector", "F8", N_("Inspector") },
  { N_("Navigation"), "win.history", "<Control>H", N_("Configuration History") },
  { N_("General"), "win.save-snapshot", "<Control>S", N_("Save Snapshot") },
  { N_("General"), "win.open-snapshot", "<Control><Shift>O", N_("Open Snapshot") },
  { N_("General"), "win.operations", "<Control>J", N_("Operations") },
  { N_("General"), "win.copy-command", "<Control><Shift>C", N_("Copy Last Command") },
  { N_("General"), "win.copy-link", "<Control><Shift>L", N_("Copy Link to Current Page") },
  { N_("General"), "win.new-application", "<Control>N", N_("New Application") },
  { N_("General"), "win.adopt", NULL, N_("Adopt a Running Service") },
  { N_("General"), "win.hand-back", NULL, N_("Hand Back") },
  { N_("General"), "win.backups", NULL, N_("Backups") },
  { N_("General"), "win.add-to-volume", NULL, N_("Add to Volume") },
  { N_("General"), "win.grow-volume", NULL, N_("Grow Volume") },
  { N_("General"), "win.replace-copy", NULL, N_("Replace Copy") },
  { N_("General"), "win.add-node", NULL, N_("Add Node") },
  { N_("General"), "win.compare", NULL, N_("Compare States") },
  { N_("General"), "app.connect", "<Control>O", N_("Connect to a Cluster") },
  { N_("General"), "app.disconnect", NULL, N_("Disconnect from Cluster") },
  { N_("General"), "app.create-cluster", NULL, N_("Create a Cluster") },
  { N_("General"), "app.join-cluster", NULL, N_("Join This Computer") },
  { N_("General"), "win.validate", NULL, N_("Validate Cluster") },
  { N_("General"), "win.export-config", NULL, N_("Export Configuration") },
  { N_("General"), "app.demo", NULL, N_("Try the Demo Cluster") },
  { N_("General"), "app.preferences", "<Control>comma", N_("Preferences") },
  { N_("General"), "app.extensions", NULL, N_("Extensions") },
  { N_("General"), "app.about", NULL, N_("About Cluster Administrator") },
  { N_("General"), "app.new-window", "<Control><Shift>N", N_("New Window") },
  { N_("General"), "win.wall", "F11", N_("Wall Display") },
  { N_("General"), "win.menu", "F10", N_("Main Menu") },
  { N_("General"), "app.help", "F1", N_("Help") },
  { N_("General"), "win.show-help-overlay", "<Control>question", N_("Keyboard Shortcuts") },
  { N_("General"), "window.close", "<Control>W", N_("Close Window") },
  { N_("General"), "app.quit", "<Control>Q", N_("Quit") },
  /* last: what is done to them follows */
  { N_("Selected Objects"), "win.properties", "<Alt>Return", N_("Properties") },
  { N_("Selected Objects"), "win.explain", "<Control>E", N_("Explain") },
};

/**
 * admin_shortcuts_install:
 * @application: the program
 *
 * Binds the keys to the actions.
 */
void
admin_shortcuts_install (GtkApplication *application)
{
  for (guint i = 0; i < G_N_ELEMENTS (shortcuts); i++)
    if (shortcuts[i].key != NULL)
      gtk_application_set_accels_for_action (application, shortcuts[i].action, (const char *[]) { shortcuts[i].key, NULL });
}

static void
describe_group (GString    *text,
                const char *title)
{
  g_autofree char *part = g_markup_printf_escaped ("<child><object class='GtkShortcutsGroup'><property name='title'>%s</property>", title);

  g_string_append (text, part);
}

static void
describe_key (GString    *text,
              const char *title,
              const char *key)
{
  g_autofree char *part = g_markup_printf_escaped ("<child><object class='GtkShortcutsShortcut'><property name='title'>%s</property>"
                                                   "<property name='accelerator'>%s</property></object></child>", title, key);

  g_string_append (text, part);
}

/* GTK 4.8 lets such a window be built from a description only. */
static char *
describe (void)
{
  GString *text = g_string_new ("<interface><object class='GtkShortcutsWindow' id='window'><property name='modal'>1</property>"
                                "<child><object class='GtkShortcutsSection'><property name='section-name'>all</property>");
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < G_N_ELEMENTS (shortcuts); i++)
    {
      if (i == 0 || !g_str_equal (shortcuts[i].group, shortcuts[i - 1].group))
        {
          g_string_append (text, i > 0 ? "</object></child>" : "");
          describe_group (text, _(shortcuts[i].group));
        }
      if (shortcuts[i].key != NULL)
        describe_key (text, _(shortcuts[i].title), shortcuts[i].key);
    }
  for (guint i = 0; i < n_actions; i++)
    {
      g_autofree char *title = admin_action_dup_title (&actions[i]);

      if (actions[i].accelerator != NULL)
        describe_key (text, title, actions[i].accelerator);
    }
  g_string_append (text, "</object></child></object></child></object></interface>");
  return g_string_free (text, FALSE);
}

/**
 * admin_shortcuts_window_new:
 *
 * Returns: (transfer full): the window that lists the keys
 */
GtkWidget *
admin_shortcuts_window_new (void)
{
  g_autofree char *description = describe ();
  g_autoptr(GtkBuilder) builder = gtk_builder_new_from_string (description, -1);

  return g_object_ref (GTK_WIDGET (gtk_builder_get_object (builder, "window")));
}

/**
 * admin_shortcuts_list:
 * @list: gets those that are possible now
 * @application: has the actions of the program
 * @window: has the actions of the window
 */
void
admin_shortcuts_list (AdminJumpList *list,
                      GActionGroup  *application,
                      GActionGroup  *window)
{
  for (guint i = 0; i < G_N_ELEMENTS (shortcuts); i++)
    {
      gboolean is_global = g_str_has_prefix (shortcuts[i].action, "app.");
      GActionGroup *group = is_global ? application : window;

      if (!g_str_equal (shortcuts[i].action, "win.jump") && g_action_group_get_action_enabled (group, shortcuts[i].action + strlen ("app.")))
        admin_jump_list_add (list, admin_jump_item_new_act (shortcuts[i].action, _(shortcuts[i].title), _(shortcuts[i].group), shortcuts[i].key));
    }
}
