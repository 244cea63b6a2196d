/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-cluster.h"
#include "cs-removal.h"
#include "cs-service-private.h"
#include "cs-setup-wire.h"

/* This machine as a node: taken in or out, and Corosync told who the others are. */

static const char *
socket_of (CsService *self)
{
  return self->options.setup_socket != NULL ? self->options.setup_socket : CS_SETUP_SOCKET;
}

/* A second service on this machine, such as that of a test, must not update or reboot it. */
static const char *
task_socket_of (CsService *self)
{
  gboolean is_second = !g_str_equal (self->options.state_dir, CLUSTER_STATE_DIR);

  return is_second && g_str_equal (socket_of (self), CS_SETUP_SOCKET) ? NULL : socket_of (self);
}

static void
again_cb (gpointer user_data)
{
  g_signal_emit_by_name (user_data, "ended", CS_EXIT_AGAIN);
}

static gboolean
may_remove (GError   **error,
            gpointer   user_data)
{
  CsService *self = user_data;

  return cs_removal_check (self->model, self->cluster != NULL && cs_database_has_contact (self->database), error);
}

static const char *
cluster_name_of (CsService *self)
{
  const char *name = cs_model_get_name (self->model, CS_OBJECT_CLUSTER, "");

  return name != NULL && *name != '\0' ? name : self->identity->cluster_name;
}

void
cs_service_open_setup (CsService *self)
{
  self->setup_calls = cs_setup_calls_new (socket_of (self), cs_database_get_understood (self->database), again_cb, self);
  cs_setup_calls_set_may_remove (self->setup_calls, may_remove, self);
  self->task_runner = cs_task_runner_new (task_socket_of (self), self->options.boot_id, self->model, self->database);
}

/* Once there is a driver. */
void
cs_service_open_node_list (CsService *self,
                           CsDriver  *driver)
{
  self->readdress = cs_readdress_new (socket_of (self), self->options.state_dir, self->model, self->database, driver);
  self->node_list = cs_node_list_new (socket_of (self), self->identity, self->model, self->database, driver, self->readdress);
  self->rotate_key = cs_rotate_key_new (socket_of (self), self->model, self->database, self->cluster, &self->route, self->node_list, driver);
  self->add_node = cs_add_node_new (socket_of (self), self->identity, self->model, &self->route, self->node_list, self->rotate_key, cs_service_call_engine, self);
  self->witness = cs_witness_new (self->options.witness_socket != NULL ? self->options.witness_socket : CS_WITNESS_SOCKET, self->identity->cluster_id, self->database, cs_service_show_witness, self);
  self->witness_calls = cs_witness_calls_new (self->witness, self->model, self->database, &self->route);
}

void
cs_service_close_setup (CsService *self)
{
  g_clear_pointer (&self->witness_calls, cs_witness_calls_free);
  g_clear_pointer (&self->witness, cs_witness_free);
  g_clear_pointer (&self->rotate_key, cs_rotate_key_free);
  g_clear_pointer (&self->readdress, cs_readdress_free);
  g_clear_pointer (&self->add_node, cs_add_node_free);
  g_clear_pointer (&self->node_list, cs_node_list_free);
  g_clear_pointer (&self->task_runner, cs_task_runner_free);
  g_clear_pointer (&self->setup_calls, cs_setup_calls_free);
}

void
cs_service_call_setup (CsService *self,
                       CsRequest *request)
{
  cs_setup_calls_set_configured (self->setup_calls, self->identity != NULL ? cluster_name_of (self) : cs_model_get_name (self->model, CS_OBJECT_CLUSTER, ""));
  cs_setup_calls_dispatch (self->setup_calls, request);
}

/* Whether Corosync has to be told of it. */
void
cs_service_look_at_nodes (CsService *self,
                          CsApplied *applied)
{
  for (guint i = 0; self->node_list != NULL && i < applied->changes->len; i++)
    {
      const char *key = ((CsAppliedChange *) applied->changes->pdata[i])->key;

      /* Every handover of a group writes the node's key Given, which does not affect the node list. */
      if ((g_str_has_prefix (key, "/nodes/") && !g_str_has_suffix (key, "/Given")) || g_str_has_prefix (key, "/networks/")
          || g_str_has_prefix (key, "/fence-devices/") || g_str_equal (key, "/cluster/Detection"))
        {
          cs_service_look_at_cluster (self);
          return;
        }
    }
}
