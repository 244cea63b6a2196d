/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-connection.h"
#include "admin-plain.h"
#include "admin-preferences-window.h"
#include "admin-settings.h"

/* The window with what the user can set. Each row is a key of the schema, and counts at once. */

static GtkWidget *
add_group (AdwPreferencesPage *page,
           const char         *title)
{
  GtkWidget *group = adw_preferences_group_new ();

  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), title);
  adw_preferences_page_add (page, ADW_PREFERENCES_GROUP (group));
  return group;
}

static GtkWidget *
add_row (GtkWidget  *group,
         GtkWidget  *row,
         const char *title,
         const char *subtitle)
{
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), title);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), subtitle);
  adw_action_row_set_subtitle_lines (ADW_ACTION_ROW (row), 0);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
  return row;
}

static GtkWidget *
add_switch (GtkWidget  *group,
            const char *title,
            const char *subtitle)
{
  GtkWidget *row = add_row (group, adw_action_row_new (), title, subtitle), *button = gtk_switch_new ();

  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  admin_accessible_set_name (button, title);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), button);
  adw_action_row_set_activatable_widget (ADW_ACTION_ROW (row), button);
  return button;
}

static void
add_key (GtkWidget  *group,
         const char *key,
         const char *title,
         const char *subtitle)
{
  g_settings_bind (admin_settings_get (), key, add_switch (group, title, subtitle), "active", G_SETTINGS_BIND_DEFAULT);
}

static void
chosen_cb (AdwComboRow *row,
           GParamSpec  *pspec,
           const char  *key)
{
  g_settings_set_enum (admin_settings_get (), key, (int) adw_combo_row_get_selected (row));
}

/* @values: in the order of the schema */
static void
add_choice (GtkWidget         *group,
            const char        *key,
            const char        *title,
            const char *const *values)
{
  GtkWidget *row = adw_combo_row_new ();
  g_autoptr(GtkStringList) texts = gtk_string_list_new (NULL);

  for (guint i = 0; values[i] != NULL; i++)
    gtk_string_list_append (texts, _(values[i]));
  add_row (group, row, title, NULL);
  adw_combo_row_set_model (ADW_COMBO_ROW (row), G_LIST_MODEL (texts));
  adw_combo_row_set_selected (ADW_COMBO_ROW (row), (guint) admin_settings_get_one (key));
  g_signal_connect (row, "notify::selected", G_CALLBACK (chosen_cb), (gpointer) key);
}

static void
add_general (AdwPreferencesPage *page)
{
  static const char *const schemes[] = { N_("Follow System"), N_("Light"), N_("Dark"), NULL };
  static const char *const times[] = { N_("Relative"), N_("Local Time"), N_("UTC"), NULL };
  GtkWidget *appearance = add_group (page, _("Appearance")), *acting = add_group (page, _("Actions"));

  add_choice (appearance, "color-scheme", _("Style"), schemes);
  add_choice (appearance, "times", _("Time Format"), times);
  add_key (acting, "show-commands", _("Show Commands"), _("Show the equivalent terminal command for each action"));
  add_key (acting, "confirm-all", _("Confirm All Actions"), _("Also confirm actions that cause no downtime and can be "
                                                                "undone. Disruptive actions always require "
                                                                "confirmation."));
}

/* ---- notifications ---- */

static void
muted_cb (GtkSwitch  *button,
          GParamSpec *pspec,
          const char *key)
{
  g_auto(GStrv) muted = g_settings_get_strv (admin_settings_get (), "muted-clusters");
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_auto(GStrv) now = NULL;

  for (guint i = 0; muted[i] != NULL; i++)
    if (!g_str_equal (muted[i], key))
      g_strv_builder_add (builder, muted[i]);
  if (!gtk_switch_get_active (button))
    g_strv_builder_add (builder, key);
  now = g_strv_builder_end (builder);
  g_settings_set_strv (admin_settings_get (), "muted-clusters", (const char *const *) now);
}

static void
add_cluster (GtkWidget       *group,
             AdminConnection *connection)
{
  g_auto(GStrv) muted = g_settings_get_strv (admin_settings_get (), "muted-clusters");
  char *key = admin_route_dup_key (admin_connection_get_route (connection));
  GtkWidget *button = add_switch (group, admin_connection_get_title (connection), NULL);

  gtk_switch_set_active (GTK_SWITCH (button), !g_strv_contains ((const char *const *) muted, key));
  g_object_set_data_full (G_OBJECT (button), "key", key, g_free);
  g_signal_connect (button, "notify::active", G_CALLBACK (muted_cb), key);
}

static void
add_notifications (AdwPreferencesPage *page,
                   GListModel         *connections)
{
  GtkWidget *events = add_group (page, _("Notify About")), *clusters = add_group (page, _("Clusters"));

  add_key (events, "notify-failures", _("Failures"), _("Failed groups, resources and nodes, and loss of quorum"));
  add_key (events, "notify-operations", _("Completed Long Operations"), _("Only while the window is in the background"));
  for (guint i = 0; i < g_list_model_get_n_items (connections); i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (connections, i);

      add_cluster (clusters, connection);
    }
}

