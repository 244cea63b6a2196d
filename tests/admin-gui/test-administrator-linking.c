/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "acting-fixture.h"
#include "admin-action-buttons.h"
#include "admin-dependency-view.h"
#include "admin-resource-card.h"
#include "admin-standing.h"

/* Dependencies are made and ended in their picture, with keys alone, in the demo. */

static GtkWidget *
find_child (GtkWidget *root,
            GType      type)
{
  if (g_type_is_a (G_OBJECT_TYPE (root), type))
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_child (child, type);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static GtkWidget *
find_card (const char *name)
{
  GtkWidget *card = find_child (GTK_WIDGET (window), ADMIN_TYPE_RESOURCE_CARD);

  for (; card != NULL; card = gtk_widget_get_next_sibling (card))
    if (g_str_equal (cluster_object_get_name (admin_resource_card_get_resource (ADMIN_RESOURCE_CARD (card))), name))
      return card;
  ck_abort_msg ("there is no card of “%s”", name);
}

static void
open_picture (const char *group)
{
  GtkWidget *view;

  select_object (find (CLUSTER_TYPE_GROUP, group));
  view = find_child (GTK_WIDGET (window), ADMIN_TYPE_DEPENDENCY_VIEW);
  adw_view_stack_set_visible_child (ADW_VIEW_STACK (gtk_widget_get_ancestor (view, ADW_TYPE_VIEW_STACK)), view);
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
}

/* ---- keys: first what looks at them on the way down, then the shortcuts on the way up ---- */

static gboolean
offer_down (GtkWidget *widget,
            guint      keyval)
{
  GtkWidget *parent = gtk_widget_get_parent (widget);
  g_autoptr(GListModel) controllers = gtk_widget_observe_controllers (widget);

  if (parent != NULL && offer_down (parent, keyval))
    return TRUE;
  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr(GtkEventController) controller = g_list_model_get_item (controllers, i);
      gboolean is_taken = FALSE;

      if (GTK_IS_EVENT_CONTROLLER_KEY (controller) && gtk_event_controller_get_propagation_phase (controller) == GTK_PHASE_CAPTURE)
        g_signal_emit_by_name (controller, "key-pressed", keyval, 0, 0, &is_taken);
      if (is_taken)
        return TRUE;
    }
  return FALSE;
}

static gboolean
offer_to_shortcuts (GtkWidget  *widget,
                    GListModel *shortcuts,
                    guint       keyval)
{
  for (guint i = 0; i < g_list_model_get_n_items (shortcuts); i++)
    {
      g_autoptr(GtkShortcut) shortcut = g_list_model_get_item (shortcuts, i);
      GtkShortcutTrigger *trigger = gtk_shortcut_get_trigger (shortcut);

      if (GTK_IS_KEYVAL_TRIGGER (trigger) && gtk_keyval_trigger_get_keyval (GTK_KEYVAL_TRIGGER (trigger)) == keyval
          && gtk_keyval_trigger_get_modifiers (GTK_KEYVAL_TRIGGER (trigger)) == 0
          && gtk_shortcut_action_activate (gtk_shortcut_get_action (shortcut), 0, widget, gtk_shortcut_get_arguments (shortcut)))
        return TRUE;
    }
  return FALSE;
}

static void
press (guint keyval)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (window));

  ck_assert (focus != NULL);
  if (offer_down (focus, keyval))
    return;
  for (GtkWidget *widget = focus; widget != NULL; widget = gtk_widget_get_parent (widget))
    {
      g_autoptr(GListModel) controllers = gtk_widget_observe_controllers (widget);

      for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
        {
          g_autoptr(GtkEventController) controller = g_list_model_get_item (controllers, i);

          if (GTK_IS_SHORTCUT_CONTROLLER (controller) && offer_to_shortcuts (widget, G_LIST_MODEL (controller), keyval))
            return;
        }
    }
  ck_abort_msg ("nobody takes the key %s", gdk_keyval_name (keyval));
}

static gboolean
needs (const char *name,
       const char *expression)
{
  g_autoptr(GVariant) value = cluster_object_get_value (find (CLUSTER_TYPE_RESOURCE_OBJECT, name), "DependencyExpression");

  return g_str_equal (g_variant_get_string (value, NULL), expression);
}

static GtkWidget *
find_text (const char *text)
{
  return find_widget (GTK_WIDGET (window), "GtkLabel", text);
}

static gboolean
is_dim (const char *name)
{
  return gtk_widget_has_css_class (find_card (name), "admin-impossible");
}

