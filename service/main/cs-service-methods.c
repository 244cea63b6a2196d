/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-adoption.h"
#include "cs-checkpoint-check.h"
#include "cs-clone.h"
#include "cs-configuration-calls.h"
#include "cs-database-cluster.h"
#include "cs-hand-back.h"
#include "cs-plan-checks.h"
#include "cs-port-poll.h"
#include "cs-raise-level.h"
#include "cs-service-private.h"
#include "cs-volumes.h"

/* Dispatches an authorized call to the validation and the handler that cs-method-table.h names. */

typedef struct
{
  const char *interface;
  const char *method;
  const char *arguments;
  gboolean (*validate) (CsService *self, CsRequest *request);
  void (*handle) (CsService *self, CsRequest *request);
} Method;

/* Handlers */

static void
call_engine (CsService *self, CsRequest *request)
{
  CsClock now = cs_service_read_clock ();

  cs_engine_request (self->engine, request, &now);
  cs_service_schedule (self);
}

static void
call_database (CsService *self, CsRequest *request)
{
  cs_database_calls_dispatch (self->database_calls, request);
}

static void
ask_fence_agents (CsService *self, CsRequest *request)
{
  cs_agent_calls_submit (self->agent_calls, request);
}

static void
raise_level (CsService *self, CsRequest *request)
{
  cs_raise_level (self->model, self->database, request);
}

static void
rotate_key (CsService *self, CsRequest *request)
{
  cs_rotate_key_begin (self->rotate_key, request);
}

static void
set_addresses (CsService *self, CsRequest *request)
{
  cs_readdress_begin (self->readdress, request);
}

static void
write_key (CsService *self, CsRequest *request)
{
  cs_rotate_key_write (self->rotate_key, request);
}

static void
renew_key (CsService *self, CsRequest *request)
{
  cs_rotate_key_renew (self->rotate_key, request);
}

static void
has_node (CsService *self, CsRequest *request)
{
  cs_add_node_answer_has (self->add_node, request);
}

static void
set_witness (CsService *self, CsRequest *request)
{
  cs_witness_calls_set (self->witness_calls, request);
}

static void
find_witness (CsService *self, CsRequest *request)
{
  cs_witness_calls_find (self->witness_calls, request);
}

/* The listeners of this machine mean nothing to a simulated node, which has no @probe_ports. */
static gboolean
is_own_port_cb (guint16 port, gpointer probe_ports)
{
  return probe_ports == NULL || cs_probe_ports_may_hold (probe_ports, port);
}

static void
find_used_ports (CsService *self, CsRequest *request)
{
  cs_port_poll_answer (request, is_own_port_cb, self->probe_ports);
}

static void
control (CsService *self, CsRequest *request)
{
  if (!cs_open_disks_answer_unchecked (request))
    cs_outer_calls_control (&self->outer_calls, request);
}

static void
get_usage (CsService *self, CsRequest *request)
{
  cs_meter_answer (self->meter, request);
}

static void
read_log (CsService *self, CsRequest *request)
{
  cs_outer_calls_read_log (&self->outer_calls, request);
}

static void
read_resource_log (CsService *self, CsRequest *request)
{
  cs_outer_calls_read_resource_log (&self->outer_calls, request);
}

static void
review_everywhere_cb (const char *path, gpointer user_data)
{
  CsService *self = user_data;
  CsClock now = cs_service_read_clock ();

  if (!self->is_running)
    return;
  cs_engine_review_everywhere (self->engine, path, &now);
  cs_service_schedule (self);
}

static CsRoundHost
get_round_host (CsService *self)
{
  return (CsRoundHost){ self->engine,         self->database,  self->monitors,       &self->route,
                        review_everywhere_cb, G_OBJECT (self), self->checkpoint_sync };
}

static void
reload_resource (CsService *self, CsRequest *request)
{
  CsRoundHost host = get_round_host (self);

  cs_reload_begin (&host, request);
}

static void
compare_resource (CsService *self, CsRequest *request)
{
  CsRoundHost host = get_round_host (self);

  cs_compare_begin (&host, request);
}

static void
sync_resource (CsService *self, CsRequest *request)
{
  CsRoundHost host = get_round_host (self);

  cs_sync_begin (&host, request);
}

static void
resolve_checkpoint (CsService *self, CsRequest *request)
{
  CsRoundHost host = get_round_host (self);

  cs_resolve_begin (&host, request);
}

static void
take_step (CsService *self, CsRequest *request)
{
  CsRoundHost host = get_round_host (self);

  cs_node_round_serve (&host, request);
}

static void
read_update_log (CsService *self, CsRequest *request)
{
  cs_task_runner_read_log (self->task_runner, request);
}

