/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-error-line.h"
#include "admin-log-line.h"
#include "admin-log-text.h"
#include "admin-moment.h"
#include "admin-source-view.h"

/* The lines of a log, with a search. The newest line stays in sight until the user scrolls away or selects text. */
struct _AdminLogText
{
  GtkBox parent_instance;

  GtkSourceSearchContext *search; /* (owned) */
  GtkTextBuffer *buffer;
  guint scroll_id;
  gboolean shows_end;
  double end; /* the scroll position that showed the end last */
  GtkWidget *entry;
  GtkLabel *count;
  GtkTextView *view;
};

G_DEFINE_FINAL_TYPE (AdminLogText, admin_log_text, GTK_TYPE_BOX)

static double
get_end (GtkAdjustment *scroll)
{
  return gtk_adjustment_get_upper (scroll) - gtk_adjustment_get_page_size (scroll);
}

static void
scroll_cb (gpointer user_data)
{
  AdminLogText *self = user_data;
  GtkAdjustment *scroll = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view));

  self->scroll_id = 0;
  self->end = get_end (scroll);
  if (self->shows_end && !gtk_text_buffer_get_has_selection (self->buffer))
    gtk_adjustment_set_value (scroll, self->end);
}

/* GTK measures lines bit by bit, so the end keeps moving after the text was set. */
static void
keep_end_in_sight (AdminLogText *self)
{
  if (self->scroll_id == 0 && self->search != NULL)
    self->scroll_id = g_idle_add_once (scroll_cb, self);
}

/* While the height changes, it is GTK that scrolls, and not the user. */
static void
scrolled_cb (AdminLogText *self, GtkAdjustment *scroll)
{
  if (self->scroll_id == 0 && ABS (get_end (scroll) - self->end) < 1)
    self->shows_end = gtk_adjustment_get_value (scroll) + 1 >= self->end;
}

static void
show_count (AdminLogText *self)
{
  int count = gtk_source_search_context_get_occurrences_count (self->search), position;
  g_autofree char *text = NULL;
  GtkTextIter start, end;

  gtk_text_buffer_get_selection_bounds (self->buffer, &start, &end);
  position = gtk_source_search_context_get_occurrence_position (self->search, &start, &end);
  if (*gtk_editable_get_text (GTK_EDITABLE (self->entry)) == '\0' || count < 0)
    text = g_strdup ("");
  else if (position > 0) /* Translators: the number of a search result, and how many there are */
    text = g_strdup_printf (_ ("Match %d of %d"), position, count);
  else
    text = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%d match", "%d matches", count), count);
  gtk_label_set_text (self->count, text);
}

static void
find (AdminLogText *self, gboolean is_later)
{
  GtkTextIter from, to, start, end;

  gtk_text_buffer_get_selection_bounds (self->buffer, &from, &to);
  if (is_later ? gtk_source_search_context_forward (self->search, &to, &start, &end, NULL)
               : gtk_source_search_context_backward (self->search, &from, &start, &end, NULL))
    {
      gtk_text_buffer_select_range (self->buffer, &start, &end);
      gtk_text_view_scroll_to_mark (self->view, gtk_text_buffer_get_insert (self->buffer), 0.1, FALSE, 0, 0);
    }
  show_count (self);
}

static void
find_earlier (AdminLogText *self)
{
  find (self, FALSE);
}

static void
find_later (AdminLogText *self)
{
  find (self, TRUE);
}

/* A search begins at the newest line. */
static void
search (AdminLogText *self)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (self->entry));
  GtkTextIter end;

  gtk_source_search_settings_set_search_text (gtk_source_search_context_get_settings (self->search), text);
  gtk_text_buffer_get_end_iter (self->buffer, &end);
  gtk_text_buffer_place_cursor (self->buffer, &end);
  find_earlier (self);
}

static void
stop_search (AdminLogText *self)
{
  gtk_editable_set_text (GTK_EDITABLE (self->entry), "");
  gtk_widget_grab_focus (GTK_WIDGET (self->view));
}

void
admin_log_text_find (AdminLogText *self)
{
  gtk_widget_grab_focus (self->entry);
}

void
admin_log_text_clear (AdminLogText *self)
{
  gtk_text_buffer_set_text (self->buffer, "", -1);
  self->shows_end = TRUE;
  keep_end_in_sight (self);
}

/* Shows the time of @line in the user's format, and highlights the application's errors. */
void
admin_log_text_append (AdminLogText *self, const char *line)
{
  const char *record = line + strspn (line, " ");
  gint64 time_us = admin_log_line_get_time (record);
  GtkTextIter end;

  gtk_text_buffer_get_end_iter (self->buffer, &end);
  if (time_us > 0)
    {
      g_autofree char *moment = admin_moment_format ((guint64) time_us);

      gtk_text_buffer_insert (self->buffer, &end, line, (int) (record - line));
      gtk_text_buffer_insert_with_tags_by_name (self->buffer, &end, moment, -1, "time", NULL);
      line = record + strcspn (record, " ");
    }
  gtk_text_buffer_insert_with_tags_by_name (self->buffer, &end, line, -1,
                                            admin_error_line_rate (record) > 0 ? "error" : NULL, NULL);
  gtk_text_buffer_insert (self->buffer, &end, "\n", -1);
}

static void
admin_log_text_dispose (GObject *object)
{
  AdminLogText *self = ADMIN_LOG_TEXT (object);

  g_clear_handle_id (&self->scroll_id, g_source_remove);
  if (self->search != NULL)
    g_signal_handlers_disconnect_by_data (self->search, self);
  g_clear_object (&self->search);
  G_OBJECT_CLASS (admin_log_text_parent_class)->dispose (object);
}

static void
admin_log_text_class_init (AdminLogTextClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_log_text_dispose;
  g_type_ensure (ADMIN_TYPE_SOURCE_VIEW);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/pages/admin-log-text.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminLogText, entry);
  gtk_widget_class_bind_template_child (widget_class, AdminLogText, count);
  gtk_widget_class_bind_template_child (widget_class, AdminLogText, view);
  gtk_widget_class_bind_template_callback (widget_class, search);
  gtk_widget_class_bind_template_callback (widget_class, stop_search);
  gtk_widget_class_bind_template_callback (widget_class, find_earlier);
  gtk_widget_class_bind_template_callback (widget_class, find_later);
}

static void
admin_log_text_init (AdminLogText *self)
{
  GtkAdjustment *scroll;

  gtk_widget_init_template (GTK_WIDGET (self));
  admin_accessible_set_name_of_parts (self->entry, _ ("Search the Log"));
  self->buffer = gtk_text_view_get_buffer (self->view);
  gtk_text_buffer_create_tag (self->buffer, "time", "foreground", "#808080", NULL);
  gtk_text_buffer_create_tag (self->buffer, "error", "weight", PANGO_WEIGHT_BOLD, "background", "rgba(224,27,36,0.15)",
                              NULL);
  self->search = gtk_source_search_context_new (GTK_SOURCE_BUFFER (self->buffer), NULL);
  gtk_source_search_settings_set_wrap_around (gtk_source_search_context_get_settings (self->search), TRUE);
  g_signal_connect_swapped (self->search, "notify::occurrences-count", G_CALLBACK (show_count), self);
  scroll = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view));
  g_signal_connect_object (scroll, "changed", G_CALLBACK (keep_end_in_sight), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (scroll, "value-changed", G_CALLBACK (scrolled_cb), self, G_CONNECT_SWAPPED);
}
