/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "window-picture.h"

/* For people who want to see it: a picture in the folder that ADMIN_PICTURES names. */
void
take_picture (GtkWidget *widget, const char *name)
{
  const char *folder = g_getenv ("ADMIN_PICTURES");
  g_autofree char *file = folder != NULL ? g_strdup_printf ("%s/%s.png", folder, name) : NULL;
  g_autoptr (GdkPaintable) paintable = NULL;
  g_autoptr (GdkTexture) texture = NULL;
  GtkSnapshot *snapshot;
  GskRenderNode *node;

  if (file == NULL)
    return;
  for (guint i = 0; i < 3; i++)
    gtk_test_widget_wait_for_draw (widget);
  paintable = gtk_widget_paintable_new (widget);
  snapshot = gtk_snapshot_new ();
  gdk_paintable_snapshot (paintable, snapshot, gtk_widget_get_width (widget), gtk_widget_get_height (widget));
  node = gtk_snapshot_free_to_node (snapshot);
  texture = gsk_renderer_render_texture (gtk_native_get_renderer (GTK_NATIVE (widget)), node, NULL);
  gdk_texture_save_to_png (texture, file);
  gsk_render_node_unref (node);
}
