/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-log-view.h"

#define MAX_LINES 500

/**
 * AdminLogView:
 *
 * The newest lines that the service wrote into the log of a node. They are read when the view is shown.
 */
struct _AdminLogView
{
  AdwBin parent_instance;

  ClusterObject *node;     /* (owned) */
  GCancellable *asking;    /* (owned) (nullable) */
  GtkWidget *text;
};

G_DEFINE_FINAL_TYPE (AdminLogView, admin_log_view, ADW_TYPE_BIN)

static void
stop_asking (AdminLogView *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
}

static void
show_text (AdminLogView *self,
           const char   *text)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->text));
  GtkTextIter end;

  gtk_text_buffer_set_text (buffer, text, -1);
  gtk_text_buffer_get_end_iter (buffer, &end);
  gtk_text_buffer_place_cursor (buffer, &end);
  gtk_text_view_scroll_to_mark (GTK_TEXT_VIEW (self->text), gtk_text_buffer_get_insert (buffer), 0, FALSE, 0, 0);
}

static void
read_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(AdminLogView) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error), lines = NULL;
  g_autofree const char **words = NULL;
  g_autofree char *text = NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  if (reply != NULL)
    {
      lines = g_variant_get_child_value (reply, 0);
      words = g_variant_get_strv (lines, NULL);
      text = g_strjoinv ("\n", (char **) words);
    }
  show_text (self, text == NULL ? error->message : *text != '\0' ? text : _("The log is empty."));
}

static void
read_again (AdminLogView *self)
{
  stop_asking (self);
  self->asking = g_cancellable_new ();
  cluster_object_query_async (self->node, "ReadLog", NULL, g_variant_new_parsed ("{'limit': <%u>}", (guint32) MAX_LINES), self->asking, read_cb,
                              g_object_ref (self));
}

static void
admin_log_view_map (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (admin_log_view_parent_class)->map (widget);
  read_again (ADMIN_LOG_VIEW (widget));
}

static void
admin_log_view_dispose (GObject *object)
{
  AdminLogView *self = ADMIN_LOG_VIEW (object);

  stop_asking (self);
  g_clear_object (&self->node);
  G_OBJECT_CLASS (admin_log_view_parent_class)->dispose (object);
}

static void
admin_log_view_class_init (AdminLogViewClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_log_view_dispose;
  GTK_WIDGET_CLASS (klass)->map = admin_log_view_map;
}

static void
admin_log_view_init (AdminLogView *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *scrolled = gtk_scrolled_window_new ();
  GtkWidget *again = admin_icon_button_new ("view-refresh-symbolic", _("Reload Log"), NULL);

  self->text = gtk_text_view_new ();
  gtk_text_view_set_editable (GTK_TEXT_VIEW (self->text), FALSE);
  gtk_text_view_set_monospace (GTK_TEXT_VIEW (self->text), TRUE);
  gtk_text_view_set_wrap_mode (GTK_TEXT_VIEW (self->text), GTK_WRAP_WORD_CHAR);
  gtk_text_view_set_left_margin (GTK_TEXT_VIEW (self->text), 12);
  gtk_text_view_set_right_margin (GTK_TEXT_VIEW (self->text), 12);
  gtk_text_view_set_accepts_tab (GTK_TEXT_VIEW (self->text), FALSE);
  admin_accessible_set_name (self->text, _("Log"));
  admin_accessible_set_name (scrolled, _("Log"));
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->text);
  gtk_widget_set_vexpand (scrolled, TRUE);
  gtk_widget_add_css_class (again, "flat");
  gtk_widget_set_halign (again, GTK_ALIGN_END);
  g_signal_connect_object (again, "clicked", G_CALLBACK (read_again), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (box), again);
  gtk_box_append (GTK_BOX (box), scrolled);
  adw_bin_set_child (ADW_BIN (self), box);
}

/**
 * admin_log_view_new:
 * @page: the page of a node
 *
 * Returns: (transfer floating): the view
 */
GtkWidget *
admin_log_view_new (AdminPage *page)
{
  AdminLogView *self = g_object_new (ADMIN_TYPE_LOG_VIEW, NULL);

  self->node = g_object_ref (admin_page_get_object (page));
  return GTK_WIDGET (self);
}
