/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-action.h"
#include "admin-action-menu.h"
#include "admin-context.h"
#include "admin-extension-menu.h"
#include "admin-undo.h"

/* Of the name of a change in the menu. */
#define MAX_NAME_CHARS 60

/* What is not possible is not in the menu: it would be most of it. */
static void
append (GMenu      *section,
        const char *label,
        const char *name,
        const char *accelerator)
{
  g_autofree char *action = g_strconcat ("win.", name, NULL);
  g_autoptr(GMenuItem) item = g_menu_item_new (label, action);

  g_menu_item_set_attribute (item, "hidden-when", "s", "action-disabled");
  if (accelerator != NULL)
    g_menu_item_set_attribute (item, "accel", "s", accelerator);
  g_menu_append_item (section, item);
}

static GMenu *
append_submenu (GMenu      *menu,
                const char *label)
{
  g_autoptr(GMenu) submenu = g_menu_new ();

  g_menu_append_submenu (menu, label, G_MENU_MODEL (submenu));
  return submenu;
}

static void
append_actions (GMenu     *menu,
                AdminMenu  which)
{
  g_autoptr(GMenu) section = NULL;
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    {
      if (actions[i].menu != which)
        continue;
      if (actions[i].begins)
        {
          g_clear_object (&section);
          section = g_menu_new ();
          g_menu_append_section (menu, NULL, G_MENU_MODEL (section));
        }
      append (section != NULL ? section : menu, _(actions[i].label), actions[i].name, actions[i].accelerator);
    }
}

/* The actions that do not depend on the selection. tests/house/check-access-keys.py reads the names of these variables. */
static void
fill_cluster_menu (GMenu *cluster)
{
  GMenu *configuration, *quorum;

  append (cluster, _("New _Application…"), "new-application", "<Control>n");
  append (cluster, _("Add _Node…"), "add-node", NULL);
  append_actions (cluster, ADMIN_MENU_CLUSTER);
  append (cluster, _("_Validate…"), "validate", NULL);
  append (cluster, _("Cop_y Last Command"), "copy-command", NULL);

  configuration = append_submenu (cluster, _("_Backup and History"));
  append (configuration, _("_History"), "history", NULL);
  append_actions (configuration, ADMIN_MENU_CONFIGURATION);
  append (configuration, _("_Export Configuration…"), "export-config", NULL);
  append (configuration, _("_Save Diagnostic Snapshot…"), "save-snapshot", NULL);
  append (configuration, _("_Open Diagnostic Snapshot…"), "open-snapshot", NULL);
  append (configuration, _("Co_mpare States…"), "compare", NULL);

  quorum = append_submenu (cluster, _("_Quorum and Fencing"));
  append (quorum, _("Quorum and _Votes"), "quorum", NULL);
  append (quorum, _("Fen_ce Devices"), "fence-devices", NULL);
  append_actions (quorum, ADMIN_MENU_QUORUM);

  append_actions (append_submenu (cluster, _("A_dvanced Actions")), ADMIN_MENU_ADVANCED);
}

/* The action @name makes the submenu insensitive while it is empty. GTK 4.8 crashes if an action hides a submenu. */
static GMenu *
append_optional (GMenu      *menu,
                 const char *label,
                 const char *name)
{
  g_autoptr(GMenu) submenu = g_menu_new ();
  g_autoptr(GMenuItem) item = g_menu_item_new_submenu (label, G_MENU_MODEL (submenu));

  g_menu_item_set_detailed_action (item, name);
  g_menu_append_item (menu, item);
  return submenu;
}

static void
fill_more_menu (GMenu *more)
{
  GMenu *data;

  append_actions (more, ADMIN_MENU_MORE);
  data = append_optional (more, _("Back_ups and Volume"), "win.data");
  append (data, _("Back_ups…"), "backups", NULL);
  append (data, _("Add to Volum_e…"), "add-to-volume", NULL);
  append (data, _("Grow _Volume…"), "grow-volume", NULL);
  append (data, _("Replace _Copy…"), "replace-copy", NULL);
  append (more, _("H_and Back…"), "hand-back", NULL);
  append (more, _("Compare _Nodes"), "diff", NULL);
  append (more, _("E_xplain"), "explain", NULL);
}

