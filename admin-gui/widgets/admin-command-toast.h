/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

void admin_command_toast_add (AdminContext *context,
                              const char   *text,
                              char         *command);

G_END_DECLS
