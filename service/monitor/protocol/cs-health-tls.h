/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-health-url.h"

G_BEGIN_DECLS

/* Returns a TLS connection over @plain that accepts any certificate. The first write makes the handshake. */
GIOStream *cs_health_tls_new (GIOStream *plain, const CsHealthUrl *url, GError **error);

G_END_DECLS
