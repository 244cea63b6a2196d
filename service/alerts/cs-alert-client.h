/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-alert-wire.h"
#include "cs-model.h"

G_BEGIN_DECLS

/* Called once, from the main loop. @message is the cause of a failure. */
typedef void (*CsAlertSent) (CsAlertResult result, const char *message, gpointer user_data);

/* What all deliveries of a node share. */
typedef struct
{
  CsModel *model;
  char *socket_path;
} CsAlertClient;

void cs_alert_client_send (const CsAlertClient *self,
                           CsAlert *alert,
                           GVariant *event,
                           guint limit_ms,
                           CsAlertSent done,
                           gpointer user_data);

G_END_DECLS
