/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-menu.h"
#include "admin-dependency-view.h"
#include "admin-graph.h"
#include "admin-group-links.h"
#include "admin-link-bar.h"
#include "admin-outline-row.h"
#include "admin-standing.h"
#include "admin-wrap-layout.h"

/**
 * AdminDependencyView:
 *
 * The view of a group or a resource that shows what needs what: as a picture, and below it in words.
 */
struct _AdminDependencyView
{
  AdwBin parent_instance;

  AdminConnection *connection;   /* (owned) */
  ClusterObject *object;         /* (owned) */
  AdminPicture *picture;         /* (owned) (nullable): not before somebody looks */
  GtkWidget *graph;
  GtkWidget *drawing;            /* all that belongs to the graph */
  GtkWidget *bar;
  GtkWidget *outline;
  GtkWidget *unclear;
};

G_DEFINE_FINAL_TYPE (AdminDependencyView, admin_dependency_view, ADW_TYPE_BIN)

static GtkWidget *
create_row_cb (gpointer resource,
               gpointer user_data)
{
  return admin_outline_row_new (resource);
}

static void
picture_changed_cb (AdminDependencyView *self)
{
  guint n_resources = g_list_model_get_n_items (admin_picture_get_resources (self->picture));
  gboolean is_clear = admin_picture_is_clear (self->picture);

  gtk_widget_set_visible (self->drawing, is_clear && n_resources > 0);
  gtk_widget_set_visible (self->unclear, !is_clear);
  /* Not some of very many, as if they were all. */
  gtk_widget_set_visible (self->outline, n_resources > 0 && n_resources <= ADMIN_LAYOUT_BOXES_MAX);
}

typedef struct
{
  const char *icon_name;
  const char *label;
  const char *action_name;
} Tool;

static const Tool picture_tools[] = {
  { "admin-zoom-out-symbolic", N_("Zoom Out"), "picture.smaller" },
  { "admin-zoom-fit-symbolic", N_("Zoom to Fit"), "picture.fit" },
  { "admin-zoom-in-symbolic", N_("Zoom In"), "picture.larger" },
  { NULL },
};

/* They follow the picture in the tab order, because they act on the selected resource. */
static GtkWidget *
build_link_buttons (void)
{
  static const struct { const char *label, *tooltip, *action_name; } buttons[] = {
    { N_("Add Dependency…"), N_("Add Dependency (L)"), "graph.link" },
    { N_("Remove Dependency…"), N_("Remove Dependency (U)"), "graph.unlink" },
  };
  GtkWidget *box = g_object_new (ADW_TYPE_BIN, "halign", GTK_ALIGN_CENTER, "margin-start", 12, "margin-end", 12, "margin-top", 6, "margin-bottom", 6, NULL);
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);

  gtk_widget_set_layout_manager (line, admin_wrap_layout_new (6));
  adw_bin_set_child (ADW_BIN (box), line);
  for (guint i = 0; i < G_N_ELEMENTS (buttons); i++)
    {
      GtkWidget *button = admin_text_button_new (_(buttons[i].label));

      gtk_widget_set_tooltip_text (button, _(buttons[i].tooltip));
      gtk_actionable_set_action_name (GTK_ACTIONABLE (button), buttons[i].action_name);
      gtk_box_append (GTK_BOX (line), button);
    }
  return box;
}

static GtkWidget *
build_tools (const Tool *tools)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);

  gtk_widget_add_css_class (box, "admin-zoom");
  gtk_widget_set_halign (box, GTK_ALIGN_END);
  for (; tools->icon_name != NULL; tools++)
    {
      GtkWidget *button = admin_icon_button_new (tools->icon_name, _(tools->label), tools->action_name);

      gtk_widget_add_css_class (button, "flat");
      gtk_box_append (GTK_BOX (box), button);
    }
  return box;
}

static GtkSizeRequestMode
request_mode_cb (GtkWidget *frame)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

/* What scrolls does not ask its child how high it is at some width. */
static void
measure_cb (GtkWidget      *frame,
            GtkOrientation  orientation,
            int             for_size,
            int            *minimum,
            int            *natural,
            int            *minimum_baseline,
            int            *natural_baseline)
{
  GtkWidget *scrolled = gtk_widget_get_first_child (frame);
  GtkWidget *viewport = gtk_scrolled_window_get_child (GTK_SCROLLED_WINDOW (scrolled));

  gtk_widget_measure (orientation == GTK_ORIENTATION_VERTICAL ? gtk_viewport_get_child (GTK_VIEWPORT (viewport)) : scrolled, orientation, for_size, minimum,
                      natural, NULL, NULL);
}

