/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* These block, and change nothing. */

gboolean tunnel_checks_find_software (GError **error);
/* Fails if a firewall blocks the tunnel's UDP port at @address. The tunnel need not exist. Takes up to 4 s. */
gboolean tunnel_checks_reach_udp (const char *address, GError **error);
/* Whether @address accepts or refuses a connection itself. */
gboolean tunnel_checks_reach_tcp (const char *address, guint port, guint timeout_s, GCancellable *cancellable);
/* Sets the error that says how to open the firewall to @peer, and returns FALSE. */
gboolean tunnel_checks_fail_closed (const char *peer, GError **error);
/* The MTU of the route to @address, or that of Ethernet if there is none. */
guint tunnel_checks_get_path_mtu (const char *address);

G_END_DECLS
