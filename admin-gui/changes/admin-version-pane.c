/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-moment.h"
#include "admin-source-view.h"
#include "admin-version-pane.h"

/* One of two versions of a file: its node, its date and its lines. */
struct _AdminVersionPane
{
  GtkBox parent_instance;

  GArray *rows; /* (owned) (nullable) (element-type AdminVersionsRow) */
  guint side;
  GtkLabel *title;
  GtkLabel *date;
  GtkScrolledWindow *scrolled;
  GtkTextView *view;
  GtkSourceGutterRenderer *numbers;
  AdwBin *footer;
};

G_DEFINE_FINAL_TYPE (AdminVersionPane, admin_version_pane, GTK_TYPE_BOX)

/* The sign says what the color says. */
static void
number_line_cb (AdminVersionPane *self, GObject *lines, guint line)
{
  const AdminVersionsRow *row =
    self->rows != NULL && line < self->rows->len ? &g_array_index (self->rows, AdminVersionsRow, line) : NULL;
  const char *sign = self->side == 0 ? "-" : "+";
  char text[16] = "";

  if (row != NULL && row->numbers[self->side] != 0)
    g_snprintf (text, sizeof text, "%u %s", row->numbers[self->side], row->is_changed ? sign : " ");
  gtk_source_gutter_renderer_text_set_text (GTK_SOURCE_GUTTER_RENDERER_TEXT (self->numbers), text, -1);
}

/* GTK would break a line at these characters, and the sides would no longer be level. */
static char **
split_lines (const char *text)
{
  g_autoptr (GString) plain = g_string_new (text);

  g_string_replace (plain, "\r", "␍", 0);
  g_string_replace (plain, "\u2028", "¶", 0);
  g_string_replace (plain, "\u2029", "¶", 0);
  return g_strsplit (plain->str, "\n", -1);
}

static void
show_lines (AdminVersionPane *self, const char *text)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (self->view);
  const char *change = self->side == 0 ? "removed" : "added";
  g_auto (GStrv) lines = split_lines (text);
  g_autofree char *widest = g_strdup_printf ("%u +", MAX (g_strv_length (lines), 10));
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (self->view), widest);
  GtkTextIter end;
  int width;

  gtk_text_buffer_get_end_iter (buffer, &end);
  for (guint i = 0; i < self->rows->len; i++)
    {
      const AdminVersionsRow *row = &g_array_index (self->rows, AdminVersionsRow, i);
      guint number = row->numbers[self->side];
      const char *filler = row->is_changed ? "" : "⋯";
      g_autofree char *line = g_strconcat (number != 0 ? lines[number - 1] : filler, "\n", NULL);

      gtk_text_buffer_insert_with_tags_by_name (buffer, &end, line, -1,
                                                number == 0 ? "filler" : (row->is_changed ? change : NULL), NULL);
    }
  gtk_text_buffer_get_start_iter (buffer, &end);
  gtk_text_buffer_place_cursor (buffer, &end);
  pango_layout_get_pixel_size (layout, &width, NULL);
  gtk_widget_set_size_request (GTK_WIDGET (self->numbers), width + 18, -1);
}

static char *
dup_title (const AdminVersions *versions, guint side)
{
  const char *name = versions->sides[side].node != NULL ? versions->sides[side].node : _ ("Cluster’s Version");

  if (!versions->is_planned)
    return g_strdup (name);
  /* Translators: %s is a node, or "Cluster’s Version" */
  return g_strdup_printf (side == 0 ? _ ("Replaced: %s") : _ ("Used: %s"), name);
}

static char *
dup_date (const AdminVersion *own, const AdminVersion *other)
{
  g_autofree char *moment = admin_moment_format (own->time_us);

  if (own->time_us == 0)
    return g_strdup (g_strcmp0 (own->text, "") == 0 ? _ ("Missing or empty") : _ ("Date unknown"));
  return g_strdup_printf (
    other->time_us != 0 && own->time_us > other->time_us ? _ ("Edited %s (newer)") : _ ("Edited %s"), moment);
}

/* Shows a @side of @versions. @rows (nullable) are from admin_versions_align(). */
void
admin_version_pane_show (AdminVersionPane *self, const AdminVersions *versions, guint side, GArray *rows)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (self->view);
  g_autofree char *title = dup_title (versions, side);
  g_autofree char *date = dup_date (&versions->sides[side], &versions->sides[1 - side]);

  g_clear_pointer (&self->rows, g_array_unref);
  self->side = side;
  gtk_label_set_text (self->title, title);
  gtk_label_set_text (self->date, date);
  admin_accessible_set_name (GTK_WIDGET (self->view), title);
  admin_accessible_set_name (GTK_WIDGET (self->scrolled), title);
  gtk_widget_set_visible (GTK_WIDGET (self->scrolled), rows != NULL);
  gtk_text_buffer_set_text (buffer, "", -1);
  if (rows == NULL)
    return;
  self->rows = g_array_ref (rows);
  gtk_source_buffer_set_language (
    GTK_SOURCE_BUFFER (buffer), gtk_source_language_manager_guess_language (gtk_source_language_manager_get_default (),
                                                                            versions->name, "text/plain"));
  show_lines (self, versions->sides[side].text);
}

void
admin_version_pane_scroll_with (AdminVersionPane *self, AdminVersionPane *other)
{
  g_object_bind_property (gtk_scrolled_window_get_vadjustment (self->scrolled), "value",
                          gtk_scrolled_window_get_vadjustment (other->scrolled), "value", G_BINDING_BIDIRECTIONAL);
}

void
admin_version_pane_set_button (AdminVersionPane *self, GtkWidget *button)
{
  adw_bin_set_child (self->footer, button);
  gtk_widget_set_visible (GTK_WIDGET (self->footer), TRUE);
}

static void
admin_version_pane_finalize (GObject *object)
{
  g_clear_pointer (&ADMIN_VERSION_PANE (object)->rows, g_array_unref);
  G_OBJECT_CLASS (admin_version_pane_parent_class)->finalize (object);
}

static void
admin_version_pane_class_init (AdminVersionPaneClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_version_pane_finalize;
  g_type_ensure (ADMIN_TYPE_SOURCE_VIEW);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/changes/admin-version-pane.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminVersionPane, title);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionPane, date);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionPane, scrolled);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionPane, view);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionPane, footer);
}

static void
admin_version_pane_init (AdminVersionPane *self)
{
  GtkTextBuffer *buffer;

  gtk_widget_init_template (GTK_WIDGET (self));
  buffer = gtk_text_view_get_buffer (self->view);
  gtk_text_buffer_create_tag (buffer, "removed", "paragraph-background", "rgba(224,27,36,0.2)", NULL);
  gtk_text_buffer_create_tag (buffer, "added", "paragraph-background", "rgba(46,194,126,0.25)", NULL);
  gtk_text_buffer_create_tag (buffer, "filler", "paragraph-background", "rgba(128,128,128,0.12)", NULL);
  self->numbers = g_object_new (GTK_SOURCE_TYPE_GUTTER_RENDERER_TEXT, "xalign", 1.0, "xpad", 4, NULL);
  g_signal_connect_object (self->numbers, "query-data", G_CALLBACK (number_line_cb), self, G_CONNECT_SWAPPED);
  gtk_source_gutter_insert (gtk_source_view_get_gutter (GTK_SOURCE_VIEW (self->view), GTK_TEXT_WINDOW_LEFT),
                            self->numbers, 0);
}