static void
allocate_cb (GtkWidget *frame,
             int        width,
             int        height,
             int        baseline)
{
  gtk_widget_allocate (gtk_widget_get_first_child (frame), width, height, baseline, NULL);
}

/* As high as the picture is; what is too wide scrolls. */
static GtkWidget *
build_drawing (AdminDependencyView *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *frame = adw_bin_new ();
  GtkWidget *scrolled = gtk_scrolled_window_new ();

  self->graph = admin_graph_new (self->picture);
  if (CLUSTER_IS_RESOURCE_OBJECT (self->object))
    admin_graph_select (ADMIN_GRAPH (self->graph), self->object);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_AUTOMATIC, GTK_POLICY_NEVER);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->graph);
  admin_accessible_set_name (scrolled, _("Diagram"));
  adw_bin_set_child (ADW_BIN (frame), scrolled);
  gtk_widget_set_layout_manager (frame, gtk_custom_layout_new (request_mode_cb, measure_cb, allocate_cb));
  gtk_box_append (GTK_BOX (box), build_tools (picture_tools));
  gtk_box_append (GTK_BOX (box), frame);
  gtk_box_append (GTK_BOX (box), build_link_buttons ());
  return box;
}

static GtkWidget *
build_outline (AdminDependencyView *self)
{
  GtkWidget *group = adw_preferences_group_new ();
  GtkWidget *list = gtk_list_box_new ();

  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), _("Start Order"));
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, _("Dependency List"));
  gtk_list_box_bind_model (GTK_LIST_BOX (list), admin_picture_get_resources (self->picture), create_row_cb, NULL, NULL);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), list);
  return group;
}

static GtkWidget *
build_unclear (void)
{
  GtkWidget *label = gtk_label_new (_("There are too many dependencies to show in a diagram. Open a resource to see its own dependencies."));

  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_widget_add_css_class (label, "dim-label");
  gtk_widget_set_margin_bottom (label, 18);
  return label;
}

/* What can be done in the picture is in its menu, too. */
static void
add_menu (AdminDependencyView *self)
{
  g_autoptr(GMenu) section = g_menu_new ();
  GMenuModel *menu;

  admin_action_menu_attach (GTK_WIDGET (self));
  menu = gtk_popover_menu_get_menu_model (GTK_POPOVER_MENU (g_object_get_data (G_OBJECT (self), "menu")));
  g_menu_append (section, _("Add De_pendency…"), "graph.link");
  g_menu_append (section, _("Remove Depe_ndency…"), "graph.unlink");
  g_menu_prepend_section (G_MENU (menu), NULL, G_MENU_MODEL (section));
}

static void
selected_cb (AdminDependencyView *self)
{
  gboolean is_selected = g_list_model_get_n_items (admin_graph_get_selected (ADMIN_GRAPH (self->graph))) > 0;
  gboolean can_edit = is_selected && admin_standing_can_change (cluster_object_get_client (self->object));

  gtk_widget_action_set_enabled (GTK_WIDGET (self), "graph.link", can_edit);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "graph.unlink", can_edit);
}

