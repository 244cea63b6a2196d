/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "window-size.h"

#define FRAME_WIDTH 10 /* without a window manager a window has a frame of its own within its size */
#define STEADY_FRAMES 3
#define MAX_FRAMES 200

/* Returns when a window that is shown has that size.
 *
 * GTK keeps the size that a window has in the same place as the one that is wished: news from the display about an earlier size
 * overwrites the wish. So it is repeated until it has held. */
void
window_size_set (GtkWindow *window,
                 int        width,
                 int        height)
{
  GtkWidget *widget = GTK_WIDGET (window);

  for (guint frames = 0, steady = 0; steady < STEADY_FRAMES; frames++)
    {
      ck_assert_msg (frames < MAX_FRAMES, "it stays %d pixels wide, not %d", gtk_widget_get_width (widget), width);
      gtk_window_set_default_size (window, width, height);
      gdk_display_sync (gtk_widget_get_display (widget));
      gtk_test_widget_wait_for_draw (widget);
      steady = ABS (gtk_widget_get_width (widget) - width) <= FRAME_WIDTH ? steady + 1 : 0;
    }
}
