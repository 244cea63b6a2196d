/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gtk/gtk.h>

#include "admin-icon-cache.h"

/*
 * GTK's icon theme caches icons without owning them, and preloads them on worker threads. When a worker drops the last
 * reference, a lookup on the main thread can get the icon while it is being finalized, and the program crashes. GTK has
 * no switch for preloading, so every icon keeps one reference. A cached icon is reused until the theme is reloaded.
 */

static void (*gtk_constructed) (GObject *icon);
static GAsyncQueue *kept_icons;

static void
keep_icon (GObject *icon)
{
  gtk_constructed (icon);
  g_async_queue_push (kept_icons, g_object_ref (icon));
}

/**
 * admin_icon_cache_keep_icons:
 *
 * Keeps every icon that GTK loads from now on until the program exits. It can be called more than once.
 */
void
admin_icon_cache_keep_icons (void)
{
  GObjectClass *icon_class;

  if (gtk_constructed != NULL)
    return;
  kept_icons = g_async_queue_new ();
  icon_class = g_type_class_ref (GTK_TYPE_ICON_PAINTABLE);
  gtk_constructed = icon_class->constructed;
  icon_class->constructed = keep_icon;
}
