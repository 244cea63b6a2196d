/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-alert-channel.h"

G_BEGIN_DECLS

/* Makes the incidents in PagerDuty and Alertmanager follow the problems. It exists only on the coordinator. */
typedef struct CsIncidentSenders CsIncidentSenders;

CsIncidentSenders *cs_incident_senders_new (CsAlertHost *host);
void cs_incident_senders_free (CsIncidentSenders *self);
void cs_incident_senders_run (CsIncidentSenders *self);

G_END_DECLS
