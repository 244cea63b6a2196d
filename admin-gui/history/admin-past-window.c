/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-past-window.h"
#include "admin-past.h"
#include "admin-plain.h"
#include "admin-value.h"

/* What is shown of the configuration at a time. */
enum
{
  MODE_EVERYTHING,
  MODE_CHANGED,
};

/**
 * AdminPastWindow:
 *
 * The configuration as it was after a change, what is different now, or what is different between two changes. The past does not change: it is read once.
 */
struct _AdminPastWindow
{
  AdwWindow parent_instance;

  AdminLexicon *lexicon;       /* (owned) */
  GCancellable *asking;        /* (owned) */
  GVariant *states[2];         /* (owned) (nullable): the objects at both times, once they are there */
  gboolean is_comparison;      /* of two changes; else the second is now */
  GListStore *differences;     /* (owned) (element-type AdminDifference) */
  GtkFilter *filter;           /* (owned) */
  GListModel *shown;           /* (owned) */
  char *wanted;                /* (owned) (nullable): what is searched for, folded */
  char *problem;               /* (owned) (nullable) */
  GtkWidget *search_entry;
  GtkWidget *mode;
  GtkWidget *stack;
  GtkWidget *nothing;
};

G_DEFINE_FINAL_TYPE (AdminPastWindow, admin_past_window, ADW_TYPE_WINDOW)

static void
admin_past_window_dispose (GObject *object)
{
  AdminPastWindow *self = ADMIN_PAST_WINDOW (object);

  g_cancellable_cancel (self->asking);
  g_clear_object (&self->shown);
  g_clear_object (&self->filter);
  G_OBJECT_CLASS (admin_past_window_parent_class)->dispose (object);
}

static void
admin_past_window_finalize (GObject *object)
{
  AdminPastWindow *self = ADMIN_PAST_WINDOW (object);

  g_clear_object (&self->lexicon);
  g_object_unref (self->asking);
  g_object_unref (self->differences);
  g_clear_pointer (&self->states[0], g_variant_unref);
  g_clear_pointer (&self->states[1], g_variant_unref);
  g_free (self->wanted);
  g_free (self->problem);
  G_OBJECT_CLASS (admin_past_window_parent_class)->finalize (object);
}

static void
admin_past_window_class_init (AdminPastWindowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_past_window_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_past_window_finalize;
  gtk_widget_class_add_binding_action (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, "window.close", NULL);
}

static void
admin_past_window_init (AdminPastWindow *self)
{
  self->asking = g_cancellable_new ();
  self->differences = g_list_store_new (ADMIN_TYPE_DIFFERENCE);
}

/* ---- what is shown ---- */

static gboolean
is_wanted (gpointer item,
           gpointer user_data)
{
  AdminPastWindow *self = user_data;

  return self->wanted == NULL || admin_difference_mentions (item, self->wanted);
}

static gboolean
is_everything (AdminPastWindow *self)
{
  return !self->is_comparison && gtk_drop_down_get_selected (GTK_DROP_DOWN (self->mode)) == MODE_EVERYTHING;
}

static void
update_stack (AdminPastWindow *self)
{
  gboolean is_there = self->states[0] != NULL && (self->states[1] != NULL || is_everything (self));

  adw_status_page_set_title (ADW_STATUS_PAGE (self->nothing), self->problem != NULL ? _("Could Not Load Revision")
                             : !is_there ? _("Loading…") : self->wanted != NULL ? _("No Objects Found") : _("No Differences"));
  admin_plain_set_description (self->nothing, self->problem);
  gtk_stack_set_visible_child_name (GTK_STACK (self->stack), self->shown != NULL && g_list_model_get_n_items (self->shown) > 0 ? "rows" : "nothing");
}

static void
update (AdminPastWindow *self)
{
  g_autoptr(GPtrArray) list = NULL;

  if (self->states[0] != NULL && is_everything (self))
    list = admin_past_describe (self->states[0], self->lexicon);
  else if (self->states[0] != NULL && self->states[1] != NULL)
    list = admin_past_compare (self->states[0], self->states[1], self->lexicon);
  else
    list = g_ptr_array_new ();
  g_list_store_splice (self->differences, 0, g_list_model_get_n_items (G_LIST_MODEL (self->differences)), list->pdata, list->len);
  update_stack (self);
}

