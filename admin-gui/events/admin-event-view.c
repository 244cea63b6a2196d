/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-event-list.h"
#include "admin-event-row.h"
#include "admin-event-view.h"
#include "admin-event-words.h"
#include "admin-plain.h"

#define SHORT_LIST 30
/* How often it is said anew how long ago something was. */
#define CLOCK_INTERVAL_S 30

/**
 * AdminEventView:
 *
 * What happened in a cluster, or to one object: live, newest first. The selected event says why; what it happened to is what the actions act on.
 */
struct _AdminEventView
{
  AdwBin parent_instance;

  ClusterClient *client;          /* (owned) */
  AdminEventList *events;         /* (owned) */
  GtkFilter *filter;              /* (owned) */
  GtkSingleSelection *selection;  /* (owned) */
  GListStore *rows;               /* (owned) (element-type ClusterObject): what the selected event is about */
  GHashTable *cells;              /* (owned) (element-type AdminEventRow): those with an event */
  char *wanted;                   /* (owned) (nullable): what is searched for, folded */
  guint clock_id;
  GtkWidget *search_entry;
  GtkWidget *choice;
  GtkWidget *stack;
  GtkWidget *nothing;
  GtkWidget *view;
  GtkWidget *older;
};

G_DEFINE_FINAL_TYPE (AdminEventView, admin_event_view, ADW_TYPE_BIN)

static const struct { const char *severity; const char *title; } choices[] = {
  { "info", N_("All") },
  { "notice", N_("Notable") },
  { "warning", N_("Problems") },
  { "error", N_("Errors") },
};

/* ---- rows ---- */

static void
selected_cb (GtkListItem *item)
{
  admin_event_row_set_open (ADMIN_EVENT_ROW (gtk_list_item_get_child (item)), gtk_list_item_get_selected (item));
}

static void
setup_cb (GtkListItemFactory *factory,
          GtkListItem        *item,
          AdminEventView     *self)
{
  gtk_list_item_set_child (item, admin_event_row_new (self->client));
  g_signal_connect (item, "notify::selected", G_CALLBACK (selected_cb), NULL);
}

static void
bind_cb (GtkListItemFactory *factory,
         GtkListItem        *item,
         AdminEventView     *self)
{
  GtkWidget *row = gtk_list_item_get_child (item);

  admin_event_row_set_event (ADMIN_EVENT_ROW (row), gtk_list_item_get_item (item));
  g_hash_table_add (self->cells, row);
}

static void
unbind_cb (GtkListItemFactory *factory,
           GtkListItem        *item,
           AdminEventView     *self)
{
  GtkWidget *row = gtk_list_item_get_child (item);

  g_hash_table_remove (self->cells, row);
  admin_event_row_set_event (ADMIN_EVENT_ROW (row), NULL);
}

static gboolean
clock_cb (gpointer user_data)
{
  AdminEventView *self = user_data;
  GHashTableIter iter;
  gpointer row;

  g_hash_table_iter_init (&iter, self->cells);
  while (g_hash_table_iter_next (&iter, &row, NULL))
    admin_event_row_update_time (row);
  return G_SOURCE_CONTINUE;
}

/* ---- what is shown ---- */

static gboolean
is_wanted (gpointer item,
           gpointer user_data)
{
  AdminEventView *self = user_data;

  /* Modules keep their bookkeeping in attributes, so only a search lists those changes. */
  if (self->wanted == NULL)
    return g_strcmp0 (cluster_event_get_kind (item), "attribute-changed") != 0;
  return admin_event_mentions (item, self->wanted);
}

static void
update (AdminEventView *self)
{
  guint n_shown = g_list_model_get_n_items (G_LIST_MODEL (self->selection));
  gboolean is_loading = admin_event_list_is_loading (self->events);
  g_autofree char *problem = NULL;

  g_object_get (self->events, "problem", &problem, NULL);
  adw_status_page_set_title (ADW_STATUS_PAGE (self->nothing), is_loading ? _("Loading…") : problem != NULL ? _("Could Not Load Events") : _("No Events Found"));
  admin_plain_set_description (self->nothing, problem);
  gtk_stack_set_visible_child_name (GTK_STACK (self->stack), n_shown == 0 ? "nothing" : "rows");
  /* A short list cannot be scrolled to its end. */
  gtk_widget_set_visible (self->older, !admin_event_list_is_complete (self->events) && (self->wanted != NULL || problem != NULL || (!is_loading && n_shown < SHORT_LIST)));
}

