/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The addresses at which a server may be reached, and the subnets of its clients. */

#include "cluster-resource.h"

/* Turns the names in listen_addresses or bind into numeric addresses. "0.0.0.0" and "::" stand for all. May block. */
char **site_network_resolve (const char *const *names);
/* Returns @served, this node's cluster addresses and the virtual ones, or "0.0.0.0" and "::" where they cover those. */
char **site_network_list_addresses (ClusterResource *resource, const char *const *served);
/* The subnets of the virtual addresses, or without any, of this node's cluster addresses. It omits unknown ones. */
char **site_network_list_subnets (ClusterResource *resource);
/* Whether @subnet, such as 10.0.0.0/24, may have hosts of the internet. */
gboolean site_network_is_public (const char *subnet);
