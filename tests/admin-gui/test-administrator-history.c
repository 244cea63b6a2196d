/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <string.h>

#include "acting-fixture.h"
#include "admin-export.h"
#include "admin-file-row.h"
#include "admin-history-view.h"

/* The history of the configuration, and whole configurations: in the real window, with the real service. */

/* The first widget of the type below another. */
static GtkWidget *
find_type (GtkWidget *widget,
           GType      type)
{
  if (g_type_is_a (G_OBJECT_TYPE (widget), type))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_type (child, type);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static gboolean
reads (GtkWidget  *widget,
       const char *text)
{
  if (GTK_IS_LABEL (widget) && gtk_widget_get_mapped (widget) && strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL)
    return TRUE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    if (reads (child, text))
      return TRUE;
  return FALSE;
}

/* As somebody else would. */
static void
make_group (const char *name)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterGroup) group = cluster_client_create_group_sync (get_client (), name, NULL, NULL, NULL, &error);

  ck_assert_msg (group != NULL, "%s", error != NULL ? error->message : "");
  wait_for (find (CLUSTER_TYPE_GROUP, name) != NULL);
}

/* The list of changes, not that of the objects to choose from. */
static GtkListView *
find_list (GtkWidget *widget)
{
  if (GTK_IS_LIST_VIEW (widget) && GTK_IS_MULTI_SELECTION (gtk_list_view_get_model (GTK_LIST_VIEW (widget))))
    return GTK_LIST_VIEW (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkListView *found = find_list (child);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static GtkListView *
open_history (void)
{
  act ("history");
  wait_for (find_type (GTK_WIDGET (window), admin_history_view_get_type ()) != NULL);
  return find_list (find_type (GTK_WIDGET (window), admin_history_view_get_type ()));
}

static void
press (GtkWidget  *root,
       const char *label)
{
  GtkWidget *text = find_widget (root, "GtkLabel", label);
  GtkWidget *button = text != NULL ? gtk_widget_get_ancestor (text, GTK_TYPE_BUTTON) : NULL;

  ck_assert_msg (button != NULL, "no button “%s”", label);
  wait_for (gtk_widget_get_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
}

START_TEST (changes_are_told_live_and_undone)
{
  GtkListView *list;

  make_group ("files");
  list = open_history ();
  wait_for (reads (GTK_WIDGET (list), "Group “files” created"));
  ck_assert (gtk_selection_model_select_item (gtk_list_view_get_model (list), 0, TRUE));
  wait_for (reads (GTK_WIDGET (list), "Created"));
  take_picture (GTK_WIDGET (window), "history");
  press (GTK_WIDGET (window), "_Undo…");
  wait_for (get_question () != NULL && reads (get_question (), "Deleted"));
  agree ("undo-change", "Undo");
  wait_for (find (CLUSTER_TYPE_GROUP, "files") == NULL);
  /* The undoing is a change, too. */
  wait_for (reads (GTK_WIDGET (list), "Undone: Group “files” created"));
  act ("undo");
  agree ("undo-undo", "Undo");
  wait_for (reads (GTK_WIDGET (list), "Redone: Group “files” created"));
  wait_for (find (CLUSTER_TYPE_GROUP, "files") != NULL);
}
END_TEST

START_TEST (the_newest_change_stays_in_view)
{
  GtkListView *list;

  for (guint i = 0; i < 30; i++)
    {
      g_autofree char *name = g_strdup_printf ("old-%u", i);

      make_group (name);
    }
  list = open_history ();
  wait_for (reads (GTK_WIDGET (list), "Group “old-29” created"));
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  make_group ("newest");
  wait_for (reads (GTK_WIDGET (list), "Group “newest” created"));
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  ck_assert (gtk_adjustment_get_value (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (list))) < 1);
}
END_TEST

START_TEST (what_others_built_on_stays)
{
  GtkListView *list;
  GtkWidget *question;

  select_object (find (CLUSTER_TYPE_GROUP, "files"));
  act ("rename");
  type ("New name", "papers");
  agree ("rename", "Rename");
  wait_for (find (CLUSTER_TYPE_GROUP, "papers") != NULL);
  act ("rename");
  type ("New name", "letters");
  agree ("rename", "Rename");
  wait_for (find (CLUSTER_TYPE_GROUP, "letters") != NULL);
  list = open_history ();
  wait_for (reads (GTK_WIDGET (list), "“papers” renamed to “letters”"));
  ck_assert (gtk_selection_model_select_item (gtk_list_view_get_model (list), 1, TRUE));
  wait_for (reads (GTK_WIDGET (list), "depends on this change"));
  press (GTK_WIDGET (window), "_Undo…");
  wait_for (get_question () != NULL && reads (get_question (), "Name of “letters”"));
  question = get_question ();
  take_picture (question, "undo-refused");
  ck_assert (!gtk_widget_get_sensitive (find_widget (question, "GtkButton", "Undo")));
  gtk_window_close (GTK_WINDOW (question));
  wait_for (get_question () == NULL);
}
END_TEST

START_TEST (the_past_is_shown_and_compared)
{
  GtkListView *list = open_history ();
  GtkWidget *past;

  wait_for (reads (GTK_WIDGET (list), "“papers” renamed to “letters”"));
  ck_assert (gtk_selection_model_select_item (gtk_list_view_get_model (list), 1, TRUE));
  press (GTK_WIDGET (window), "_View Revision");
  wait_for (get_question () != NULL);
  past = get_question ();
  wait_for (reads (past, "Group “papers”") || reads (past, "Group “letters”"));
  gtk_drop_down_set_selected (GTK_DROP_DOWN (find_type (past, GTK_TYPE_DROP_DOWN)), 1);
  wait_for (reads (past, "papers → letters"));
  take_picture (past, "past");
  gtk_window_close (GTK_WINDOW (past));
  wait_for (get_question () == NULL);

  ck_assert (gtk_selection_model_select_range (gtk_list_view_get_model (list), 0, 2, TRUE));
  press (GTK_WIDGET (window), "C_ompare");
  wait_for (get_question () != NULL && reads (get_question (), "papers → letters"));
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);
}
END_TEST

START_TEST (any_change_can_be_chosen_to_be_undone)
{
  act ("undo-change");
  wait_for (get_question () != NULL && reads (get_question (), "letters"));
  agree ("undo-chosen", "Undo");
  wait_for (find (CLUSTER_TYPE_GROUP, "papers") != NULL);
}
END_TEST

/* The name of the cluster stands in the question. */
static void
confirm (void)
{
  type ("To confirm", cluster_object_get_name (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ()))));
}

