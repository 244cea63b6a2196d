/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cluster-certificate.h"
#include "cs-health-url.h"

G_BEGIN_DECLS

/* One request of a health check. It runs in the thread-default main context, uses no proxy and follows no redirect. */
typedef struct CsHealthRequest CsHealthRequest;

/* Called once, and never before the request has been returned. The request is invalid from then on. @message names the
 * URL and the outcome. */
typedef void (*CsHealthFunc) (CsHealthAnswer answer, const char *message, gpointer user_data);
/* Called just before that, with the certificates that the request has received, also behind redirects. */
typedef void (*CsExpiryFunc) (CsHealthAnswer answer, const ClusterExpiry *expiry, gpointer user_data);

CsHealthRequest *cs_health_request_start (CsHealthUrl *url, guint timeout_ms, CsHealthFunc done, gpointer user_data);
CsHealthRequest *cs_health_request_poke (CsHealthUrl *url, guint timeout_ms, CsHealthFunc done, gpointer user_data);
void cs_health_request_watch_expiry (CsHealthRequest *self, CsExpiryFunc func);
void cs_health_request_cancel (CsHealthRequest *self);
CsHealthAnswer cs_health_request_run (CsHealthUrl *url, guint timeout_ms, char **message);

G_END_DECLS
