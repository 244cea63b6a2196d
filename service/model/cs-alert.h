/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-properties.h"

G_BEGIN_DECLS

/* Common properties of an alert; the order is that of cs_alert_specs. */
enum
{
  CLUSTER_ALERT_PROPERTIES (CS_PROPERTY_CONSTANT)
};

/* The state of deliveries is kept apart from the alerts, so that it is no part of the configuration or its history.
 * Below the id of an alert are `Cursor` (t: events up to this id are done), `Last` (a{sv}: LastDelivery) and
 * `Open/KEY` (a{sv}: the delivered event of each open problem). */
#define CS_DELIVERIES_FOLDER "/deliveries/"
/* The incidents in PagerDuty and Alertmanager, and the settings of their receivers, which contain secrets. Both can
 * outlive their alert. */
#define CS_INCIDENTS_FOLDER CS_DELIVERIES_FOLDER "incidents/"
#define CS_RECEIVERS_FOLDER CS_INCIDENTS_FOLDER "receivers/"
/* While an alert follows problems: for each raised problem, the event that would raise it now (a{sv}). Its input
 * `acknowledged` is "yes" or empty. */
#define CS_OPEN_PROBLEMS_FOLDER "/problems/open/"

extern const ClusterPropertySpec cs_alert_specs[];

/* Where events are sent, and which ones. */
typedef struct
{
  char *id;
  char *path;
  CsProperties properties;
  GHashTable *private_properties; /* always empty */
  guint64 revision;
} CsAlert;

CsAlert *cs_alert_new (const char *id, const CsPropertyTable *table);
void cs_alert_free (CsAlert *self);
const char *cs_alert_get_name (CsAlert *self);
const char *cs_alert_get_method (CsAlert *self);
char *cs_alert_describe_target (CsAlert *self);
GVariant *cs_alert_get_last_delivery (CsAlert *self, CsTree *tree);
const char *cs_alert_get_state (CsAlert *self, CsTree *tree);
gboolean cs_alert_check (CsAlert *self, guint *property, GError **error);
gboolean cs_alert_has_format (CsAlert *self, const char *format);
gboolean cs_alert_follows_problems (CsAlert *self);
GPtrArray *cs_alert_list_filter_faults (CsAlert *self);
GUri *cs_alert_parse_url (const char *url);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsAlert, cs_alert_free)

G_END_DECLS
