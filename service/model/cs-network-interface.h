/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-properties.h"

G_BEGIN_DECLS

/*
 * What a node says of its own interfaces: number of the network, address, prefix length, adapter, whether that has a link (`up`, `down`,
 * `unknown`), and the nodes that it hears there with the time there and back in microseconds (0: not measured).
 */
#define CS_LINKS_TYPE G_VARIANT_TYPE ("a(usussa(uu))")

/* Common properties of a network interface; the order is that of cs_network_interface_specs. */
enum
{
  CLUSTER_NETWORK_INTERFACE_PROPERTIES (CS_PROPERTY_CONSTANT)
};

extern const ClusterPropertySpec cs_network_interface_specs[];

/**
 * CsNetworkInterface:
 * @id: that of its node, then one digit: that of its network
 * @path: on the bus
 * @properties: see the enumeration
 * @private_properties: name → value, free
 * @revision: of its last change; 0: it never was
 * @node: id of its node
 * @network: id of its network
 * @address: as the list of nodes has it
 * @is_told: its node is there and has said the rest
 * @adapter: name of the adapter; empty: none has the address
 * @link_state: `up`, `down` or `unknown`
 * @prefix: length of the subnet's prefix; 0: not known
 * @heard: (element-type utf8): ids of the nodes that it hears
 * @latency_us: median of the times there and back; 0: not measured
 * @state: `up`, `failed`, `unreachable` or `unavailable`
 *
 * An address of a node in a network. It exists as long as the node has it; the database has only what was changed.
 */
typedef struct
{
  char *id;
  char *path;
  CsProperties properties;
  GHashTable *private_properties;
  guint64 revision;
  char *node;
  char *network;
  char *address;
  gboolean is_told;
  char *adapter;
  char *link_state;
  guint prefix;
  GPtrArray *heard;
  guint latency_us;
  const char *state;
  char *generated_name;
} CsNetworkInterface;

char               *cs_network_interface_build_id (const char *node, guint network);
CsNetworkInterface *cs_network_interface_new      (const char *id, const CsPropertyTable *table);
void                cs_network_interface_free     (CsNetworkInterface *self);
const char         *cs_network_interface_get_name (CsNetworkInterface *self);
gboolean            cs_network_interface_hears    (CsNetworkInterface *self, CsNetworkInterface *other);
char               *cs_network_interface_explain  (CsNetworkInterface *self);
void                cs_network_interface_tell     (CsNetworkInterface *self, GVariant *link);

G_END_DECLS