static void
search_changed_cb (AdminEventView *self)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (self->search_entry));

  g_free (self->wanted);
  self->wanted = *text != '\0' ? g_utf8_casefold (text, -1) : NULL;
  gtk_filter_changed (self->filter, GTK_FILTER_CHANGE_DIFFERENT);
  update (self);
}

static void
chosen_cb (AdminEventView *self)
{
  admin_event_list_set_severity (self->events, choices[gtk_drop_down_get_selected (GTK_DROP_DOWN (self->choice))].severity);
}

static void
edge_reached_cb (AdminEventView  *self,
                 GtkPositionType  edge)
{
  if (edge == GTK_POS_BOTTOM)
    admin_event_list_load_older (self->events);
}

/* A list keeps what is in sight; whoever looks at the newest event wants to see the next one. */
static void
items_changed_cb (AdminEventView *self,
                  guint           position,
                  guint           n_removed,
                  guint           n_added)
{
  GtkAdjustment *scroll = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view));

  if (gtk_widget_get_mapped (GTK_WIDGET (self)) && position == 0 && n_added > 0 && gtk_adjustment_get_value (scroll) < 1)
    gtk_widget_activate_action (self->view, "list.scroll-to-item", "u", 0);
  update (self);
}

/* ---- what it happened to ---- */

static ClusterObject *
find_object (AdminEventView *self,
             ClusterEvent   *event)
{
  const char *path = event != NULL ? cluster_event_get_object_path (event) : NULL;

  return path != NULL ? cluster_client_get_object (self->client, path) : NULL;
}

static void
selection_changed_cb (AdminEventView *self)
{
  ClusterObject *object = find_object (self, gtk_single_selection_get_selected_item (self->selection));

  g_list_store_splice (self->rows, 0, g_list_model_get_n_items (G_LIST_MODEL (self->rows)), (gpointer *) &object, object != NULL ? 1 : 0);
}

static void
activated_cb (AdminEventView *self,
              guint           position)
{
  g_autoptr(ClusterEvent) event = g_list_model_get_item (G_LIST_MODEL (self->selection), position);
  ClusterObject *object = find_object (self, event);

  if (object != NULL)
    admin_page_show_object (GTK_WIDGET (self), object);
  else
    gtk_widget_error_bell (GTK_WIDGET (self));
}

/* ---- the view ---- */

static void
admin_event_view_dispose (GObject *object)
{
  AdminEventView *self = ADMIN_EVENT_VIEW (object);

  g_clear_handle_id (&self->clock_id, g_source_remove);
  if (self->selection != NULL)
    g_signal_handlers_disconnect_by_data (self->selection, self);
  g_clear_object (&self->selection);
  g_clear_object (&self->filter);
  g_clear_object (&self->events);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_event_view_parent_class)->dispose (object);
}

static void
admin_event_view_finalize (GObject *object)
{
  AdminEventView *self = ADMIN_EVENT_VIEW (object);

  g_object_unref (self->rows);
  g_hash_table_unref (self->cells);
  g_free (self->wanted);
  G_OBJECT_CLASS (admin_event_view_parent_class)->finalize (object);
}

/* A hidden list would rebind its rows for every event. */
static void
admin_event_view_map (GtkWidget *widget)
{
  AdminEventView *self = ADMIN_EVENT_VIEW (widget);

  gtk_list_view_set_model (GTK_LIST_VIEW (self->view), GTK_SELECTION_MODEL (self->selection));
  GTK_WIDGET_CLASS (admin_event_view_parent_class)->map (widget);
}

static void
admin_event_view_unmap (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (admin_event_view_parent_class)->unmap (widget);
  gtk_list_view_set_model (GTK_LIST_VIEW (ADMIN_EVENT_VIEW (widget)->view), NULL);
}

static void
admin_event_view_class_init (AdminEventViewClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_event_view_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_event_view_finalize;
  GTK_WIDGET_CLASS (klass)->map = admin_event_view_map;
  GTK_WIDGET_CLASS (klass)->unmap = admin_event_view_unmap;
}

static void
admin_event_view_init (AdminEventView *self)
{
  self->rows = g_list_store_new (CLUSTER_TYPE_OBJECT);
  self->cells = g_hash_table_new (NULL, NULL);
}

