/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-health.h"
#include "admin-history-view.h"
#include "admin-object-choice.h"
#include "admin-past-window.h"
#include "admin-plain.h"
#include "admin-revision-list.h"
#include "admin-revision-row.h"
#include "admin-standing.h"

/**
 * AdminHistoryView:
 *
 * The changes of the configuration, or of one object: live, newest first. What is selected can be undone, looked back to, or compared.
 */
struct _AdminHistoryView
{
  AdwBin parent_instance;

  AdminConnection *connection;      /* (owned) */
  AdminRevisionList *revisions;     /* (owned) */
  GtkFilter *filter;                /* (owned) */
  GtkSelectionModel *selection;     /* (owned) */
  GListStore *rows;                 /* (owned) (element-type ClusterObject): always empty: the actions do nothing to what is selected here */
  char *wanted;                     /* (owned) (nullable): what is searched for, folded */
  GtkWidget *search_entry;
  GtkWidget *choice;                /* (nullable): of the object; NULL: there is but one */
  GtkWidget *stack;
  GtkWidget *nothing;
  GtkWidget *view;
  GtkWidget *problem;               /* why there are no others */
  GtkWidget *older;
  GtkWidget *undo;
  GtkWidget *look;
  GtkWidget *compare;
};

G_DEFINE_FINAL_TYPE (AdminHistoryView, admin_history_view, ADW_TYPE_BIN)

/* ---- rows ---- */

static void
selected_cb (GtkListItem *item)
{
  admin_revision_row_set_open (ADMIN_REVISION_ROW (gtk_list_item_get_child (item)), gtk_list_item_get_selected (item));
}

static void
setup_cb (GtkListItemFactory *factory,
          GtkListItem        *item,
          AdminHistoryView   *self)
{
  gtk_list_item_set_child (item, admin_revision_row_new (G_LIST_MODEL (self->revisions)));
  g_signal_connect (item, "notify::selected", G_CALLBACK (selected_cb), NULL);
}

static void
bind_cb (GtkListItemFactory *factory,
         GtkListItem        *item)
{
  admin_revision_row_set_revision (ADMIN_REVISION_ROW (gtk_list_item_get_child (item)), gtk_list_item_get_item (item));
  selected_cb (item);
}

static void
unbind_cb (GtkListItemFactory *factory,
           GtkListItem        *item)
{
  admin_revision_row_set_revision (ADMIN_REVISION_ROW (gtk_list_item_get_child (item)), NULL);
}

/* ---- what is shown ---- */

static gboolean
is_wanted (gpointer item,
           gpointer user_data)
{
  AdminHistoryView *self = user_data;

  return self->wanted == NULL || admin_revision_mentions (item, self->wanted);
}

static void
update (AdminHistoryView *self)
{
  gboolean is_empty = g_list_model_get_n_items (G_LIST_MODEL (self->selection)) == 0;
  const char *problem = admin_revision_list_get_problem (self->revisions);

  adw_status_page_set_title (ADW_STATUS_PAGE (self->nothing), problem != NULL ? _("Could Not Load History") : _("No Changes Found"));
  admin_plain_set_description (self->nothing, problem);
  gtk_stack_set_visible_child_name (GTK_STACK (self->stack), is_empty ? "nothing" : "rows");
  gtk_label_set_text (GTK_LABEL (self->problem), problem != NULL ? problem : "");
  gtk_widget_set_visible (self->problem, problem != NULL && !is_empty);
  /* A short list cannot be scrolled to its end. */
  gtk_widget_set_visible (self->older, !admin_revision_list_is_complete (self->revisions) && (self->wanted != NULL || problem != NULL));
}

static void
search_changed_cb (AdminHistoryView *self)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (self->search_entry));

  g_free (self->wanted);
  self->wanted = *text != '\0' ? g_utf8_casefold (text, -1) : NULL;
  gtk_filter_changed (self->filter, GTK_FILTER_CHANGE_DIFFERENT);
  update (self);
}

static void
object_chosen_cb (AdminHistoryView *self)
{
  admin_revision_list_set_object (self->revisions, admin_object_choice_get (self->choice));
}

static void
edge_reached_cb (AdminHistoryView *self,
                 GtkPositionType   edge)
{
  if (edge == GTK_POS_BOTTOM)
    admin_revision_list_load_older (self->revisions);
}

/* ---- what can be done ---- */

/* Newest first; at most two. Returns how many are selected. */
static guint
get_selected (AdminHistoryView *self,
              AdminRevision   **first,
              AdminRevision   **second)
{
  g_autoptr(GtkBitset) selected = gtk_selection_model_get_selection (self->selection);
  guint n = (guint) gtk_bitset_get_size (selected);

  *first = n > 0 ? g_list_model_get_item (G_LIST_MODEL (self->selection), gtk_bitset_get_nth (selected, 0)) : NULL;
  *second = n > 1 ? g_list_model_get_item (G_LIST_MODEL (self->selection), gtk_bitset_get_nth (selected, 1)) : NULL;
  return n;
}