/**
 * admin_action_menu_new:
 * @is_for_objects: whether it is a context menu, which has no submenu for the whole cluster
 *
 * Returns: (transfer full): all that can be done to what is selected
 */
GMenuModel *
admin_action_menu_new (gboolean is_for_objects)
{
  GMenu *menu = g_menu_new ();
  g_autoptr(GMenu) last = g_menu_new ();

  append_actions (menu, ADMIN_MENU_MAIN);
  fill_more_menu (append_optional (last, _("Mor_e Actions"), "win.more"));
  append (last, _("Propert_ies"), "properties", NULL);
  if (!is_for_objects)
    fill_cluster_menu (append_submenu (last, _("Whole _Cluster")));
  g_menu_append_section (menu, NULL, G_MENU_MODEL (last));
  return G_MENU_MODEL (menu);
}

/* Returns: (transfer full): the label of Undo or Redo, with the name of the next change */
static char *
dup_undo_label (const AdminAction *action,
                AdminConnection   *connection)
{
  GPtrArray *stack = admin_undo_get (admin_undo_of (connection), action);
  g_autofree char *subject = stack->len > 0 ? admin_request_get_subject (stack->pdata[stack->len - 1]) : NULL;
  g_autoptr(GString) name = g_string_new (subject);

  if (subject == NULL)
    return g_strdup (_(action->label));
  if (g_utf8_strlen (subject, -1) > MAX_NAME_CHARS)
    g_string_append (g_string_truncate (name, g_utf8_offset_to_pointer (subject, MAX_NAME_CHARS) - subject), "…");
  g_string_replace (name, "_", "__", 0);
  return g_strdup_printf (_("%s: %s"), _(action->label), name->str);
}

static void
name_undo_items (GMenuModel      *menu,
                 AdminConnection *connection)
{
  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr(GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autoptr(GMenuModel) submenu = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SUBMENU);
      g_autofree char *action = NULL, *label = NULL;
      g_autoptr(GMenuItem) item = NULL;

      if (section != NULL || submenu != NULL)
        name_undo_items (section != NULL ? section : submenu, connection);
      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_ACTION, "s", &action);
      if (g_strcmp0 (action, "win.undo") != 0 && g_strcmp0 (action, "win.redo") != 0)
        continue;
      label = dup_undo_label (admin_action_find (action + strlen ("win.")), connection);
      item = g_menu_item_new_from_model (menu, i);
      g_menu_item_set_label (item, label);
      g_menu_remove (G_MENU (menu), i);
      g_menu_insert_item (G_MENU (menu), i, item);
    }
}

static void
opening_cb (GtkMenuButton *button,
            gpointer       user_data)
{
  AdminContext *context = admin_context_for_widget (GTK_WIDGET (button));

  if (context != NULL && admin_context_get_connection (context) != NULL)
    name_undo_items (gtk_menu_button_get_menu_model (button), admin_context_get_connection (context));
  admin_extension_menu_update (GTK_WIDGET (button));
}

/**
 * admin_action_menu_new_button:
 *
 * Returns: (transfer floating): the button that opens the whole menu
 */
GtkWidget *
admin_action_menu_new_button (void)
{
  GtkWidget *button = gtk_menu_button_new ();
  g_autoptr(GMenuModel) menu = admin_action_menu_new (FALSE);

  admin_extension_menu_add (G_MENU (menu), button);
  gtk_menu_button_set_icon_name (GTK_MENU_BUTTON (button), "view-more-symbolic");
  gtk_menu_button_set_menu_model (GTK_MENU_BUTTON (button), menu);
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (button), opening_cb, NULL, NULL);
  gtk_widget_set_tooltip_text (button, _("Actions"));
  admin_accessible_set_name (button, _("Actions"));
  return button;
}

static gboolean
pop_up_cb (gpointer popover)
{
  if (gtk_widget_get_parent (popover) != NULL)
    {
      admin_extension_menu_update (gtk_widget_get_parent (popover));
      gtk_popover_popup (popover);
    }
  return G_SOURCE_REMOVE;
}

