/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-probe-port.h"
#include "cs-round.h"

G_BEGIN_DECLS

/* Whether the node's own cluster-probe may be listening on @port. */
typedef gboolean (*CsPortIsOwn) (guint16 port, gpointer user_data);

/* @error (nullable) says why the ProbePort with the database key @key cannot be set. */
typedef void (*CsPortPollDone) (const char *key, const GError *error, gpointer user_data);

void cs_port_poll_run (CsModel *model,
                       CsRequest *request,
                       GArray *ports,
                       const CsRoute *route,
                       CsPortPollDone done,
                       gpointer user_data);
void cs_port_poll_answer (CsRequest *request, CsPortIsOwn is_own, gpointer user_data);

G_END_DECLS
