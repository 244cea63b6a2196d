/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"

void
cs_method_resource_probe (CsEngine *self, CsRequest *request)
{
  CsResource *resource = cs_model_get_resource (self->model, request->object_id);
  const char *name = cs_resource_get_name (resource);
  CsTransaction *change;

  if (g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STRAY_COPY), "ignore"))
    {
      cs_request_return_new_error (
        request, CLUSTER_ERROR_INVALID_STATE,
        _("Probes are turned off for “%s”. To turn them on, run: cluster resource set %s OnStrayCopy=stop"), name,
           CS_WORD (name));
      return;
    }
  if (resource->type != NULL && resource->type->is_available && !resource->type->can_probe)
    {
      cs_request_return_new_error (
        request, CLUSTER_ERROR_UNSUPPORTED,
        _("The module of type “%s” on this node does not support probes, so “%s” cannot be probed"),
           resource->type->name, name);
      return;
    }
  change = cs_engine_new_change (self, request);
  cs_calls_note_operator (self, change, request, CS_PROBE_REQUESTED, _("Probe requested"));
  cs_calls_submit (self, request, change, "probe", NULL, NULL);
}
