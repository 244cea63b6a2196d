/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-extension-list.h"
#include "admin-extension-path.h"
#include "admin-extensions-window.h"
#include "admin-plain.h"

/* The window with the extensions of this workstation: which there are, how they are, and a switch for each. */

static void
describe (AdwActionRow   *row,
          AdminExtension *extension)
{
  const char *problem = admin_extension_get_problem (extension), *version = admin_extension_get_version (extension);
  g_autofree char *loaded = version != NULL ? g_strdup_printf (_("Version %s"), version) : g_strdup (_("Loaded when a resource of its type is opened"));

  adw_action_row_set_subtitle (row, problem != NULL ? problem : loaded);
}

static void
switched_cb (GtkSwitch  *button,
             GParamSpec *pspec,
             GtkWidget  *row)
{
  AdminExtension *extension = g_object_get_data (G_OBJECT (row), "extension");

  admin_extension_set_on (extension, gtk_switch_get_active (button));
  describe (ADW_ACTION_ROW (row), extension);
}

static GtkWidget *
build_row (AdminExtension *extension)
{
  GtkWidget *row = adw_action_row_new (), *button = gtk_switch_new ();

  g_object_set_data_full (G_OBJECT (row), "extension", g_object_ref (extension), g_object_unref);
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), admin_extension_get_name (extension));
  adw_action_row_set_subtitle_lines (ADW_ACTION_ROW (row), 0);
  describe (ADW_ACTION_ROW (row), extension);
  gtk_switch_set_active (GTK_SWITCH (button), admin_extension_is_on (extension));
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  admin_accessible_set_name (button, admin_extension_get_name (extension));
  g_signal_connect_object (button, "notify::active", G_CALLBACK (switched_cb), row, 0);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), button);
  adw_action_row_set_activatable_widget (ADW_ACTION_ROW (row), button);
  return row;
}

static GtkWidget *
build_group (void)
{
  GtkWidget *group = adw_preferences_group_new ();
  GListModel *list = admin_extension_list_get ();
  g_autofree char *none = g_strdup_printf (_("No extensions are installed in %s."), admin_extension_path_get_folder ());

  admin_plain_set_description (group,
                               g_list_model_get_n_items (list) > 0 ? _("Changes apply to newly opened windows.") : none);
  for (guint i = 0; i < g_list_model_get_n_items (list); i++)
    {
      g_autoptr(AdminExtension) extension = g_list_model_get_item (list, i);

      adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), build_row (extension));
    }
  return group;
}

/**
 * admin_extensions_window_show:
 * @parent: the window it belongs to
 *
 * Shows the list.
 */
void
admin_extensions_window_show (GtkWindow *parent)
{
  GtkWidget *window = adw_preferences_window_new (), *page = adw_preferences_page_new ();

  adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), ADW_PREFERENCES_GROUP (build_group ()));
  adw_preferences_window_add (ADW_PREFERENCES_WINDOW (window), ADW_PREFERENCES_PAGE (page));
  adw_preferences_window_set_search_enabled (ADW_PREFERENCES_WINDOW (window), FALSE);
  gtk_window_set_title (GTK_WINDOW (window), _("Extensions"));
  gtk_window_set_default_size (GTK_WINDOW (window), 480, 400);
  gtk_window_set_transient_for (GTK_WINDOW (window), parent);
  gtk_window_present (GTK_WINDOW (window));
}
