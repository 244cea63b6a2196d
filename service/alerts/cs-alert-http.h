/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-alert-soup.h"
#include "cs-alert-wire.h"

G_BEGIN_DECLS

/* The first two functions add the credentials that they send to @secrets, because an error page may quote them. */
SoupMessage *cs_alert_http_new_message (const CsAlertSoup *soup, GVariant *request, GPtrArray *secrets, GError **error);
SoupSession *cs_alert_http_new_session (const CsAlertSoup *soup,
                                        SoupMessage *message,
                                        GVariant *variables,
                                        GPtrArray *secrets,
                                        GError **error);
CsAlertResult cs_alert_http_get_result (const CsAlertSoup *soup, SoupMessage *message);
const char *cs_alert_http_get_phrase (const CsAlertSoup *soup, guint status);

G_END_DECLS
