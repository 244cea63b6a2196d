/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

/* The incidents at one receiver, as the cluster database records them. */
typedef struct
{
  CsModel *model;
  char *name;        /* of its keys */
  CsAlert *settings; /* a copy of the alert from the last time that it had this receiver */
  gboolean is_used;  /* the alert is enabled, and still has this receiver */
} CsIncidentList;

void cs_incident_list_init (CsIncidentList *self, CsModel *model, const char *name, GVariant *stored);
void cs_incident_list_clear (CsIncidentList *self);
gboolean cs_incident_list_has_receiver (const CsIncidentList *self, CsAlert *alert);
void cs_incident_list_take_settings (CsIncidentList *self, CsAlert *alert);
gboolean cs_incident_list_update (const CsIncidentList *self, gint64 now_us, CsTransaction *change);
GVariant *cs_incident_list_get_next (const CsIncidentList *self, gboolean repeats, CsTransaction *delivered);

G_END_DECLS
