/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-probe-port.h"

G_BEGIN_DECLS

gboolean cs_port_status_is_up (CsEngine *engine, const CsProbePort *port);

G_END_DECLS
