/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* An incident is a condition that one event opens and a later event resolves. */
typedef struct
{
  const char *opened_by;
  const char *resolved_by;
  const char *severity; /* (nullable): of the opening event; %NULL: both events have the same */
  gboolean is_implied;  /* the second event is routine, and usually finds nothing to resolve */
} CsAlertIncident;

const char *cs_alert_get_text (GVariant *dictionary, const char *name);
const char *cs_alert_get_input (GVariant *event, const char *name);
gboolean cs_alert_is_about_problem (GVariant *event);
const CsAlertIncident *cs_alert_incident_find_resolved (GVariant *event);
gboolean cs_alert_incident_is_opened (GVariant *event);
const char *cs_alert_incident_get_kind (GVariant *event);
char *cs_alert_incident_new_key (GVariant *event);

G_END_DECLS
