/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-application-groups.h"
#include "admin-card-drag.h"
#include "admin-clone.h"
#include "admin-group-chip.h"
#include "admin-node-card.h"
#include "admin-request.h"

/*
 * A group can be dragged to the card of another node. A hint shows the service's plan, and the drop asks for confirmation.
 */

typedef struct
{
  GtkWidget *view;         /* has the cards */
  GtkWidget *hint;         /* says what the drop would do */
  ClusterNode *node;       /* (nullable): above which the group is; only compared */
  GCancellable *asking;    /* (owned) (nullable) */
} Drag;

static void
forget (Drag *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
  self->node = NULL;
}

static void
drag_free (gpointer data)
{
  forget (data);
  g_free (data);
}

static gpointer
find_at (Drag  *self,
         GType  type,
         double x,
         double y)
{
  GtkWidget *widget = gtk_widget_pick (self->view, x, y, GTK_PICK_DEFAULT);

  return widget != NULL ? gtk_widget_get_ancestor (widget, type) : NULL;
}

static GdkContentProvider *
prepare_cb (Drag          *self,
            double         x,
            double         y,
            GtkDragSource *source)
{
  AdminGroupChip *chip = find_at (self, ADMIN_TYPE_GROUP_CHIP, x, y);
  ClusterClient *client = chip != NULL ? cluster_object_get_client (CLUSTER_OBJECT (admin_group_chip_get_group (chip))) : NULL;

  return client != NULL && cluster_client_get_connected (client) ? gdk_content_provider_new_typed (CLUSTER_TYPE_GROUP, admin_group_chip_get_group (chip)) : NULL;
}

static void
begin_cb (Drag    *self,
          GdkDrag *drag)
{
  g_auto(GValue) value = G_VALUE_INIT;
  GtkWidget *label;

  g_value_init (&value, CLUSTER_TYPE_GROUP);
  if (!gdk_content_provider_get_value (gdk_drag_get_content (drag), &value, NULL))
    return;
  label = gtk_label_new (cluster_object_get_name (g_value_get_object (&value)));
  gtk_widget_add_css_class (label, "admin-dragged");
  gtk_drag_icon_set_child (GTK_DRAG_ICON (gtk_drag_icon_get_for_drag (drag)), label);
}

static void
say (Drag       *self,
     const char *text)
{
  gtk_label_set_text (GTK_LABEL (self->hint), text);
  gtk_widget_show (self->hint);
}

static void
planned_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GtkWidget) view = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(AdminPlan) plan = admin_request_plan_finish (ADMIN_REQUEST (source), result, &error);
  Drag *self = g_object_get_data (G_OBJECT (view), "drag");
  g_autofree char *text = NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  if (plan != NULL)
    {
      for (guint i = 0; i < plan->warnings->len; i++)
        g_ptr_array_add (plan->effects, g_strdup (plan->warnings->pdata[i]));
      g_ptr_array_add (plan->effects, NULL);
      text = g_strjoinv ("\n", (char **) plan->effects->pdata);
    }
  say (self, plan != NULL ? text : error->message);
}

static void
ask (Drag          *self,
     ClusterObject *group,
     ClusterObject *node)
{
  g_autoptr(AdminRequest) request = admin_request_new_move (cluster_object_get_client (group), cluster_object_get_path (group), cluster_object_get_path (node));
  g_autofree char *text = g_strdup_printf (admin_clone_is_promotable (group) ? _("Promote %s on %s") : _("Move %s to %s"),
                                           cluster_object_get_name (group), cluster_object_get_name (node));

  forget (self);
  if (request == NULL)
    return;
  self->node = CLUSTER_NODE (node);
  self->asking = g_cancellable_new ();
  say (self, text);
  admin_request_plan_async (request, self->asking, planned_cb, g_object_ref (self->view));
}

static ClusterGroup *
get_group (GtkDropTarget *target)
{
  const GValue *value = gtk_drop_target_get_value (target);

  return value != NULL ? g_value_get_object (value) : NULL;
}

