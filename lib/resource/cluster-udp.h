/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* The UDP sockets of local servers. Private to the service and the shipped resource types. */

gint64 cluster_udp_count_unread (GInetSocketAddress *server);
GArray *cluster_udp_find_misdirected (const GArray *pids, const char *virtual_address);
char *cluster_udp_describe (guint16 port, const char *virtual_address);

G_END_DECLS
