/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define TUNNEL_INTERFACE "cluster-wg"
#define TUNNEL_PORT 5414
/* Link-local, so no site routes it. */
#define TUNNEL_SUBNET "169.254.212.0/22"
#define TUNNEL_MTU_MAX 8912

/* Whether a resource's replication uses the tunnel. Begin with all fields zero. */
typedef struct
{
  gboolean is_open; /* all peers answer through the tunnel */
  gboolean is_used;
} TunnelChoice;

char *tunnel_rules_format_address (guint node_id);
/* @address may be NULL. */
gboolean tunnel_rules_is_address (const char *address);
/* Returns the public key and perhaps an IP address, or NULL if @text (nullable) is not such an announcement. */
char **tunnel_rules_parse_announcement (const char *text);
guint tunnel_rules_fit_mtu (guint path_mtu);
/* Whether a connection with these stored addresses, which may be empty, is new or has begun to use the tunnel. */
gboolean tunnel_rules_is_required (const char *address, const char *peer_address);
/* Updates is_used, and returns it. Only the user's setting, @is_enabled, leads back to clear text. */
gboolean tunnel_rules_choose (TunnelChoice *self, gboolean is_enabled, gboolean is_required);
/* Returns the keys in the output of `wg show allowed-ips` that have none of the @addresses. */
char **tunnel_rules_list_strangers (const char *listing, const char *const *addresses);

G_END_DECLS
