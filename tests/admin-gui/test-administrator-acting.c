/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "acting-fixture.h"
#include "admin-action-menu.h"
#include "admin-request.h"

/* What a cluster of one can do is done in the real window, to the real service. */

START_TEST (groups_go_online_and_offline)
{
  ClusterObject *group = find (CLUSTER_TYPE_GROUP, "web");

  select_object (group);
  act ("bring-online");
  wait_for (is_in_state (group, "online"));
  take_picture (GTK_WIDGET (window), "group");
  act ("take-offline");
  agree ("offline", "Take Offline");
  wait_for (is_in_state (group, "offline"));
  act ("bring-online");
  wait_for (is_in_state (group, "online"));
}
END_TEST

/* Parts of it may have run before somebody brought it online. */
START_TEST (nothing_stops_without_a_question)
{
  ClusterObject *group = find (CLUSTER_TYPE_GROUP, "mail");

  select_object (group);
  act ("take-offline");
  agree ("offline-mail", "Take Offline");
  wait_for (is_in_state (group, "offline"));
  act ("bring-online");
  wait_for (is_in_state (group, "online") && find_widget (GTK_WIDGET (window), "GtkLabel", "Bringing mail online") != NULL);
  press_toast ("Undo");
  wait_for (get_question () != NULL);
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (get_question ())), "Take Offline: mail");
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);
  ck_assert (is_in_state (group, "online"));
}
END_TEST

/* The list of the page, not the tree at the side. */
static GtkSelectionModel *
find_list (GtkWidget *widget)
{
  if (GTK_IS_LIST_VIEW (widget) && GTK_IS_MULTI_SELECTION (gtk_list_view_get_model (GTK_LIST_VIEW (widget))))
    return gtk_list_view_get_model (GTK_LIST_VIEW (widget));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkSelectionModel *found = find_list (child);

      if (found != NULL)
        return found;
    }
  return NULL;
}

START_TEST (several_are_done_together)
{
  ClusterObject *web = find (CLUSTER_TYPE_GROUP, "web"), *mail = find (CLUSTER_TYPE_GROUP, "mail");

  admin_window_show (window, admin_window_get_connection (window), "groups");
  ck_assert (gtk_selection_model_select_all (find_list (GTK_WIDGET (window))));
  act ("bring-online");
  wait_for (is_in_state (web, "online") && is_in_state (mail, "online"));
  ck_assert (!is_enabled ("rename"));
  act ("take-offline");
  agree ("several", "Take Offline");
  wait_for (is_in_state (web, "offline") && is_in_state (mail, "offline"));
  act ("bring-online");
  wait_for (is_in_state (web, "online") && is_in_state (mail, "online"));
}
END_TEST

/* The button of the page for an action. */
static GtkWidget *
find_button (GtkWidget  *widget,
             const char *action)
{
  GtkWidget *found = GTK_IS_BUTTON (widget) && g_str_equal (gtk_widget_get_name (widget), action) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_button (child, action);
  return found;
}

/* The buttons of a page are about its object, whatever is selected below; they stay where they are. */
START_TEST (buttons_act_on_what_the_page_is_about)
{
  GtkWidget *offline, *online;

  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  ck_assert (gtk_selection_model_select_all (find_list (GTK_WIDGET (window))));
  online = find_button (GTK_WIDGET (window), "bring-online");
  offline = find_button (GTK_WIDGET (window), "take-offline");
  wait_for (gtk_widget_get_sensitive (offline));
  ck_assert (gtk_widget_get_visible (online) && !gtk_widget_get_sensitive (online));
  g_signal_emit_by_name (offline, "clicked");
  wait_for (get_question () != NULL);
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (get_question ())), "Take Offline: web");
  ck_assert (gtk_selection_model_unselect_all (find_list (GTK_WIDGET (window))));
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);
}
END_TEST

START_TEST (groups_are_held_and_released)
{
  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  act ("hold");
  wait_for (is_enabled ("release"));
  ck_assert (!is_enabled ("hold"));
  act ("release");
  wait_for (is_enabled ("hold"));
}
END_TEST

START_TEST (resources_are_worked_on)
{
  ClusterObject *resource = find (CLUSTER_TYPE_RESOURCE_OBJECT, "app");

  select_object (resource);
  act ("maintenance");
  agree ("maintenance", "Start Maintenance");
  act ("end-maintenance");
  wait_for (is_enabled ("maintenance"));
  act ("restart");
  agree ("restart", "Restart");
  wait_for (is_in_state (resource, "online"));
  act ("test-failure");
  agree ("test-failure", "Test Failure");
  act ("reset-failures");
  wait_for (!is_enabled ("reset-failures") && is_in_state (resource, "online"));
}
END_TEST