static void
ensure_built (AdminDependencyView *self)
{
  GtkWidget *box, *words, *clamp, *scrolled, *outer;

  if (self->picture != NULL)
    return;
  self->picture = admin_picture_new (self->object);
  box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  clamp = adw_clamp_new ();
  scrolled = gtk_scrolled_window_new ();
  self->drawing = build_drawing (self);
  self->unclear = build_unclear ();
  self->outline = build_outline (self);
  gtk_box_append (GTK_BOX (words), self->unclear);
  gtk_box_append (GTK_BOX (words), self->outline);
  if (CLUSTER_IS_GROUP (self->object))
    gtk_box_append (GTK_BOX (words), admin_group_links_new (self->object));
  gtk_widget_add_css_class (words, "admin-words");
  adw_clamp_set_child (ADW_CLAMP (clamp), words);
  gtk_box_append (GTK_BOX (box), self->drawing);
  gtk_box_append (GTK_BOX (box), clamp);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), box);
  admin_accessible_set_name (scrolled, _("Dependencies"));
  gtk_widget_set_vexpand (scrolled, TRUE);
  outer = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  self->bar = admin_link_bar_new (self->connection, ADMIN_GRAPH (self->graph));
  gtk_box_append (GTK_BOX (outer), scrolled);
  gtk_box_append (GTK_BOX (outer), self->bar);
  adw_bin_set_child (ADW_BIN (self), outer);
  add_menu (self);
  g_signal_connect_object (admin_graph_get_selected (ADMIN_GRAPH (self->graph)), "items-changed", G_CALLBACK (selected_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (admin_connection_get_client (self->connection), "object-changed", G_CALLBACK (selected_cb),
                           self, G_CONNECT_SWAPPED);
  selected_cb (self);
  g_signal_connect_object (admin_picture_get_resources (self->picture), "items-changed", G_CALLBACK (picture_changed_cb), self, G_CONNECT_SWAPPED);
  picture_changed_cb (self);
}

static void
zoom_cb (GtkWidget  *widget,
         const char *action_name,
         GVariant   *parameter)
{
  int steps = g_str_equal (action_name, "picture.larger") ? 1 : g_str_equal (action_name, "picture.smaller") ? -1 : 0;

  admin_graph_zoom (ADMIN_GRAPH (ADMIN_DEPENDENCY_VIEW (widget)->graph), steps);
}

static void
link_cb (GtkWidget  *widget,
         const char *action_name,
         GVariant   *parameter)
{
  AdminLinkBar *bar = ADMIN_LINK_BAR (ADMIN_DEPENDENCY_VIEW (widget)->bar);

  if (g_str_equal (action_name, "graph.next-way"))
    admin_link_bar_turn (bar);
  else if (g_str_equal (action_name, "graph.accept"))
    admin_link_bar_accept (bar);
  else if (g_str_equal (action_name, "graph.cancel"))
    admin_link_bar_cancel (bar);
  else
    admin_link_bar_begin (bar, g_str_equal (action_name, "graph.unlink"));
}

static void
admin_dependency_view_map (GtkWidget *widget)
{
  ensure_built (ADMIN_DEPENDENCY_VIEW (widget));
  GTK_WIDGET_CLASS (admin_dependency_view_parent_class)->map (widget);
}

static void
admin_dependency_view_finalize (GObject *object)
{
  AdminDependencyView *self = ADMIN_DEPENDENCY_VIEW (object);

  g_clear_object (&self->picture);
  g_clear_object (&self->object);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_dependency_view_parent_class)->finalize (object);
}

static void
admin_dependency_view_class_init (AdminDependencyViewClass *klass)
{
  static const struct
  {
    guint key;
    const char *action;
  } keys[] = {
    { GDK_KEY_plus, "picture.larger" },   { GDK_KEY_KP_Add, "picture.larger" },       { GDK_KEY_equal, "picture.larger" },
    { GDK_KEY_minus, "picture.smaller" }, { GDK_KEY_KP_Subtract, "picture.smaller" }, { GDK_KEY_0, "picture.fit" },
  };
  static const char *const links[] = { "graph.link", "graph.unlink", "graph.next-way", "graph.accept", "graph.cancel" };
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_dependency_view_finalize;
  widget_class->map = admin_dependency_view_map;
  gtk_widget_class_install_action (widget_class, "picture.larger", NULL, zoom_cb);
  gtk_widget_class_install_action (widget_class, "picture.smaller", NULL, zoom_cb);
  gtk_widget_class_install_action (widget_class, "picture.fit", NULL, zoom_cb);
  for (guint i = 0; i < G_N_ELEMENTS (links); i++)
    gtk_widget_class_install_action (widget_class, links[i], NULL, link_cb);
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    gtk_widget_class_add_binding_action (widget_class, keys[i].key, GDK_CONTROL_MASK, keys[i].action, NULL);
}

static void
admin_dependency_view_init (AdminDependencyView *self)
{
}

/**
 * admin_dependency_view_new:
 * @page: the page of a group or a resource
 *
 * Returns: (transfer floating): the view
 */
GtkWidget *
admin_dependency_view_new (AdminPage *page)
{
  AdminDependencyView *self = g_object_new (ADMIN_TYPE_DEPENDENCY_VIEW, NULL);

  self->connection = g_object_ref (admin_page_get_connection (page));
  self->object = g_object_ref (admin_page_get_object (page));
  return GTK_WIDGET (self);
}

/**
 * admin_dependency_view_get_rows:
 * @self: a view
 *
 * Returns: (transfer none) (element-type ClusterObject): the resource that is selected, live
 */
GListModel *
admin_dependency_view_get_rows (AdminDependencyView *self)
{
  ensure_built (self);
  return admin_graph_get_selected (ADMIN_GRAPH (self->graph));
}
