/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-bus.h"
#include "cs-identity.h"
#include "cs-setup-calls.h"
#include "cs-unconfigured.h"

#define DATABASE "cluster.db"

struct _CsUnconfigured
{
  CsModel *model;
  CsBus *bus;
  CsSetupCalls *calls;
};

/**
 * cs_unconfigured_is_needed:
 * @state_dir: where the cluster database is
 * @is_standalone: a cluster of this node alone is to be made
 * @problem: (out) (transfer full) (nullable): why what is there cannot be used
 *
 * Returns: whether there is no cluster that a service could run for
 */
gboolean
cs_unconfigured_is_needed (const char  *state_dir,
                           gboolean     is_standalone,
                           char       **problem)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(CsIdentity) identity = cs_identity_load (state_dir, &error);
  g_autofree char *database = g_build_filename (state_dir, DATABASE, NULL);

  *problem = NULL;
  if (identity != NULL)
    return FALSE;
  if (!g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    {
      *problem = g_strdup (error->message);
      return TRUE;
    }
  return !is_standalone && !g_file_test (database, G_FILE_TEST_EXISTS);
}

static void
handle (CsRequest *request,
        gpointer   user_data)
{
  CsUnconfigured *self = user_data;

  if (!cs_setup_calls_dispatch (self->calls, request))
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_READY, _("This machine does not belong to a cluster. Create "
                                                                     "one with “cluster create NAME”, or join one with "
                                                                     "“cluster join ADDRESS”"));
}

/**
 * cs_unconfigured_new:
 * @connection: the bus
 * @setup_socket: where cluster-setup listens
 * @level: highest level of the protocol that this service understands
 * @problem: (nullable): why what is there cannot be used
 * @again: called when the service must begin anew
 * @user_data: for @again
 * @error: the object cannot be put on the bus
 *
 * Returns: (transfer full) (nullable): the Setup object, on the bus
 */
CsUnconfigured *
cs_unconfigured_new (GDBusConnection      *connection,
                     const char           *setup_socket,
                     guint                 level,
                     const char           *problem,
                     CsUnconfiguredAgain   again,
                     gpointer              user_data,
                     GError              **error)
{
  CsUnconfigured *self = g_new0 (CsUnconfigured, 1);

  self->model = cs_model_new ("");
  self->calls = cs_setup_calls_new (setup_socket, level, again, user_data);
  if (problem != NULL)
    {
      g_warning ("%s", problem);
      cs_setup_calls_set_configured (self->calls, "");
    }
  self->bus = cs_bus_new (self->model, connection, handle, self);
  cs_bus_set_alone (self->bus);
  cs_bus_set_fact (self->bus, "org.cluster.Setup", "State", g_variant_new_string (problem != NULL ? "configured" : "none"));
  cs_bus_set_fact (self->bus, "org.cluster.Setup", "ProtocolLevel", g_variant_new_uint32 (level));
  if (cs_bus_export (self->bus, error))
    return self;
  cs_unconfigured_free (self);
  return NULL;
}

/**
 * cs_unconfigured_free:
 * @self: (transfer full): an object
 *
 * Leaves the bus.
 */
void
cs_unconfigured_free (CsUnconfigured *self)
{
  cs_bus_close (self->bus);
  cs_setup_calls_free (self->calls);
  g_object_unref (self->bus);
  g_object_unref (self->model);
  g_free (self);
}
