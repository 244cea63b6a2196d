/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-action-buttons.h"
#include "admin-add-buttons.h"
#include "admin-dependency-view.h"
#include "admin-event-view.h"
#include "admin-extension-status.h"
#include "admin-health.h"
#include "admin-history-view.h"
#include "admin-load-bars.h"
#include "admin-log-view.h"
#include "admin-object-page.h"
#include "admin-table.h"
#include "admin-usage-charts.h"
#include "admin-views.h"

/**
 * AdminObjectPage:
 *
 * The page of one object: its state and why, and below it the views of `admin-views.c`.
 */
struct _AdminObjectPage
{
  AdminPage parent_instance;

  GtkWidget *image;
  GtkWidget *state;
  GtkWidget *reason;
  GtkWidget *problems;
  GtkWidget *buttons;
  GtkWidget *stack;
};

G_DEFINE_FINAL_TYPE (AdminObjectPage, admin_object_page, ADMIN_TYPE_PAGE)

/* Returns: (nullable): the headline of a cluster whose health is not known any more */
static char *
describe_loss (AdminObjectPage *self)
{
  AdminConnection *connection = admin_page_get_connection (ADMIN_PAGE (self));
  GDateTime *lost_at = admin_connection_get_state (connection) == ADMIN_CONNECTION_LOST ? admin_connection_get_lost_at (connection) : NULL;
  g_autofree char *time = lost_at != NULL ? g_date_time_format (lost_at, "%H:%M") : NULL;

  return time != NULL ? g_strdup_printf (_("Unreachable since %s"), time) : NULL;
}

static void
update (AdminObjectPage *self)
{
  ClusterObject *object = admin_page_get_object (ADMIN_PAGE (self));
  g_autofree char *loss = CLUSTER_IS_CLUSTER (object) ? describe_loss (self) : NULL;
  const AdminState *state = loss != NULL ? admin_state_find ("unreachable") : admin_health_get_state (object);
  const char *classes[] = { state->style, NULL };
  g_autofree char *reason = admin_health_dup_details (object);
  g_autofree char *described = admin_health_dup_headline (object);
  /* A hold or maintenance mode is both the reason and a problem. */
  g_autofree char *problems = admin_health_dup_problems (object, reason == NULL);

  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), state->icon_name);
  gtk_widget_set_css_classes (self->image, classes);
  gtk_label_set_text (GTK_LABEL (self->state), loss != NULL ? loss : described);
  gtk_label_set_text (GTK_LABEL (self->reason), reason != NULL ? reason : "");
  gtk_widget_set_visible (self->reason, reason != NULL);
  gtk_label_set_text (GTK_LABEL (self->problems), problems);
  gtk_widget_set_visible (self->problems, *problems != '\0');
  /* Nothing stands between a failure and its remedy. */
  if (CLUSTER_IS_CLUSTER (object))
    gtk_widget_set_visible (self->buttons, state->severity != ADMIN_SEVERITY_ERROR);
}

static void
connection_changed_cb (AdminObjectPage *self)
{
  if (cluster_object_get_client (admin_page_get_object (ADMIN_PAGE (self))) != NULL)
    update (self);
}

static GtkWidget *
new_name (ClusterObject *object)
{
  GtkWidget *name = g_object_new (GTK_TYPE_LABEL, "ellipsize", PANGO_ELLIPSIZE_END, "max-width-chars", 32, NULL);

  gtk_widget_add_css_class (name, "title-1");
  g_object_bind_property (object, "name", name, "label", G_BINDING_SYNC_CREATE);
  return name;
}

/* The title tells the bars from the measured usage above them. */
static void
add_demands (GtkBox        *head,
             ClusterObject *node)
{
  GtkWidget *title = g_object_new (GTK_TYPE_LABEL, "label", _("Reserved by Groups"), "xalign", 0.0, "margin-top", 6, NULL);
  GtkWidget *bars = admin_load_bars_new (node);

  gtk_widget_add_css_class (title, "caption-heading");
  g_object_bind_property (bars, "visible", title, "visible", G_BINDING_SYNC_CREATE);
  gtk_box_append (head, title);
  gtk_box_append (head, bars);
}