START_TEST (a_need_is_added_and_taken_back)
{
  GtkWidget *undo;

  open_picture ("mail");
  gtk_widget_grab_focus (find_card ("mail-files"));
  press (GDK_KEY_l);
  /* They need it themselves. */
  wait_for (is_dim ("mail-boxes") && is_dim ("mail-transport"));
  ck_assert (!is_dim ("mail-address"));
  gtk_widget_child_focus (GTK_WIDGET (window), GTK_DIR_UP);
  wait_for (find_text ("“mail-files” will depend on mail-address") != NULL);
  wait_for (find_text ("cluster resource depend mail-files mail-address") != NULL);
  take_picture (GTK_WIDGET (window), "link");
  press (GDK_KEY_Return);
  wait_for (needs ("mail-files", "mail-address"));
  wait_for ((undo = find_widget (GTK_WIDGET (window), "GtkButton", "_Undo")) != NULL);
  ck_assert (!is_dim ("mail-boxes"));
  ck_assert (gtk_window_get_focus (GTK_WINDOW (window)) == find_card ("mail-files"));
  g_signal_emit_by_name (undo, "clicked");
  wait_for (needs ("mail-files", ""));
}
END_TEST

START_TEST (what_is_impossible_says_why)
{
  open_picture ("mail");
  gtk_widget_grab_focus (find_card ("mail-files"));
  press (GDK_KEY_l);
  wait_for (is_dim ("mail-boxes"));
  gtk_widget_grab_focus (find_card ("mail-boxes"));
  wait_for (find_text ("Cannot select “mail-boxes”") != NULL);
  ck_assert (strstr (gtk_widget_get_tooltip_text (find_card ("mail-boxes")), "mail-files") != NULL);
  take_picture (GTK_WIDGET (window), "link-impossible");
  press (GDK_KEY_Return);
  press (GDK_KEY_Escape);
  ck_assert (!is_dim ("mail-boxes"));
  ck_assert (needs ("mail-files", ""));
}
END_TEST

/* One of the two database addresses is enough for the name; now one of three things is. */
START_TEST (an_alternative_is_added_and_removed)
{
  open_picture ("database");
  gtk_widget_grab_focus (find_card ("database-name"));
  press (GDK_KEY_l);
  gtk_widget_grab_focus (find_card ("database-disk"));
  press (GDK_KEY_o);
  wait_for (find_text ("cluster resource set-dependencies database-name") != NULL);
  take_picture (GTK_WIDGET (window), "link-alternative");
  /* Before the service may have answered. */
  press (GDK_KEY_Return);
  wait_for (needs ("database-name", "(database-address | database-inner-address | database-disk)"));
  gtk_widget_grab_focus (find_card ("database-name"));
  press (GDK_KEY_u);
  wait_for (is_dim ("database-files") && !is_dim ("database-disk"));
  gtk_widget_grab_focus (find_card ("database-disk"));
  wait_for (find_text ("cluster resource undepend database-name database-disk") != NULL);
  take_picture (GTK_WIDGET (window), "unlink");
  press (GDK_KEY_Return);
  wait_for (needs ("database-name", "(database-address | database-inner-address)"));
}
END_TEST

START_TEST (a_read_only_user_cannot_edit)
{
  ClusterClient *client;

  open_picture ("mail");
  client = cluster_object_get_client (CLUSTER_OBJECT (find (CLUSTER_TYPE_GROUP, "mail")));
  gtk_widget_grab_focus (find_card ("mail-files"));
  admin_standing_set (client, ADMIN_STANDING_READ_ONLY, TRUE);
  gtk_widget_activate_action (find_card ("mail-files"), "graph.link", NULL);
  ck_assert (!gtk_widget_is_sensitive (find_widget (GTK_WIDGET (window), "GtkButton", "Add Dependency…")));
  ck_assert (find_text ("Select a resource with the arrow keys") == NULL);
  for (GtkWidget *button = gtk_widget_get_first_child (find_child (GTK_WIDGET (window), ADMIN_TYPE_ACTION_BUTTONS));
       button != NULL; button = gtk_widget_get_next_sibling (button))
    ck_assert (!gtk_widget_is_sensitive (button));
  take_picture (GTK_WIDGET (window), "link-read-only");
  admin_standing_set (client, ADMIN_STANDING_READ_ONLY, FALSE);
  press (GDK_KEY_l);
  wait_for (is_dim ("mail-boxes"));
  press (GDK_KEY_Escape);
}
END_TEST

static Suite *
linking_suite (void)
{
  Suite *suite = suite_create ("linking");
  TCase *tcase = tcase_create ("demo");

  tcase_add_test (tcase, a_need_is_added_and_taken_back);
  tcase_add_test (tcase, what_is_impossible_says_why);
  tcase_add_test (tcase, an_alternative_is_added_and_removed);
  tcase_add_test (tcase, a_read_only_user_cannot_edit);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return suite;
}

int
main (int    argc,
      char **argv)
{
  return acting_run_demo (linking_suite (), argv[1]);
}
