/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-alert-wire.h"

G_BEGIN_DECLS

CsAlertResult cs_alert_deliver (GVariant *request, const char *sendmail, GError **error);

G_END_DECLS