START_TEST (nodes_are_paused_and_resumed)
{
  g_autoptr(ClusterObject) node = g_list_model_get_item (cluster_client_get_nodes (get_client ()), 0);

  select_object (node);
  act ("pause");
  type ("Reason", "new memory");
  agree ("pause", "Pause");
  wait_for (is_in_state (node, "paused"));
  act ("resume");
  agree ("resume", "Resume");
  wait_for (is_in_state (node, "up"));
  ck_assert (!is_enabled ("evict"));
}
END_TEST

static void
make (ClusterObject *parent,
      const char    *method,
      const char    *arguments)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_sync (parent, method, g_variant_new_parsed (arguments), NULL, NULL, &error);

  ck_assert_msg (outcome != NULL, "%s", error != NULL ? error->message : "");
}

/* What there is is renamed and deleted; all of that is undone and done again. */
START_TEST (configuration_is_changed_and_undone)
{
  make (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())), "CreateGroup", "('files', @a{sv} {})");
  wait_for (find (CLUSTER_TYPE_GROUP, "files") != NULL);
  make (find (CLUSTER_TYPE_GROUP, "files"), "CreateResource", "('share', 'generic-application', @a{sv} {}, @a{sv} {})");
  wait_for (find (CLUSTER_TYPE_RESOURCE_OBJECT, "share") != NULL);

  select_object (find (CLUSTER_TYPE_RESOURCE_OBJECT, "share"));
  act ("rename");
  type ("New name", "disk <1> & more");
  agree ("rename", "Rename");
  wait_for (find (CLUSTER_TYPE_RESOURCE_OBJECT, "disk <1> & more") != NULL);
  act ("undo");
  wait_for (find (CLUSTER_TYPE_RESOURCE_OBJECT, "share") != NULL);
  act ("redo");
  wait_for (find (CLUSTER_TYPE_RESOURCE_OBJECT, "share") == NULL);

  act ("delete");
  agree ("delete", "Delete");
  wait_for (find (CLUSTER_TYPE_RESOURCE_OBJECT, "disk <1> & more") == NULL);
  act ("undo");
  wait_for (find (CLUSTER_TYPE_RESOURCE_OBJECT, "disk <1> & more") != NULL);
  wait_for (find_widget (GTK_WIDGET (window), "GtkLabel", "Undone: Resource “disk") != NULL);
  /* Redo deletes it again, so it asks as Delete does. */
  act ("redo");
  wait_for (get_question () != NULL && find_widget (get_question (), "GtkLabel", "This deletes: Resource “disk <1> & more”") != NULL);
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (get_question ())), "Redo: Resource “disk <1> & more” deleted");
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);

  select_object (find (CLUSTER_TYPE_GROUP, "files"));
  act ("destroy");
  agree ("destroy", "Delete");
  wait_for (find (CLUSTER_TYPE_GROUP, "files") == NULL);
}
END_TEST

/* What the service refuses is said in its words, and what was typed stays. */
START_TEST (refusals_keep_what_was_typed)
{
  GtkWidget *question, *button;

  select_object (find (CLUSTER_TYPE_GROUP, "mail"));
  act ("rename");
  type ("New name", "web");
  question = get_question ();
  button = find_widget (question, "GtkButton", "Rename");
  wait_for (find_widget (question, "GtkLabel", "There is") != NULL || find_widget (question, "GtkLabel", "A group") != NULL);
  take_picture (question, "refused");
  ck_assert (!gtk_widget_get_sensitive (button));
  type ("New name", "web2");
  wait_for (gtk_widget_get_sensitive (button));
  gtk_window_close (GTK_WINDOW (question));
  wait_for (get_question () == NULL);
}
END_TEST

/* The service goes away while something is typed, and comes back: nothing is lost, and it goes on. */
START_TEST (a_lost_connection_loses_nothing_typed)
{
  AdminConnection *connection = admin_window_get_connection (window);
  const char *const start[] = { "bash", g_getenv ("CLUSTER_SERVICE_START"), NULL };
  GtkWidget *button;

  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  act ("rename");
  type ("New name", "shop");
  button = find_widget (get_question (), "GtkButton", "Rename");
  wait_for (gtk_widget_get_sensitive (button));
  ck_assert_int_eq (kill (atoi (g_getenv ("CLUSTER_SERVICE")), SIGTERM), 0);
  wait_for (admin_connection_get_state (connection) == ADMIN_CONNECTION_LOST);
  ck_assert (!gtk_widget_get_sensitive (button));
  ck_assert (g_spawn_sync (NULL, (char **) start, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL));
  agree ("back", "Rename");
  wait_for (find (CLUSTER_TYPE_GROUP, "shop") != NULL);
  act ("undo");
  wait_for (find (CLUSTER_TYPE_GROUP, "web") != NULL);
}
END_TEST

