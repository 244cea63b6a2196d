/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cluster-certificate.h"
#include "cs-health-url.h"

G_BEGIN_DECLS

/* One request of a health check. It runs in the thread-default main context, uses no proxy and follows no redirect. */
typedef struct CsHealthRequest CsHealthRequest;

/* Called once, and never before the request has been returned. The request is invalid afterwards. @message names the
 * URL and the outcome. */
typedef void (*CsHealthFunc) (CsHealthAnswer answer, const char *message, gpointer user_data);

CsHealthRequest *cs_health_request_start (CsHealthUrl *url, guint timeout_ms, CsHealthFunc done, gpointer user_data);
CsHealthRequest *cs_health_request_poke (CsHealthUrl *url, guint timeout_ms, CsHealthFunc done, gpointer user_data);
const ClusterExpiry *cs_health_request_get_expiry (CsHealthRequest *self);
void cs_health_request_cancel (CsHealthRequest *self);
CsHealthAnswer cs_health_request_run (CsHealthUrl *url, guint timeout_ms, char **message);

G_END_DECLS
