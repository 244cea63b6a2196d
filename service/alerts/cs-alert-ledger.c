/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-alert-incident.h"
#include "cs-alert-ledger.h"

/*
 * The open problems that an alert has delivered. They are committed together with its cursor, so any coordinator can
 * resolve them, even after the filter or a name has changed.
 */

/* Keeps a repetition within the size that cluster-alert reads. */
#define LISTED_MAX 2000

/* Returns: (transfer full) (nullable): %NULL unless @event is about a problem */
static char *
new_key (CsAlert *alert, GVariant *event)
{
  g_autofree char *incident = NULL;

  if (!cs_alert_is_about_problem (event))
    return NULL;
  incident = cs_alert_incident_new_key (event);
  return g_strconcat (CS_DELIVERIES_FOLDER, alert->id, "/Open/", incident, NULL);
}

static GVariant *
extend (GVariant *event, const char *name, GVariant *value)
{
  g_autoptr (GVariantDict) fields = g_variant_dict_new (event);

  g_variant_dict_insert_value (fields, name, value);
  return g_variant_dict_end (fields);
}

static gboolean
list_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  GPtrArray *events = user_data;

  if (g_variant_is_of_type (value, G_VARIANT_TYPE_VARDICT))
    g_ptr_array_add (events, value);
  return events->len < LISTED_MAX;
}

/* Returns: (transfer none) (nullable): the delivered event that raised the problem of @event */
GVariant *
cs_alert_ledger_find (CsModel *model, CsAlert *alert, GVariant *event)
{
  g_autofree char *key = new_key (alert, event);
  GVariant *opened = key != NULL ? cs_tree_lookup (cs_model_get_tree (model), key, NULL) : NULL;

  return opened != NULL && g_variant_is_of_type (opened, G_VARIANT_TYPE_VARDICT) ? opened : NULL;
}

/* Returns: (transfer full): @event for cluster-alert. If its problem is open, it has `opened` and that event's
 * `cluster`. */
GVariant *
cs_alert_ledger_complete (CsModel *model, CsAlert *alert, GVariant *event)
{
  GVariant *opened = cs_alert_ledger_find (model, alert, event);
  g_autoptr (GVariant) named = NULL;

  if (opened == NULL)
    return g_variant_ref (event);
  named = g_variant_ref_sink (extend (event, "cluster", g_variant_new_string (cs_alert_get_text (opened, "cluster"))));
  return g_variant_ref_sink (extend (named, "opened", opened));
}

/* Adds to @change what the delivery of @event opens or closes. */
void
cs_alert_ledger_record (CsModel *model, CsAlert *alert, GVariant *event, CsTransaction *change)
{
  g_autofree char *key = new_key (alert, event);
  GVariant *opened = cs_alert_ledger_find (model, alert, event);
  const char *cluster =
    opened != NULL ? cs_alert_get_text (opened, "cluster") : cs_model_get_name (model, CS_OBJECT_CLUSTER, "");

  if (key != NULL && cs_alert_incident_is_opened (event))
    cs_transaction_set (change, key, extend (event, "cluster", g_variant_new_string (cluster)));
  else if (key != NULL)
    cs_transaction_delete (change, key);
}

/* Adds to @change that the problem of @event is no longer open. */
void
cs_alert_ledger_forget (CsAlert *alert, GVariant *event, CsTransaction *change)
{
  g_autofree char *key = new_key (alert, event);

  cs_transaction_delete (change, key);
}

/* Adds the events of the open problems to @events, without references. */
void
cs_alert_ledger_list (CsModel *model, CsAlert *alert, GPtrArray *events)
{
  g_autofree char *prefix = g_strconcat (CS_DELIVERIES_FOLDER, alert->id, "/Open/", NULL);

  cs_tree_visit (cs_model_get_tree (model), prefix, list_cb, events);
}
