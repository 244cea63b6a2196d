/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *admin_remark_list_new (GListStore *remarks,
                                  const char *name);

G_END_DECLS