static void
selection_changed_cb (AdminHistoryView *self)
{
  g_autoptr(GtkBitset) selected = gtk_selection_model_get_selection (self->selection);
  guint64 n = gtk_bitset_get_size (selected);

  gtk_widget_set_sensitive (self->undo, n == 1 && !admin_standing_has (admin_connection_get_client (self->connection), ADMIN_STANDING_READ_ONLY));
  gtk_widget_set_sensitive (self->look, n == 1);
  gtk_widget_set_sensitive (self->compare, n == 2);
}

/* A list view keeps its rows in place, which would hide a new change above them. */
static void
items_changed_cb (AdminHistoryView *self,
                  guint             position,
                  guint             n_removed,
                  guint             n_added)
{
  GtkAdjustment *scroll = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view));

  if (gtk_widget_get_mapped (GTK_WIDGET (self)) && position == 0 && n_added > 0 && gtk_adjustment_get_value (scroll) < 1)
    gtk_widget_activate_action (self->view, "list.scroll-to-item", "u", 0);
  selection_changed_cb (self);
}

static void
undo_cb (AdminHistoryView *self)
{
  g_autoptr(AdminRevision) revision = NULL, other = NULL;

  if (get_selected (self, &revision, &other) == 1)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.undo-revision", "t", admin_revision_get_number (revision));
}

static void
look_cb (AdminHistoryView *self)
{
  g_autoptr(AdminRevision) revision = NULL, other = NULL;

  if (get_selected (self, &revision, &other) >= 1)
    gtk_window_present (GTK_WINDOW (admin_past_window_new (self->connection, other != NULL ? other : revision, other != NULL ? revision : NULL,
                                                           GTK_WINDOW (gtk_widget_get_root (GTK_WIDGET (self))))));
}

/* ---- the view ---- */

static void
admin_history_view_dispose (GObject *object)
{
  AdminHistoryView *self = ADMIN_HISTORY_VIEW (object);

  if (self->selection != NULL)
    g_signal_handlers_disconnect_by_data (self->selection, self);
  g_clear_object (&self->selection);
  g_clear_object (&self->filter);
  g_clear_object (&self->revisions);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_history_view_parent_class)->dispose (object);
}

static void
admin_history_view_finalize (GObject *object)
{
  g_object_unref (ADMIN_HISTORY_VIEW (object)->rows);
  g_free (ADMIN_HISTORY_VIEW (object)->wanted);
  G_OBJECT_CLASS (admin_history_view_parent_class)->finalize (object);
}

static void
admin_history_view_class_init (AdminHistoryViewClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_history_view_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_history_view_finalize;
}

static void
admin_history_view_init (AdminHistoryView *self)
{
  self->rows = g_list_store_new (CLUSTER_TYPE_OBJECT);
}

static GtkWidget *
build_bar (AdminHistoryView *self,
           ClusterClient    *client,
           gboolean          has_choice)
{
  GtkWidget *bar = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  self->search_entry = gtk_search_entry_new ();
  gtk_editable_set_width_chars (GTK_EDITABLE (self->search_entry), 8);
  gtk_widget_set_hexpand (self->search_entry, TRUE);
  admin_accessible_set_name (self->search_entry, _("Search history"));
  admin_accessible_set_name (GTK_WIDGET (gtk_editable_get_delegate (GTK_EDITABLE (self->search_entry))), _("Search history"));
  g_signal_connect_swapped (self->search_entry, "search-changed", G_CALLBACK (search_changed_cb), self);
  gtk_box_append (GTK_BOX (bar), self->search_entry);
  if (has_choice)
    {
      self->choice = admin_object_choice_new (client);
      g_signal_connect_swapped (self->choice, "notify::selected-item", G_CALLBACK (object_chosen_cb), self);
      gtk_box_append (GTK_BOX (bar), self->choice);
    }
  gtk_widget_add_css_class (bar, "admin-event-bar");
  return bar;
}

static GtkWidget *
build_list (AdminHistoryView *self)
{
  GtkListItemFactory *factory = gtk_signal_list_item_factory_new ();
  GtkWidget *scrolled = gtk_scrolled_window_new ();

  g_signal_connect_object (factory, "setup", G_CALLBACK (setup_cb), self, 0);
  g_signal_connect (factory, "bind", G_CALLBACK (bind_cb), NULL);
  g_signal_connect (factory, "unbind", G_CALLBACK (unbind_cb), NULL);
  self->view = gtk_list_view_new (g_object_ref (self->selection), factory);
  gtk_list_view_set_show_separators (GTK_LIST_VIEW (self->view), TRUE);
  admin_accessible_set_name (self->view, _("Configuration History"));
  g_signal_connect_swapped (self->view, "activate", G_CALLBACK (look_cb), self);
  admin_accessible_set_name (scrolled, _("Configuration History"));
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->view);
  gtk_widget_set_vexpand (scrolled, TRUE);
  g_signal_connect_swapped (scrolled, "edge-reached", G_CALLBACK (edge_reached_cb), self);
  return scrolled;
}

