/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"

/* Checks each alert that a transaction changes as a whole, because its properties depend on each other. */

static void
warn_of_filter (CsRequest *request, CsAlert *alert)
{
  g_autoptr (GPtrArray) warnings = cs_alert_list_filter_faults (alert);

  for (guint i = 0; i < warnings->len; i++)
    cs_request_add_warning (request, warnings->pdata[i]);
}

static gboolean
check_alert_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  CsGate *gate = user_data;
  g_autoptr (CsTree) after = cs_tree_new ();
  g_autoptr (CsAlert) alert = NULL;
  g_autofree char *prefix = NULL;
  guint property;
  CsKey parts;

  if (!cs_key_parse (key, &parts))
    return TRUE;
  if (parts.is_private && cs_overlay_lookup (gate->after, key) != NULL)
    {
      gate->key = g_strdup (key);
      g_set_error_literal (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                           _ ("An alert has no private properties. To pass values to its program, set Environment"));
      return FALSE;
    }
  prefix = cs_key_sibling (key, &parts, "");
  cs_overlay_copy (gate->after, prefix, after);
  alert = cs_alert_new (parts.id, cs_model_get_table (gate->engine->model, CS_OBJECT_ALERT));
  cs_properties_load (&alert->properties, after, prefix);
  if (g_str_equal (parts.property, "Kinds") || g_str_equal (parts.property, "Severity"))
    warn_of_filter (gate->request, alert);
  if (g_str_equal (parts.property, "Program")
      && strchr (cs_properties_get_string (&alert->properties, CS_ALERT_PROGRAM), ' ') != NULL)
    cs_request_add_warning (gate->request,
                            _ ("An alert's Program takes no arguments, so its blanks are part of the path. "
                               "To pass values, set Recipient or Environment"));
  if (*cs_alert_get_name (alert) == '\0' || cs_alert_check (alert, &property, &gate->error))
    return TRUE;
  gate->key = cs_key_sibling (key, &parts, cs_alert_specs[property].name);
  return FALSE;
}

gboolean
cs_gate_check_alerts (CsGate *gate)
{
  cs_tree_visit (gate->after->written, "/alerts/", check_alert_cb, gate);
  if (gate->error == NULL)
    cs_tree_visit (gate->after->deleted, "/alerts/", check_alert_cb, gate);
  return gate->error == NULL;
}