static void
search_changed_cb (AdminPastWindow *self)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (self->search_entry));

  g_free (self->wanted);
  self->wanted = *text != '\0' ? g_utf8_casefold (text, -1) : NULL;
  gtk_filter_changed (self->filter, GTK_FILTER_CHANGE_DIFFERENT);
  update_stack (self);
}

/* ---- the service ---- */

static void
take (AdminPastWindow *self,
      guint            index,
      GObject         *source,
      GAsyncResult    *result)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) || self->shown == NULL)
    return;
  if (reply != NULL)
    self->states[index] = g_variant_get_child_value (reply, 0);
  else if (self->problem == NULL)
    self->problem = g_strdup (error->message);
  update (self);
}

static void
got_first_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(AdminPastWindow) self = user_data;

  take (self, 0, source, result);
}

static void
got_second_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(AdminPastWindow) self = user_data;

  take (self, 1, source, result);
}

/* @second: (nullable): now */
static void
ask (AdminPastWindow *self,
     ClusterObject   *cluster,
     AdminRevision   *first,
     AdminRevision   *second)
{
  guint64 later = second != NULL ? admin_revision_get_time_us (second) : G_MAXINT64;

  cluster_object_query_async (cluster, "StateAt", g_variant_new ("(t)", admin_revision_get_time_us (first)), NULL, self->asking, got_first_cb, g_object_ref (self));
  cluster_object_query_async (cluster, "StateAt", g_variant_new ("(t)", later), NULL, self->asking, got_second_cb, g_object_ref (self));
}

/* ---- widgets ---- */

static GtkWidget *
add_line (GtkWidget  *box,
          const char *style)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  if (style != NULL)
    gtk_widget_add_css_class (label, style);
  gtk_box_append (GTK_BOX (box), label);
  return label;
}

static void
setup_cb (GtkListItemFactory *factory,
          GtkListItem        *item)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);

  gtk_widget_add_css_class (box, "admin-event");
  add_line (box, "heading");
  add_line (box, NULL);
  gtk_list_item_set_child (item, box);
  gtk_list_item_set_activatable (item, FALSE);
}

static void
bind_cb (GtkListItemFactory *factory,
         GtkListItem        *item)
{
  AdminDifference *difference = gtk_list_item_get_item (item);
  GtkWidget *box = gtk_list_item_get_child (item), *text = gtk_widget_get_last_child (box);
  g_autofree char *spoken = g_strdup_printf ("%s, %s", admin_difference_get_title (difference), admin_difference_get_text (difference));

  gtk_label_set_text (GTK_LABEL (gtk_widget_get_first_child (box)), admin_difference_get_title (difference));
  gtk_label_set_text (GTK_LABEL (text), admin_difference_get_text (difference));
  gtk_widget_set_visible (text, admin_difference_count (difference) > 0);
  admin_accessible_set_row_name (box, spoken);
}

static GtkWidget *
build_list (AdminPastWindow *self)
{
  GtkListItemFactory *factory = gtk_signal_list_item_factory_new ();
  GtkWidget *scrolled = gtk_scrolled_window_new (), *view;
  GtkSingleSelection *selection = gtk_single_selection_new (g_object_ref (self->shown));

  gtk_single_selection_set_autoselect (selection, FALSE);
  gtk_single_selection_set_can_unselect (selection, TRUE);
  g_signal_connect (factory, "setup", G_CALLBACK (setup_cb), NULL);
  g_signal_connect (factory, "bind", G_CALLBACK (bind_cb), NULL);
  view = gtk_list_view_new (GTK_SELECTION_MODEL (selection), factory);
  gtk_list_view_set_show_separators (GTK_LIST_VIEW (view), TRUE);
  admin_accessible_set_name (view, _("Objects"));
  admin_accessible_set_name (scrolled, _("Objects"));
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), view);
  gtk_widget_set_vexpand (scrolled, TRUE);
  return scrolled;
}

