/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-window.h"

G_BEGIN_DECLS

void               admin_printer_add_action    (AdminWindow *window);
GtkPrintOperation *admin_printer_new_operation (AdminWindow *window);

G_END_DECLS
