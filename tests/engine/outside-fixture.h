/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-observation.h"
#include "drill-fixture.h"

/* The view from outside, on a simulated network 10.0.0.0/24 with the gateway 10.0.0.254. */

/* The sets of nodes have a bit for each. */
#define N1 (1U << 1)
#define N2 (1U << 2)
#define N3 (1U << 3)
#define ALL (N1 | N2 | N3)

typedef struct
{
  guint dead;       /* their switch ports forward nothing */
  guint closed;     /* their firewalls drop the clients' port */
  guint muzzled;    /* their firewalls drop their own requests */
  guint no_gateway; /* the gateway does not answer them */
  guint unnumbered; /* they have no address of their own on that interface */
  gboolean has_gateway;
  gboolean has_links; /* it is also a cluster network */
  CsRequestResult answer;
  const char *group; /* that has the address */
  guint n_observations, n_moves;
  CsLoopHost host;
} OutsideNetwork;

extern OutsideNetwork net;

void outside_kill_ports (guint dead);
void outside_begin (guint n_nodes, gboolean has_links, gboolean has_gateway);
void outside_add_address (const char *name, const char *address, const char *common);
void outside_start_web (const char *settings);
void outside_expect (guint ms, const char *owner, guint n_moves, const char *problems);
