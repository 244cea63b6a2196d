/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "admin-properties-window.h"
#include "admin-property-row.h"
#include "admin-undo.h"
#include "name-watch.h"

/* The window with the properties of an object, on the real service: with-service.sh made the groups “web” and “mail”, and in the first the resource “app”. */

static AdminConnection *connection;
static GtkWidget *window;

static gboolean
late_cb (gpointer user_data)
{
  *(gboolean *) user_data = TRUE;
  return G_SOURCE_REMOVE;
}

#define wait_for(condition) \
  G_STMT_START { \
    gboolean is_late = FALSE; \
    guint timeout = g_timeout_add_seconds (30, late_cb, &is_late); \
    while (!(condition) && !is_late) \
      g_main_context_iteration (NULL, TRUE); \
    ck_assert_msg (!is_late, "in vain: %s", #condition); \
    g_source_remove (timeout); \
  } G_STMT_END

/* For people who want to see it: a picture in the folder that ADMIN_PICTURES names. */
static void
take_picture (const char *name)
{
  const char *folder = g_getenv ("ADMIN_PICTURES");
  g_autofree char *file = folder != NULL ? g_strdup_printf ("%s/%s.png", folder, name) : NULL;
  g_autoptr(GdkPaintable) paintable = NULL;
  g_autoptr(GdkTexture) texture = NULL;
  GtkSnapshot *snapshot;
  GskRenderNode *node;
  gint64 end = g_get_monotonic_time () + G_TIME_SPAN_SECOND;

  if (file == NULL)
    return;
  while (g_get_monotonic_time () < end)
    gtk_test_widget_wait_for_draw (window);
  paintable = gtk_widget_paintable_new (window);
  snapshot = gtk_snapshot_new ();
  gdk_paintable_snapshot (paintable, snapshot, gtk_widget_get_width (window), gtk_widget_get_height (window));
  node = gtk_snapshot_free_to_node (snapshot);
  texture = gsk_renderer_render_texture (gtk_native_get_renderer (GTK_NATIVE (window)), node, NULL);
  gdk_texture_save_to_png (texture, file);
  gsk_render_node_unref (node);
}

static ClusterObject *
find_object (GType       type,
             const char *name)
{
  ClusterObject *object = cluster_client_find (admin_connection_get_client (connection), type, name);

  ck_assert_msg (object != NULL, "%s", name);
  return object;
}

static void
open_window (ClusterObject *object,
             ClusterObject *other)
{
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);

  g_list_store_append (objects, object);
  if (other != NULL)
    g_list_store_append (objects, other);
  window = admin_properties_window_new (connection, G_LIST_MODEL (objects));
  gtk_window_present (GTK_WINDOW (window));
}

static void
close_window (void)
{
  admin_form_reset (admin_editor_get_form (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (window))));
  gtk_window_close (GTK_WINDOW (window));
}

static AdminProperty *
get_property (const char *name)
{
  AdminProperty *property = admin_form_find (admin_editor_get_form (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (window))), name);

  ck_assert_msg (property != NULL, "%s", name);
  return property;
}

static GtkWidget *
find_row (GtkWidget     *widget,
          AdminProperty *property)
{
  if (ADMIN_IS_PROPERTY_ROW (widget) && admin_property_row_get_property (ADMIN_PROPERTY_ROW (widget)) == property)
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_row (child, property);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static void
show_tab_of (const char *name)
{
  GtkWidget *page = gtk_widget_get_ancestor (find_row (window, get_property (name)), ADW_TYPE_PREFERENCES_PAGE);
  GtkNotebook *tabs = GTK_NOTEBOOK (gtk_widget_get_ancestor (page, GTK_TYPE_NOTEBOOK));

  gtk_notebook_set_current_page (tabs, gtk_notebook_page_num (tabs, page));
}

static GtkWidget *
find_editable (GtkWidget *widget)
{
  if (GTK_IS_ENTRY (widget) || GTK_IS_SPIN_BUTTON (widget) || GTK_IS_PASSWORD_ENTRY (widget))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_editable (child);

      if (found != NULL)
        return found;
    }
  return NULL;
}