/* Where room is short, its text is. */
static GtkWidget *
add_button (AdminHistoryView *self,
            GtkWidget        *box,
            const char       *text,
            const char       *tooltip,
            GCallback         clicked_cb)
{
  GtkWidget *button = gtk_button_new (), *label = gtk_label_new_with_mnemonic (text);

  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_mnemonic_widget (GTK_LABEL (label), button);
  gtk_button_set_child (GTK_BUTTON (button), label);
  gtk_widget_set_tooltip_text (button, tooltip);
  admin_accessible_set_name (button, gtk_label_get_text (GTK_LABEL (label)));
  g_signal_connect_object (button, "clicked", clicked_cb, self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (box), button);
  return button;
}

static GtkWidget *
build_buttons (AdminHistoryView *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  self->undo = add_button (self, box, _("_Undo…"), _("Undo the selected change"), G_CALLBACK (undo_cb));
  self->look = add_button (self, box, _("_View Revision"), _("Show the configuration as it was after the selected change"), G_CALLBACK (look_cb));
  self->compare = add_button (self, box, _("C_ompare"), _("Ctrl+click two changes to compare them"), G_CALLBACK (look_cb));
  gtk_widget_add_css_class (box, "admin-event-bar");
  return box;
}

static void
build (AdminHistoryView *self,
       ClusterClient    *client,
       gboolean          has_choice)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->stack = gtk_stack_new ();
  self->nothing = adw_status_page_new ();
  gtk_stack_add_named (GTK_STACK (self->stack), build_list (self), "rows");
  gtk_stack_add_named (GTK_STACK (self->stack), self->nothing, "nothing");
  admin_accessible_set_name (gtk_widget_get_first_child (self->nothing), _("Configuration History"));
  self->problem = gtk_label_new (NULL);
  gtk_label_set_wrap (GTK_LABEL (self->problem), TRUE);
  gtk_widget_add_css_class (self->problem, "error");
  gtk_widget_add_css_class (self->problem, "admin-event-bar");
  self->older = admin_text_button_new (_("Search Ol_der Changes"));
  gtk_widget_add_css_class (self->older, "flat");
  g_signal_connect_swapped (self->older, "clicked", G_CALLBACK (admin_revision_list_load_older), self->revisions);
  gtk_box_append (GTK_BOX (box), build_bar (self, client, has_choice));
  gtk_box_append (GTK_BOX (box), self->stack);
  gtk_box_append (GTK_BOX (box), self->problem);
  gtk_box_append (GTK_BOX (box), self->older);
  gtk_box_append (GTK_BOX (box), build_buttons (self));
  adw_bin_set_child (ADW_BIN (self), box);
}

/**
 * admin_history_view_new:
 * @page: the page of an object, whose changes it shows, or of a section: then it shows all
 *
 * Returns: (transfer floating): the view
 */
GtkWidget *
admin_history_view_new (AdminPage *page)
{
  AdminHistoryView *self = g_object_new (ADMIN_TYPE_HISTORY_VIEW, NULL);
  ClusterObject *object = admin_page_get_object (page);
  GListModel *filtered;

  self->connection = g_object_ref (admin_page_get_connection (page));
  self->revisions = admin_revision_list_new (admin_page_get_client (page), object);
  self->filter = GTK_FILTER (gtk_custom_filter_new (is_wanted, self, NULL));
  filtered = G_LIST_MODEL (gtk_filter_list_model_new (g_object_ref (G_LIST_MODEL (self->revisions)), g_object_ref (self->filter)));
  self->selection = GTK_SELECTION_MODEL (gtk_multi_selection_new (filtered));
  build (self, admin_page_get_client (page), object == NULL);
  g_signal_connect_object (admin_health_of (admin_page_get_client (page)), "changed", G_CALLBACK (selection_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_swapped (self->selection, "selection-changed", G_CALLBACK (selection_changed_cb), self);
  g_signal_connect_object (self->selection, "items-changed", G_CALLBACK (items_changed_cb), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_object (self->revisions, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  selection_changed_cb (self);
  update (self);
  return GTK_WIDGET (self);
}

/**
 * admin_history_view_get_rows:
 * @self: a view
 *
 * Returns: (transfer none) (element-type ClusterObject): no objects, ever: a change is none
 */
GListModel *
admin_history_view_get_rows (AdminHistoryView *self)
{
  return G_LIST_MODEL (self->rows);
}

/**
 * admin_history_view_find:
 * @self: a view
 *
 * Lets the user look for something in the history.
 */
void
admin_history_view_find (AdminHistoryView *self)
{
  gtk_widget_grab_focus (self->search_entry);
}
