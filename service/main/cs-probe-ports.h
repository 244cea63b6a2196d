/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"

G_BEGIN_DECLS

/* Tells cluster-probe which ports to open, and which of their objects serve on this node. */
typedef struct _CsProbePorts CsProbePorts;

typedef void (*CsProbePortsFunc) (gpointer user_data);

CsProbePorts *
cs_probe_ports_new (CsEngine *engine, const char *socket_path, CsProbePortsFunc problem_changed, gpointer user_data);
void cs_probe_ports_free (CsProbePorts *self);
void cs_probe_ports_applied (CsProbePorts *self, const CsApplied *applied);
void cs_probe_ports_update (CsProbePorts *self);
gboolean cs_probe_ports_may_hold (CsProbePorts *self, guint16 port);
const char *cs_probe_ports_get_problem (CsProbePorts *self);

G_END_DECLS
