/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-output-window.h"
#include "admin-sequence.h"

#define POLL_S 2

/* The output of an update command. It is followed unless that needs a password. */
struct _AdminOutputWindow
{
  AdwWindow parent_instance;
  AdminConnection *connection;
  char *path;
  GCancellable *closed;
  guint poll_id;
  gboolean is_polled; /* the user did not ask for the current call */
  gboolean may_grow;  /* the update was running when the current call was made */
  GtkWidget *refresh;
  GtkWidget *notice;
  GtkTextView *view;
};

G_DEFINE_FINAL_TYPE (AdminOutputWindow, admin_output_window, ADW_TYPE_WINDOW)

static gboolean poll_cb (gpointer user_data);

static void
show_notice (AdminOutputWindow *self, const char *text)
{
  gtk_label_set_text (GTK_LABEL (self->notice), text);
  gtk_widget_set_visible (self->notice, *text != '\0');
}

/* A view without a size would scroll all of its text out of sight. */
static gboolean
scroll_to_end_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  GtkTextView *view = GTK_TEXT_VIEW (widget);

  if (gtk_widget_get_height (widget) == 0)
    return G_SOURCE_CONTINUE;
  gtk_text_view_scroll_to_mark (view, gtk_text_buffer_get_mark (gtk_text_view_get_buffer (view), "end"), 0, FALSE, 0,
                                0);
  return G_SOURCE_REMOVE;
}

/* Appends where possible, so that the selection and the scroll position stay. */
static void
show_output (AdminOutputWindow *self, const char *output)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (self->view);
  GtkAdjustment *scroll = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view));
  gboolean is_at_end = gtk_adjustment_get_value (scroll) + 1.5 * gtk_adjustment_get_page_size (scroll)
                       >= gtk_adjustment_get_upper (scroll);
  g_autofree char *old = NULL;
  GtkTextIter end;

  g_object_get (buffer, "text", &old, NULL);
  gtk_text_buffer_get_end_iter (buffer, &end);
  if (g_str_has_prefix (output, old))
    gtk_text_buffer_insert (buffer, &end, output + strlen (old), -1);
  else
    gtk_text_buffer_set_text (buffer, output, -1);
  if ((is_at_end || *old == '\0') && !g_str_equal (old, output))
    gtk_widget_add_tick_callback (GTK_WIDGET (self->view), scroll_to_end_cb, NULL, NULL);
  show_notice (self, *output == '\0' ? _ ("The command has written no output.") : "");
}

static void
read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminOutputWindow) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  gboolean is_denied = g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED);
  const char *output;

  if (g_cancellable_is_cancelled (self->closed))
    return;
  gtk_widget_set_sensitive (self->refresh, TRUE);
  if (reply != NULL)
    {
      g_variant_get (reply, "(&s)", &output);
      show_output (self, output);
    }
  else
    show_notice (self, is_denied && self->is_polled ? _ ("Newer output needs authorization. Press Refresh.")
                                                    : error->message);
  if (self->may_grow && !is_denied && self->poll_id == 0)
    self->poll_id = g_timeout_add_seconds (POLL_S, poll_cb, self);
}

static void
read_output (AdminOutputWindow *self, gboolean is_polled)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);
  ClusterObject *object = client != NULL ? cluster_client_get_object (client, self->path) : NULL;
  g_autoptr (AdminSequence) update = admin_sequence_read (client, "LastUpdate");
  gboolean may_ask;

  g_clear_handle_id (&self->poll_id, g_source_remove);
  if (object == NULL)
    {
      show_notice (self, _ ("The item no longer exists."));
      return;
    }
  self->is_polled = is_polled;
  self->may_grow = update != NULL && update->is_active;
  gtk_widget_set_sensitive (self->refresh, is_polled);
  may_ask = cluster_client_get_interactive (client);
  cluster_client_set_interactive (client, may_ask && !is_polled);
  cluster_object_query_async (object, "ReadUpdateLog", NULL, NULL, self->closed, read_cb, g_object_ref (self));
  cluster_client_set_interactive (client, may_ask);
}

static gboolean
poll_cb (gpointer user_data)
{
  AdminOutputWindow *self = user_data;

  self->poll_id = 0;
  read_output (self, TRUE);
  return G_SOURCE_REMOVE;
}

static void
refresh_cb (AdminOutputWindow *self)
{
  read_output (self, FALSE);
}

static void
admin_output_window_unrealize (GtkWidget *widget)
{
  AdminOutputWindow *self = ADMIN_OUTPUT_WINDOW (widget);

  g_cancellable_cancel (self->closed);
  g_clear_handle_id (&self->poll_id, g_source_remove);
  GTK_WIDGET_CLASS (admin_output_window_parent_class)->unrealize (widget);
}

static void
admin_output_window_finalize (GObject *object)
{
  AdminOutputWindow *self = ADMIN_OUTPUT_WINDOW (object);

  g_object_unref (self->connection);
  g_object_unref (self->closed);
  g_free (self->path);
  G_OBJECT_CLASS (admin_output_window_parent_class)->finalize (object);
}

static void
admin_output_window_class_init (AdminOutputWindowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_output_window_finalize;
  GTK_WIDGET_CLASS (klass)->unrealize = admin_output_window_unrealize;
  gtk_widget_class_add_binding_action (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, "window.close", NULL);
}

static void
admin_output_window_init (AdminOutputWindow *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *header = adw_header_bar_new (), *scrolled;
  GtkTextIter end;

  self->closed = g_cancellable_new ();
  self->refresh = admin_text_button_new (_ ("_Refresh"));
  g_signal_connect_swapped (self->refresh, "clicked", G_CALLBACK (refresh_cb), self);
  adw_header_bar_pack_start (ADW_HEADER_BAR (header), self->refresh);
  self->notice = g_object_new (GTK_TYPE_LABEL, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "visible", FALSE, NULL);
  gtk_widget_add_css_class (self->notice, "admin-banner");
  self->view = g_object_new (GTK_TYPE_TEXT_VIEW, "editable", FALSE, "monospace", TRUE, "wrap-mode", GTK_WRAP_WORD_CHAR,
                             "left-margin", 12, "right-margin", 12, "top-margin", 6, NULL);
  gtk_text_buffer_get_end_iter (gtk_text_view_get_buffer (self->view), &end);
  gtk_text_buffer_create_mark (gtk_text_view_get_buffer (self->view), "end", &end, FALSE);
  scrolled = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", self->view, "vexpand", TRUE, NULL);
  admin_accessible_set_name (GTK_WIDGET (self->view), _ ("Output"));
  admin_accessible_set_name (scrolled, _ ("Output"));
  gtk_box_append (GTK_BOX (box), header);
  gtk_box_append (GTK_BOX (box), self->notice);
  gtk_box_append (GTK_BOX (box), scrolled);
  adw_window_set_content (ADW_WINDOW (self), box);
}

void
admin_output_window_open (AdminContext *context, const char *node_path, const char *node_name)
{
  g_autofree char *title = g_strdup_printf (_ ("Update Output of %s"), node_name);
  GtkWindow *parent = admin_context_get_window (context);
  AdminOutputWindow *self =
    g_object_new (ADMIN_TYPE_OUTPUT_WINDOW, "title", title, "transient-for", parent, "destroy-with-parent", TRUE, NULL);

  self->connection = g_object_ref (admin_context_get_connection (context));
  self->path = g_strdup (node_path);
  gtk_window_set_default_size (GTK_WINDOW (self), MIN (gtk_widget_get_width (GTK_WIDGET (parent)), 760), 480);
  gtk_window_present (GTK_WINDOW (self));
  read_output (self, FALSE);
}
