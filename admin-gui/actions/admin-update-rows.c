/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-update-rows.h"

/* The options of an update. */

static const char *const policies[] = { NULL, "always", "never" };

static void
choose (gpointer widget, AdminRequest *request, AdminChoice choice, const char *value)
{
  admin_request_set (request, choice, value);
  g_signal_emit_by_name (gtk_widget_get_ancestor (widget, ADW_TYPE_PREFERENCES_GROUP), "changed");
}

static void
command_changed_cb (GtkEditable *row, AdminRequest *request)
{
  g_autofree char *command = g_strdup (gtk_editable_get_text (row));

  choose (row, request, ADMIN_CHOICE_CONTENT, g_strchug (command));
}

static void
reboot_chosen_cb (AdwComboRow *row, GParamSpec *pspec, AdminRequest *request)
{
  choose (row, request, ADMIN_CHOICE_TYPE,
          policies[MIN (adw_combo_row_get_selected (row), G_N_ELEMENTS (policies) - 1)]);
}

static void
downtime_chosen_cb (GtkSwitch *toggle, GParamSpec *pspec, AdminRequest *request)
{
  choose (toggle, request, ADMIN_CHOICE_FLAGS, gtk_switch_get_active (toggle) ? "allow-downtime" : NULL);
}

static GtkWidget *
new_reboot_row (AdminRequest *request)
{
  const char *const titles[] = { _ ("If Needed"), _ ("Always"), _ ("Never"), NULL };
  g_autoptr (GtkStringList) texts = gtk_string_list_new (titles);
  GtkWidget *row = g_object_new (ADW_TYPE_COMBO_ROW, "title", _ ("Reboot"), "model", texts, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (policies); i++)
    if (g_strcmp0 (policies[i], admin_request_get (request, ADMIN_CHOICE_TYPE)) == 0)
      adw_combo_row_set_selected (ADW_COMBO_ROW (row), i);
  g_signal_connect_object (row, "notify::selected", G_CALLBACK (reboot_chosen_cb), request, 0);
  return row;
}

static GtkWidget *
new_downtime_row (AdminRequest *request)
{
  GtkWidget *toggle = g_object_new (GTK_TYPE_SWITCH, "valign", GTK_ALIGN_CENTER, "active",
                                    admin_request_get (request, ADMIN_CHOICE_FLAGS) != NULL, NULL);
  GtkWidget *row =
    g_object_new (ADW_TYPE_ACTION_ROW, "title", _ ("Allow downtime"), "activatable-widget", toggle, NULL);

  adw_action_row_set_subtitle (
    ADW_ACTION_ROW (row), _ ("Groups that cannot move stop during the reboot. Guests that cannot migrate restart."));
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), toggle);
  admin_accessible_set_name (toggle, _ ("Allow downtime"));
  g_signal_connect_object (toggle, "notify::active", G_CALLBACK (downtime_chosen_cb), request, 0);
  return row;
}

/* @group: gets the rows, and emits its signal `changed` when they have changed @request */
void
admin_update_rows_add (AdwPreferencesGroup *group, AdminRequest *request)
{
  GtkWidget *command = g_object_new (ADW_TYPE_ENTRY_ROW, "title", _ ("Command (default: upgrade with apt)"), NULL);

  g_signal_connect_object (command, "changed", G_CALLBACK (command_changed_cb), request, 0);
  adw_preferences_group_add (group, command);
  adw_preferences_group_add (group, new_reboot_row (request));
  adw_preferences_group_add (group, new_downtime_row (request));
}
