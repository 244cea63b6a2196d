/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-health-url.h"
#include "sim-machine.h"

G_BEGIN_DECLS

/* A site is a server with a health check behind a virtual IP address. */
typedef enum
{
  SIM_WEB,   /* one server, which moves with its address */
  SIM_PROXY, /* an instance on every node, and an address that follows them */
  SIM_N_SITES,
} SimSiteKind;

typedef enum
{
  SIM_WELL,
  /* These last for a time, whatever the cluster does. A server has one of them at most. */
  SIM_SLOW,      /* it rejects an invalid request at once, and answers the others late */
  SIM_SATURATED, /* it is silent, and works on its disk */
  SIM_STORAGE,   /* it is silent, and waits for a file server */
  SIM_CLOSED,    /* status 503 */
  SIM_ERRORS,
  SIM_FLAKY, /* some of its answers are errors */
  /* These end with the process. */
  SIM_HUNG,
  SIM_DEAF, /* it refuses connections */
  SIM_DEAD,
  /* These are faults of the node, and last for a time. */
  SIM_FIREWALL,
  SIM_NO_START,
  SIM_NO_STOP,
  SIM_N_AILMENTS,
} SimAilment;

typedef struct _SimCheck SimCheck;

/* The truth about a site on one node. */
typedef struct
{
  SimNode *node;
  SimSiteKind kind;
  char *id;        /* (nullable): of the server's resource on this node */
  SimCheck *check; /* (nullable) */
  gint64 until[SIM_N_AILMENTS];
  guint error_rate, error_streak; /* per mille; errors in a row */

  /* What the rules remember */
  gint64 seen_at[SIM_N_AILMENTS];
  gint64 well_at, unwell_at; /* when it last could have served, and last failed to */
  gint64 failed_start_at;    /* 0: its last start has succeeded */
  gint64 tried_at;           /* when it was last stopped for errors */
  gboolean has_suffered;
  guint starts;
} SimServer;

typedef struct
{
  SimServer servers[SIM_NODES_MAX + 1];
  guint32 holder;     /* the node that took the address last */
  gint64 changed_at;  /* a fault last began or ended */
  gint64 steadied_at; /* when the holder's check ceased to be flaky, so that the cluster could act again */
  gint64 asked_at;    /* an operator last moved it */
  gint64 broken_at;   /* a server that had worked on its node was last stopped for errors */
  gint64 served_at, arrived_at, reported_at;
  guint interruptions; /* since @changed_at, except for those below */
  guint escapes;       /* since then, the stops for a closed port */
} SimSite;

struct _SimSites
{
  SimSite sites[SIM_N_SITES];
  gint64 lost_at[SIM_NODES_MAX + 1]; /* the node was last seen off, cut off, or without its service or lease */
  gboolean is_lost[SIM_NODES_MAX + 1];
  guint64 incarnations[SIM_NODES_MAX + 1]; /* shows a restart of the service between two looks */
};

typedef struct
{
  const char *group, *server, *address_group, *address, *ip;
  guint port, interval_ms;
} SimSiteSpec;

extern const SimSiteSpec sim_site_specs[SIM_N_SITES];

/* sim-servers.c */
void sim_servers_draw (SimStory *story);
void sim_servers_open (Sim *sim);
void sim_servers_close (Sim *sim);
void sim_servers_add (const SimStory *story, CsTransaction *transaction);
void sim_servers_equip (SimMachine *machine);
void sim_servers_strike (Sim *sim, const SimFault *fault);
void sim_servers_look (Sim *sim);
char *sim_servers_find_unrest (SimNode *node);
SimServer *sim_server_get (SimNode *node, SimSiteKind kind);
TeamMonitor *sim_server_get_monitor (const SimServer *self);
MonitorState sim_server_get_address_state (const SimServer *self);
gboolean sim_server_has (const SimServer *self, SimAilment ailment);
SimAilment sim_server_get_ailment (const SimServer *self);
CsHealthAnswer sim_server_answer (SimServer *self, gboolean is_invalid);
const char *sim_ailment_to_string (SimAilment ailment);

/* sim-checks.c */
void sim_checks_order (SimServer *server, const CsOrder *order);
gboolean sim_checks_is_running (const SimServer *server);
gboolean sim_checks_is_unsteady (const SimServer *server);
void sim_checks_end (SimServer *server);
void sim_checks_repeat (SimNode *node);
void sim_checks_observe_cb (CsAction *action, gpointer user_data);

/* sim-harm.c */
void sim_harm_note_change (Sim *sim, SimSiteKind kind);
void sim_harm_check_server_order (SimServer *server, const CsOrder *order);
void sim_harm_check_address_order (SimServer *server, const CsOrder *order);
void sim_harm_check_fencing (SimNode *target);
void sim_harm_look (Sim *sim);

G_END_DECLS
