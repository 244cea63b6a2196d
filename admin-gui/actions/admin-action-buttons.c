/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-buttons.h"
#include "admin-health.h"
#include "admin-state.h"
#include "admin-wrap-layout.h"

/**
 * AdminActionButtons:
 *
 * Buttons that act on one object, whatever is selected. The everyday actions keep their places, possible or not. A remedy appears when it is needed.
 */
struct _AdminActionButtons
{
  GtkBox parent_instance;

  ClusterObject *object;   /* (owned) */
};

/* Labels that differ from the menu's. A group's page lists resources, so its buttons say that they act on the whole group. */
static const struct
{
  const char *name;
  GType (*get_type) (void);
  const char *label;
} labels[] = {
  { "bring-online", cluster_group_get_type, N_("Bring Group _Online") },
  { "take-offline", cluster_group_get_type, N_("_Take Group Offline…") },
  { "reload", cluster_group_get_type, N_("Re_load…") },
  { "maintenance-mode", cluster_group_get_type, N_("M_aintenance…") },
  { "new-fence-device", cluster_cluster_get_type, N_("Set Up _Fencing…") },
};

/* The page of a group has these after Move, although they have no icon. */
static const char *const for_groups[] = { "reload", "drill", "maintenance-mode", NULL };

G_DEFINE_FINAL_TYPE (AdminActionButtons, admin_action_buttons, GTK_TYPE_BOX)

static void
admin_action_buttons_finalize (GObject *object)
{
  g_clear_object (&ADMIN_ACTION_BUTTONS (object)->object);
  G_OBJECT_CLASS (admin_action_buttons_parent_class)->finalize (object);
}

static void
admin_action_buttons_class_init (AdminActionButtonsClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_action_buttons_finalize;
}

static void
admin_action_buttons_init (AdminActionButtons *self)
{
  gtk_widget_set_layout_manager (GTK_WIDGET (self), admin_wrap_layout_new (6));
}

static gboolean
is_possible (const AdminAction *action,
             ClusterObject     *object)
{
  return action->is_possible == NULL || action->is_possible (object);
}

static gboolean
can_act_on (const AdminAction *action,
            ClusterObject     *object)
{
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  g_autoptr(GPtrArray) targets = NULL;

  g_list_store_append (objects, object);
  targets = admin_action_find_targets (action, G_LIST_MODEL (objects), cluster_object_get_client (object));
  return targets != NULL;
}

/* Returns: (transfer container): the servers of a group that could be reloaded now; empty for other actions and objects */
static GPtrArray *
list_choices (const AdminAction *action,
              ClusterObject     *object)
{
  GPtrArray *choices = g_str_equal (action->name, "reload") ? admin_action_list_subjects (action, object) : g_ptr_array_new ();

  for (guint i = choices->len; i-- > 0;)
    if (!can_act_on (action, choices->pdata[i]))
      g_ptr_array_remove_index (choices, i);
  return choices;
}

/* A group has no button for what it can never do. */
static gboolean
is_everyday (const AdminAction *action,
             ClusterObject     *object)
{
  g_autoptr(GPtrArray) subjects = admin_action_list_subjects (action, object);

  if (!CLUSTER_IS_GROUP (object))
    return action->icon != NULL && !(CLUSTER_IS_NODE (object) && admin_state_of (object)->severity == ADMIN_SEVERITY_ERROR);
  if (g_str_equal (action->name, "move") || g_str_equal (action->name, "drill"))
    return !cluster_group_is_clone (subjects->pdata[0]) || cluster_group_get_primary_count (subjects->pdata[0]) > 0;
  if (g_str_equal (action->name, "maintenance-mode"))
    return is_possible (action, object);
  return subjects->len > 0 && (action->icon != NULL || g_strv_contains (for_groups, action->name));
}

static void
update (AdminActionButtons *self)
{
  ClusterClient *client = cluster_object_get_client (self->object);
  gboolean is_past = client != NULL && cluster_client_get_record_time (client) != 0;

  for (GtkWidget *button = gtk_widget_get_first_child (GTK_WIDGET (self)); button != NULL; button = gtk_widget_get_next_sibling (button))
    {
      const AdminAction *action = admin_action_find (gtk_widget_get_name (button));
      g_autoptr(GPtrArray) choices = list_choices (action, self->object);
      gboolean is_needed = action->is_needed != NULL && action->is_needed (self->object) && is_possible (action, self->object);
      const char *tooltip = is_past ? _("This view is read-only.") : _(action->description);

      gtk_widget_set_visible (button, is_needed || is_everyday (action, self->object));
      gtk_widget_set_sensitive (button, choices->len > 0 || can_act_on (action, self->object));
      if (g_strcmp0 (gtk_widget_get_tooltip_text (button), tooltip) != 0)
        gtk_widget_set_tooltip_text (button, tooltip);
    }
}

