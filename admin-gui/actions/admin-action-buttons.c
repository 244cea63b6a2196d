/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-buttons.h"
#include "admin-action.h"
#include "admin-wrap-layout.h"

/**
 * AdminActionButtons:
 *
 * Buttons for what is done most to the object that a page is about, whatever is selected on the page. Each keeps its place, possible or not.
 */
struct _AdminActionButtons
{
  GtkBox parent_instance;

  ClusterObject *object;   /* (owned) */
};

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
  gtk_widget_set_margin_top (GTK_WIDGET (self), 12);
}

static void
update (AdminActionButtons *self)
{
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  ClusterClient *client = cluster_object_get_client (self->object);
  gboolean is_past = client != NULL && cluster_client_get_record_time (client) != 0;

  g_list_store_append (objects, self->object);
  for (GtkWidget *button = gtk_widget_get_first_child (GTK_WIDGET (self)); button != NULL; button = gtk_widget_get_next_sibling (button))
    {
      const AdminAction *action = admin_action_find (gtk_widget_get_name (button));
      g_autoptr(GPtrArray) targets = admin_action_find_targets (action, G_LIST_MODEL (objects), cluster_object_get_client (self->object));

      gtk_widget_set_sensitive (button, targets != NULL);
      gtk_widget_set_tooltip_text (button, is_past ? _("Actions are unavailable while viewing the past. Go back to now first.") : _(action->description));
    }
}

static void
clicked_cb (AdminActionButtons *self,
            GtkWidget          *button)
{
  gtk_widget_activate_action (button, "win.act-on", "(ss)", gtk_widget_get_name (button), cluster_object_get_path (self->object));
}

static GtkWidget *
new_button (const AdminAction *action)
{
  GtkWidget *button = gtk_button_new (), *content = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *label = gtk_label_new_with_mnemonic (_(action->label));

  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_mnemonic_widget (GTK_LABEL (label), button);
  gtk_box_append (GTK_BOX (content), gtk_image_new_from_icon_name (action->icon));
  gtk_box_append (GTK_BOX (content), label);
  gtk_button_set_child (GTK_BUTTON (button), content);
  gtk_widget_set_name (button, action->name);
  gtk_widget_set_tooltip_text (button, _(action->description));
  admin_accessible_set_name (button, _(action->verb));
  return button;
}

/**
 * admin_action_buttons_new:
 * @object: what a page is about
 *
 * Returns: (transfer floating): its buttons
 */
GtkWidget *
admin_action_buttons_new (ClusterObject *object)
{
  static const char *const signals[] = { "object-added", "object-removed", "notify::connected", "notify::silent" };
  AdminActionButtons *self = g_object_new (ADMIN_TYPE_ACTION_BUTTONS, NULL);
  ClusterClient *client = cluster_object_get_client (object);
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  self->object = g_object_ref (object);
  for (guint i = 0; i < n_actions; i++)
    if (actions[i].icon != NULL && admin_action_is_for (&actions[i], object))
      {
        GtkWidget *button = new_button (&actions[i]);

        g_signal_connect_object (button, "clicked", G_CALLBACK (clicked_cb), self, G_CONNECT_SWAPPED);
        gtk_box_append (GTK_BOX (self), button);
      }
  g_signal_connect_object (object, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  for (guint i = 0; client != NULL && i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (client, signals[i], G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