START_TEST (states_are_explained)
{
  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  act ("explain");
  wait_for (find_widget (gtk_window_get_focus (GTK_WINDOW (window)), "GtkLabel", "Since ") != NULL);
  ck_assert_ptr_null (find_widget (gtk_window_get_focus (GTK_WINDOW (window)), "GtkLabel", "is online on"));
  take_picture (GTK_WIDGET (window), "explain");
  select_object (find (CLUSTER_TYPE_RESOURCE_TYPE, "generic-application"));
  wait_for (!is_enabled ("explain"));
}
END_TEST

static gboolean
has_action (GMenuModel *menu,
            const char *name)
{
  gboolean is_there = FALSE;

  for (int i = 0; i < g_menu_model_get_n_items (menu) && !is_there; i++)
    {
      g_autoptr(GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autoptr(GMenuModel) submenu = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SUBMENU);
      g_autofree char *action = NULL;

      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_ACTION, "s", &action);
      is_there = g_strcmp0 (action, name) == 0 || (section != NULL && has_action (section, name)) || (submenu != NULL && has_action (submenu, name));
    }
  return is_there;
}

START_TEST (each_action_is_in_the_menu)
{
  g_autoptr(GMenuModel) menu = admin_action_menu_new (FALSE);
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    {
      g_autofree char *name = g_strconcat ("win.", actions[i].name, NULL);

      ck_assert_msg (has_action (menu, name), "%s is in no menu", name);
      ck_assert_msg (g_action_group_has_action (G_ACTION_GROUP (window), actions[i].name), "the window has no %s", name);
    }
}
END_TEST

/* Whether it may be in the menu when an object of the scope is selected. */
static gboolean
is_shown_for (const AdminAction *action,
              guint              scope)
{
  const guint below = action->scope & ADMIN_SCOPE_CLUSTER ? ADMIN_SCOPE_BELOW - 1 : ADMIN_SCOPE_RESOURCE;

  return (action->scope & scope) || ((action->scope & ADMIN_SCOPE_BELOW) && (below & scope));
}

/* @keys: access key → name of its action. What takes an action back is there when that is not, and may have the same. */
static void
check_keys (GMenuModel *menu,
            guint       scope,
            GHashTable *keys)
{
  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr(GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autoptr(GMenuModel) submenu = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SUBMENU);
      g_autoptr(GHashTable) below = g_hash_table_new_full (NULL, NULL, NULL, g_free);
      g_autofree char *label = NULL, *name = NULL;
      const AdminAction *action;
      const char *mark, *other;
      gpointer key;

      if (section != NULL)
        check_keys (section, scope, keys);
      if (submenu != NULL)
        check_keys (submenu, scope, below);
      if (section != NULL)
        continue;
      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_LABEL, "s", &label);
      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_ACTION, "s", &name);
      action = name != NULL ? admin_action_find (name + strlen ("win.")) : NULL;
      if (action != NULL && !is_shown_for (action, scope))
        continue;
      mark = strchr (label, '_');
      ck_assert_msg (mark != NULL, "“%s” has no access key", label);
      key = GINT_TO_POINTER (g_ascii_tolower (mark[1]));
      other = g_hash_table_lookup (keys, key);
      ck_assert_msg (other == NULL || (action != NULL && g_strcmp0 (action->inverse, other) == 0), "“%s” has the access key of %s", label, other);
      g_hash_table_insert (keys, key, g_strdup (action != NULL ? action->name : label));
    }
}

START_TEST (no_two_entries_have_one_access_key)
{
  g_autoptr(GMenuModel) menu = admin_action_menu_new (FALSE);

  for (guint scope = ADMIN_SCOPE_CLUSTER; scope < ADMIN_SCOPE_BELOW; scope <<= 1)
    {
      g_autoptr(GHashTable) keys = g_hash_table_new_full (NULL, NULL, NULL, g_free);

      check_keys (menu, scope, keys);
    }
}
END_TEST

START_TEST (operations_are_listed)
{
  select_object (find (CLUSTER_TYPE_GROUP, "web"));
  act ("operations");
  wait_for (find_widget (GTK_WIDGET (window), "GtkLabel", "Bring Online: web") != NULL);
  take_picture (GTK_WIDGET (window), "operations");
  act ("operations");
}
END_TEST

/* What is chosen for an action: a name with a trap for shells, where any will do. */
static const char *
get_text (AdminArgument argument)
{
  switch (argument)
    {
    case ADMIN_ARGUMENT_REVISION:
    case ADMIN_ARGUMENT_CHANGE:
      return "4";
    case ADMIN_ARGUMENT_CONFIGURATION:
      return "/dev/null";
    case ADMIN_ARGUMENT_FOLDER:
    case ADMIN_ARGUMENT_BACKUP:
    case ADMIN_ARGUMENT_WITNESS:
      return "/tmp/it's new";
    case ADMIN_ARGUMENT_RESOURCE_TYPE:
      return "acme-sql";
    case ADMIN_ARGUMENT_FILE:
      return "/etc/it's new";
    case ADMIN_ARGUMENT_CHECKPOINT:
      return "/etc/it's there";
    case ADMIN_ARGUMENT_VOTES:
      return "1";
    default:
      return "it's new";
    }
}