/* A label or a button that can be read in the window. */
static GtkWidget *
find_text (GtkWidget  *widget,
           const char *text)
{
  if (GTK_IS_LABEL (widget) && gtk_widget_get_mapped (widget) && strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL)
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_text (child, text);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static void
click (const char *label)
{
  GtkWidget *button = NULL;

  wait_for ((button = find_text (window, label)) != NULL);
  button = gtk_widget_get_ancestor (button, GTK_TYPE_BUTTON);
  ck_assert_ptr_nonnull (button);
  g_signal_emit_by_name (button, "clicked");
}

static void
write_into (const char *name,
            const char *text)
{
  GtkWidget *row = find_row (window, get_property (name));

  ck_assert_msg (row != NULL, "%s has no row", name);
  gtk_editable_set_text (GTK_EDITABLE (find_editable (row)), text);
}

static gboolean
has_number (ClusterObject *object,
            const char    *name,
            guint          number)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, name);

  return g_variant_get_uint32 (value) == number;
}

static gboolean
has_text (ClusterObject *object,
          const char    *name,
          const char    *text)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, name);

  return g_str_equal (g_variant_get_string (value, NULL), text);
}

static gboolean
has_private (ClusterObject *object,
             const char    *name,
             const char    *text)
{
  g_autoptr(GVariant) values = cluster_object_get_value (object, "PrivateProperties");
  g_autoptr(GVariant) value = g_variant_lookup_value (values, name, NULL);
  g_autofree char *printed = value != NULL ? g_variant_print (value, FALSE) : NULL;

  return g_strcmp0 (printed, text) == 0;
}

static void
set_up (void)
{
  g_autoptr(GtkCssProvider) style = gtk_css_provider_new ();

  gtk_init ();
  adw_init ();
  name_watch_begin ();
  gtk_css_provider_load_from_resource (style, "/org/cluster/Administrator/style.css");
  gtk_style_context_add_provider_for_display (gdk_display_get_default (), GTK_STYLE_PROVIDER (style), GTK_STYLE_PROVIDER_PRIORITY_APPLICATION);
  connection = admin_connection_new (NULL);
  admin_connection_open (connection);
  wait_for (admin_connection_get_state (connection) == ADMIN_CONNECTION_CONNECTED);
}

static void
tear_down (void)
{
  admin_connection_close (connection);
  g_clear_object (&connection);
}

START_TEST (change_and_undo)
{
  ClusterObject *app = find_object (CLUSTER_TYPE_RESOURCE_OBJECT, "app");

  open_window (app, NULL);
  write_into ("RestartThreshold", "7");
  write_into ("StopTimeoutMs", "3 s");
  take_picture ("resource-edited");
  click ("Apply");
  wait_for (has_number (app, "RestartThreshold", 7) && has_private (app, "StopTimeoutMs", "3000"));
  wait_for (find_text (window, "Changed 2 properties") != NULL);
  ck_assert (!admin_property_is_edited (get_property ("StopTimeoutMs")));
  ck_assert_uint_eq (admin_undo_get (admin_undo_of (connection), admin_action_find ("undo"))->len, 1);
  click ("Undo");
  wait_for (has_number (app, "RestartThreshold", 3) && has_private (app, "StopTimeoutMs", NULL));
  wait_for (g_str_equal (admin_property_get_text (get_property ("StopTimeoutMs")), "20 s"));
  close_window ();
}
END_TEST

START_TEST (invalid_input)
{
  open_window (find_object (CLUSTER_TYPE_RESOURCE_OBJECT, "app"), NULL);
  write_into ("StopTimeoutMs", "soon");
  wait_for (find_text (window, "“soon” is not a duration in the range 0 s to 1 d. Include a unit, for example 10 s or 5 min.") != NULL);
  ck_assert (!gtk_widget_activate_action (window, "properties.apply", NULL) || has_private (find_object (CLUSTER_TYPE_RESOURCE_OBJECT, "app"), "StopTimeoutMs", NULL));
  wait_for (find_text (window, "Invalid value: Stop timeout") != NULL);
  take_picture ("resource-wrong");
  write_into ("StopTimeoutMs", "20 s");

  /* what only the service can know */
  ck_assert_uint_eq (admin_form_count_edited (admin_editor_get_form (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (window)))), 0);
  show_tab_of ("DependencyExpression");
  write_into ("DependencyExpression", "app");
  wait_for (admin_property_get_problem (get_property ("DependencyExpression")) != NULL);
  ck_assert_ptr_nonnull (find_text (window, admin_property_get_problem (get_property ("DependencyExpression"))));
  close_window ();
}
END_TEST

