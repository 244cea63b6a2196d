/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-menu.h"
#include "admin-cell-factory.h"
#include "admin-column-choice.h"
#include "admin-column-sorter.h"
#include "admin-health.h"
#include "admin-page.h"
#include "admin-table.h"

/**
 * AdminTable:
 *
 * A list of objects with columns, live: to sort, to search, to select, and to open one. Thousands of rows are no more work than those that can be seen.
 */
struct _AdminTable
{
  AdwBin parent_instance;

  GtkWidget *stack;
  GtkWidget *search_bar;
  GtkWidget *search_entry;
  GtkWidget *notice;              /* that rows are left out */
  GtkWidget *view;
  GtkFilterListModel *filtered;   /* (owned) */
  GtkFilter *filter;              /* (owned) */
  GListModel *rows;               /* (owned): those selected */
  GPtrArray *sorters;             /* (owned) (element-type AdminColumnSorter) */
  GHashTable *changed;            /* (owned): sorters of which something changed */
  guint sort_id;
  char *wanted;                   /* (owned) (nullable): what is searched for, folded */
  gboolean wants_problems;        /* and nothing else */
  GType item_type;
  const char *hidden;             /* (nullable): a property that needs no column */
};

/* What 360 pixels have room for. */
#define MAX_NARROW_COLUMNS 3

/* Milliseconds in which changes are gathered before the rows are sorted again: rows that jump about cannot be read. */
#define SORT_INTERVAL_MS 300

G_DEFINE_FINAL_TYPE (AdminTable, admin_table, ADW_TYPE_BIN)

/* ---- search ---- */

static gboolean
is_wanted (gpointer item,
           gpointer user_data)
{
  AdminTable *self = user_data;

  if (self->wants_problems && admin_health_get_state (item)->severity == ADMIN_SEVERITY_NONE && !admin_health_has_problem (item, NULL, NULL))
    return FALSE;
  if (self->wanted == NULL)
    return TRUE;
  for (const AdminColumn *column = admin_column_next (self->item_type, NULL); column != NULL; column = admin_column_next (self->item_type, column))
    {
      g_autofree char *text = admin_column_dup_text (column, item);
      g_autofree char *folded = g_utf8_casefold (text, -1);

      if (strstr (folded, self->wanted) != NULL)
        return TRUE;
    }
  return FALSE;
}

static void
update_stack (AdminTable *self)
{
  gboolean is_empty = g_list_model_get_n_items (G_LIST_MODEL (self->filtered)) == 0;
  const char *why = self->wanted != NULL ? "nothing-found" : self->wants_problems ? "no-problems" : "empty";

  gtk_stack_set_visible_child_name (GTK_STACK (self->stack), is_empty ? why : "rows");
}

static void
search_changed_cb (AdminTable *self)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (self->search_entry));

  g_free (self->wanted);
  self->wanted = *text != '\0' ? g_utf8_casefold (text, -1) : NULL;
  gtk_filter_changed (self->filter, GTK_FILTER_CHANGE_DIFFERENT);
  update_stack (self);
}

static void
problems_only_cb (AdminTable *self,
                  const char *name,
                  GVariant   *state)
{
  if (self->filter == NULL || self->wants_problems == g_variant_get_boolean (state))
    return;
  self->wants_problems = g_variant_get_boolean (state);
  gtk_widget_set_visible (self->notice, self->wants_problems);
  gtk_filter_changed (self->filter, self->wants_problems ? GTK_FILTER_CHANGE_MORE_STRICT : GTK_FILTER_CHANGE_LESS_STRICT);
  update_stack (self);
}

static gboolean
is_filtered (AdminTable *self)
{
  return self->wanted != NULL || self->wants_problems;
}

/* ---- news ---- */

static gboolean
sort_cb (gpointer user_data)
{
  AdminTable *self = user_data;
  GHashTableIter iter;
  gpointer sorter;

  self->sort_id = 0;
  g_hash_table_iter_init (&iter, self->changed);
  while (g_hash_table_iter_next (&iter, &sorter, NULL))
    gtk_sorter_changed (sorter, GTK_SORTER_CHANGE_DIFFERENT);
  g_hash_table_remove_all (self->changed);
  if (is_filtered (self))
    gtk_filter_changed (self->filter, GTK_FILTER_CHANGE_DIFFERENT);
  return G_SOURCE_REMOVE;
}

