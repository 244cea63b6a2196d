/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-plain-list.h"
#include "cs-database-cluster.h"
#include "cs-saved-state.h"
#include "cs-service-private.h"
#include "cs-standby-poll.h"

/* The part of node attributes that needs I/O. */

/* Agents make many calls in a row, so each waits only briefly while the cluster elects a coordinator. */
#define CATCH_UP_MS 1000
#define LINEARIZABLE_MS 8000

typedef struct
{
  CsService *service;
  CsRequest *request;
  gboolean is_required;
} Waiting;

static void
caught_up_cb (guint64 index, const GError *error, gpointer user_data)
{
  g_autofree Waiting *waiting = user_data;
  g_autoptr (CsService) self = waiting->service;
  g_autoptr (CsRequest) request = waiting->request;

  if (error != NULL && (waiting->is_required || !self->is_running))
    cs_request_return_error (request, error);
  else
    cs_service_call_engine (request, self);
}

/* A validation: waits until this node has applied every write that has completed on any node. Without quorum the call
 * continues with the local values, unless it has the option `linearizable`. */
gboolean
cs_service_catch_up (CsService *self, CsRequest *request)
{
  Waiting waiting = { self, request, FALSE };

  g_variant_lookup (request->options, "linearizable", "b", &waiting.is_required);
  if (self->cluster == NULL || (!waiting.is_required && !cs_database_has_contact (self->database)))
    return TRUE;
  g_object_ref (self);
  cs_request_ref (request);
  cs_database_read_index (self->database, waiting.is_required ? LINEARIZABLE_MS : CATCH_UP_MS, caught_up_cb,
                          g_memdup2 (&waiting, sizeof waiting));
  return FALSE;
}

static void
answer_module_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  if (error != NULL)
    g_dbus_method_invocation_return_gerror (user_data, error);
  else
    g_dbus_method_invocation_return_value (user_data, g_variant_new ("(v)", result));
}

static gboolean
has_valid_options (GVariant *options)
{
  static const char *const types[][2] = {
    { "expected", "s" }, { "lifetime", "s" }, { "linearizable", "b" },
    { "name", "s" },     { "node", "s" },     { "state", "b" },
  };
  gsize known = 0;

  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (options, types[i][0], G_VARIANT_TYPE (types[i][1]));

      known += value != NULL ? 1 : 0;
    }
  return known == g_variant_n_children (options);
}

static void
report_demands (CsService *self, GDBusMethodInvocation *invocation, const char *resource, const char *text)
{
  g_autofree char *id = cs_model_find (self->model, CS_OBJECT_RESOURCE, resource);
  g_autoptr (GVariant) options = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  g_autoptr (CsRequest) request = NULL;
  g_autoptr (GError) error = NULL;
  GVariant *demands = cluster_plain_list_parse ("Demands", "a{ss}", text, &error);

  if (demands == NULL)
    {
      g_dbus_method_invocation_return_gerror (invocation, error);
      return;
    }
  request = cs_request_new (CS_OBJECT_RESOURCE, id != NULL ? id : "", "org.cluster.Resource", "ReportDemands",
                            g_variant_new_tuple (&demands, 1), options, answer_module_cb, invocation);
  request->time_us = g_get_real_time ();
  cs_service_dispatch (request, self);
}

/* A resource module calls ResourceMonitor.Ask. It may only read attributes, write their state and report demands. */
void
cs_service_answer_module (CsService *self, GDBusMethodInvocation *invocation)
{
  g_autoptr (GVariant) options = NULL;
  g_autofree const char **words = NULL;
  g_autoptr (CsRequest) request = NULL;
  gboolean is_state = FALSE, writes;
  const char *method;

  if (cs_saved_state_answer (self->model, self->database, invocation)
      || (self->open_disks != NULL && cs_open_disks_answer (self->open_disks, invocation))
      || cs_standby_poll_answer (self->model, &self->route, invocation)
      || (self->checkpoint_sync != NULL && cs_checkpoint_sync_answer (self->checkpoint_sync, invocation)))
    return;
  g_variant_get (g_dbus_method_invocation_get_parameters (invocation), "(&s^a&s@a{sv})", &method, &words, &options);
  if (g_str_equal (method, "ReportDemands") && g_strv_length ((char **) words) == 2)
    {
      report_demands (self, invocation, words[0], words[1]);
      return;
    }
  g_variant_lookup (options, "state", "b", &is_state);
  writes = g_str_equal (method, "SetAttribute") && is_state && g_strv_length ((char **) words) == 3;
  if (!has_valid_options (options) || !(writes || g_str_equal (method, "ListAttributes")))
    {
      g_dbus_method_invocation_return_error (invocation, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                                             _ ("A resource module can only read and write attributes"));
      return;
    }
  request = cs_request_new (CS_OBJECT_CLUSTER, "", "org.cluster.Cluster", method,
                            writes ? g_variant_new ("(sss)", words[0], words[1], words[2]) : g_variant_new ("()"),
                            options, answer_module_cb, invocation);
  request->time_us = g_get_real_time ();
  cs_service_dispatch (request, self);
}