START_TEST (a_backup_is_restored)
{
  act ("backup");
  type ("Backup folder on the node", "nowhere");
  wait_for (reads (get_question (), "“nowhere” is not an absolute path"));
  type ("Backup folder on the node", "");
  agree ("backup", "Back Up");
  wait_for (reads (GTK_WIDGET (window), "Backed up /"));

  make_group ("passing");
  act ("restore");
  wait_for (get_question () != NULL && reads (get_question (), "Group “passing”"));
  ck_assert (!gtk_widget_get_sensitive (find_widget (get_question (), "GtkButton", "Restore")));
  confirm ();
  agree ("restore", "Restore");
  wait_for (find (CLUSTER_TYPE_GROUP, "passing") == NULL);
  /* This replaces the configuration too. */
  act ("undo");
  confirm ();
  agree ("restore-undo", "Undo");
  wait_for (find (CLUSTER_TYPE_GROUP, "passing") != NULL);
}
END_TEST

static void
choose_file (const char *path)
{
  g_autoptr(GFile) file = g_file_new_for_path (path);

  admin_file_row_set_file (ADMIN_FILE_ROW (find_type (get_question (), ADMIN_TYPE_FILE_ROW)), file);
}

START_TEST (a_configuration_goes_out_and_comes_back)
{
  g_autofree char *folder = g_dir_make_tmp ("cluster-export-XXXXXX", NULL), *path = g_build_filename (folder, "all.conf", NULL);
  g_autoptr(GFile) file = g_file_new_for_path (path);
  g_autofree char *text = NULL, *changed = NULL;
  g_auto(GStrv) parts = NULL;

  admin_export_write (admin_window_get_context (window), file);
  wait_for (reads (GTK_WIDGET (window), "Exported "));
  press_toast ("_Copy Command");
  wait_for (reads (GTK_WIDGET (window), "Copied: cluster config export > "));
  ck_assert (g_file_get_contents (path, &text, NULL, NULL));
  parts = g_strsplit (text, "'passing'", -1);
  ck_assert_uint_eq (g_strv_length (parts), 2);
  changed = g_strjoinv ("'staying'", parts);

  ck_assert (g_file_set_contents (path, "format = 1\n[/cluster]\nthis is wrong\n", -1, NULL));
  act ("import");
  wait_for (get_question () != NULL);
  choose_file (path);
  wait_for (reads (get_question (), "Line 3 of the configuration"));
  ck_assert (!gtk_widget_get_sensitive (find_widget (get_question (), "GtkButton", "Import")));
  take_picture (get_question (), "import-refused");

  ck_assert (g_file_set_contents (path, changed, -1, NULL));
  choose_file (path);
  wait_for (reads (get_question (), "Name: passing → staying"));
  agree ("import", "Import");
  wait_for (find (CLUSTER_TYPE_GROUP, "staying") != NULL && find (CLUSTER_TYPE_GROUP, "passing") == NULL);
  g_unlink (path);
  g_rmdir (folder);
}
END_TEST