START_TEST (somebody_else)
{
  ClusterObject *app = find_object (CLUSTER_TYPE_RESOURCE_OBJECT, "app");
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = NULL;

  open_window (app, NULL);
  write_into ("RestartThreshold", "5");
  outcome = cluster_object_call_sync (app, "SetProperties", g_variant_new_parsed ("({'RestartThreshold': <@u 9>},)"), NULL, NULL, &error);
  ck_assert_msg (outcome != NULL, "%s", error != NULL ? error->message : "");
  wait_for (find_text (window, "changed “Maximum restarts” to “9”") != NULL);
  ck_assert_str_eq (admin_property_get_text (get_property ("RestartThreshold")), "5");
  take_picture ("resource-disputed");
  click ("Keep Mine");
  click ("Apply");
  wait_for (has_number (app, "RestartThreshold", 5));
  close_window ();
}
END_TEST

START_TEST (owners)
{
  ClusterObject *web = find_object (CLUSTER_TYPE_GROUP, "web");
  g_autoptr(GVariant) value = NULL;
  GListModel *nodes = cluster_client_get_nodes (admin_connection_get_client (connection));
  g_autoptr(ClusterObject) node = g_list_model_get_item (nodes, 0);
  GtkWidget *check;

  open_window (web, NULL);
  show_tab_of ("PreferredOwners");
  wait_for ((check = find_text (find_row (window, get_property ("PreferredOwners")), cluster_object_get_name (node))) != NULL);
  gtk_check_button_set_active (GTK_CHECK_BUTTON (gtk_widget_get_ancestor (check, GTK_TYPE_CHECK_BUTTON)), TRUE);
  click ("Apply");
  wait_for (!admin_property_is_edited (get_property ("PreferredOwners")));
  value = cluster_object_get_value (web, "PreferredOwners");
  wait_for ((g_variant_unref (value), value = cluster_object_get_value (web, "PreferredOwners"), g_variant_n_children (value) == 1));
  close_window ();
}
END_TEST

/* What differs is told, and stays as it is until something is written. */
START_TEST (several_objects)
{
  ClusterObject *web = find_object (CLUSTER_TYPE_GROUP, "web"), *mail = find_object (CLUSTER_TYPE_GROUP, "mail");

  open_window (web, NULL);
  write_into ("Priority", "3000");
  click ("Apply");
  wait_for (has_number (web, "Priority", 3000));
  close_window ();

  open_window (web, mail);
  ck_assert_ptr_nonnull (find_text (window, "2 objects"));
  show_tab_of ("Priority");
  ck_assert_ptr_nonnull (find_text (window, "Multiple values: 3000, 2000"));
  write_into ("Priority", "1000");
  take_picture ("several");
  click ("Apply");
  wait_for (has_number (web, "Priority", 1000) && has_number (mail, "Priority", 1000));
  click ("Undo");
  wait_for (has_number (web, "Priority", 3000) && has_number (mail, "Priority", 2000));
  close_window ();
}
END_TEST

static GtkWidget *
get_dialog (void)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWidget) one = g_list_model_get_item (windows, i);

      if (ADW_IS_MESSAGE_DIALOG (one) && gtk_widget_get_mapped (one))
        return one;
    }
  return NULL;
}

/* A line each, and the service says what is wrong with them. */
START_TEST (dependencies)
{
  ClusterObject *app = find_object (CLUSTER_TYPE_RESOURCE_OBJECT, "app");
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_sync (find_object (CLUSTER_TYPE_GROUP, "web"), "CreateResource",
                                                                g_variant_new ("(ssa{sv}a{sv})", "disk", "generic-application", NULL, NULL), NULL, NULL, &error);

  ck_assert_msg (outcome != NULL, "%s", error != NULL ? error->message : "");
  open_window (app, NULL);
  write_into ("DependencyExpression", "disk | nothing");
  wait_for (admin_property_get_problem (get_property ("DependencyExpression")) != NULL);
  write_into ("DependencyExpression", "disk");
  wait_for (admin_property_get_problem (get_property ("DependencyExpression")) == NULL);
  take_picture ("dependencies");
  click ("Apply");
  wait_for (has_text (app, "DependencyExpression", "disk"));
  click ("Undo");
  wait_for (has_text (app, "DependencyExpression", ""));
  close_window ();
}
END_TEST

