/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-health-url.h"

G_BEGIN_DECLS

/* Returns a TLS connection over @plain that accepts any certificate. The first write makes the handshake. */
GIOStream *cs_health_tls_new (GIOStream *plain, const CsHealthUrl *url, GError **error);

/* Without GIO's optional module for TLS, a greeting still shows whether a port speaks TLS. */
gboolean cs_health_tls_is_available (void);
void cs_health_tls_greet (GString *request);
gboolean cs_health_tls_is_record (const GString *reply);

G_END_DECLS
