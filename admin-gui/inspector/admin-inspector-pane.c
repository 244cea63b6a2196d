/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-explanation.h"
#include "admin-inspector-pane.h"
#include "admin-inspector.h"
#include "admin-settings.h"
#include "admin-views.h"

/**
 * AdminInspectorPane:
 *
 * A page, and the inspector of what is selected on it: beside the page where there is room for both, and then as people left it last; else over it, and
 * only when asked for. It is hidden when it has nothing to say. An inspector that is not seen does not exist, and so asks nothing.
 */
struct _AdminInspectorPane
{
  AdwBin parent_instance;

  GListModel *selection;   /* (owned) (element-type ClusterObject) */
  ClusterObject *shown;    /* (owned) (nullable) */
  gboolean has_details;    /* of that */
  gboolean has_state;
  gboolean is_wanted;      /* where there is room */
  gboolean wants_focus;
  gboolean is_new_page;    /* whose inspector comes with its first frame */
  guint update_id;
  AdwFlap *flap;
  AdwBin *page;
  GtkWidget *holder;
};

#define WIDTH 300
/* What a page keeps beside it. */
#define PAGE_WIDTH 600
/* Rows that an arrow key runs through are not inspected. */
#define DELAY_MS 80

static guint subject_signal;

G_DEFINE_FINAL_TYPE (AdminInspectorPane, admin_inspector_pane, ADW_TYPE_BIN)

static gboolean
is_of_page (AdminInspectorPane *self,
            ClusterObject      *object)
{
  GtkWidget *page = adw_bin_get_child (self->page);

  return ADMIN_IS_PAGE (page) && admin_page_get_object (ADMIN_PAGE (page)) == object;
}

static gboolean
page_has_details (AdminInspectorPane *self,
                  ClusterObject      *object)
{
  return is_of_page (self, object) && admin_views_have_details (object);
}

/* What has not begun to slide in cannot have it yet. */
static void
take_focus (AdminInspectorPane *self)
{
  GtkWidget *shown = adw_bin_get_child (ADW_BIN (self->holder));

  if (self->wants_focus && shown != NULL && gtk_widget_get_mapped (shown) && gtk_widget_grab_focus (gtk_widget_get_first_child (shown)))
    self->wants_focus = FALSE;
}

/* Returns: (transfer full) (nullable): the selected object, if the inspector can say something about it that the page does not */
static ClusterObject *
dup_subject (AdminInspectorPane *self)
{
  g_autoptr(ClusterObject) object = g_list_model_get_n_items (self->selection) == 1 ? g_list_model_get_item (self->selection, 0) : NULL;
  ClusterClient *client = object != NULL ? cluster_object_get_client (object) : NULL;

  if (client == NULL || (page_has_details (self, object) && (!admin_explanation_is_for (object) || cluster_client_get_record_time (client) != 0)))
    return NULL;
  return g_steal_pointer (&object);
}

static void
update (AdminInspectorPane *self)
{
  g_autoptr(ClusterObject) object = dup_subject (self);
  gboolean has_details = object != NULL && !page_has_details (self, object);
  gboolean has_state = object != NULL && !is_of_page (self, object);

  g_clear_handle_id (&self->update_id, g_source_remove);
  self->is_new_page = FALSE;
  g_signal_emit (self, subject_signal, 0, object != NULL);
  if (object == NULL || !adw_flap_get_folded (self->flap))
    adw_flap_set_reveal_flap (self->flap, object != NULL && self->is_wanted);
  if (!adw_flap_get_reveal_flap (self->flap) && !gtk_widget_get_mapped (self->holder))
    g_clear_object (&object);
  if (object != NULL && object == self->shown && has_details == self->has_details && has_state == self->has_state)
    return;
  g_set_object (&self->shown, object);
  self->has_details = has_details;
  self->has_state = has_state;
  self->wants_focus = object != NULL && (self->wants_focus || gtk_widget_get_focus_child (self->holder) != NULL);
  adw_bin_set_child (ADW_BIN (self->holder), object != NULL ? admin_inspector_new (object, has_details, has_state) : NULL);
  take_focus (self);
}

static gboolean
update_cb (gpointer user_data)
{
  update (user_data);
  return G_SOURCE_REMOVE;
}

static void
update_soon (AdminInspectorPane *self)
{
  if (self->is_new_page)
    return;
  g_clear_handle_id (&self->update_id, g_source_remove);
  if (self->selection != NULL)
    self->update_id = g_timeout_add (DELAY_MS, update_cb, self);
}

/* Over the page, the inspector stays only until the user goes to another page. */
static void
rest (AdminInspectorPane *self)
{
  if (adw_flap_get_folded (self->flap))
    adw_flap_set_reveal_flap (self->flap, FALSE);
  update_soon (self);
}

static void
page_changed_cb (AdminInspectorPane *self)
{
  if (self->selection == NULL)
    return;
  rest (self);
  g_clear_handle_id (&self->update_id, g_source_remove);
  self->is_new_page = TRUE;
  self->update_id = g_idle_add_full (G_PRIORITY_HIGH_IDLE, update_cb, self, NULL);
}

/* The flap folds when its children have not the width that they would like: that must not depend on what they show. */
static void
measure_cb (GtkWidget      *widget,
            GtkOrientation  orientation,
            int             for_size,
            int            *minimum,
            int            *natural,
            int            *minimum_baseline,
            int            *natural_baseline)
{
  gtk_widget_measure (gtk_widget_get_first_child (widget), orientation, for_size, minimum, natural, NULL, NULL);
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    *natural = MAX (*minimum, GPOINTER_TO_INT (g_object_get_data (G_OBJECT (widget), "width")));
}