static void
object_changed_cb (AdminTable         *self,
                   ClusterObject      *object,
                   const char * const *properties)
{
  if (G_OBJECT_TYPE (object) != self->item_type && !g_strv_contains (properties, "Problems"))
    return;
  for (guint i = 0; i < self->sorters->len; i++)
    {
      AdminColumnSorter *sorter = self->sorters->pdata[i];

      if (CLUSTER_IS_CLUSTER (object) && !g_str_equal (admin_column_sorter_get_column (sorter)->property, "State"))
        continue;
      if (admin_column_is_touched (admin_column_sorter_get_column (sorter), properties) && admin_column_sorter_forget (sorter, object))
        g_hash_table_add (self->changed, sorter);
    }
  if (self->sort_id == 0 && (g_hash_table_size (self->changed) > 0 || is_filtered (self)))
    self->sort_id = g_timeout_add (SORT_INTERVAL_MS, sort_cb, self);
}

static void
object_removed_cb (AdminTable    *self,
                   ClusterObject *object)
{
  for (guint i = 0; i < self->sorters->len; i++)
    admin_column_sorter_forget (self->sorters->pdata[i], object);
}

static void
activate_cb (GtkColumnView *view,
             guint          position)
{
  g_autoptr(ClusterObject) object = g_list_model_get_item (G_LIST_MODEL (gtk_column_view_get_model (view)), position);

  admin_page_show_object (GTK_WIDGET (view), object);
}

/* ---- object ---- */

static void
admin_table_dispose (GObject *object)
{
  AdminTable *self = ADMIN_TABLE (object);

  g_clear_handle_id (&self->sort_id, g_source_remove);
  if (self->filtered != NULL)
    g_signal_handlers_disconnect_by_data (self->filtered, self);
  g_clear_object (&self->rows);
  g_clear_object (&self->filtered);
  g_clear_object (&self->filter);
  G_OBJECT_CLASS (admin_table_parent_class)->dispose (object);
}

static void
admin_table_finalize (GObject *object)
{
  AdminTable *self = ADMIN_TABLE (object);

  g_hash_table_unref (self->changed);
  g_ptr_array_unref (self->sorters);
  g_free (self->wanted);
  G_OBJECT_CLASS (admin_table_parent_class)->finalize (object);
}

/* A narrow window has room for the first few. */
static void
update_columns (AdminTable *self)
{
  GtkWidget *leaflet = gtk_widget_get_ancestor (GTK_WIDGET (self), ADW_TYPE_LEAFLET);
  gboolean is_narrow = leaflet != NULL && adw_leaflet_get_folded (ADW_LEAFLET (leaflet));
  GListModel *columns = gtk_column_view_get_columns (GTK_COLUMN_VIEW (self->view));
  guint n_shown = 0;

  for (guint i = 0; i < self->sorters->len; i++)
    {
      g_autoptr(GtkColumnViewColumn) column = g_list_model_get_item (columns, i);
      const AdminColumn *shown = admin_column_sorter_get_column (self->sorters->pdata[i]);
      gboolean is_visible = g_strcmp0 (shown->property, self->hidden) != 0 && admin_column_choice_is_shown (shown) && (!is_narrow || n_shown < MAX_NARROW_COLUMNS);

      gtk_column_view_column_set_visible (column, is_visible);
      n_shown += is_visible;
    }
}

static void
admin_table_root (GtkWidget *widget)
{
  GtkWidget *leaflet = gtk_widget_get_ancestor (widget, ADW_TYPE_LEAFLET);
  GtkRoot *window = gtk_widget_get_root (widget);
  g_autoptr(GVariant) state = G_IS_ACTION_GROUP (window) ? g_action_group_get_action_state (G_ACTION_GROUP (window), "problems-only") : NULL;

  GTK_WIDGET_CLASS (admin_table_parent_class)->root (widget);
  if (leaflet != NULL)
    g_signal_connect_object (leaflet, "notify::folded", G_CALLBACK (update_columns), widget, G_CONNECT_SWAPPED);
  update_columns (ADMIN_TABLE (widget));
  if (state == NULL)
    return;
  g_signal_connect_object (window, "action-state-changed::problems-only", G_CALLBACK (problems_only_cb), widget, G_CONNECT_SWAPPED);
  problems_only_cb (ADMIN_TABLE (widget), NULL, state);
}

static void
admin_table_class_init (AdminTableClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_table_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_table_finalize;
  GTK_WIDGET_CLASS (klass)->root = admin_table_root;
}

