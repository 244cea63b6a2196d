/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "acting-fixture.h"
#include "name-watch.h"
#include "admin-property-row.h"
#include "admin-wizard.h"

/* Groups and resources are made with their wizards, on the real service. */

static GtkWidget *
get_wizard (void)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWidget) one = g_list_model_get_item (windows, i);

      if (ADMIN_IS_WIZARD (one) && gtk_widget_get_mapped (one))
        return one;
    }
  return NULL;
}

typedef gboolean (*Matches) (GtkWidget  *widget,
                             const char *text);

static GtkWidget *
seek (GtkWidget  *widget,
      Matches     matches,
      const char *text)
{
  GtkWidget *found = NULL;

  if (widget == NULL || (gtk_widget_get_mapped (widget) && matches (widget, text)))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = seek (child, matches, text);
  return found;
}

static gboolean
is_button (GtkWidget  *widget,
           const char *text)
{
  return GTK_IS_BUTTON (widget) && g_strcmp0 (gtk_button_get_label (GTK_BUTTON (widget)), text) == 0;
}

static gboolean
says (GtkWidget  *widget,
      const char *text)
{
  return GTK_IS_LABEL (widget) && strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL;
}

static gboolean
is_row_of (GtkWidget  *widget,
           const char *name)
{
  return ADMIN_IS_PROPERTY_ROW (widget) && g_str_equal (admin_property_get_field (admin_property_row_get_property (ADMIN_PROPERTY_ROW (widget)))->name, name);
}

static gboolean
is_entry (GtkWidget  *widget,
          const char *text)
{
  return GTK_IS_ENTRY (widget);
}

static gboolean
is_type (GtkWidget  *widget,
         const char *title)
{
  return ADW_IS_ACTION_ROW (widget) && g_str_equal (adw_preferences_row_get_title (ADW_PREFERENCES_ROW (widget)), title);
}

static GtkWidget *
get_entry (const char *name)
{
  GtkWidget *row = seek (get_wizard (), is_row_of, name);

  return row != NULL ? seek (row, is_entry, NULL) : NULL;
}

static void
write_text (const char *name,
            const char *text)
{
  wait_for (get_entry (name) != NULL);
  gtk_editable_set_text (GTK_EDITABLE (get_entry (name)), text);
}

static gboolean
can_press (const char *label)
{
  GtkWidget *button = seek (get_wizard (), is_button, label);

  return button != NULL && gtk_widget_is_sensitive (button);
}

/* What takes the focus has a name for those who cannot see it; the text in an entry speaks as the entry. */
static gboolean
is_nameless (GtkWidget  *widget,
             const char *text)
{
  return name_watch_lacks_label (widget) && !(GTK_IS_TEXT (widget) && GTK_IS_EDITABLE (gtk_widget_get_parent (widget)));
}

static void
press (const char *picture,
       const char *label)
{
  GtkWidget *nameless;

  wait_for (can_press (label));
  nameless = seek (get_wizard (), is_nameless, NULL);
  ck_assert_msg (nameless == NULL, "before “%s”: %s in %s in %s has no name", label, G_OBJECT_TYPE_NAME (nameless),
                 G_OBJECT_TYPE_NAME (gtk_widget_get_parent (nameless)), G_OBJECT_TYPE_NAME (gtk_widget_get_parent (gtk_widget_get_parent (nameless))));
  if (picture != NULL)
    take_picture (get_wizard (), picture);
  g_signal_emit_by_name (seek (get_wizard (), is_button, label), "clicked");
}

static void
choose_type (const char *title)
{
  GtkWidget *row;

  wait_for ((row = seek (get_wizard (), is_type, title)) != NULL);
  gtk_list_box_select_row (GTK_LIST_BOX (gtk_widget_get_parent (row)), GTK_LIST_BOX_ROW (row));
}

static gboolean
is_selected (const char *name)
{
  g_autoptr(ClusterObject) object = g_list_model_get_item (admin_window_get_selection (window), 0);

  return object != NULL && g_strcmp0 (cluster_object_get_name (object), name) == 0;
}

static void
close_wizard (void)
{
  gtk_window_close (GTK_WINDOW (get_wizard ()));
  wait_for (get_wizard () == NULL);
}

static const char *
get_type_title (void)
{
  return cluster_resource_type_get_display_name (cluster_client_find_resource_type (get_client (), "generic-application"));
}

