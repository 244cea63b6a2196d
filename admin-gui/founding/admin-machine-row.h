/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-founding.h"

G_BEGIN_DECLS

GtkWidget *admin_machine_row_new (AdminFounding *founding,
                                  AdminMachine  *machine);

G_END_DECLS
