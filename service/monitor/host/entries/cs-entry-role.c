/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cs-entry-role.h"

static const char *const phases[] = { [CLUSTER_NOTIFY_PRE] = "pre", [CLUSTER_NOTIFY_POST] = "post", NULL };
static const char *const actions[] = {
  [CLUSTER_NOTIFY_START] = "start",
  [CLUSTER_NOTIFY_STOP] = "stop",
  [CLUSTER_NOTIFY_PROMOTE] = "promote",
  [CLUSTER_NOTIFY_DEMOTE] = "demote",
  NULL,
};

/* Afterwards the result is done, failed or not-on-this-node, and the error is set unless it is done. */
static void
check_result (CsCall *call, const char *entry_point)
{
  if (call->result == CLUSTER_RESOURCE_DONE)
    {
      g_clear_error (&call->error);
      return;
    }
  if (call->error == NULL)
    g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED,
                 _ ("the module's '%s' call returned %d without an error message"), entry_point, (int) call->result);
  if (call->result != CLUSTER_RESOURCE_NOT_ON_THIS_NODE)
    call->result = CLUSTER_RESOURCE_FAILED;
}

/* A call may wait for a thread while the resource is terminated. It must not promote what is left. */
static gboolean
is_too_late (CsCall *call)
{
  call->result = CLUSTER_RESOURCE_FAILED;
  return g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (call->instance->resource),
                                               &call->error);
}

void
cs_entry_promote (CsCall *call)
{
  if (is_too_late (call))
    return;
  cs_call_enter (call, "promote");
  call->result = call->table->promote (call->instance->resource, &call->error);
  cs_call_leave (call);
  check_result (call, "promote");
}

void
cs_entry_demote (CsCall *call)
{
  if (is_too_late (call))
    return;
  cs_call_enter (call, "demote");
  call->result = call->table->demote (call->instance->resource, &call->error);
  cs_call_leave (call);
  check_result (call, "demote");
  if (call->result != CLUSTER_RESOURCE_DONE)
    call->result = CLUSTER_RESOURCE_FAILED;
}

/* Returns: the position in @words of the text that @config has under @key, or -1 */
static int
find_word (GVariant *config, const char *key, const char *const *words)
{
  const char *word = "";

  if (config != NULL)
    g_variant_lookup (config, key, "&s", &word);
  for (int i = 0; words[i] != NULL; i++)
    if (g_str_equal (words[i], word))
      return i;
  return -1;
}

void
cs_entry_notify (CsCall *call)
{
  int phase = find_word (call->input, "Phase", phases);
  int action = find_word (call->input, "Action", actions);

  if (is_too_late (call))
    return;
  if (phase < 0 || action < 0)
    {
      g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                           _ ("this resource monitor does not know the notification"));
      return;
    }
  cs_call_enter (call, "notify");
  call->result = call->table->notify (call->instance->resource, (ClusterNotifyPhase) phase,
                                      (ClusterNotifyAction) action, &call->error);
  cs_call_leave (call);
  check_result (call, "notify");
}

/* Learns the role of a resource whose online has succeeded. Only an adopted copy may be a primary already. */
void
cs_entry_first_role (CsCall *call)
{
  ClusterResource *resource = call->instance->resource;

  call->role = cs_entry_ask_role (call, resource, &call->error);
  if (call->role == CLUSTER_ROLE_PRIMARY && !cluster_resource_was_found (resource))
    g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                         _ ("the resource started as a primary, but every instance must start as a replica"));
}

/* Returns: whether the module is to be asked for the role of @resource */
gboolean
cs_entry_has_roles (const ClusterResourceTable *table, ClusterResource *resource)
{
  return table->role != NULL && cluster_resource_get_max_primaries (resource) > 0;
}

/* Returns: the role of @resource according to its module. @error is set if it is unknown */
ClusterRole
cs_entry_ask_role (CsCall *call, ClusterResource *resource, GError **error)
{
  g_autoptr (GError) cause = NULL;
  ClusterRole role;

  cs_call_enter (call, "role");
  role = call->table->role (resource, &cause);
  cs_call_leave (call);
  if (role == CLUSTER_ROLE_NONE || role == CLUSTER_ROLE_REPLICA || role == CLUSTER_ROLE_PRIMARY)
    return role;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("cannot determine the role: %s"),
               cause != NULL ? cause->message : _ ("the module gave no reason"));
  return CLUSTER_ROLE_UNKNOWN;
}

/* Returns: whether a healthy resource has the role that the cluster assigned. If not, the call's error is set,
 * and the role is unknown until the resource has stopped */
gboolean
cs_entry_check_role (CsCall *call)
{
  ClusterRole assigned = cluster_resource_get_role (call->instance->resource);
  ClusterRole role;

  if (assigned == CLUSTER_ROLE_NONE)
    return TRUE;
  role = cs_entry_ask_role (call, call->instance->resource, &call->error);
  if (role == assigned)
    return TRUE;
  if (call->accepts_role && (role == CLUSTER_ROLE_PRIMARY || role == CLUSTER_ROLE_REPLICA))
    {
      call->role = role;
      g_atomic_int_set (&call->instance->resource->role, (int) role);
      return TRUE;
    }
  g_atomic_int_set (&call->instance->resource->role, CLUSTER_ROLE_UNKNOWN);
  if (call->error == NULL)
    g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                         role == CLUSTER_ROLE_PRIMARY
                           ? _ ("the resource is a primary, but the cluster has not promoted it")
                           : _ ("the resource has lost the role that the cluster gave it"));
  return FALSE;
}