/* A change of the user's access is announced as a change of the cluster. */
static void
object_changed_cb (AdminActionButtons *self, ClusterObject *object)
{
  if (CLUSTER_IS_CLUSTER (object))
    update (self);
}

/* The button keeps its menu until the next click, because a chosen entry acts after the menu has closed. */
static void
remove_menu (GtkWidget *button)
{
  if (GTK_IS_POPOVER (gtk_widget_get_last_child (button)))
    gtk_widget_unparent (gtk_widget_get_last_child (button));
}

static void
offer_choices (GtkWidget *button,
               GPtrArray *choices)
{
  g_autoptr(GMenu) menu = g_menu_new ();
  GtkWidget *popover;

  for (guint i = 0; i < choices->len; i++)
    {
      g_autoptr(GString) label = g_string_new (cluster_object_get_name (choices->pdata[i]));
      g_autoptr(GMenuItem) item = NULL;

      g_string_replace (label, "_", "__", 0);
      item = g_menu_item_new (label->str, NULL);
      g_menu_item_set_action_and_target (item, "win.act-on", "(ss)", gtk_widget_get_name (button), cluster_object_get_path (choices->pdata[i]));
      g_menu_append_item (menu, item);
    }
  remove_menu (button);
  popover = gtk_popover_menu_new_from_model (G_MENU_MODEL (menu));
  gtk_widget_set_parent (popover, button);
  gtk_popover_popup (GTK_POPOVER (popover));
}

static void
clicked_cb (AdminActionButtons *self,
            GtkWidget          *button)
{
  g_autoptr(GPtrArray) choices = list_choices (admin_action_find (gtk_widget_get_name (button)), self->object);

  if (choices->len > 1)
    offer_choices (button, choices);
  else
    gtk_widget_activate_action (button, "win.act-on", "(ss)", gtk_widget_get_name (button), cluster_object_get_path (self->object));
}

static void
add_button (AdminActionButtons *self,
            const AdminAction  *action)
{
  GtkWidget *button = admin_page_button_new (action->icon, admin_action_buttons_get_label (action, self->object), TRUE);

  gtk_widget_set_name (button, action->name);
  g_signal_connect_object (button, "clicked", G_CALLBACK (clicked_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect (button, "unrealize", G_CALLBACK (remove_menu), NULL);
  gtk_box_append (GTK_BOX (self), button);
}

static AdminActionButtons *
new_empty (ClusterObject *object)
{
  static const char *const signals[] = { "object-added", "object-removed", "notify::connected", "notify::silent" };
  AdminActionButtons *self = g_object_new (ADMIN_TYPE_ACTION_BUTTONS, NULL);
  ClusterClient *client = cluster_object_get_client (object);

  self->object = g_object_ref (object);
  g_signal_connect_object (object, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  for (guint i = 0; client != NULL && i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (client, signals[i], G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  if (client != NULL)
    g_signal_connect_object (client, "object-changed", G_CALLBACK (object_changed_cb), self, G_CONNECT_SWAPPED);
  if (client != NULL && (CLUSTER_IS_NODE (object) || CLUSTER_IS_GROUP (object)))
    g_signal_connect_object (admin_health_of (client), "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  return self;
}

/**
 * admin_action_buttons_new:
 * @object: the object of a page
 *
 * Returns: (transfer floating): its buttons
 */
GtkWidget *
admin_action_buttons_new (ClusterObject *object)
{
  AdminActionButtons *self = new_empty (object);
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    {
      if (actions[i].icon == NULL || !admin_action_is_for (&actions[i], object))
        continue;
      add_button (self, &actions[i]);
      for (guint j = 0; g_str_equal (actions[i].name, "move") && for_groups[j] != NULL; j++)
        add_button (self, admin_action_find (for_groups[j]));
    }
  for (guint i = 0; i < n_actions; i++)
    if (actions[i].icon == NULL && actions[i].is_needed != NULL && admin_action_is_for (&actions[i], object))
      add_button (self, &actions[i]);
  gtk_widget_set_margin_top (GTK_WIDGET (self), 12);
  update (self);
  return GTK_WIDGET (self);
}

/* Returns: the translated label of a button for @action on @object, with its access key */
const char *
admin_action_buttons_get_label (const AdminAction *action,
                                ClusterObject     *object)
{
  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    if (g_str_equal (labels[i].name, action->name) && G_OBJECT_TYPE (object) == labels[i].get_type ())
      return _(labels[i].label);
  return _(action->label);
}