/* The service tells why a node is not possible, so that every other node can be asked for. */
static GdkDragAction
motion_cb (Drag          *self,
           double         x,
           double         y,
           GtkDropTarget *target)
{
  AdminNodeCard *card = find_at (self, ADMIN_TYPE_NODE_CARD, x, y);
  ClusterNode *node = card != NULL ? admin_node_card_get_node (card) : NULL;
  ClusterGroup *group = get_group (target);

  if (node == NULL || group == NULL || !admin_application_groups_can_move_to (group, node))
    {
      forget (self);
      gtk_widget_hide (self->hint);
      return 0;
    }
  if (node != self->node)
    ask (self, CLUSTER_OBJECT (group), CLUSTER_OBJECT (node));
  return GDK_ACTION_MOVE;
}

static void
leave_cb (Drag *self)
{
  forget (self);
  gtk_widget_hide (self->hint);
}

static gboolean
drop_cb (Drag          *self,
         const GValue  *value,
         double         x,
         double         y,
         GtkDropTarget *target)
{
  AdminNodeCard *card = find_at (self, ADMIN_TYPE_NODE_CARD, x, y);
  ClusterNode *node = card != NULL ? admin_node_card_get_node (card) : NULL;
  ClusterObject *group = g_value_get_object (value);

  leave_cb (self);
  if (node == NULL || !admin_application_groups_can_move_to (CLUSTER_GROUP (group), node))
    return FALSE;
  return gtk_widget_activate_action (self->view, "win.move-to", "(ss)", cluster_object_get_path (group), cluster_object_get_path (CLUSTER_OBJECT (node)));
}

/**
 * admin_card_drag_new:
 * @view: the container of the cards
 * @child: @view, or what it is in
 *
 * Lets groups be dragged to other nodes.
 *
 * Returns: (transfer floating): @child, with a place above it for what a drop would do
 */
GtkWidget *
admin_card_drag_new (GtkWidget *view,
                     GtkWidget *child)
{
  Drag *self = g_new0 (Drag, 1);
  GtkWidget *overlay = gtk_overlay_new ();
  GtkDragSource *source = gtk_drag_source_new ();
  GtkDropTarget *target = gtk_drop_target_new (CLUSTER_TYPE_GROUP, GDK_ACTION_MOVE);

  self->view = view;
  self->hint = gtk_label_new (NULL);
  gtk_label_set_wrap (GTK_LABEL (self->hint), TRUE);
  gtk_widget_add_css_class (self->hint, "osd");
  gtk_widget_add_css_class (self->hint, "admin-hint");
  gtk_widget_set_halign (self->hint, GTK_ALIGN_CENTER);
  gtk_widget_set_valign (self->hint, GTK_ALIGN_END);
  gtk_widget_set_can_target (self->hint, FALSE);
  gtk_widget_hide (self->hint);
  gtk_overlay_set_child (GTK_OVERLAY (overlay), child);
  gtk_overlay_add_overlay (GTK_OVERLAY (overlay), self->hint);
  g_object_set_data_full (G_OBJECT (view), "drag", self, drag_free);

  gtk_drag_source_set_actions (source, GDK_ACTION_MOVE);
  /* Before the buttons take the press for a click. */
  gtk_event_controller_set_propagation_phase (GTK_EVENT_CONTROLLER (source), GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (source, "prepare", G_CALLBACK (prepare_cb), self);
  g_signal_connect_swapped (source, "drag-begin", G_CALLBACK (begin_cb), self);
  gtk_widget_add_controller (view, GTK_EVENT_CONTROLLER (source));
  gtk_drop_target_set_preload (target, TRUE);
  g_signal_connect_swapped (target, "motion", G_CALLBACK (motion_cb), self);
  g_signal_connect_swapped (target, "leave", G_CALLBACK (leave_cb), self);
  g_signal_connect_swapped (target, "drop", G_CALLBACK (drop_cb), self);
  gtk_widget_add_controller (view, GTK_EVENT_CONTROLLER (target));
  return overlay;
}
