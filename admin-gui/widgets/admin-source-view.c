/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>

#include "admin-source-view.h"

/* Shows a file or a log. It cannot be edited, and its colors follow the light or dark style. */
struct _AdminSourceView
{
  GtkSourceView parent_instance;
};

G_DEFINE_FINAL_TYPE (AdminSourceView, admin_source_view, GTK_SOURCE_TYPE_VIEW)

static void
follow_style (GtkTextView *view)
{
  const char *name = adw_style_manager_get_dark (adw_style_manager_get_default ()) ? "Adwaita-dark" : "Adwaita";

  gtk_source_buffer_set_style_scheme (
    GTK_SOURCE_BUFFER (gtk_text_view_get_buffer (view)),
    gtk_source_style_scheme_manager_get_scheme (gtk_source_style_scheme_manager_get_default (), name));
}

static void
admin_source_view_constructed (GObject *object)
{
  GtkTextView *view = GTK_TEXT_VIEW (object);

  G_OBJECT_CLASS (admin_source_view_parent_class)->constructed (object);
  g_object_set (view, "editable", FALSE, "monospace", TRUE, "accepts-tab", FALSE, "left-margin", 6, "right-margin", 6,
                "top-margin", 3, "bottom-margin", 12, NULL);
  g_object_set (gtk_text_view_get_buffer (view), "enable-undo", FALSE, "highlight-matching-brackets", FALSE, NULL);
  gtk_widget_set_direction (GTK_WIDGET (view), GTK_TEXT_DIR_LTR);
  g_signal_connect_object (adw_style_manager_get_default (), "notify::dark", G_CALLBACK (follow_style), view,
                           G_CONNECT_SWAPPED);
  follow_style (view);
}

static void
admin_source_view_class_init (AdminSourceViewClass *klass)
{
  gtk_source_init ();
  G_OBJECT_CLASS (klass)->constructed = admin_source_view_constructed;
}

static void
admin_source_view_init (AdminSourceView *self)
{
}
