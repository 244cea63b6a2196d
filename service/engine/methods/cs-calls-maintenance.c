/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-maintenance.h"
#include "cs-engine-state.h"
#include "cs-maintenance-state.h"
#include "cs-probe-wait.h"

/* How maintenance mode affects calls on groups and resources. */

/* Returns: (nullable): the group that @request is about */
static CsGroup *
find_group (CsEngine *self, CsRequest *request)
{
  CsResource *resource =
    request->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, request->object_id) : NULL;
  CsGroup *group = request->kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, request->object_id) : NULL;

  return resource != NULL ? resource->group : group;
}

static gboolean
must_stop_resources (CsRequest *request)
{
  static const char *const methods[] = { "Fail", "Move", "Promote", "Restart", "TestFailover", NULL };
  gboolean destroys = FALSE;

  g_variant_lookup (request->options, "destroy", "b", &destroys);
  return destroys || g_strv_contains (methods, request->method);
}

/* Returns: %FALSE if the call would stop resources in maintenance mode, or while they are in doubt after it; it has
 * then been refused */
gboolean
cs_calls_pass_maintenance (CsEngine *self, CsRequest *request)
{
  CsGroup *group = find_group (self, request);
  const CsProbeGate *gate = cs_probe_wait_get (self, group);
  g_autofree char *command = NULL;

  if (gate != NULL && gate->is_in_doubt && gate->is_overdue && must_stop_resources (request)
      && !g_str_equal (request->method, "Delete"))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE,
                                   _ ("Group “%s” could not be started again: %s"), cs_group_get_name (group),
                                   gate->wait->text);
      return FALSE;
    }
  if (!cs_group_is_maintained (group) || !must_stop_resources (request))
    return TRUE;
  command = cs_maintenance_get_end_command (group);
  cs_request_return_new_error (
    request, CLUSTER_ERROR_INVALID_STATE,
    _ ("Group “%s” is in maintenance mode, so its resources are not stopped or moved. To end "
       "maintenance mode, run: %s"),
    cs_group_get_name (group), command);
  return FALSE;
}

/* Whether maintenance mode leaves the committed call with nothing to wait for. If so, adds a warning to its result. */
gboolean
cs_calls_is_deferred (CsEngine *self, CsRequest *request)
{
  CsGroup *group = find_group (self, request);
  g_autofree char *command = NULL, *warning = NULL;

  if (g_str_equal (request->method, "Shutdown"))
    return cs_maintenance_outlives_lease (self);
  if (!cs_group_is_maintained (group)
      || (!g_str_equal (request->method, "Online") && !g_str_equal (request->method, "Offline")))
    return FALSE;
  command = cs_maintenance_get_end_command (group);
  warning =
    g_strdup_printf (_ ("Group “%s” is in maintenance mode, so only the desired state was changed. To apply it, "
                        "run: %s"),
                     cs_group_get_name (group), command);
  cs_request_add_result (request, "warnings", g_variant_new_strv ((const char *const *) &warning, 1));
  return TRUE;
}