static CsAdoptionHost
get_adoption_host (CsService *self)
{
  return (CsAdoptionHost){ self->engine, cs_service_handle_request, G_OBJECT (self), self->route.stop };
}

void
cs_service_clean_up_adoptions (CsService *self)
{
  CsAdoptionHost host = get_adoption_host (self);

  cs_adoption_clean_up (&host);
}

static void
list_candidates (CsService *self, CsRequest *request)
{
  CsAdoptionHost host = get_adoption_host (self);

  cs_adoption_list_candidates (&host, request);
}

static void
adopt_units (CsService *self, CsRequest *request)
{
  CsAdoptionHost host = get_adoption_host (self);

  cs_adoption_adopt_units (&host, request);
}

static void
adopt_guests (CsService *self, CsRequest *request)
{
  CsAdoptionHost host = get_adoption_host (self);

  cs_adoption_adopt_guests (&host, request);
}

static void
take_adoption_step (CsService *self, CsRequest *request)
{
  cs_adoption_serve_step (self->monitors, request);
}

static void
get_statistics (CsService *self, CsRequest *request)
{
  cs_request_return (request, g_variant_new ("(@aa{sv})", cs_statistics_list (self->statistics)));
}

/* Validations. TRUE means that the handler runs now. FALSE means that the validation has taken over the call. */

static gboolean
require_network (CsService *self, CsRequest *request)
{
  if (self->cluster != NULL)
    return TRUE;
  cs_request_return_new_error (
    request, CLUSTER_ERROR_UNSUPPORTED,
    _ ("This is a standalone cluster (--standalone), so it has no other nodes, key or witness. Create a networked "
       "cluster with: cluster create NAME"));
  return FALSE;
}

static gboolean
check_new_node (CsService *self, CsRequest *request)
{
  if (require_network (self, request))
    cs_add_node_begin (self->add_node, request);
  return FALSE;
}

static gboolean
check_fence_agent (CsService *self, CsRequest *request)
{
  return !cs_agent_calls_submit (self->agent_calls, request);
}

static void
checkpoint_checked_cb (CsRequest *request, gpointer user_data)
{
  if (((CsService *) user_data)->is_running)
    call_engine (user_data, request);
}

static gboolean
check_checkpoint (CsService *self, CsRequest *request)
{
  cs_checkpoint_check_new_path (request, checkpoint_checked_cb, G_OBJECT (self));
  return FALSE;
}

static gboolean
test_alert (CsService *self, CsRequest *request)
{
  if (request->plan || cs_model_get_alert (self->model, request->object_id) == NULL)
    return TRUE;
  cs_alerts_test (self->alerts, request);
  return FALSE;
}

static gboolean
check_values (CsService *self, CsRequest *request)
{
  cs_inspector_query (self->inspector, request, cs_service_call_engine);
  return FALSE;
}

static gboolean
hand_back (CsService *self, CsRequest *request)
{
  gboolean keeps_running;

  if (!g_variant_lookup (request->options, "keep-running", "b", &keeps_running) || !keeps_running)
    return TRUE;
  cs_hand_back_begin (self->model, request, cs_service_handle_request, G_OBJECT (self));
  return FALSE;
}

static void
review_plan_cb (CsRequest *request, GVariant *result, gpointer user_data)
{
  CsService *self = user_data;
  CsRoundHost host = get_round_host (self);

  if (g_str_equal (request->method, "AddCheckpoint"))
    cs_first_version_plan (&host, request, result);
  else
    cs_plan_checks_review (self->engine, request, result, &self->route);
}

/* Returns %FALSE if @node_id (nullable) is no other node, and @request is left to this one. */
static gboolean
forward (CsService *self, CsRequest *request, const char *node_id)
{
  CsNode *target;

  if (self->cluster == NULL || node_id == NULL)
    return FALSE;
  target = cs_model_get_node (self->model, node_id);
  if (target == NULL || target->is_local || target->is_up)
    return cs_cluster_forward (self->cluster, request, node_id);
  cs_request_return_new_error (request, CLUSTER_ERROR_NODE_DOWN,
                               _ ("Node “%s” must handle this request, but it is unreachable. Try again when it is up"),
                               cs_node_get_name (target));
  return TRUE;
}

/* Forwards a call that only another node can answer. */
static gboolean
route_to_node (CsService *self, CsRequest *request)
{
  g_autofree char *node = self->cluster != NULL ? cs_outer_calls_get_node (&self->outer_calls, request) : NULL;

  return !forward (self, request, node);
}