START_TEST (review)
{
  ClusterObject *app = find_object (CLUSTER_TYPE_RESOURCE_OBJECT, "app");
  GtkWidget *main_window, *dialog = NULL;

  open_window (app, NULL);
  write_into ("StopTimeoutMs", "4 s");
  write_into ("User", "nobody");
  click ("Review…");
  wait_for ((dialog = get_dialog ()) != NULL);
  wait_for (find_text (dialog, "20 s → 4 s") != NULL && find_text (dialog, "No downtime is expected.") != NULL);
  main_window = window;
  window = dialog;
  take_picture ("review");
  window = main_window;
  ck_assert (has_private (app, "StopTimeoutMs", NULL));
  adw_message_dialog_response (ADW_MESSAGE_DIALOG (dialog), "apply");
  wait_for (has_private (app, "StopTimeoutMs", "4000"));
  click ("Undo");
  wait_for (has_private (app, "StopTimeoutMs", NULL));
  close_window ();
}
END_TEST

START_TEST (lost_and_back)
{
  const char *const start[] = { "bash", g_getenv ("CLUSTER_SERVICE_START"), NULL };

  open_window (find_object (CLUSTER_TYPE_RESOURCE_OBJECT, "app"), NULL);
  write_into ("StopTimeoutMs", "9 s");
  kill (atoi (g_getenv ("CLUSTER_SERVICE")), SIGKILL);
  wait_for (find_text (window, "The connection was lost.") != NULL);
  ck_assert (!admin_editor_can_apply (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (window))));
  write_into ("User", "nobody");
  take_picture ("lost");
  ck_assert (g_spawn_sync (NULL, (char **) start, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL));
  wait_for (admin_editor_can_apply (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (window))));
  ck_assert_str_eq (admin_property_get_text (get_property ("StopTimeoutMs")), "9 s");
  click ("Apply");
  wait_for (has_private (find_object (CLUSTER_TYPE_RESOURCE_OBJECT, "app"), "StopTimeoutMs", "9000"));
  close_window ();
}
END_TEST

/* So that what is inside is checked for names, too. */
static void
expand_all (GtkWidget *widget)
{
  if (ADW_IS_EXPANDER_ROW (widget))
    adw_expander_row_set_expanded (ADW_EXPANDER_ROW (widget), TRUE);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    expand_all (child);
}

/* Whatever the cluster has can be shown, at the width of a phone too, and what is shown unedited is no change. */
START_TEST (every_kind)
{
  int width = _i == 0 ? 600 : 360, height = g_getenv ("ADMIN_PICTURES") != NULL ? 2400 : 700, least;
  ClusterClient *client = admin_connection_get_client (connection);
  GListModel *lists[] = {
    cluster_client_get_nodes (client), cluster_client_get_groups (client), cluster_client_get_resources (client),
    cluster_client_get_resource_types (client), cluster_client_get_networks (client),
  };

  open_window (CLUSTER_OBJECT (cluster_client_get_cluster (client)), NULL);
  take_picture ("cluster");
  close_window ();
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    for (guint j = 0; j < g_list_model_get_n_items (lists[i]); j++)
      {
        g_autoptr(ClusterObject) object = g_list_model_get_item (lists[i], j);

        open_window (object, NULL);
        gtk_window_set_default_size (GTK_WINDOW (window), width, height);
        gtk_widget_measure (window, GTK_ORIENTATION_HORIZONTAL, -1, &least, NULL, NULL, NULL);
        ck_assert_int_le (least, 360);
        ck_assert_uint_eq (admin_form_count_edited (admin_editor_get_form (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (window)))), 0);
        expand_all (window);
        gtk_test_widget_wait_for_draw (window);
        if (j == 0)
          {
            g_autofree char *name = g_strdup_printf ("%s-%d", G_OBJECT_TYPE_NAME (object), width);

            take_picture (name);
          }
        close_window ();
      }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-properties");
  TCase *tcase = tcase_create ("window");
  SRunner *runner;
  int n_failed;

  tcase_add_unchecked_fixture (tcase, set_up, tear_down);
  tcase_set_timeout (tcase, 60);
  tcase_add_test (tcase, change_and_undo);
  tcase_add_test (tcase, invalid_input);
  tcase_add_test (tcase, somebody_else);
  tcase_add_test (tcase, owners);
  tcase_add_test (tcase, several_objects);
  tcase_add_test (tcase, dependencies);
  tcase_add_test (tcase, review);
  tcase_add_loop_test (tcase, every_kind, 0, 2);
  tcase_add_test (tcase, lost_and_back);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_set_fork_status (runner, CK_NOFORK);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
