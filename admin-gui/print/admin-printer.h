/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

void               admin_printer_add_action    (AdminContext *context);
GtkPrintOperation *admin_printer_new_operation (AdminContext *context);

G_END_DECLS