/* An adoption also brings its group online. It runs on the node of the units, which thereby becomes the owner. */
static gboolean
route_adoption (CsService *self, CsRequest *request)
{
  if (request->timeout_ms == 0)
    request->timeout_ms =
      g_variant_lookup (request->options, "size", "&s", NULL) ? CS_IMPORT_TIMEOUT_MS : CS_ADOPTION_TIMEOUT_MS;
  return cs_request_require (request, CS_RIGHT_OPERATE) && route_to_node (self, request);
}

static gboolean
provide_volume (CsService *self, CsRequest *request)
{
  CsAdoptionHost host = get_adoption_host (self);

  return !cs_adoption_take_application (&host, request);
}

/* It runs on the node with the data, and restarts the group. */
static gboolean
replicate (CsService *self, CsRequest *request)
{
  CsAdoptionHost host = get_adoption_host (self);
  CsGroup *group = cs_model_get_group (self->model, request->object_id);
  const char *owner = group != NULL ? cs_group_get_shown_owner (group) : "";

  if (group == NULL || g_variant_lookup (request->options, CS_VOLUME_PLACED, "*", NULL))
    return TRUE;
  if (request->timeout_ms == 0)
    request->timeout_ms = CS_IMPORT_TIMEOUT_MS;
  if (cs_request_require (request, CS_RIGHT_OPERATE) && !forward (self, request, *owner != '\0' ? owner : NULL))
    cs_adoption_replicate (&host, request);
  return FALSE;
}

/* Among the nodes that continue without quorum, the one with the newest database must begin. */
static gboolean
route_force_quorum (CsService *self, CsRequest *request)
{
  gboolean has_quorum = cs_database_has_contact (self->database);
  g_autofree char *node = NULL;

  if (self->cluster == NULL || (has_quorum && cs_database_get_rival (self->database) == 0))
    return TRUE;
  node = g_strdup_printf ("%" PRIu32, has_quorum ? cs_database_get_leader (self->database)
                                                 : cs_database_get_foremost (self->database));
  return !cs_cluster_forward (self->cluster, request, node);
}

/* The engine explains the present. A recorded decision is read from the database. */
static gboolean
route_recorded (CsService *self, CsRequest *request)
{
  if (!g_variant_lookup (request->options, "decision", "t", NULL))
    return TRUE;
  cs_outer_calls_explain (&self->outer_calls, request);
  return FALSE;
}

static const Method methods[] = {
#define BUS_METHOD(...)
#define ENGINE_METHOD(interface, method, arguments, action, flags, options, validation, handler)                       \
  { interface, method, arguments, validation, call_engine },
#define DATABASE_METHOD(interface, method, arguments, action, flags, options, validation, handler)                     \
  { interface, method, arguments, validation, call_database },
#define SETUP_METHOD(interface, method, arguments, action, flags, options, validation, handler)                        \
  { interface, method, arguments, validation, cs_service_call_setup },
#define OTHER_METHOD(interface, method, arguments, action, flags, options, validation, handler)                        \
  { interface, method, arguments, validation, handler },
#include "cs-method-table.h"
};

/* A node of another version can send a method, or arguments, that this one does not know. */
static const Method *
find_method (CsRequest *request)
{
  for (const Method *row = methods; row < methods + G_N_ELEMENTS (methods); row++)
    if (g_str_equal (row->method, request->method) && g_str_equal (row->interface, request->interface))
      return g_variant_is_of_type (request->parameters, G_VARIANT_TYPE (row->arguments)) ? row : NULL;
  return NULL;
}

/* For a validation that passes a call on later. */
void
cs_service_call_engine (CsRequest *request, gpointer user_data)
{
  call_engine (user_data, request);
}

void
cs_service_dispatch (CsRequest *request, gpointer user_data)
{
  CsService *self = user_data;
  const Method *method = find_method (request);

  if (method != NULL && method->handle == call_engine && (request->plan || g_str_equal (request->method, "Plan")))
    {
      request->review = review_plan_cb;
      request->review_data = self;
    }
  if (method == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_UNSUPPORTED, _ ("%s.%s is not supported in this version"),
                                 request->interface, request->method);
  else if (method->validate == NULL || method->validate (self, request))
    method->handle (self, request);
}

/* Sends a question of a round. */
void
cs_service_send (CsRequest *request, const char *node_id, gpointer user_data)
{
  if (!forward (user_data, request, node_id))
    cs_service_dispatch (request, user_data);
}

/* A call that may be carried out: the gate let it through, here or on the node that was called. */
void
cs_service_handle_request (CsRequest *request, gpointer user_data)
{
  CsService *self = user_data;

  request->time_us = g_get_real_time ();
  if (!self->is_running)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_READY,
                                 _ ("The cluster service is still starting. Try again in a moment"));
  else
    cs_inspector_admit (self->inspector, request);
}