static void
admin_table_init (AdminTable *self)
{
  self->sorters = g_ptr_array_new_with_free_func (g_object_unref);
  self->changed = g_hash_table_new (NULL, NULL);
}

static void
add_columns (AdminTable *self,
             GMenuModel *menu)
{
  for (const AdminColumn *column = admin_column_next (self->item_type, NULL); column != NULL; column = admin_column_next (self->item_type, column))
    {
      gboolean is_first = self->sorters->len == 0;
      GtkColumnViewColumn *shown = gtk_column_view_column_new (admin_column_get_title (column), admin_cell_factory_new (column, is_first));
      GtkSorter *sorter = admin_column_sorter_new (column);

      g_ptr_array_add (self->sorters, sorter);
      gtk_column_view_column_set_sorter (shown, sorter);
      gtk_column_view_column_set_header_menu (shown, menu);
      gtk_column_view_column_set_resizable (shown, TRUE);
      gtk_column_view_column_set_expand (shown, is_first || g_str_equal (column->property, "Reason"));
      gtk_column_view_append_column (GTK_COLUMN_VIEW (self->view), shown);
      if (is_first)
        gtk_column_view_sort_by_column (GTK_COLUMN_VIEW (self->view), shown, GTK_SORT_ASCENDING);
      g_object_unref (shown);
    }
}

static GtkWidget *
new_status (const char *title,
            const char *description)
{
  GtkWidget *page = adw_status_page_new ();

  adw_status_page_set_title (ADW_STATUS_PAGE (page), title);
  adw_status_page_set_description (ADW_STATUS_PAGE (page), description);
  admin_accessible_set_name (gtk_widget_get_first_child (page), title);
  return page;
}

static GtkWidget *
build_search (AdminTable *self,
              GMenuModel *columns)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *choice = g_object_new (GTK_TYPE_MENU_BUTTON, "icon-name", "admin-columns-symbolic", "tooltip-text", _("Columns"), "menu-model", columns, NULL);

  self->search_entry = gtk_search_entry_new ();
  gtk_widget_set_hexpand (self->search_entry, TRUE);
  admin_accessible_set_name_of_parts (self->search_entry, _("Search list"));
  g_signal_connect_swapped (self->search_entry, "search-changed", G_CALLBACK (search_changed_cb), self);
  self->search_bar = gtk_search_bar_new ();
  gtk_search_bar_set_child (GTK_SEARCH_BAR (self->search_bar), line);
  gtk_search_bar_connect_entry (GTK_SEARCH_BAR (self->search_bar), GTK_EDITABLE (self->search_entry));
  admin_accessible_set_name_of_parts (choice, _("Columns"));
  gtk_box_append (GTK_BOX (line), self->search_entry);
  gtk_box_append (GTK_BOX (line), admin_icon_toggle_new ("admin-state-warns-symbolic", _("Problems Only"), "win.problems-only"));
  gtk_box_append (GTK_BOX (line), choice);
  return self->search_bar;
}

/* Nobody is to think that the rest is gone. */
static GtkWidget *
build_notice (AdminTable *self)
{
  GtkWidget *all = g_object_new (GTK_TYPE_BUTTON, "label", _("Show All"), "action-name", "win.problems-only", "valign", GTK_ALIGN_CENTER, NULL);

  self->notice = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
  gtk_box_append (GTK_BOX (self->notice),
                  g_object_new (GTK_TYPE_LABEL, "label", _("Showing only items with problems."), "wrap", TRUE, "xalign", 0.0, "hexpand", TRUE, NULL));
  gtk_box_append (GTK_BOX (self->notice), all);
  gtk_widget_add_css_class (self->notice, "admin-notice");
  gtk_widget_set_visible (self->notice, FALSE);
  return self->notice;
}

static GtkWidget *
new_empty_status (GType type)
{
  if (type == CLUSTER_TYPE_GROUP)
    return new_status (_("No Groups"), _("A group holds the resources of an application, which fail over together."));
  if (type == CLUSTER_TYPE_RESOURCE_OBJECT)
    return new_status (_("No Resources"), _("A resource is a service, address or disk that the cluster starts and monitors."));
  if (type == CLUSTER_TYPE_FENCE_DEVICE)
    return new_status (_("No Fence Devices"), _("A fence device powers off a lost node, so that its groups can fail over safely."));
  if (type == CLUSTER_TYPE_ALERT)
    return new_status (_("No Alerts"), _("An alert reports failures by mail, to a webhook or to a program."));
  if (type == CLUSTER_TYPE_NETWORK || type == CLUSTER_TYPE_NETWORK_INTERFACE)
    return new_status (_("No Networks"), _("Networks and their interfaces appear when the nodes have cluster addresses."));
  return new_status (_("No Items"), NULL);
}