static GtkWidget *
build_bar (AdminPastWindow *self)
{
  static const char *const modes[] = { N_("Full Configuration"), N_("Changes Since Then") };
  const char *texts[] = { _(modes[MODE_EVERYTHING]), _(modes[MODE_CHANGED]), NULL };
  GtkWidget *bar = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  self->search_entry = gtk_search_entry_new ();
  gtk_editable_set_width_chars (GTK_EDITABLE (self->search_entry), 8);
  gtk_widget_set_hexpand (self->search_entry, TRUE);
  admin_accessible_set_name (self->search_entry, _("Search"));
  admin_accessible_set_name (GTK_WIDGET (gtk_editable_get_delegate (GTK_EDITABLE (self->search_entry))), _("Search"));
  g_signal_connect_swapped (self->search_entry, "search-changed", G_CALLBACK (search_changed_cb), self);
  self->mode = gtk_drop_down_new_from_strings (texts);
  gtk_widget_set_visible (self->mode, !self->is_comparison);
  admin_accessible_set_name (self->mode, _("View mode"));
  admin_accessible_set_name (gtk_widget_get_first_child (self->mode), _("View mode"));
  g_signal_connect_swapped (self->mode, "notify::selected", G_CALLBACK (update), self);
  gtk_box_append (GTK_BOX (bar), self->search_entry);
  gtk_box_append (GTK_BOX (bar), self->mode);
  gtk_widget_add_css_class (bar, "admin-event-bar");
  return bar;
}

static char *
make_title (AdminRevision *first,
            AdminRevision *second)
{
  g_autoptr(GVariant) time = g_variant_ref_sink (g_variant_new_uint64 (admin_revision_get_time_us (first)));
  g_autofree char *moment = admin_value_format (NULL, "time", time);
  char one[24], other[24];

  if (second == NULL)
    return g_strdup_printf (_("Configuration as of %s"), moment);
  g_snprintf (one, sizeof one, "%" G_GUINT64_FORMAT, admin_revision_get_number (first));
  g_snprintf (other, sizeof other, "%" G_GUINT64_FORMAT, admin_revision_get_number (second));
  /* Translators: the numbers of two revisions */
  return g_strdup_printf (_("From Revision %s to %s"), one, other);
}

/**
 * admin_past_window_new:
 * @connection: the cluster, which is connected
 * @first: after which change
 * @second: (nullable): a later change, to compare it with; %NULL: now
 * @parent: above which it stands
 *
 * Returns: (transfer none): the window, not shown yet
 */
GtkWidget *
admin_past_window_new (AdminConnection *connection,
                       AdminRevision   *first,
                       AdminRevision   *second,
                       GtkWindow       *parent)
{
  g_autofree char *title = make_title (first, second);
  AdminPastWindow *self = g_object_new (ADMIN_TYPE_PAST_WINDOW, "title", title, "transient-for", parent, "default-width", 560, "default-height", 620, NULL);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *header = adw_header_bar_new ();
  ClusterClient *client = admin_connection_get_live_client (connection);

  self->is_comparison = second != NULL;
  self->lexicon = admin_lexicon_new (client);
  self->filter = GTK_FILTER (gtk_custom_filter_new (is_wanted, self, NULL));
  self->shown = G_LIST_MODEL (gtk_filter_list_model_new (g_object_ref (G_LIST_MODEL (self->differences)), g_object_ref (self->filter)));
  self->stack = gtk_stack_new ();
  self->nothing = adw_status_page_new ();
  gtk_stack_add_named (GTK_STACK (self->stack), build_list (self), "rows");
  gtk_stack_add_named (GTK_STACK (self->stack), self->nothing, "nothing");
  admin_accessible_set_name (gtk_widget_get_first_child (self->nothing), _("Objects"));
  adw_header_bar_set_title_widget (ADW_HEADER_BAR (header), adw_window_title_new (title, admin_connection_get_title (connection)));
  gtk_box_append (GTK_BOX (box), header);
  gtk_box_append (GTK_BOX (box), build_bar (self));
  gtk_box_append (GTK_BOX (box), self->stack);
  adw_window_set_content (ADW_WINDOW (self), box);
  update_stack (self);
  ask (self, CLUSTER_OBJECT (cluster_client_get_cluster (client)), first, second);
  return GTK_WIDGET (self);
}
