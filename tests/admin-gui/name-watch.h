/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

void     name_watch_begin       (void);
gboolean name_watch_lacks_label (GtkWidget *widget);
