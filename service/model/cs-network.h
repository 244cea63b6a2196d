/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-properties.h"

G_BEGIN_DECLS

#define CS_NETWORKS_MAX 8

/* Common properties of a network; the order is that of cs_network_specs. */
enum
{
  CLUSTER_NETWORK_PROPERTIES (CS_PROPERTY_CONSTANT)
};

extern const ClusterPropertySpec cs_network_specs[];

/**
 * CsNetwork:
 * @id: number of the link, from 0, as Corosync counts them
 * @path: on the bus
 * @properties: see the enumeration
 * @private_properties: name → value, free
 * @revision: of its last change; 0: it never was
 * @address: the subnet with its prefix length; empty: no node has said it yet
 * @state: `up`, `partitioned`, `down` or `unavailable`
 *
 * A network that nodes hear each other on. It exists as long as a node has an address in it; the database has only what was changed.
 */
typedef struct
{
  char *id;
  char *path;
  CsProperties properties;
  GHashTable *private_properties;
  guint64 revision;
  char *address;
  const char *state;
  char *generated_name;
} CsNetwork;

CsNetwork  *cs_network_new      (const char *id, const CsPropertyTable *table);
void        cs_network_free     (CsNetwork *self);
const char *cs_network_get_name (CsNetwork *self);

G_END_DECLS
