/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-database-cluster.h"
#include "cs-event.h"
#include "cs-host-name.h"
#include "cs-problem-watch.h"
#include "cs-service-private.h"
#include "cs-setup-client.h"
#include "cs-setup-wire.h"

/* Problems of the network driver: they are logged and shown on the bus, and a wedged Corosync is restarted. */

static void
problem_cb (CsDriver *driver, const char *text, CsService *self)
{
  if (text != NULL)
    g_warning ("%s", text);
  cs_service_show_network (self);
}

static void
restarted_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (CsService) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) done = cs_setup_client_call_finish (result, &error);

  if (done == NULL)
    g_warning (_ ("Corosync was not restarted: %s"), error->message);
  else
    self->has_restarted_corosync = TRUE;
}

static const char *
get_setup_socket (CsService *self)
{
  return self->options.setup_socket != NULL ? self->options.setup_socket : CS_SETUP_SOCKET;
}

static void
identified_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) done = cs_setup_client_call_finish (result, &error);

  if (done == NULL)
    g_warning (_ ("Corosync was not restarted: %s"), error->message);
}

/* Corosync finds its own entry by host name. The correction is tried once, so it cannot restart Corosync forever. */
static void
check_identity (CsService *self)
{
  const CsDriverFacts *facts = cs_driver_get_facts (self->options.driver);

  if (facts == NULL || facts->node == 0 || facts->node == self->identity->node || self->has_corrected_identity)
    return;
  self->has_corrected_identity = TRUE;
  g_warning (
    _ (
      "Corosync runs as node %u instead of node %u, probably because the host name “%s” is the name of another node. Correcting corosync.conf and restarting Corosync"),
    facts->node, self->identity->node, cs_host_name_get ());
  cs_setup_client_call_async (get_setup_socket (self), "identify",
                              g_variant_new_parsed ("{'node': <%u>}", self->identity->node), identified_cb, NULL);
}

static void
wedged_cb (CsDriver *driver, CsService *self)
{
  g_warning (_ ("Restarting Corosync on this node because it is hung"));
  cs_setup_client_call_async (get_setup_socket (self), "restart", g_variant_new ("a{sv}", NULL), restarted_cb,
                              g_object_ref (self));
}

/* Also records a restart of Corosync, as soon as events can be stored again. */
void
cs_service_show_network (CsService *self)
{
  const char *problem;

  if (self->bus == NULL || self->cluster == NULL)
    return;
  check_identity (self);
  problem = cs_driver_get_problem (self->options.driver);
  cs_bus_set_fact (self->bus, "org.cluster.Quorum", "NetworkProblem",
                   g_variant_new_string (problem != NULL ? problem : ""));
  if (cs_problem_watch_set_error (self->engine, CS_OUTSIDE_COROSYNC, problem))
    cs_service_schedule (self);
  if (!self->has_restarted_corosync || !cs_database_has_contact (self->database))
    return;
  self->has_restarted_corosync = FALSE;
  cs_service_note (
    self, TRUE, CS_EVENT_WARNING, "corosync-restarted",
    _ ("Corosync was hung and has been restarted on this node. Check the cluster networks for packet loss"));
}

void
cs_service_watch_network (CsService *self)
{
  g_signal_connect_object (self->options.driver, "problem", G_CALLBACK (problem_cb), self, 0);
  g_signal_connect_object (self->options.driver, "wedged", G_CALLBACK (wedged_cb), self, 0);
}
