/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/*
 * The type controls with which a node looks at a virtual IP address from outside. See docs/recovery.md.
 *
 * The monitor host answers CS_OBSERVE_REQUEST for every type. Its input is url s, address s, timeout-ms u and
 * port-only b. Its output is result u (a CsRequestResult) and message s.
 *
 * A module of the class "network" may answer CS_OBSERVE_PATH. Its input is the private properties of the address, and
 * optionally peer s. CS_OBSERVE_HOLDER takes the same properties. Their outputs are described in docs/resource-api.md.
 */
#define CS_OBSERVE_REQUEST "org.cluster.request"
#define CS_OBSERVE_PATH "check-path"
#define CS_OBSERVE_HOLDER "check-holder"

/* The values are on the wire. */
typedef enum
{
  CS_REQUEST_UNKNOWN,
  CS_REQUEST_PASSED,
  CS_REQUEST_SLOW,    /* the port is open, and the server is late or says that it is unavailable */
  CS_REQUEST_ERROR,   /* the server answered with an error */
  CS_REQUEST_RESET,   /* the port is reachable, and nothing listens there */
  CS_REQUEST_BLOCKED, /* no answer to the handshake, or an ICMP error */
} CsRequestResult;

/* How far a node gets towards its gateway. These are the values of gateway-level. */
typedef enum
{
  CS_GATEWAY_NO_ROUTE,
  CS_GATEWAY_SILENT,
  CS_GATEWAY_ON_LINK, /* it answers ARP or neighbor discovery, but no ping */
  CS_GATEWAY_ANSWERS,
} CsGatewayLevel;

G_END_DECLS
