/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "acting-fixture.h"
#include "admin-plan-window.h"
#include "admin-settings.h"
#include "name-watch.h"

/* The program with its window, on the cluster that CLUSTER_BUS_ADDRESS names: objects are selected, actions called, questions answered. */

AdminWindow *window;

static void
print_labels (GtkWidget *widget)
{
  if (GTK_IS_LABEL (widget) && gtk_widget_get_mapped (widget))
    g_printerr ("  %s\n", gtk_label_get_text (GTK_LABEL (widget)));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    print_labels (child);
}

/* An open question usually says why the wait failed. */
gboolean
acting_late_cb (gpointer user_data)
{
  *(gboolean *) user_data = TRUE;
  if (get_question () != NULL)
    print_labels (get_question ());
  return G_SOURCE_REMOVE;
}

/* ---- looking ---- */

ClusterClient *
get_client (void)
{
  return admin_connection_get_client (admin_window_get_connection (window));
}

ClusterObject *
find (GType       type,
      const char *name)
{
  return cluster_client_find (get_client (), type, name);
}

gboolean
is_in_state (ClusterObject *object,
             const char    *state)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, "State");

  return g_str_equal (g_variant_get_string (value, NULL), state);
}

gboolean
is_enabled (const char *name)
{
  return g_action_group_get_action_enabled (G_ACTION_GROUP (window), name);
}

GtkWidget *
find_widget (GtkWidget  *widget,
             const char *type,
             const char *label)
{
  if (g_str_equal (G_OBJECT_TYPE_NAME (widget), type))
    {
      g_autofree char *text = NULL;

      g_object_get (widget, ADW_IS_PREFERENCES_ROW (widget) ? "title" : "label", &text, NULL);
      if (text != NULL && g_str_has_prefix (text, label))
        return widget;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_widget (child, type, label);

      if (found != NULL)
        return found;
    }
  return NULL;
}

/* The window that asks something, above the main one. */
GtkWidget *
get_question (void)
{
  GtkWindow *active = NULL;
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWindow) one = g_list_model_get_item (windows, i);

      if (gtk_window_get_transient_for (one) == GTK_WINDOW (window) && gtk_widget_get_visible (GTK_WIDGET (one)))
        active = one;
    }
  return GTK_WIDGET (active);
}

/* ---- doing ---- */

void
select_object (ClusterObject *object)
{
  admin_window_show (window, admin_window_get_connection (window), cluster_object_get_path (object));
}

void
act (const char *name)
{
  wait_for (is_enabled (name));
  g_action_group_activate_action (G_ACTION_GROUP (window), name, NULL);
}

/* Reads the plan, then presses the button of the question once. */
void
agree (const char *picture,
       const char *label)
{
  GtkWidget *question, *button;

  wait_for (get_question () != NULL);
  question = get_question ();
  button = find_widget (question, "GtkButton", label);
  ck_assert_msg (button != NULL, "no button “%s”", label);
  wait_for (gtk_widget_get_sensitive (button) && !(ADMIN_IS_PLAN_WINDOW (question) && admin_plan_window_is_planning (ADMIN_PLAN_WINDOW (question))));
  take_picture (question, picture);
  g_signal_emit_by_name (button, "clicked");
  wait_for (get_question () == NULL);
}

static GtkWidget *
find_toast (GtkWidget *widget)
{
  GtkWidget *found = g_str_equal (G_OBJECT_TYPE_NAME (widget), "AdwToastWidget") && gtk_widget_get_can_target (widget) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_last_child (widget); child != NULL && found == NULL; child = gtk_widget_get_prev_sibling (child))
    found = find_toast (child);
  return found;
}

/* Rests the pointer on the toast, which then stays however long the test takes. */
void
hold_toast (void)
{
  GtkWidget *toast = find_toast (GTK_WIDGET (window));
  g_autoptr(GListModel) controllers = NULL;

  ck_assert_ptr_nonnull (toast);
  controllers = gtk_widget_observe_controllers (toast);
  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr(GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_MOTION (controller))
        g_signal_emit_by_name (controller, "enter", 0.0, 0.0);
    }
}

/* Closes the toast and all that wait behind it. */
void
dismiss_toasts (void)
{
  GtkWidget *widget;

  while ((widget = find_toast (GTK_WIDGET (window))) != NULL)
    {
      g_autoptr(AdwToast) toast = NULL;

      g_object_get (widget, "toast", &toast, NULL);
      adw_toast_dismiss (toast);
    }
}

static gboolean
has_state (GListModel *objects,
           const char *state)
{
  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);

      if (is_in_state (object, state))
        return TRUE;
    }
  return FALSE;
}

/* A checked fixture: removes the windows and toasts of the previous test, and waits for its operations. */
void
acting_set_up (void)
{
  while (get_question () != NULL)
    gtk_window_destroy (GTK_WINDOW (get_question ()));
  wait_for (!has_state (cluster_client_get_jobs (get_client ()), "running") && !has_state (cluster_client_get_groups (get_client ()), "pending"));
  dismiss_toasts ();
}

/* Presses the button of the toast that tells what was done, as soon as a person could. */
void
press_toast (const char *label)
{
  GtkWidget *toast, *button = NULL;

  wait_for ((toast = find_toast (GTK_WIDGET (window))) != NULL && (button = find_widget (toast, "GtkButton", label)) != NULL
            && gtk_widget_get_mapped (button));
  g_signal_emit_by_name (button, "clicked");
}

void
type (const char *title,
      const char *text)
{
  GtkWidget *entry;

  wait_for (get_question () != NULL);
  entry = find_widget (get_question (), "AdwEntryRow", title);
  ck_assert_msg (entry != NULL, "no entry “%s”", title);
  gtk_editable_set_text (GTK_EDITABLE (entry), text);
}

int
acting_run (Suite *suite)
{
  SRunner *runner = srunner_create (suite);
  AdminApplication *application = admin_application_new ();
  int n_failed;

  if (!g_application_register (G_APPLICATION (application), NULL, NULL))
    return EXIT_FAILURE;
  name_watch_begin ();
  /* Many tests read the inspector, which is closed by default. */
  if (admin_settings_get () != NULL)
    g_settings_set_boolean (admin_settings_get (), "show-inspector", TRUE);
  g_application_activate (G_APPLICATION (application));
  window = ADMIN_WINDOW (gtk_application_get_active_window (GTK_APPLICATION (application)));
  while (get_client () == NULL)
    g_main_context_iteration (NULL, TRUE);

  /* One display, and so one process. */
  srunner_set_fork_status (runner, CK_NOFORK);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* Runs the suite on a demo cluster, which ends with its standard input, and so with this process. */
int
acting_run_demo (Suite      *suite,
                 const char *program)
{
  g_autoptr(GSubprocess) demo = g_subprocess_new (G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE, NULL, program, "--quiet", NULL);
  g_autoptr(GDataInputStream) output = demo != NULL ? g_data_input_stream_new (g_subprocess_get_stdout_pipe (demo)) : NULL;
  g_autofree char *address = output != NULL ? g_data_input_stream_read_line (output, NULL, NULL, NULL) : NULL;

  if (address == NULL)
    return EXIT_FAILURE;
  g_setenv ("CLUSTER_BUS_ADDRESS", address, TRUE);
  return acting_run (suite);
}