/* ---- connections ---- */

static void
forget_cb (GtkWidget *button,
           GtkWidget *row)
{
  g_autoptr(GError) error = NULL;

  if (cluster_remote_delete_saved (adw_preferences_row_get_title (ADW_PREFERENCES_ROW (row)), &error))
    gtk_widget_set_visible (row, FALSE);
  else
    adw_action_row_set_subtitle (ADW_ACTION_ROW (row), error->message);
}

static void
add_saved (GtkWidget     *group,
           ClusterRemote *remote)
{
  g_autofree char *hosts = g_strjoinv (", ", (char **) cluster_remote_get_hosts (remote));
  GtkWidget *row = add_row (group, adw_action_row_new (), cluster_remote_get_name (remote), hosts);
  GtkWidget *forget = admin_icon_button_new ("user-trash-symbolic", _("Remove Saved Connection"), NULL);

  gtk_widget_set_valign (forget, GTK_ALIGN_CENTER);
  gtk_widget_add_css_class (forget, "flat");
  g_signal_connect (forget, "clicked", G_CALLBACK (forget_cb), row);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), forget);
}

static void
add_connections (AdwPreferencesPage *page)
{
  GtkWidget *start = add_group (page, _("Startup")), *known = add_group (page, _("Saved Clusters"));
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) saved = cluster_remote_list_saved (&error);

  add_key (start, "reopen-connections", _("Restore Connections"), _("Reconnect to the clusters that were last open. If off, connect to this computer."));
  if (saved == NULL || saved->len == 0)
    admin_plain_set_description (known,
                                 error != NULL ? error->message : _("To save a cluster here, enter a name when you connect to it."));
  for (guint i = 0; saved != NULL && i < saved->len; i++)
    add_saved (known, saved->pdata[i]);
}

/* ---- the window ---- */

static AdwPreferencesPage *
add_page (GtkWidget  *window,
          const char *icon_name,
          const char *title)
{
  GtkWidget *page = adw_preferences_page_new ();

  adw_preferences_page_set_icon_name (ADW_PREFERENCES_PAGE (page), icon_name);
  adw_preferences_page_set_title (ADW_PREFERENCES_PAGE (page), title);
  adw_preferences_window_add (ADW_PREFERENCES_WINDOW (window), ADW_PREFERENCES_PAGE (page));
  /* GTK gives what scrolls no name. */
  admin_accessible_set_name (gtk_widget_get_first_child (page), title);
  return ADW_PREFERENCES_PAGE (page);
}

static void
preferences_cb (GSimpleAction *action,
                GVariant      *parameter,
                gpointer       user_data)
{
  static GtkWidget *shown;
  GtkApplication *application = GTK_APPLICATION (g_application_get_default ());
  GtkWidget *window;

  if (shown != NULL)
    {
      gtk_window_present (GTK_WINDOW (shown));
      return;
    }
  window = adw_preferences_window_new ();
  g_set_weak_pointer (&shown, window);
  gtk_window_set_transient_for (GTK_WINDOW (window), gtk_application_get_active_window (application));
  add_general (add_page (window, "preferences-system-symbolic", _("General")));
  add_notifications (add_page (window, "preferences-system-notifications-symbolic", _("Notifications")), user_data);
  add_connections (add_page (window, "admin-cluster-symbolic", _("Connections")));
  gtk_window_present (GTK_WINDOW (window));
}

static void
follow_scheme (GSettings *settings)
{
  static const AdwColorScheme schemes[] = { ADW_COLOR_SCHEME_DEFAULT, ADW_COLOR_SCHEME_FORCE_LIGHT, ADW_COLOR_SCHEME_FORCE_DARK };

  adw_style_manager_set_color_scheme (adw_style_manager_get_default (), schemes[g_settings_get_enum (settings, "color-scheme")]);
}

/**
 * admin_preferences_window_add_action:
 * @application: the program
 * @connections: (element-type AdminConnection): its clusters
 *
 * Adds the action `app.preferences`, which shows the window, and has the program look as is set there. A program that is not installed has no settings.
 */
void
admin_preferences_window_add_action (GtkApplication *application,
                                     GListModel     *connections)
{
  static const GActionEntry actions[] = { { "preferences", preferences_cb, NULL, NULL, NULL } };
  GSettings *settings = admin_settings_get ();

  if (settings == NULL)
    return;
  g_action_map_add_action_entries (G_ACTION_MAP (application), actions, G_N_ELEMENTS (actions), connections);
  g_signal_connect (settings, "changed::color-scheme", G_CALLBACK (follow_scheme), NULL);
  follow_scheme (settings);
}