static gboolean
says (GtkWidget  *text,
      const char *what)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (text));
  GtkTextIter start, end;
  g_autofree char *all = NULL;

  gtk_text_buffer_get_bounds (buffer, &start, &end);
  all = gtk_text_buffer_get_text (buffer, &start, &end, FALSE);
  return strstr (all, what) != NULL;
}

/* This service has no journal: it tells the events. */
START_TEST (the_log_of_a_node_is_read)
{
  g_autoptr(ClusterObject) node = g_list_model_get_item (cluster_client_get_nodes (get_client ()), 0);
  GtkWidget *stack;

  select_object (node);
  wait_for ((stack = find_type (GTK_WIDGET (window), ADW_TYPE_VIEW_STACK)) != NULL && adw_view_stack_get_child_by_name (ADW_VIEW_STACK (stack), "log") != NULL);
  adw_view_stack_set_visible_child_name (ADW_VIEW_STACK (stack), "log");
  wait_for (says (find_type (adw_view_stack_get_visible_child (ADW_VIEW_STACK (stack)), GTK_TYPE_TEXT_VIEW), "created with node"));
}
END_TEST

START_TEST (an_empty_log_leads_to_the_last_failures)
{
  g_autoptr(ClusterObject) resource = g_list_model_get_item (cluster_client_get_resources (get_client ()), 0);
  GtkWidget *stack;

  select_object (resource);
  wait_for ((stack = find_type (GTK_WIDGET (window), ADW_TYPE_VIEW_STACK)) != NULL && adw_view_stack_get_child_by_name (ADW_VIEW_STACK (stack), "details") != NULL);
  ck_assert (gtk_widget_activate_action (stack, "page.show-log", "s", ""));
  wait_for (says (find_type (adw_view_stack_get_visible_child (ADW_VIEW_STACK (stack)), GTK_TYPE_TEXT_VIEW), "No failure is recorded"));
}
END_TEST

static Suite *
history_suite (void)
{
  Suite *suite = suite_create ("history");
  TCase *tcase = tcase_create ("window");

  tcase_add_test (tcase, changes_are_told_live_and_undone);
  tcase_add_test (tcase, the_newest_change_stays_in_view);
  tcase_add_test (tcase, what_others_built_on_stays);
  tcase_add_test (tcase, the_past_is_shown_and_compared);
  tcase_add_test (tcase, any_change_can_be_chosen_to_be_undone);
  tcase_add_test (tcase, a_backup_is_restored);
  tcase_add_test (tcase, a_configuration_goes_out_and_comes_back);
  tcase_add_test (tcase, the_log_of_a_node_is_read);
  tcase_add_test (tcase, an_empty_log_leads_to_the_last_failures);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return suite;
}

int
main (void)
{
  return acting_run (history_suite ());
}