static GtkWidget *
build_head (AdminObjectPage *self)
{
  ClusterObject *object = admin_page_get_object (ADMIN_PAGE (self));
  GtkWidget *head = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);

  self->image = gtk_image_new ();
  gtk_image_set_icon_size (GTK_IMAGE (self->image), GTK_ICON_SIZE_LARGE);
  self->state = gtk_label_new (NULL);
  gtk_widget_add_css_class (self->state, CLUSTER_IS_CLUSTER (object) ? "title-2" : "title-4");
  /* It names others, and names can be long. */
  gtk_label_set_wrap (GTK_LABEL (self->state), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->state), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_lines (GTK_LABEL (self->state), 3);
  gtk_label_set_ellipsize (GTK_LABEL (self->state), PANGO_ELLIPSIZE_END);
  gtk_label_set_xalign (GTK_LABEL (self->state), 0);
  self->reason = gtk_label_new (NULL);
  gtk_label_set_wrap (GTK_LABEL (self->reason), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->reason), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (self->reason), 0);
  gtk_box_append (GTK_BOX (line), self->image);
  if (!CLUSTER_IS_CLUSTER (object))
    gtk_box_append (GTK_BOX (line), new_name (object));
  gtk_box_append (GTK_BOX (line), self->state);
  gtk_box_append (GTK_BOX (head), line);
  gtk_box_append (GTK_BOX (head), self->reason);
  self->problems = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "lines", 2, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
  gtk_box_append (GTK_BOX (head), self->problems);
  admin_usage_charts_add (GTK_BOX (head), object);
  if (CLUSTER_IS_NODE (object))
    add_demands (GTK_BOX (head), object);
  admin_extension_status_add (GTK_BOX (head), admin_page_get_object (ADMIN_PAGE (self)));
  self->buttons = CLUSTER_IS_CLUSTER (object) ? admin_add_buttons_new ("groups") : admin_action_buttons_new (object);
  gtk_box_append (GTK_BOX (head), self->buttons);
  gtk_widget_add_css_class (head, "admin-head");
  return head;
}

static GListModel *
get_rows (GtkWidget *view)
{
  if (ADMIN_IS_TABLE (view))
    return admin_table_get_rows (ADMIN_TABLE (view));
  if (ADMIN_IS_EVENT_VIEW (view))
    return admin_event_view_get_rows (ADMIN_EVENT_VIEW (view));
  if (ADMIN_IS_HISTORY_VIEW (view))
    return admin_history_view_get_rows (ADMIN_HISTORY_VIEW (view));
  if (ADMIN_IS_LOG_VIEW (view))
    return admin_log_view_get_rows (ADMIN_LOG_VIEW (view));
  return ADMIN_IS_DEPENDENCY_VIEW (view) ? admin_dependency_view_get_rows (ADMIN_DEPENDENCY_VIEW (view)) : NULL;
}

/* The actions act on what is selected where one looks. */
static void
view_changed_cb (AdminObjectPage *self)
{
  admin_page_set_rows (ADMIN_PAGE (self), get_rows (adw_view_stack_get_visible_child (ADW_VIEW_STACK (self->stack))));
}

static GtkWidget *
new_switcher (AdwViewStack          *stack,
              AdwViewSwitcherPolicy  policy)
{
  GtkWidget *switcher = adw_view_switcher_new ();

  adw_view_switcher_set_stack (ADW_VIEW_SWITCHER (switcher), stack);
  adw_view_switcher_set_policy (ADW_VIEW_SWITCHER (switcher), policy);
  return switcher;
}

