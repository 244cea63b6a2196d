/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-alert-client.h"
#include "cs-database.h"

G_BEGIN_DECLS

/* An event that the receiver has refused this often is skipped. */
#define CS_ALERT_REJECTIONS_MAX 10

/* What the channels of a node share. It outlives them. */
typedef struct
{
  CsAlertClient client;
  CsDatabase *database;
  guint64 last_event;    /* id of the newest recorded event */
  gboolean is_in_charge; /* this node delivers the recorded events */
  gboolean is_stopping;  /* a clean shutdown may already have stopped what deliveries need */
  GVariant *quorum_loss; /* (nullable): the event that this node sent, until it regains quorum */
} CsAlertHost;

/* The deliveries of one enabled alert. */
typedef struct CsAlertChannel CsAlertChannel;

CsAlertChannel *cs_alert_channel_new (CsAlertHost *host, CsAlert *alert);
void cs_alert_channel_close (CsAlertChannel *self);
void cs_alert_channel_load (CsAlertChannel *self);
void cs_alert_channel_update (CsAlertChannel *self);
void cs_alert_channel_offer (CsAlertChannel *self, GVariant *event);
void cs_alert_channel_run (CsAlertChannel *self);
gboolean cs_alert_has_failed (const CsAlertHost *host, CsAlertResult result, gint64 first_attempt_us);
void cs_alert_add_outcome (CsTransaction *change, CsModel *model, CsAlert *alert, const char *failure);
void cs_alert_add_rejection (CsTransaction *change, CsAlert *alert, const char *kind, const char *message);

G_END_DECLS