START_TEST (a_group_and_its_first_resource)
{
  select_object (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())));
  act ("new-group");
  write_text ("Name", "files");
  press ("make-group-name", "_Next");
  press ("make-group-failover", "_Next");
  wait_for (seek (get_wizard (), says, "cluster group create files") != NULL);
  press ("make-group-review", "Create and Add _Resource");

  wait_for (seek (get_wizard (), says, "Choose a Resource Type") != NULL);
  ck_assert (is_selected ("files"));
  ck_assert (!can_press ("_Next"));
  choose_type (get_type_title ());
  wait_for (seek (get_wizard (), says, "Installed on all reachable nodes") != NULL);
  press ("make-type", "_Next");
  write_text ("Name", "share");
  press ("make-name", "_Next");
  wait_for (get_entry ("CommandLine") != NULL);
  ck_assert (!can_press ("_Next"));
  write_text ("CommandLine", "sleep 1000");
  press ("make-settings", "_Next");
  wait_for (seek (get_wizard (), says, "cluster resource create share --group=files --type=generic-application 'CommandLine=sleep 1000'") != NULL);
  wait_for (seek (get_wizard (), says, "Bring share online on") != NULL);
  ck_assert_ptr_nonnull (seek (get_wizard (), says, "cluster resource online 'share'"));
  press ("make-review", "C_reate");
  wait_for (get_wizard () == NULL && find (CLUSTER_TYPE_RESOURCE_OBJECT, "share") != NULL);
  wait_for (is_in_state (find (CLUSTER_TYPE_RESOURCE_OBJECT, "share"), "online"));
  wait_for (is_selected ("share"));
  take_picture (GTK_WIDGET (window), "made");
  /* It runs by now: that it will be stopped is said first. */
  act ("undo");
  agree ("made-undo", "Undo");
  wait_for (find (CLUSTER_TYPE_RESOURCE_OBJECT, "share") == NULL);
}
END_TEST

START_TEST (what_is_made_is_undone)
{
  select_object (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())));
  act ("new-group");
  write_text ("Name", "short");
  press (NULL, "_Next");
  press (NULL, "_Next");
  press (NULL, "C_reate");
  wait_for (find (CLUSTER_TYPE_GROUP, "short") != NULL && find_widget (GTK_WIDGET (window), "GtkButton", "Undo") != NULL);
  wait_for (find_widget (GTK_WIDGET (window), "GtkLabel", "Created group short") != NULL);
  press_toast ("Undo");
  agree ("group-undo", "Undo");
  wait_for (find (CLUSTER_TYPE_GROUP, "short") == NULL);
}
END_TEST

/* Somebody else was quicker, or it is not allowed: the reason is said, and all that was typed is still there. */
START_TEST (a_refusal_leaves_everything)
{
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (get_client ()));
  g_autoptr(ClusterOutcome) outcome = NULL;

  select_object (cluster);
  act ("new-group");
  write_text ("Name", "race");
  press (NULL, "_Next");
  press (NULL, "_Next");
  wait_for (can_press ("C_reate"));
  outcome = cluster_object_call_sync (cluster, "CreateGroup", g_variant_new_parsed ("('race', @a{sv} {})"), NULL, NULL, NULL);
  ck_assert (outcome != NULL);
  press (NULL, "C_reate");
  wait_for (seek (get_wizard (), says, "There is a") != NULL || seek (get_wizard (), says, "race”") != NULL);
  take_picture (get_wizard (), "make-race");
  gtk_widget_activate_action (get_wizard (), "wizard.back", NULL);
  gtk_widget_activate_action (get_wizard (), "wizard.back", NULL);
  ck_assert_str_eq (gtk_editable_get_text (GTK_EDITABLE (get_entry ("Name"))), "race");
  write_text ("Name", "");
  close_wizard ();
}
END_TEST

/* What the service has against a name stands beside it. */
START_TEST (names_are_looked_at)
{
  g_autofree char *endless = g_strnfill (1000, 'x');
  GString *arabic = g_string_new (NULL);

  for (guint i = 0; i < 1000; i++)
    g_string_append (arabic, "م");
  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  act ("new-resource");
  choose_type (get_type_title ());
  press (NULL, "_Next");
  wait_for (get_entry ("Name") != NULL);
  ck_assert (!can_press ("_Next"));
  write_text ("Name", "app");
  wait_for (!can_press ("_Next"));
  take_picture (get_wizard (), "make-refused");
  write_text ("Name", "other");
  wait_for (can_press ("_Next"));
  write_text ("Name", endless);
  wait_for (!can_press ("_Next"));
  write_text ("Name", arabic->str);
  wait_for (!can_press ("_Next"));
  take_picture (get_wizard (), "make-endless");
  write_text ("Name", "");
  close_wizard ();
  g_string_free (arabic, TRUE);
}
END_TEST

/* A node says what it lacks; who knows better goes on. The draft is there the next time, and can be thrown away. */
START_TEST (nodes_are_asked_and_drafts_kept)
{
  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  act ("new-resource");
  choose_type (get_type_title ());
  press (NULL, "_Next");
  write_text ("Name", "gone");
  press (NULL, "_Next");
  write_text ("CommandLine", "/nowhere/at-all");
  press (NULL, "_Next");
  wait_for (seek (get_wizard (), says, "Node Checks") != NULL);
  press ("make-finding", "Continue An_yway");
  wait_for (seek (get_wizard (), says, "cluster resource create gone") != NULL);
  close_wizard ();

  act ("new-resource");
  press ("make-draft", "_Continue Draft");
  wait_for (seek (get_wizard (), says, "/nowhere/at-all") != NULL);
  close_wizard ();
  act ("new-resource");
  press (NULL, "_Start Over");
  wait_for (seek (get_wizard (), says, "Choose a Resource Type") != NULL);
  ck_assert (!can_press ("_Next"));
  close_wizard ();
}
END_TEST

