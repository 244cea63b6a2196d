/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

void admin_memory_prepare   (char            **argv);
void admin_memory_give_back (GDBusConnection  *connection);

G_END_DECLS
