/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

void window_size_set (GtkWindow *window,
                      int        width,
                      int        height);