/* Another row may just have been selected: the menu gets its size after it has what can be done to that. */
static void
pop_up (GtkWidget *list,
        double     x,
        double     y)
{
  GtkWidget *popover = g_object_get_data (G_OBJECT (list), "menu");

  gtk_popover_set_pointing_to (GTK_POPOVER (popover), &(GdkRectangle) { (int) x, (int) y, 1, 1 });
  g_idle_add_full (G_PRIORITY_DEFAULT_IDLE, pop_up_cb, g_object_ref (popover), g_object_unref);
}

static gboolean
is_row (GtkWidget *widget)
{
  return admin_accessible_is_list_row (widget) || g_str_equal (G_OBJECT_TYPE_NAME (widget), "AdminResourceCard");
}

/* The row at a place: what the pointer is on, or what has the focus. */
static GtkWidget *
find_row (GtkWidget *list,
          GtkWidget *widget)
{
  while (widget != NULL && widget != list && !is_row (widget))
    widget = gtk_widget_get_parent (widget);
  return widget != list ? widget : NULL;
}

/* One that is selected stays so with the others; another is selected alone. */
static void
pressed_cb (GtkGestureClick *gesture,
            int              n_press,
            double           x,
            double           y,
            GtkWidget       *list)
{
  GtkWidget *row = find_row (list, gtk_widget_pick (list, x, y, GTK_PICK_DEFAULT));

  if (row == NULL)
    return;
  if (!(gtk_widget_get_state_flags (row) & GTK_STATE_FLAG_SELECTED))
    gtk_widget_activate_action (row, "listitem.select", "(bb)", FALSE, FALSE);
  gtk_gesture_set_state (GTK_GESTURE (gesture), GTK_EVENT_SEQUENCE_CLAIMED);
  pop_up (list, x, y);
}

static gboolean
menu_key_cb (GtkWidget *list,
             GVariant  *arguments,
             gpointer   user_data)
{
  GtkWidget *row = find_row (list, gtk_root_get_focus (gtk_widget_get_root (list)));
  double x = 0, y = 0;

  if (row == NULL)
    return FALSE;
  gtk_widget_translate_coordinates (row, list, gtk_widget_get_width (row) / 2.0, gtk_widget_get_height (row), &x, &y);
  pop_up (list, x, y);
  return TRUE;
}

/**
 * admin_action_menu_attach:
 * @list: a list or column view of objects, or what cards of resources are in, whose selection the actions act on
 *
 * Gives its rows a menu: by the right mouse button, the menu key and Shift+F10.
 */
void
admin_action_menu_attach (GtkWidget *list)
{
  g_autoptr(GMenuModel) menu = admin_action_menu_new (TRUE);
  GtkWidget *popover = gtk_popover_menu_new_from_model (menu);
  GtkGesture *gesture = gtk_gesture_click_new ();
  GtkEventController *keys = gtk_shortcut_controller_new ();
  GtkShortcutTrigger *trigger = gtk_alternative_trigger_new (gtk_keyval_trigger_new (GDK_KEY_Menu, 0), gtk_keyval_trigger_new (GDK_KEY_F10, GDK_SHIFT_MASK));

  admin_extension_menu_add (G_MENU (menu), list);
  gtk_popover_set_has_arrow (GTK_POPOVER (popover), FALSE);
  gtk_widget_set_halign (popover, GTK_ALIGN_START);
  gtk_widget_set_parent (popover, list);
  g_object_set_data (G_OBJECT (list), "menu", popover);
  g_signal_connect_swapped (list, "destroy", G_CALLBACK (gtk_widget_unparent), popover);
  gtk_gesture_single_set_button (GTK_GESTURE_SINGLE (gesture), GDK_BUTTON_SECONDARY);
  gtk_event_controller_set_propagation_phase (GTK_EVENT_CONTROLLER (gesture), GTK_PHASE_CAPTURE);
  g_signal_connect (gesture, "pressed", G_CALLBACK (pressed_cb), list);
  gtk_widget_add_controller (list, GTK_EVENT_CONTROLLER (gesture));
  gtk_shortcut_controller_add_shortcut (GTK_SHORTCUT_CONTROLLER (keys), gtk_shortcut_new (trigger, gtk_callback_action_new (menu_key_cb, NULL, NULL)));
  gtk_widget_add_controller (list, keys);
}
