/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-amount.h"
#include "cs-calls-submit.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-group-steps.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-rebalance.h"

/* Resource.ReportDemands and Cluster.Rebalance. */

static void
answer_unchanged (CsEngine *self, CsRequest *request)
{
  if (request->plan)
    {
      cs_calls_submit (self, request, cs_engine_new_change (self, request), NULL, NULL, NULL);
      return;
    }
  cs_request_add_result (request, "changed", g_variant_new_boolean (FALSE));
  cs_request_return_changed (request, NULL, cs_model_get_revision (self->model), NULL);
}

/* Keeps the order of @before, so that repeating a report changes nothing. */
static GVariant *
merge (GVariant *before, GVariant *news)
{
  g_auto (GVariantBuilder) after = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  const char *name, *text;
  GVariantIter iter;

  g_variant_iter_init (&iter, before);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &text))
    if (!g_variant_lookup (news, name, "&s", &text) || !g_str_equal (text, "0"))
      g_variant_builder_add (&after, "{ss}", name, text);
  g_variant_iter_init (&iter, news);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &text))
    if (!g_variant_lookup (before, name, "&s", NULL) && !g_str_equal (text, "0"))
      g_variant_builder_add (&after, "{ss}", name, text);
  return g_variant_ref_sink (g_variant_builder_end (&after));
}

void
cs_method_resource_report_demands (CsEngine *self, CsRequest *request)
{
  CsResource *resource = cs_model_get_resource (self->model, request->object_id);
  GVariant *before = cs_properties_get (&resource->properties, CS_RESOURCE_REPORTED_DEMANDS);
  g_autoptr (GVariant) news = g_variant_get_child_value (request->parameters, 0);
  g_autoptr (GVariant) after = merge (before, news);
  g_autoptr (GError) error = NULL;

  if (!cs_amount_check_list ("Demands", after, &error))
    cs_request_return_error (request, error);
  else if (g_variant_equal (before, after))
    answer_unchanged (self, request);
  else
    {
      CsTransaction *change = cs_engine_new_change (self, request);

      cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, resource->id, "ReportedDemands");
      cs_engine_set (change, CS_OBJECT_RESOURCE, resource->id, "ReportedDemands", after);
      cs_calls_submit (self, request, change, NULL, NULL, NULL);
    }
}

void
cs_method_cluster_rebalance (CsEngine *self, CsRequest *request)
{
  g_autoptr (CsTransaction) change = cs_engine_new_change (self, request);

  cs_rebalance_decide (self, change);
  if (change->changes->len == 0)
    {
      answer_unchanged (self, request);
      return;
    }
  if (!request->plan)
    cs_step_note_manual_moves (self, change);
  cs_calls_note_operator (self, change, request, "move-requested", _ ("Rebalancing requested"));
  cs_calls_submit (self, request, g_steal_pointer (&change), "rebalance", NULL, NULL);
}
