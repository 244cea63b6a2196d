/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "acting-fixture.h"

/* The wizard that makes an application, to the end: in a real cluster of one, with the real resource types. */

/* The row that asks something. */
static GtkWidget *
find_row (GtkWidget  *widget,
          const char *title)
{
  if (ADW_IS_PREFERENCES_ROW (widget) && g_str_equal (adw_preferences_row_get_title (ADW_PREFERENCES_ROW (widget)), title))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_row (child, title);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static GtkWidget *
find_entry (GtkWidget *widget)
{
  if (GTK_IS_ENTRY (widget))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_entry (child);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static void
answer (const char *title,
        const char *text)
{
  GtkWidget *row;

  wait_for ((row = find_row (get_question (), title)) != NULL);
  gtk_editable_set_text (GTK_EDITABLE (find_entry (row)), text);
}

static void
switch_on (GtkWidget *widget)
{
  if (GTK_IS_SWITCH (widget))
    gtk_switch_set_active (GTK_SWITCH (widget), TRUE);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    switch_on (child);
}

static void
open_wizard (const char *template)
{
  GtkWidget *row, *afresh;

  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", FALSE, NULL);
  act ("new-application");
  wait_for (get_question () != NULL);
  afresh = find_widget (get_question (), "GtkButton", "_Start Over");
  if (afresh != NULL && gtk_widget_get_mapped (afresh))
    g_signal_emit_by_name (afresh, "clicked");
  wait_for ((row = find_row (get_question (), template)) != NULL);
  ck_assert (gtk_widget_get_sensitive (row));
  take_picture (get_question (), "application-what");
  gtk_widget_activate (adw_action_row_get_activatable_widget (ADW_ACTION_ROW (row)));
}

/* What stands on a page is looked at before the next is shown. */
static void
go_on (const char *picture)
{
  take_picture (get_question (), picture);
  ck_assert (gtk_widget_activate_action (get_question (), "wizard.next", NULL));
}

static void
press (const char *label)
{
  GtkWidget *button;

  wait_for ((button = find_widget (get_question (), "GtkButton", label)) != NULL && gtk_widget_is_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
  wait_for (get_question () == NULL);
}

START_TEST (an_application_is_made_and_taken_back)
{
  open_wizard ("Program");
  go_on ("application-what");
  answer ("Application Name", "web");
  wait_for (find_widget (get_question (), "GtkLabel", "Group “web” already exists.") != NULL);
  answer ("Application Name", "sleeper");
  go_on ("application-address");
  go_on ("application-storage");
  answer ("Command Line", "/nowhere/sleep 1000");
  wait_for (find_widget (get_question (), "GtkLabel", "▲") != NULL);
  answer ("Command Line", "sleep 1000");
  wait_for (find_widget (get_question (), "GtkLabel", "✔") != NULL);
  go_on ("application-program");
  wait_for (find_widget (get_question (), "GtkLabel", "sleeper-program") != NULL);
  ck_assert (find_widget (get_question (), "GtkLabel", "cluster group create --template=program '--set=command=sleep 1000' sleeper") != NULL);
  take_picture (get_question (), "application-review");
  press ("_Create");
  wait_for (find (CLUSTER_TYPE_GROUP, "sleeper") != NULL);
  wait_for (is_in_state (find (CLUSTER_TYPE_GROUP, "sleeper"), "online"));
  take_picture (GTK_WIDGET (window), "application-made");
  act ("undo");
  wait_for (get_question () != NULL && find_widget (get_question (), "GtkLabel", "This deletes: Group “sleeper”") != NULL);
  ck_assert_ptr_nonnull (find_widget (get_question (), "GtkLabel", "Undo: Application “sleeper” created"));
  ck_assert_ptr_null (find_widget (get_question (), "GtkLabel", "“sleeper” will be unavailable"));
  agree ("application-undo", "Undo");
  wait_for (find (CLUSTER_TYPE_GROUP, "sleeper") == NULL && find (CLUSTER_TYPE_RESOURCE_OBJECT, "sleeper-program") == NULL);
}
END_TEST

/* One with all it can have, as far as the last page. */
START_TEST (a_web_server_is_reviewed)
{
  open_wizard ("Web Server");
  go_on ("web-what");
  answer ("Application Name", "pages");
  ck_assert (!gtk_widget_is_sensitive (find_widget (get_question (), "GtkButton", "_Next")));
  answer ("Virtual IP Address", "192.0.2.77");
  answer ("Host Name", "www.example.org");
  go_on ("web-address");
  answer ("Disk", "/dev/disk/by-id/wwn-0x5000c500a1b2c3f0");
  answer ("Mount Point", "/srv/www");
  go_on ("web-storage");
  go_on ("web-program");
  wait_for (find_widget (get_question (), "GtkLabel", "pages-server") != NULL && find_widget (get_question (), "GtkLabel", "pages-files") != NULL);
  take_picture (get_question (), "web-review");
  gtk_window_set_default_size (GTK_WINDOW (get_question ()), 360, 640);
  take_picture (get_question (), "web-narrow");
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);
}
END_TEST

START_TEST (it_can_be_left_offline)
{
  open_wizard ("Program");
  go_on ("application-what");
  answer ("Application Name", "later");
  go_on ("application-address");
  go_on ("application-storage");
  answer ("Command Line", "sleep 1000");
  go_on ("application-program");
  press ("Create and _Leave Offline");
  wait_for (find (CLUSTER_TYPE_GROUP, "later") != NULL);
  ck_assert (is_in_state (find (CLUSTER_TYPE_GROUP, "later"), "offline"));
  act ("undo");
  agree ("application-undo-offline", "Undo");
  wait_for (find (CLUSTER_TYPE_GROUP, "later") == NULL);
}
END_TEST

/* The template makes a clone, and a second group for the read-only address. */
START_TEST (a_replicated_database_is_made)
{
  static const char *const templates[][2] = { { "Replicated PostgreSQL", "sql" }, { "Replicated Redis", "cache" } };
  g_autofree char *address = g_strdup_printf ("192.0.2.%d", 80 + _i), *read_address = g_strdup_printf ("192.0.2.%d", 90 + _i);
  g_autofree char *readers = g_strconcat (templates[_i][1], "-readers", NULL);
  g_autoptr(GVariant) dependencies = NULL;
  ClusterObject *clone;

  open_wizard (templates[_i][0]);
  go_on ("replicated-what");
  answer ("Application Name", templates[_i][1]);
  answer ("Virtual IP Address", address);
  answer ("Read-Only Address", read_address);
  go_on ("replicated-address");
  if (_i == 1)
    {
      answer ("Password", "hush-hush");
      switch_on (find_row (get_question (), "Accept That a Failover Can Lose the Last Writes"));
      ck_assert (!gtk_entry_get_visibility (GTK_ENTRY (find_entry (find_row (get_question (), "Password")))));
    }
  go_on ("replicated-program");
  wait_for (find_widget (get_question (), "GtkLabel", "cluster group create --template=") != NULL);
  ck_assert_ptr_null (strstr (gtk_label_get_text (GTK_LABEL (find_widget (get_question (), "GtkLabel", "cluster group create"))), "hush"));
  ck_assert_ptr_nonnull (find_widget (get_question (), "GtkLabel", "The application will run on several nodes"));
  take_picture (get_question (), "replicated-review");
  press ("Create and _Leave Offline");
  wait_for ((clone = find (CLUSTER_TYPE_GROUP, templates[_i][1])) != NULL && find (CLUSTER_TYPE_GROUP, readers) != NULL);
  ck_assert_uint_eq (cluster_group_get_primary_count (CLUSTER_GROUP (clone)), 1);
  dependencies = cluster_object_get_value (find (CLUSTER_TYPE_GROUP, readers), "DependsOn");
  ck_assert (g_variant_lookup (dependencies, cluster_object_get_path (clone), "&s", NULL));
}
END_TEST

/* What was typed is there again. */
START_TEST (a_draft_is_continued)
{
  GtkWidget *button;

  open_wizard ("Script");
  go_on ("application-what");
  answer ("Application Name", "half");
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);
  act ("new-application");
  wait_for (get_question () != NULL && (button = find_widget (get_question (), "GtkButton", "_Continue")) != NULL);
  take_picture (get_question (), "application-draft");
  g_signal_emit_by_name (button, "clicked");
  wait_for (find_row (get_question (), "Application Name") != NULL);
  ck_assert_str_eq (gtk_editable_get_text (GTK_EDITABLE (find_entry (find_row (get_question (), "Application Name")))), "half");
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("application wizard");
  TCase *all = tcase_create ("all");

  tcase_set_timeout (all, 120);
  tcase_add_test (all, an_application_is_made_and_taken_back);
  tcase_add_test (all, it_can_be_left_offline);
  tcase_add_loop_test (all, a_replicated_database_is_made, 0, 2);
  tcase_add_test (all, a_draft_is_continued);
  tcase_add_test (all, a_web_server_is_reviewed);
  suite_add_tcase (suite, all);
  return acting_run (suite);
}
