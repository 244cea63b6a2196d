/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team-problems.h"

G_BEGIN_DECLS

/* A cluster whose resources have health checks. A check runs every second, and three misses count. */

#define MINUTE_MS 60000

extern guint n_moves, n_stops; /* since settle(); a stop is one for a health check */

void begin (guint n_nodes);
void settle (void);
void begin_web (guint n_nodes);
void begin_proxy (void);
void sicken (guint number, const char *resource);
void sicken_all (const char *resource);
void cure (guint number);
gboolean has_outage (guint number);
gboolean serves (guint number, const char *resource);
void set_evidence (CsEvidence evidence);

G_END_DECLS