static void
allocate_cb (GtkWidget *widget,
             int        width,
             int        height,
             int        baseline)
{
  gtk_widget_allocate (gtk_widget_get_first_child (widget), width, height, baseline, NULL);
}

static GtkWidget *
new_frame (GtkWidget *child,
           int        width)
{
  GtkWidget *frame = g_object_new (ADW_TYPE_BIN, "child", child, "hexpand", TRUE, NULL);

  g_object_set_data (G_OBJECT (frame), "width", GINT_TO_POINTER (width));
  gtk_widget_set_layout_manager (frame, gtk_custom_layout_new (NULL, measure_cb, allocate_cb));
  return frame;
}

/* Over the page it has a way back, for those without a keyboard. */
static GtkWidget *
build_side (AdminInspectorPane *self)
{
  GtkWidget *overlay = gtk_overlay_new ();
  GtkWidget *close = admin_icon_button_new ("window-close-symbolic", _("Close Inspector"), "win.inspector");

  self->holder = adw_bin_new ();
  g_signal_connect_object (self->holder, "map", G_CALLBACK (update_soon), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->holder, "unmap", G_CALLBACK (update_soon), self, G_CONNECT_SWAPPED);
  g_object_set (close, "halign", GTK_ALIGN_END, "valign", GTK_ALIGN_START, "margin-top", 12, "margin-end", 12, NULL);
  gtk_widget_add_css_class (close, "circular");
  g_object_bind_property (self->flap, "folded", close, "visible", G_BINDING_SYNC_CREATE);
  gtk_overlay_set_child (GTK_OVERLAY (overlay), self->holder);
  gtk_overlay_add_overlay (GTK_OVERLAY (overlay), close);
  gtk_widget_add_css_class (overlay, "background");
  gtk_widget_add_css_class (overlay, "admin-inspector");
  gtk_widget_set_size_request (overlay, WIDTH, -1);
  return new_frame (overlay, WIDTH);
}

static void
admin_inspector_pane_dispose (GObject *object)
{
  AdminInspectorPane *self = ADMIN_INSPECTOR_PANE (object);

  g_clear_handle_id (&self->update_id, g_source_remove);
  g_clear_object (&self->selection);
  g_clear_object (&self->shown);
  G_OBJECT_CLASS (admin_inspector_pane_parent_class)->dispose (object);
}

static void
admin_inspector_pane_class_init (AdminInspectorPaneClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_inspector_pane_dispose;

  /**
   * AdminInspectorPane::subject-changed:
   * @has_subject: whether the inspector has anything to say about the selection
   */
  subject_signal = g_signal_new ("subject-changed", ADMIN_TYPE_INSPECTOR_PANE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_BOOLEAN);
}

static void
admin_inspector_pane_init (AdminInspectorPane *self)
{
  self->is_wanted = admin_settings_get_on ("show-inspector", FALSE);
  self->flap = g_object_new (ADW_TYPE_FLAP, "flap-position", GTK_PACK_END, "fold-threshold-policy", ADW_FOLD_THRESHOLD_POLICY_NATURAL, "locked", TRUE,
                             "reveal-flap", FALSE, "swipe-to-open", FALSE, "separator", gtk_separator_new (GTK_ORIENTATION_VERTICAL), NULL);
  adw_flap_set_flap (self->flap, build_side (self));
  g_object_bind_property (self->flap, "folded", self->flap, "swipe-to-close", G_BINDING_SYNC_CREATE);
  g_signal_connect_object (self->flap, "notify::folded", G_CALLBACK (rest), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->flap, "notify::reveal-progress", G_CALLBACK (take_focus), self, G_CONNECT_SWAPPED);
  adw_bin_set_child (ADW_BIN (self), GTK_WIDGET (self->flap));
}

/**
 * admin_inspector_pane_new:
 * @page: (transfer floating): holds the page that is shown
 * @selection: (element-type ClusterObject): what is selected there, live
 * @leaflet: of the window; while it is folded, the inspector covers the whole page
 *
 * Returns: (transfer floating): the pane
 */
GtkWidget *
admin_inspector_pane_new (AdwBin     *page,
                          GListModel *selection,
                          AdwLeaflet *leaflet)
{
  AdminInspectorPane *self = g_object_new (ADMIN_TYPE_INSPECTOR_PANE, NULL);

  self->page = page;
  self->selection = g_object_ref (selection);
  adw_flap_set_content (self->flap, new_frame (GTK_WIDGET (page), PAGE_WIDTH));
  g_object_bind_property (leaflet, "folded", adw_flap_get_flap (self->flap), "hexpand", G_BINDING_SYNC_CREATE);
  g_signal_connect_object (page, "notify::child", G_CALLBACK (page_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (selection, "items-changed", G_CALLBACK (update_soon), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}

/**
 * admin_inspector_pane_get_flap:
 * @self: a pane
 *
 * Returns: (transfer none): what tells whether the inspector is to be seen
 */
AdwFlap *
admin_inspector_pane_get_flap (AdminInspectorPane *self)
{
  return self->flap;
}

/**
 * admin_inspector_pane_set_open:
 * @self: a pane
 * @is_open: whether people want to see the inspector
 * @takes_focus: whether they want to go on in it; over the page they do in any case
 */
void
admin_inspector_pane_set_open (AdminInspectorPane *self,
                               gboolean            is_open,
                               gboolean            takes_focus)
{
  gboolean is_over = adw_flap_get_folded (self->flap);

  if (!is_over)
    self->is_wanted = is_open;
  if (!is_over && admin_settings_get () != NULL)
    g_settings_set_boolean (admin_settings_get (), "show-inspector", is_open);
  adw_flap_set_reveal_flap (self->flap, is_open);
  update (self);
  self->wants_focus = adw_flap_get_reveal_flap (self->flap) && (takes_focus || is_over);
  take_focus (self);
}
