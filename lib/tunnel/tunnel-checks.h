/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* These block, and change nothing. */

gboolean tunnel_checks_find_software (GError **error);
/* The rules for nftables that answer the datagrams of the next function. They must come after the site's firewall. */
char *tunnel_checks_format_receipts (void);
/* Fails unless @address confirms that a datagram has passed its firewall on the tunnel's UDP port. That node needs the
 * tunnel, or tunnel_device_send_receipts(). Takes up to 4 s. */
gboolean tunnel_checks_reach_udp (const char *address, GError **error);
/* Whether @address accepts or refuses a connection itself. */
gboolean tunnel_checks_reach_tcp (const char *address, guint port, guint timeout_s, GCancellable *cancellable);
/* Accepts the tests of the peers at this node's @address in the tunnel. Several listeners can share it. */
GSocket *tunnel_checks_listen (const char *address, GError **error);
/* Closes the connections that have arrived. */
void tunnel_checks_drain (GSocket *listener);
/* Whether a connection reaches the listener at @address. A refusal proves nothing, because firewalls refuse too. */
gboolean tunnel_checks_reach_listener (const char *address, guint timeout_s, GCancellable *cancellable);
/* Sets the error that says how to open the firewall to @peer, and returns FALSE. */
gboolean tunnel_checks_fail_closed (const char *peer, GError **error);
/* The MTU of the route to @address, or that of Ethernet if there is none. */
guint tunnel_checks_get_path_mtu (const char *address);

G_END_DECLS
