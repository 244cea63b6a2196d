/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-calls-submit.h"
#include "cs-calls-values.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-names.h"
#include "cs-object-keys.h"

void
cs_method_cluster_create_alert (CsEngine *self, CsRequest *request)
{
  g_autoptr (GVariant) values = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (CsTransaction) change = cs_engine_new_change (self, request);
  const char *name;

  g_variant_get (request->parameters, "(&s@a{sv})", &name, &values);
  change->summary = g_strdup_printf (_ ("Alert “%s” created"), name);
  if (cs_calls_check_name (self, CS_OBJECT_ALERT, name, &error)
      && cs_calls_add_properties (self, change, CS_OBJECT_ALERT, request->new_id, values, &error))
    {
      cs_engine_set (change, CS_OBJECT_ALERT, request->new_id, "Name", g_variant_new_string (name));
      cs_calls_submit_new (self, request, g_steal_pointer (&change), CS_OBJECT_ALERT, name);
    }
  else
    cs_request_return_error (request, error);
}

void
cs_method_alert_delete (CsEngine *self, CsRequest *request)
{
  CsAlert *alert = cs_model_get_alert (self->model, request->object_id);
  g_autofree char *key = cs_engine_key (CS_OBJECT_ALERT, alert->id, NULL);
  CsTransaction *change = cs_engine_new_change (self, request);

  change->summary = g_strdup_printf (_ ("Alert “%s” deleted"), cs_alert_get_name (alert));
  cs_names_release (self, change, CS_OBJECT_ALERT, alert->id);
  cs_transaction_delete_tree (change, key);
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

/* Only a plan gets here. alerts/ carries out the test. */
void
cs_method_alert_test (CsEngine *self, CsRequest *request)
{
  cs_request_return_changed (request, NULL, 0, NULL);
}