static guint
count_wizards (void)
{
  GListModel *windows = gtk_window_get_toplevels ();
  guint n = 0;

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWidget) one = g_list_model_get_item (windows, i);

      n += ADMIN_IS_WIZARD (one) && gtk_widget_get_mapped (one) ? 1 : 0;
    }
  return n;
}

/* Who is about to make something in one group can make something in another; in the same group he is led back. */
START_TEST (each_group_has_its_own)
{
  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  act ("new-resource");
  wait_for (count_wizards () == 1);
  act ("new-resource");
  select_object (find (CLUSTER_TYPE_GROUP, "mail"));
  act ("new-resource");
  wait_for (count_wizards () == 2);
  while (get_wizard () != NULL)
    gtk_window_close (GTK_WINDOW (get_wizard ()));
}
END_TEST

static gboolean
is_text_view (GtkWidget  *widget,
              const char *text)
{
  return GTK_IS_TEXT_VIEW (widget);
}

static void
write_lines (const char *name,
             const char *text)
{
  GtkWidget *row;

  wait_for ((row = seek (get_wizard (), is_row_of, name)) != NULL);
  gtk_text_buffer_set_text (gtk_text_view_get_buffer (GTK_TEXT_VIEW (seek (row, is_text_view, NULL))), text, -1);
}

/* For a dictionary there is no row of its own: it is written as the command takes it. */
START_TEST (a_value_of_any_type_is_written)
{
  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  act ("new-resource");
  choose_type (cluster_resource_type_get_display_name (cluster_client_find_resource_type (get_client (), "ocf-agent")));
  press (NULL, "_Next");
  write_text ("Name", "agent");
  press (NULL, "_Next");
  write_text ("Agent", "ocf:heartbeat:Dummy");
  write_lines ("Parameters", "no dictionary");
  wait_for (!can_press ("_Next"));
  take_picture (get_wizard (), "make-odd");
  write_lines ("Parameters", "{'state': '/run/it'}");
  press (NULL, "_Next");
  wait_for (can_press ("Continue An_yway") || can_press ("C_reate"));
  if (can_press ("Continue An_yway"))
    press (NULL, "Continue An_yway");
  wait_for (seek (get_wizard (), says, "/run/it") != NULL);
  take_picture (get_wizard (), "make-odd-review");
  close_wizard ();
  act ("new-resource");
  press (NULL, "_Start Over");
  close_wizard ();
}
END_TEST

/* The service goes away while something is typed, and comes back: nothing is lost, and it goes on. */
START_TEST (a_lost_connection_loses_nothing_typed)
{
  AdminConnection *connection = admin_window_get_connection (window);
  const char *const start[] = { "bash", g_getenv ("CLUSTER_SERVICE_START"), NULL };

  select_object (find (CLUSTER_TYPE_GROUP, "mail"));
  act ("new-resource");
  choose_type (get_type_title ());
  press (NULL, "_Next");
  write_text ("Name", "filter");
  press (NULL, "_Next");
  ck_assert_int_eq (kill (atoi (g_getenv ("CLUSTER_SERVICE")), SIGTERM), 0);
  wait_for (admin_connection_get_state (connection) == ADMIN_CONNECTION_LOST);
  wait_for (seek (get_wizard (), says, "The connection was lost") != NULL);
  write_text ("CommandLine", "sleep 1000");
  take_picture (get_wizard (), "make-lost");
  ck_assert (g_spawn_sync (NULL, (char **) start, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL));
  wait_for (admin_connection_get_state (connection) == ADMIN_CONNECTION_CONNECTED);
  press (NULL, "_Next");
  press (NULL, "Create and _Leave Offline");
  wait_for (get_wizard () == NULL && find (CLUSTER_TYPE_RESOURCE_OBJECT, "filter") != NULL);
  ck_assert (is_in_state (find (CLUSTER_TYPE_RESOURCE_OBJECT, "filter"), "offline"));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("making");
  TCase *tcase = tcase_create ("making");

  tcase_set_timeout (tcase, 120);
  tcase_add_test (tcase, a_group_and_its_first_resource);
  tcase_add_test (tcase, what_is_made_is_undone);
  tcase_add_test (tcase, a_refusal_leaves_everything);
  tcase_add_test (tcase, names_are_looked_at);
  tcase_add_test (tcase, nodes_are_asked_and_drafts_kept);
  tcase_add_test (tcase, each_group_has_its_own);
  tcase_add_test (tcase, a_value_of_any_type_is_written);
  tcase_add_test (tcase, a_lost_connection_loses_nothing_typed);
  suite_add_tcase (suite, tcase);
  return acting_run (suite);
}