static ClusterObject *
get_chosen (AdminArgument  argument,
            ClusterObject *node)
{
  if (argument == ADMIN_ARGUMENT_NEW_PROVIDER || argument == ADMIN_ARGUMENT_PROVIDER)
    return find (CLUSTER_TYPE_GROUP, "mail");
  return argument == ADMIN_ARGUMENT_OTHER_GROUP ? find (CLUSTER_TYPE_GROUP, "web") : node;
}

/* Each command that is shown is one that the command line takes. */
START_TEST (commands_are_those_of_the_command_line)
{
  g_autoptr(ClusterObject) node = g_list_model_get_item (cluster_client_get_nodes (get_client ()), 0);
  ClusterObject *objects[] = {
    CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())), node, find (CLUSTER_TYPE_GROUP, "web"), find (CLUSTER_TYPE_RESOURCE_OBJECT, "app"),
    find (CLUSTER_TYPE_FENCE_DEVICE, "power"),
  };
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    for (guint j = 0; j < G_N_ELEMENTS (objects); j++)
      {
        g_autoptr(GPtrArray) targets = g_ptr_array_new ();
        g_autoptr(AdminRequest) request = NULL;
        g_autofree char *command = NULL, *line = NULL, *output = NULL, *errors = NULL;
        int status;

        if (!(actions[i].scope & (1 << j)))
          continue;
        g_ptr_array_add (targets, objects[j]);
        request = admin_request_new (&actions[i], targets);
        admin_request_set (request, ADMIN_CHOICE_TEXT, get_text (actions[i].argument));
        if (actions[i].argument != ADMIN_ARGUMENT_TARGETS)
          admin_request_set (request, ADMIN_CHOICE_NODES, cluster_object_get_path (node));
        admin_request_set (request, ADMIN_CHOICE_TYPE, actions[i].argument == ADMIN_ARGUMENT_FENCE_DEVICE ? "fence_apc"
                                                       : actions[i].argument == ADMIN_ARGUMENT_UPDATE ? "never"
                                                       : actions[i].argument == ADMIN_ARGUMENT_ALERT ? "ops@example.org" : "generic-application");
        admin_request_set (request, ADMIN_CHOICE_LEVELS, "[['power']]");
        admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (get_chosen (actions[i].argument, node)));
        admin_request_set (request, ADMIN_CHOICE_REASON, "to see");
        if (admin_action_takes_until (&actions[i]))
          admin_request_set_until (request, g_get_real_time () + G_TIME_SPAN_HOUR);
        command = admin_request_get_command (request);
        /* Of several lines the next is possible only after the first. */
        line = g_strdup_printf ("%s --plan%.*s", g_getenv ("CLUSTER_COMMAND"), (int) (strcspn (command, "\n") - strlen ("cluster")), command + strlen ("cluster"));
        ck_assert (g_spawn_command_line_sync (line, &output, &errors, &status, NULL));
        /* 5: it would be refused, as a move in a cluster of one */
        ck_assert_msg (WIFEXITED (status) && (WEXITSTATUS (status) == 0 || WEXITSTATUS (status) == 5), "%s: %s", command, errors);
      }
}
END_TEST

static Suite *
acting_suite (void)
{
  Suite *suite = suite_create ("acting");
  TCase *tcase = tcase_create ("window");

  tcase_add_test (tcase, each_action_is_in_the_menu);
  tcase_add_test (tcase, no_two_entries_have_one_access_key);
  tcase_add_test (tcase, groups_go_online_and_offline);
  tcase_add_test (tcase, several_are_done_together);
  tcase_add_test (tcase, nothing_stops_without_a_question);
  tcase_add_test (tcase, buttons_act_on_what_the_page_is_about);
  tcase_add_test (tcase, groups_are_held_and_released);
  tcase_add_test (tcase, resources_are_worked_on);
  tcase_add_test (tcase, nodes_are_paused_and_resumed);
  tcase_add_test (tcase, configuration_is_changed_and_undone);
  tcase_add_test (tcase, refusals_keep_what_was_typed);
  tcase_add_test (tcase, operations_are_listed);
  tcase_add_test (tcase, a_lost_connection_loses_nothing_typed);
  tcase_add_test (tcase, states_are_explained);
  tcase_add_test (tcase, commands_are_those_of_the_command_line);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return suite;
}

int
main (void)
{
  return acting_run (acting_suite ());
}