static GtkWidget *
build_bar (AdminEventView *self)
{
  GtkWidget *bar = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  const char *titles[G_N_ELEMENTS (choices) + 1] = { NULL };

  for (guint i = 0; i < G_N_ELEMENTS (choices); i++)
    titles[i] = _(choices[i].title);
  self->search_entry = gtk_search_entry_new ();
  gtk_editable_set_width_chars (GTK_EDITABLE (self->search_entry), 8);
  gtk_widget_set_hexpand (self->search_entry, TRUE);
  admin_accessible_set_name_of_parts (self->search_entry, _("Search events"));
  g_signal_connect_swapped (self->search_entry, "search-changed", G_CALLBACK (search_changed_cb), self);
  self->choice = gtk_drop_down_new_from_strings (titles);
  admin_accessible_set_name_of_parts (self->choice, _("Filter by severity"));
  g_signal_connect_swapped (self->choice, "notify::selected", G_CALLBACK (chosen_cb), self);
  gtk_box_append (GTK_BOX (bar), self->search_entry);
  gtk_box_append (GTK_BOX (bar), self->choice);
  gtk_widget_add_css_class (bar, "admin-event-bar");
  return bar;
}

static GtkWidget *
build_list (AdminEventView *self)
{
  GtkListItemFactory *factory = gtk_signal_list_item_factory_new ();
  GtkWidget *scrolled = gtk_scrolled_window_new ();

  g_signal_connect_object (factory, "setup", G_CALLBACK (setup_cb), self, 0);
  g_signal_connect_object (factory, "bind", G_CALLBACK (bind_cb), self, 0);
  g_signal_connect_object (factory, "unbind", G_CALLBACK (unbind_cb), self, 0);
  self->view = gtk_list_view_new (NULL, factory);
  gtk_list_view_set_show_separators (GTK_LIST_VIEW (self->view), TRUE);
  admin_accessible_set_name (self->view, _("Events"));
  g_signal_connect_swapped (self->view, "activate", G_CALLBACK (activated_cb), self);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->view);
  admin_accessible_set_name (scrolled, _("Events"));
  g_signal_connect_swapped (scrolled, "edge-reached", G_CALLBACK (edge_reached_cb), self);
  return scrolled;
}

static void
build (AdminEventView *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->stack = gtk_stack_new ();
  gtk_widget_set_vexpand (self->stack, TRUE);
  self->nothing = adw_status_page_new ();
  gtk_stack_add_named (GTK_STACK (self->stack), build_list (self), "rows");
  gtk_stack_add_named (GTK_STACK (self->stack), self->nothing, "nothing");
  admin_accessible_set_name (gtk_widget_get_first_child (self->nothing), _("Events"));
  self->older = admin_text_button_new (_("Search _Older Events"));
  gtk_widget_add_css_class (self->older, "flat");
  g_signal_connect_swapped (self->older, "clicked", G_CALLBACK (admin_event_list_load_older), self->events);
  gtk_box_append (GTK_BOX (box), build_bar (self));
  gtk_box_append (GTK_BOX (box), self->stack);
  gtk_box_append (GTK_BOX (box), self->older);
  adw_bin_set_child (ADW_BIN (self), box);
}

/**
 * admin_event_view_new:
 * @page: the page of an object, whose events it shows, or of a section: then it shows all
 *
 * Returns: (transfer floating): the view
 */
GtkWidget *
admin_event_view_new (AdminPage *page)
{
  AdminEventView *self = g_object_new (ADMIN_TYPE_EVENT_VIEW, NULL);
  GListModel *filtered;

  self->client = g_object_ref (admin_page_get_client (page));
  self->events = admin_event_list_new (self->client, admin_page_get_object (page));
  self->filter = GTK_FILTER (gtk_custom_filter_new (is_wanted, self, NULL));
  filtered = G_LIST_MODEL (gtk_filter_list_model_new (g_object_ref (G_LIST_MODEL (self->events)), g_object_ref (self->filter)));
  self->selection = gtk_single_selection_new (filtered);
  gtk_single_selection_set_autoselect (self->selection, FALSE);
  gtk_single_selection_set_can_unselect (self->selection, TRUE);
  build (self);
  g_signal_connect_swapped (self->selection, "notify::selected-item", G_CALLBACK (selection_changed_cb), self);
  g_signal_connect_object (self->selection, "items-changed", G_CALLBACK (items_changed_cb), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_object (self->events, "notify", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  self->clock_id = g_timeout_add_seconds (CLOCK_INTERVAL_S, clock_cb, self);
  update (self);
  return GTK_WIDGET (self);
}

/**
 * admin_event_view_get_rows:
 * @self: a view
 *
 * Returns: (transfer none) (element-type ClusterObject): what the selected event happened to
 */
GListModel *
admin_event_view_get_rows (AdminEventView *self)
{
  return G_LIST_MODEL (self->rows);
}

/**
 * admin_event_view_find:
 * @self: a view
 *
 * Lets the user look for something in the events.
 */
void
admin_event_view_find (AdminEventView *self)
{
  gtk_widget_grab_focus (self->search_entry);
}
