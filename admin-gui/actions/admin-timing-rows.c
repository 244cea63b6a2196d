/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-timing-rows.h"

/* The rows that choose when an action expires, and when groups fail back to a resumed node. */

static const guint hours[] = { 0, 1, 2, 4, 8, 24, 72, 168 };
static const char *const failbacks[] = { NULL, "immediately", "none" };

/* An acknowledgment always expires. */
static guint
find_first_choice (AdminRequest *request)
{
  return admin_request_get_action (request)->argument == ADMIN_ARGUMENT_ACKNOWLEDGMENT ? 1 : 0;
}

static void
announce (GtkWidget *row)
{
  g_signal_emit_by_name (gtk_widget_get_ancestor (row, ADW_TYPE_PREFERENCES_GROUP), "changed");
}

static void
until_chosen_cb (AdwComboRow *row, GParamSpec *pspec, AdminRequest *request)
{
  guint chosen = hours[MIN (find_first_choice (request) + adw_combo_row_get_selected (row), G_N_ELEMENTS (hours) - 1)];

  admin_request_set_until (request, chosen > 0 ? g_get_real_time () + chosen * G_TIME_SPAN_HOUR : 0);
  announce (GTK_WIDGET (row));
}

static void
failback_chosen_cb (AdwComboRow *row, GParamSpec *pspec, AdminRequest *request)
{
  admin_request_set (request, ADMIN_CHOICE_FAILBACK,
                     failbacks[MIN (adw_combo_row_get_selected (row), G_N_ELEMENTS (failbacks) - 1)]);
  announce (GTK_WIDGET (row));
}

static AdwComboRow *
add_row (AdwPreferencesGroup *group, const char *title, GtkStringList *texts)
{
  GtkWidget *row = g_object_new (ADW_TYPE_COMBO_ROW, "title", title, "model", texts, NULL);

  adw_preferences_group_add (group, row);
  return ADW_COMBO_ROW (row);
}

static void
add_until (AdwPreferencesGroup *group, AdminRequest *request)
{
  guint first = find_first_choice (request);
  g_autoptr (GtkStringList) texts = gtk_string_list_new (NULL);
  gint64 left_us = admin_request_get_until (request) - g_get_real_time ();
  AdwComboRow *row;
  guint chosen = 0;

  if (first == 0)
    gtk_string_list_append (texts, _ ("Until Ended Manually"));
  else if (left_us <= 0)
    left_us = G_TIME_SPAN_DAY;
  for (guint i = 1; i < G_N_ELEMENTS (hours); i++)
    {
      gtk_string_list_take (texts,
                            g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u Hour", "%u Hours", hours[i]), hours[i]));
      if (left_us > hours[i - 1] * G_TIME_SPAN_HOUR)
        chosen = i - first;
    }
  row = add_row (group, _ ("Duration"), texts);
  g_signal_connect_object (row, "notify::selected", G_CALLBACK (until_chosen_cb), request, 0);
  adw_combo_row_set_selected (row, chosen);
}

static void
add_failback (AdwPreferencesGroup *group, AdminRequest *request)
{
  const char *const titles[] = { _ ("By Group Policy"), _ ("Fail Back Now"), _ ("Do Not Fail Back"), NULL };
  g_autoptr (GtkStringList) texts = gtk_string_list_new (titles);
  AdwComboRow *row = add_row (group, _ ("Failback"), texts);

  for (guint i = 0; i < G_N_ELEMENTS (failbacks); i++)
    if (g_strcmp0 (failbacks[i], admin_request_get (request, ADMIN_CHOICE_FAILBACK)) == 0)
      adw_combo_row_set_selected (row, i);
  g_signal_connect_object (row, "notify::selected", G_CALLBACK (failback_chosen_cb), request, 0);
}

/* @group: gets the rows that @request needs, and emits its signal `changed` when they have changed @request */
void
admin_timing_rows_add (AdwPreferencesGroup *group, AdminRequest *request)
{
  if (admin_action_takes_until (admin_request_get_action (request)))
    add_until (group, request);
  if (g_str_equal (admin_request_get_action (request)->method, "Resume"))
    add_failback (group, request);
}
