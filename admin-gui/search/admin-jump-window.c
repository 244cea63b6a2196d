/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action.h"
#include "admin-jump-list.h"
#include "admin-jump-row.h"
#include "admin-jump-window.h"
#include "admin-shortcuts.h"

/**
 * AdminJumpWindow:
 *
 * What Ctrl+K opens: one types a part of a name and presses Enter, and is there, or it is done. The entry keeps the focus; the keys that move in a list work
 * in it, too.
 */
struct _AdminJumpWindow
{
  AdwWindow parent_instance;

  GtkWindow *parent;               /* (nullable): above which it stands */
  AdminJumpList *list;             /* (owned) */
  GtkSingleSelection *selection;   /* (owned) */
  GtkWidget *entry;
  GtkWidget *view;
  GtkWidget *nothing;
};

G_DEFINE_FINAL_TYPE (AdminJumpWindow, admin_jump_window, ADW_TYPE_WINDOW)

static void
go (AdminJumpWindow *self,
    guint            position)
{
  g_autoptr(AdminJumpItem) item = g_list_model_get_item (G_LIST_MODEL (self->selection), position);
  g_autoptr(GtkWindow) parent = self->parent != NULL ? g_object_ref (self->parent) : NULL;

  if (item == NULL || parent == NULL)
    return;
  gtk_window_close (GTK_WINDOW (self));
  gtk_window_present (parent);
  gtk_widget_activate_action_variant (GTK_WIDGET (parent), admin_jump_item_get_action (item), admin_jump_item_get_target (item));
}

static void
row_activated_cb (AdminJumpWindow *self,
                  guint            position)
{
  go (self, position);
}

static void
entered_cb (AdminJumpWindow *self)
{
  go (self, gtk_single_selection_get_selected (self->selection));
}

/* A screen reader says what Enter would do, though the focus stays in the entry. */
static void
selected_cb (AdminJumpWindow *self)
{
  AdminJumpItem *item = gtk_single_selection_get_selected_item (self->selection);

  gtk_accessible_update_property (GTK_ACCESSIBLE (self->entry), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, item != NULL ? admin_jump_item_get_title (item) : "", -1);
}

static void
select_at (AdminJumpWindow *self,
           guint            position)
{
  gtk_single_selection_set_selected (self->selection, position);
  gtk_widget_activate_action (self->view, "list.scroll-to-item", "u", position);
}

static void
typed_cb (AdminJumpWindow *self)
{
  guint n_found;

  admin_jump_list_set_text (self->list, gtk_editable_get_text (GTK_EDITABLE (self->entry)));
  n_found = g_list_model_get_n_items (G_LIST_MODEL (self->list));
  gtk_widget_set_visible (self->nothing, n_found == 0);
  if (n_found > 0)
    select_at (self, 0);
  selected_cb (self);
}

static gboolean
key_cb (AdminJumpWindow *self,
        guint            key)
{
  guint n_found = g_list_model_get_n_items (G_LIST_MODEL (self->list));
  guint selected = gtk_single_selection_get_selected (self->selection);
  int step = key == GDK_KEY_Down || key == GDK_KEY_KP_Down ? 1
             : key == GDK_KEY_Up || key == GDK_KEY_KP_Up ? -1
             : key == GDK_KEY_Page_Down || key == GDK_KEY_KP_Page_Down ? 8
             : key == GDK_KEY_Page_Up || key == GDK_KEY_KP_Page_Up ? -8 : 0;

  if (step == 0 || n_found == 0 || selected == GTK_INVALID_LIST_POSITION)
    return GDK_EVENT_PROPAGATE;
  select_at (self, (guint) CLAMP ((int) selected + step, 0, (int) n_found - 1));
  return GDK_EVENT_STOP;
}

static void
admin_jump_window_dispose (GObject *object)
{
  AdminJumpWindow *self = ADMIN_JUMP_WINDOW (object);

  if (self->selection != NULL)
    g_signal_handlers_disconnect_by_data (self->selection, self);
  g_clear_object (&self->selection);
  g_clear_object (&self->list);
  g_clear_weak_pointer (&self->parent);
  G_OBJECT_CLASS (admin_jump_window_parent_class)->dispose (object);
}

static void
admin_jump_window_class_init (AdminJumpWindowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_jump_window_dispose;
  gtk_widget_class_add_binding_action (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, "window.close", NULL);
}

/* ---- widgets ---- */

static void
setup_cb (GtkListItemFactory *factory,
          GtkListItem        *item)
{
  gtk_list_item_set_child (item, admin_jump_row_new ());
}

static void
bind_cb (GtkListItemFactory *factory,
         GtkListItem        *item)
{
  admin_jump_row_set_item (ADMIN_JUMP_ROW (gtk_list_item_get_child (item)), gtk_list_item_get_item (item));
}

static GtkWidget *
build_entry (AdminJumpWindow *self)
{
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->entry = gtk_search_entry_new ();
  gtk_widget_set_hexpand (self->entry, TRUE);
  g_object_set (self->entry, "placeholder-text", _("Search objects and actions"), NULL);
  admin_accessible_set_name (self->entry, _("Search objects and actions"));
  g_signal_connect_swapped (self->entry, "changed", G_CALLBACK (typed_cb), self);
  g_signal_connect_swapped (self->entry, "activate", G_CALLBACK (entered_cb), self);
  g_signal_connect_swapped (self->entry, "stop-search", G_CALLBACK (gtk_window_close), self);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (key_cb), self);
  gtk_widget_add_controller (self->entry, keys);
  return self->entry;
}

