/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-settings.h"
#include "admin-window-size.h"

/**
 * admin_window_size_keep:
 * @window: a window that is not shown yet
 *
 * Gives it the size that the last one had, and keeps its own for the next. A program that is not installed has no settings; its windows begin as they are.
 */
void
admin_window_size_keep (GtkWindow *window)
{
  const struct
  {
    const char *key;
    const char *property;
  } kept[] = {
    { "window-width", "default-width" },
    { "window-height", "default-height" },
    { "is-maximized", "maximized" },
  };
  GSettings *settings = admin_settings_get ();

  if (settings == NULL)
    return;
  /* Read once: another window does not change the size of this one. */
  for (guint i = 0; i < G_N_ELEMENTS (kept); i++)
    g_settings_bind (settings, kept[i].key, window, kept[i].property, G_SETTINGS_BIND_GET | G_SETTINGS_BIND_SET | G_SETTINGS_BIND_GET_NO_CHANGES);
}
