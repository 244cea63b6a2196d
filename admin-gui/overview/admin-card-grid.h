/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

void admin_card_grid_attach (GtkWidget *container, int card_ems);

G_END_DECLS