/* With names beside the icons where there is room, else below them; then it scrolls where even that is too much. */
static GtkWidget *
build_switcher (AdwViewStack *stack)
{
  GtkWidget *squeezer = adw_squeezer_new ();
  GtkWidget *scrolled = gtk_scrolled_window_new ();

  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_EXTERNAL, GTK_POLICY_NEVER);
  gtk_scrolled_window_set_propagate_natural_width (GTK_SCROLLED_WINDOW (scrolled), TRUE);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), new_switcher (stack, ADW_VIEW_SWITCHER_POLICY_NARROW));
  gtk_widget_set_focusable (scrolled, FALSE);
  adw_squeezer_add (ADW_SQUEEZER (squeezer), new_switcher (stack, ADW_VIEW_SWITCHER_POLICY_WIDE));
  adw_squeezer_add (ADW_SQUEEZER (squeezer), scrolled);
  adw_squeezer_set_homogeneous (ADW_SQUEEZER (squeezer), FALSE);
  gtk_widget_set_halign (squeezer, GTK_ALIGN_START);
  gtk_widget_add_css_class (squeezer, "admin-views");
  return squeezer;
}

static void
build (AdminObjectPage *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *switcher = NULL;
  g_autoptr(GtkSelectionModel) views = NULL;

  self->stack = adw_view_stack_new ();
  gtk_widget_set_vexpand (self->stack, TRUE);
  admin_views_add (ADW_VIEW_STACK (self->stack), ADMIN_PAGE (self));
  views = adw_view_stack_get_pages (ADW_VIEW_STACK (self->stack));
  switcher = build_switcher (ADW_VIEW_STACK (self->stack));
  gtk_widget_set_visible (switcher, g_list_model_get_n_items (G_LIST_MODEL (views)) > 1);
  g_signal_connect_object (self->stack, "notify::visible-child", G_CALLBACK (view_changed_cb), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (box), build_head (self));
  gtk_box_append (GTK_BOX (box), switcher);
  gtk_box_append (GTK_BOX (box), self->stack);
  adw_bin_set_child (ADW_BIN (self), box);
  view_changed_cb (self);
}

static void
admin_object_page_constructed (GObject *object)
{
  AdminObjectPage *self = ADMIN_OBJECT_PAGE (object);
  ClusterObject *shown = admin_page_get_object (ADMIN_PAGE (self));

  G_OBJECT_CLASS (admin_object_page_parent_class)->constructed (object);
  build (self);
  /* A cause may also come from other objects: the resources of a group, or the quorum. */
  g_signal_connect_object (shown, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (admin_health_of (admin_page_get_client (ADMIN_PAGE (self))), "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  if (CLUSTER_IS_CLUSTER (shown))
    g_signal_connect_object (admin_page_get_connection (ADMIN_PAGE (self)), "notify::state", G_CALLBACK (connection_changed_cb), self, G_CONNECT_SWAPPED);
  update (self);
}

static void
find (AdminPage *page)
{
  GtkWidget *view = adw_view_stack_get_visible_child (ADW_VIEW_STACK (ADMIN_OBJECT_PAGE (page)->stack));

  if (ADMIN_IS_TABLE (view))
    admin_table_find (ADMIN_TABLE (view));
  else if (ADMIN_IS_EVENT_VIEW (view))
    admin_event_view_find (ADMIN_EVENT_VIEW (view));
  else if (ADMIN_IS_HISTORY_VIEW (view))
    admin_history_view_find (ADMIN_HISTORY_VIEW (view));
  else if (ADMIN_IS_LOG_VIEW (view))
    admin_log_view_find (ADMIN_LOG_VIEW (view));
}

static void
show_log_cb (GtkWidget  *widget,
             const char *action_name,
             GVariant   *node)
{
  AdwViewStack *stack = ADW_VIEW_STACK (ADMIN_OBJECT_PAGE (widget)->stack);
  GtkWidget *log = adw_view_stack_get_child_by_name (stack, "log");

  if (log == NULL)
    return;
  admin_log_view_seek_cause (ADMIN_LOG_VIEW (log), g_variant_get_string (node, NULL));
  adw_view_stack_set_visible_child (stack, log);
}

static void
admin_object_page_class_init (AdminObjectPageClass *klass)
{
  G_OBJECT_CLASS (klass)->constructed = admin_object_page_constructed;
  ADMIN_PAGE_CLASS (klass)->find = find;
  gtk_widget_class_install_action (GTK_WIDGET_CLASS (klass), "page.show-log", "s", show_log_cb);
}

static void
admin_object_page_init (AdminObjectPage *self)
{
}
