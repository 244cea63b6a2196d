/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-service-private.h"

/* Passes the engine's observations to a resource monitor, because clusterd may not use the network. */

typedef struct
{
  CsService *service;
  guint64 ticket;
} Observation;

static void
observed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autofree Observation *observation = user_data;
  g_autoptr (CsService) self = observation->service;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, NULL);
  CsClock now = cs_service_read_clock ();

  if (self->engine == NULL) /* the service was closed meanwhile */
    return;
  cs_engine_observed (self->engine, observation->ticket, output, &now);
  cs_service_schedule (self);
}

/* Carries out a CS_ACTION_OBSERVE. */
void
cs_service_observe (CsAction *action, gpointer user_data)
{
  CsService *self = user_data;
  Observation observation = { g_object_ref (self), action->ticket };
  g_autoptr (GVariant) input = NULL;
  const char *type, *verb;

  g_variant_get (action->status, "(&s&s@a{sv})", &type, &verb, &input);
  cs_monitors_control_async (self->monitors, type, NULL, NULL, verb, input, action->timeout_ms, NULL, observed_cb,
                             g_memdup2 (&observation, sizeof observation));
}
