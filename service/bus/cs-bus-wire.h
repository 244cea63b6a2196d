/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* The system bus disconnects a sender whose message exceeds 32 MiB or 64 levels. These leave room for the header. */
#define CS_BUS_WIRE_SIZE_MAX (31 * 1024 * 1024)
#define CS_BUS_WIRE_DEPTH_MAX 60

gboolean cs_bus_wire_check (GVariant *body, GError **error);

G_END_DECLS
