/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-probe-port.h"

G_BEGIN_DECLS

typedef struct
{
  gboolean is_synchronous;
  guint64 lag_bytes; /* 0 if it is not known */
} CsReplicaStatus;

gboolean cs_port_status_is_up (CsEngine *engine, const CsProbePort *port);
gboolean cs_port_status_is_replica (CsEngine *engine, const CsProbePort *port, CsReplicaStatus *status);

G_END_DECLS
