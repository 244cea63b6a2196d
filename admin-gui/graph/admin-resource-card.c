/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-health.h"
#include "admin-needs.h"
#include "admin-object-label.h"
#include "admin-page.h"
#include "admin-resource-card.h"
#include "admin-state.h"

/**
 * AdminResourceCard:
 *
 * A resource in a picture, live: its name, type and state. A screen reader says what it needs and what needs it, too.
 */
struct _AdminResourceCard
{
  GtkBox parent_instance;

  ClusterObject *resource;   /* (owned) */
  GtkWidget *detail;
  char *obstacle;            /* (owned) (nullable) */
};

G_DEFINE_FINAL_TYPE (AdminResourceCard, admin_resource_card, GTK_TYPE_BOX)

static void
open_cb (GtkWidget  *widget,
         const char *action_name,
         GVariant   *parameter)
{
  admin_page_show_object (widget, ADMIN_RESOURCE_CARD (widget)->resource);
}

static void
select_cb (GtkWidget  *widget,
           const char *action_name,
           GVariant   *parameter)
{
  gtk_widget_grab_focus (widget);
}

static void
pressed_cb (GtkWidget *card,
            int        n_presses)
{
  gtk_widget_grab_focus (card);
  if (n_presses == 2)
    admin_page_show_object (card, ADMIN_RESOURCE_CARD (card)->resource);
}

/* A box lets its children have the focus only. */
static gboolean
admin_resource_card_focus (GtkWidget        *widget,
                           GtkDirectionType  direction)
{
  return !gtk_widget_is_focus (widget) && gtk_widget_grab_focus (widget);
}

static void
admin_resource_card_finalize (GObject *object)
{
  g_clear_object (&ADMIN_RESOURCE_CARD (object)->resource);
  g_free (ADMIN_RESOURCE_CARD (object)->obstacle);
  G_OBJECT_CLASS (admin_resource_card_parent_class)->finalize (object);
}

static void
admin_resource_card_class_init (AdminResourceCardClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_resource_card_finalize;
  widget_class->focus = admin_resource_card_focus;
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_OPTION);
  gtk_widget_class_install_action (widget_class, "resource.open", NULL, open_cb);
  /* As the rows of lists have it: for the menu of actions. */
  gtk_widget_class_install_action (widget_class, "listitem.select", "(bb)", select_cb);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Return, 0, "resource.open", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_KP_Enter, 0, "resource.open", NULL);
}

static void
admin_resource_card_init (AdminResourceCard *self)
{
  GtkGesture *click = gtk_gesture_click_new ();

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  gtk_widget_set_focusable (GTK_WIDGET (self), TRUE);
  gtk_widget_add_css_class (GTK_WIDGET (self), "card");
  gtk_widget_add_css_class (GTK_WIDGET (self), "admin-resource-card");
  self->detail = gtk_label_new (NULL);
  gtk_label_set_ellipsize (GTK_LABEL (self->detail), PANGO_ELLIPSIZE_END);
  gtk_label_set_xalign (GTK_LABEL (self->detail), 0);
  gtk_widget_add_css_class (self->detail, "dim-label");
  gtk_widget_add_css_class (self->detail, "caption");
  /* Below the name, not below the icon. */
  gtk_widget_set_margin_start (self->detail, 22);
  g_signal_connect_swapped (click, "pressed", G_CALLBACK (pressed_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (click));
}

/**
 * admin_resource_card_update:
 * @self: a card
 *
 * Reads everything again, as when a resource that it needs has another name.
 */
void
admin_resource_card_update (AdminResourceCard *self)
{
  ClusterResourceType *type = cluster_resource_object_get_resource_type (CLUSTER_RESOURCE_OBJECT (self->resource));
  const char *word = admin_state_get_word (admin_health_get_named_state (self->resource));
  g_autofree char *spoken = admin_needs_speak (self->resource);
  /* Translators: state and type of a resource, as in “Online · IP Address”. */
  g_autofree char *detail = type != NULL ? g_strdup_printf (_("%s · %s"), word, cluster_resource_type_get_display_name (type)) : g_strdup (word);

  gtk_label_set_text (GTK_LABEL (self->detail), detail);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self), self->obstacle != NULL ? self->obstacle : cluster_object_get_name (self->resource));
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}

static void
health_changed_cb (AdminResourceCard *self)
{
  if (!g_str_has_prefix (gtk_label_get_text (GTK_LABEL (self->detail)), admin_state_get_word (admin_health_get_named_state (self->resource))))
    admin_resource_card_update (self);
}

/**
 * admin_resource_card_new:
 * @resource: a resource
 *
 * Returns: (transfer floating): its card
 */
GtkWidget *
admin_resource_card_new (ClusterObject *resource)
{
  AdminResourceCard *self = g_object_new (ADMIN_TYPE_RESOURCE_CARD, NULL);
  GtkWidget *label = admin_object_label_new ();

  self->resource = g_object_ref (resource);
  admin_object_label_set_object (ADMIN_OBJECT_LABEL (label), resource);
  gtk_box_append (GTK_BOX (self), label);
  gtk_box_append (GTK_BOX (self), self->detail);
  g_signal_connect_object (resource, "changed", G_CALLBACK (admin_resource_card_update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (admin_health_get_source (resource), "changed", G_CALLBACK (health_changed_cb), self, G_CONNECT_SWAPPED);
  admin_resource_card_set_selected (self, FALSE);
  admin_resource_card_update (self);
  return GTK_WIDGET (self);
}

/**
 * admin_resource_card_get_resource:
 * @self: a card
 *
 * Returns: (transfer none): what it shows
 */
ClusterObject *
admin_resource_card_get_resource (AdminResourceCard *self)
{
  return self->resource;
}

/**
 * admin_resource_card_set_selected:
 * @self: a card
 * @is_selected: whether actions act on its resource
 *
 * Shows it, and lets a screen reader say it.
 */
void
admin_resource_card_set_selected (AdminResourceCard *self,
                                  gboolean           is_selected)
{
  if (is_selected)
    gtk_widget_set_state_flags (GTK_WIDGET (self), GTK_STATE_FLAG_SELECTED, FALSE);
  else
    gtk_widget_unset_state_flags (GTK_WIDGET (self), GTK_STATE_FLAG_SELECTED);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_STATE_SELECTED, is_selected, -1);
}

/**
 * admin_resource_card_set_obstacle:
 * @self: a card
 * @obstacle: (nullable): why it cannot be chosen now; %NULL when it can
 *
 * Shows it, and lets a screen reader say it.
 */
void
admin_resource_card_set_obstacle (AdminResourceCard *self,
                                  const char        *obstacle)
{
  if (g_strcmp0 (self->obstacle, obstacle) == 0)
    return;
  g_free (self->obstacle);
  self->obstacle = g_strdup (obstacle);
  if (obstacle != NULL)
    gtk_widget_add_css_class (GTK_WIDGET (self), "admin-impossible");
  else
    gtk_widget_remove_css_class (GTK_WIDGET (self), "admin-impossible");
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, obstacle != NULL ? obstacle : "", -1);
  admin_resource_card_update (self);
}