static GtkWidget *
build_list (AdminJumpWindow *self)
{
  GtkListItemFactory *factory = gtk_signal_list_item_factory_new ();
  GtkWidget *scrolled = gtk_scrolled_window_new ();

  g_signal_connect (factory, "setup", G_CALLBACK (setup_cb), NULL);
  g_signal_connect (factory, "bind", G_CALLBACK (bind_cb), NULL);
  self->view = gtk_list_view_new (GTK_SELECTION_MODEL (g_object_ref (self->selection)), factory);
  gtk_list_view_set_single_click_activate (GTK_LIST_VIEW (self->view), TRUE);
  gtk_widget_add_css_class (self->view, "navigation-sidebar");
  admin_accessible_set_name (self->view, _("Search results"));
  admin_accessible_set_name (scrolled, _("Search results"));
  g_signal_connect_swapped (self->view, "activate", G_CALLBACK (row_activated_cb), self);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->view);
  gtk_widget_set_vexpand (scrolled, TRUE);
  return scrolled;
}

static void
admin_jump_window_init (AdminJumpWindow *self)
{
}

static void
build (AdminJumpWindow *self)
{
  GtkWidget *header = adw_header_bar_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->nothing = gtk_label_new (_("No Results Found"));
  gtk_widget_add_css_class (self->nothing, "admin-words");
  gtk_widget_add_css_class (self->nothing, "dim-label");
  gtk_widget_set_visible (self->nothing, FALSE);
  adw_header_bar_set_title_widget (ADW_HEADER_BAR (header), build_entry (self));
  adw_header_bar_set_centering_policy (ADW_HEADER_BAR (header), ADW_CENTERING_POLICY_LOOSE);
  gtk_box_append (GTK_BOX (box), header);
  gtk_box_append (GTK_BOX (box), self->nothing);
  gtk_box_append (GTK_BOX (box), build_list (self));
  adw_window_set_content (ADW_WINDOW (self), box);
}

/* What can be done to the selection, each with what it would be done to. */
static void
add_acts (AdminJumpWindow *self,
          AdminContext    *context)
{
  GActionGroup *group = G_ACTION_GROUP (self->parent);
  ClusterClient *client = admin_connection_get_client (admin_context_get_connection (context));
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    {
      g_autoptr(GPtrArray) targets = admin_action_find_targets (&actions[i], admin_context_get_selection (context), client);
      g_autofree char *name = g_strconcat ("win.", actions[i].name, NULL), *title = admin_action_dup_title (&actions[i]), *detail = NULL;

      if (targets == NULL || !g_action_group_get_action_enabled (group, actions[i].name))
        continue;
      /* Translators: name of an object, and what would be done to it. */
      detail = targets->len == 1 ? g_strdup_printf (_("%s: %s"), cluster_object_get_name (targets->pdata[0]), _(actions[i].description)) : NULL;
      admin_jump_list_add (self->list, admin_jump_item_new_act (name, title, detail != NULL ? detail : _(actions[i].description), actions[i].accelerator));
    }
}

/**
 * admin_jump_window_new:
 * @context: where one is now
 *
 * Returns: (transfer none): the window, not shown yet
 */
GtkWidget *
admin_jump_window_new (AdminContext *context)
{
  GtkWindow *parent = admin_context_get_window (context);
  AdminJumpWindow *self = g_object_new (ADMIN_TYPE_JUMP_WINDOW, "title", _("Go To"), "transient-for", parent, "modal", TRUE, "default-width", 520,
                                        "default-height", 480, NULL);
  GtkApplication *application = gtk_window_get_application (parent);

  g_set_weak_pointer (&self->parent, parent);
  self->list = admin_jump_list_new (admin_context_get_connections (context));
  self->selection = gtk_single_selection_new (g_object_ref (G_LIST_MODEL (self->list)));
  admin_jump_list_set_client (self->list, admin_connection_get_client (admin_context_get_connection (context)));
  add_acts (self, context);
  admin_shortcuts_list (self->list, G_ACTION_GROUP (application), G_ACTION_GROUP (parent));
  build (self);
  g_signal_connect_swapped (self->selection, "notify::selected-item", G_CALLBACK (selected_cb), self);
  typed_cb (self);
  gtk_window_set_focus (GTK_WINDOW (self), self->entry);
  return GTK_WIDGET (self);
}

/* ---- the action ---- */

static void
jump_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  gtk_window_present (GTK_WINDOW (admin_jump_window_new (user_data)));
}

static void
window_added_cb (GtkApplication *application,
                 GtkWindow      *window)
{
  static const GActionEntry actions[] = { { "jump", jump_cb, NULL, NULL, NULL } };
  AdminContext *context = admin_context_for_widget (GTK_WIDGET (window));

  if (context != NULL)
    g_action_map_add_action_entries (G_ACTION_MAP (window), actions, G_N_ELEMENTS (actions), context);
}

/**
 * admin_jump_window_add_action:
 * @application: the program
 *
 * Gives each of its windows the action `win.jump`.
 */
void
admin_jump_window_add_action (GtkApplication *application)
{
  g_signal_connect (application, "window-added", G_CALLBACK (window_added_cb), NULL);
}
