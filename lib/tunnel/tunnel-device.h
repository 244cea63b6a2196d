/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <sys/types.h>

#include <gio/gio.h>

G_BEGIN_DECLS

/* The node's WireGuard interface. The functions block, and exclude each other also across processes. */

typedef struct
{
  char *node;
  char *address; /* in the tunnel */
  char *key;
  char **endpoints;   /* its addresses outside the tunnel, the best first */
  gboolean is_pinned; /* the resource has named the network of the only endpoint; all resources then use that */
  guint attempt;      /* chooses among the endpoints */
  gboolean is_sought; /* set the endpoint; otherwise the kernel keeps that of the last packet */
} TunnelPeer;

/* What one resource needs. */
typedef struct
{
  const char *name;
  const char *address; /* this node's, in the tunnel */
  const char *endpoint;
  const char *const *members; /* the addresses of all nodes of the cluster; see remove_strangers() */
  GPtrArray *peers;           /* (element-type TunnelPeer) */
  uid_t uid;                  /* besides root and the kernel, this user may use @port in the tunnel */
  guint port;
} TunnelUser;

/* Lets other nodes test this node's UDP port before the tunnel exists. The rules affect no other traffic. */
gboolean tunnel_device_send_receipts (GError **error);
/* Creates or repairs whatever @user needs. Returns the public key. */
char *tunnel_device_apply (const TunnelUser *user, GError **error);
/* The last user removes the interface. */
void tunnel_device_leave (const char *name);
/* Lets wg-quick bring the tunnel up at each boot, before the systemd @unit (nullable). */
gboolean tunnel_device_hand_back (const char *name, const char *address, const char *unit, GError **error);
/* This node's address outside the tunnel, or NULL if it has not used the tunnel since its boot. */
char *tunnel_device_dup_endpoint (void);

G_END_DECLS