static void
build (AdminTable *self,
       const char *title,
       GMenuModel *columns)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *scrolled = gtk_scrolled_window_new ();

  self->view = gtk_column_view_new (NULL);
  gtk_widget_add_css_class (self->view, "admin-table");
  admin_accessible_set_name (self->view, title);
  /* Its titles, and the list of its rows: each takes the focus, too. */
  admin_accessible_set_name (gtk_widget_get_first_child (self->view), _("Columns"));
  admin_accessible_set_name (gtk_widget_get_last_child (self->view), title);
  g_signal_connect (self->view, "activate", G_CALLBACK (activate_cb), NULL);
  admin_action_menu_attach (self->view);
  admin_accessible_set_name (scrolled, title);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->view);

  self->stack = gtk_stack_new ();
  gtk_widget_set_vexpand (self->stack, TRUE);
  gtk_stack_add_named (GTK_STACK (self->stack), scrolled, "rows");
  gtk_stack_add_named (GTK_STACK (self->stack), new_empty_status (self->item_type), "empty");
  gtk_stack_add_named (GTK_STACK (self->stack), new_status (_("No Results Found"), _("Try a different search.")), "nothing-found");
  gtk_stack_add_named (GTK_STACK (self->stack), new_status (_("No Problems"), NULL), "no-problems");
  gtk_box_append (GTK_BOX (box), build_search (self, columns));
  gtk_box_append (GTK_BOX (box), build_notice (self));
  gtk_box_append (GTK_BOX (box), self->stack);
  adw_bin_set_child (ADW_BIN (self), box);
}

/**
 * admin_table_new:
 * @client: tells of changes
 * @objects: (transfer full): the objects
 * @item_type: their class
 * @title: what they are, as a screen reader says it
 *
 * Returns: (transfer floating): a table
 */
GtkWidget *
admin_table_new (ClusterClient *client,
                 GListModel    *objects,
                 GType          item_type,
                 const char    *title)
{
  AdminTable *self = g_object_new (ADMIN_TYPE_TABLE, NULL);
  g_autoptr(GMenuModel) columns = admin_column_choice_attach (GTK_WIDGET (self), item_type, G_CALLBACK (update_columns));
  GtkSortListModel *sorted;
  GtkSelectionModel *selection;

  self->item_type = item_type;
  build (self, title, columns);
  add_columns (self, columns);
  self->filter = GTK_FILTER (gtk_custom_filter_new (is_wanted, self, NULL));
  self->filtered = gtk_filter_list_model_new (objects, g_object_ref (self->filter));
  sorted = gtk_sort_list_model_new (G_LIST_MODEL (g_object_ref (self->filtered)),
                                    g_object_ref (gtk_column_view_get_sorter (GTK_COLUMN_VIEW (self->view))));
  selection = GTK_SELECTION_MODEL (gtk_multi_selection_new (G_LIST_MODEL (sorted)));
  self->rows = G_LIST_MODEL (gtk_selection_filter_model_new (selection));
  gtk_column_view_set_model (GTK_COLUMN_VIEW (self->view), selection);
  g_object_unref (selection);
  g_signal_connect_swapped (self->filtered, "items-changed", G_CALLBACK (update_stack), self);
  update_stack (self);
  g_signal_connect_object (client, "object-changed", G_CALLBACK (object_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (client, "object-removed", G_CALLBACK (object_removed_cb), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}

/**
 * admin_table_hide:
 * @self: a table
 * @property: (transfer none): name on the bus of one that is the same for all of its objects; must stay
 *
 * Leaves out what says nothing.
 */
void
admin_table_hide (AdminTable *self,
                  const char *property)
{
  self->hidden = property;
  update_columns (self);
}

/**
 * admin_table_get_rows:
 * @self: a table
 *
 * Returns: (transfer none) (element-type ClusterObject): the objects that are selected, live
 */
GListModel *
admin_table_get_rows (AdminTable *self)
{
  return self->rows;
}

/**
 * admin_table_find:
 * @self: a table
 *
 * Lets the user search in it.
 */
void
admin_table_find (AdminTable *self)
{
  gtk_search_bar_set_search_mode (GTK_SEARCH_BAR (self->search_bar), TRUE);
  gtk_widget_grab_focus (self->search_entry);
}
