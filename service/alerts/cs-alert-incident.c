/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-alert-incident.h"

static const CsAlertIncident incidents[] = {
  { "problem-raised", "problem-resolved", NULL, FALSE },
  { "quorum-lost", "quorum-regained", "critical", FALSE },
  /* A node that was reset may have forgotten that it reported the loss. */
  { "quorum-lost", "node-up", "critical", TRUE },
  { "storage-full", "storage-free", "critical", FALSE },
};

/* Returns: the string @name of an `a{sv}`, or "" */
const char *
cs_alert_get_text (GVariant *dictionary, const char *name)
{
  const char *text = "";

  g_variant_lookup (dictionary, name, "&s", &text);
  return text;
}

/* Returns: the string @name among the inputs of @event, or "" */
const char *
cs_alert_get_input (GVariant *event, const char *name)
{
  g_autoptr (GVariant) inputs = NULL;

  /* Once @event is serialized, its children point into its own data. */
  g_variant_get_data (event);
  inputs = g_variant_lookup_value (event, "inputs", G_VARIANT_TYPE_VARDICT);
  return inputs != NULL ? cs_alert_get_text (inputs, name) : "";
}

gboolean
cs_alert_is_about_problem (GVariant *event)
{
  const char *kind = cs_alert_get_text (event, "kind");

  return g_str_equal (kind, "problem-raised") || g_str_equal (kind, "problem-resolved");
}

/* Returns: (nullable): the type of incident that @event resolves */
const CsAlertIncident *
cs_alert_incident_find_resolved (GVariant *event)
{
  const char *kind = cs_alert_get_text (event, "kind");

  for (guint i = 0; i < G_N_ELEMENTS (incidents); i++)
    if (g_str_equal (incidents[i].resolved_by, kind))
      return &incidents[i];
  return NULL;
}

gboolean
cs_alert_incident_is_opened (GVariant *event)
{
  const char *kind = cs_alert_get_text (event, "kind");

  for (guint i = 0; i < G_N_ELEMENTS (incidents); i++)
    if (g_str_equal (incidents[i].opened_by, kind))
      return TRUE;
  return FALSE;
}

/* Returns: the kind of the problem, or else of the opening event, or else of @event itself */
const char *
cs_alert_incident_get_kind (GVariant *event)
{
  const CsAlertIncident *resolved = cs_alert_incident_find_resolved (event);
  const char *problem = cs_alert_get_input (event, "problem");

  if (*problem != '\0')
    return problem;
  return resolved != NULL ? resolved->opened_by : cs_alert_get_text (event, "kind");
}

/* Returns: (transfer full): 64 hexadecimal digits that are the same for all events of one incident */
char *
cs_alert_incident_new_key (GVariant *event)
{
  const char *subject = cs_alert_get_input (event, "id");
  g_autofree char *text = NULL;

  if (*subject == '\0')
    g_variant_lookup (event, "object", "&o", &subject);
  text = g_strconcat (cs_alert_incident_get_kind (event), " ", subject, NULL);
  return g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);
}
