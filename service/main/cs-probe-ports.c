/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>
#include <time.h>

#include "cs-port-status.h"
#include "cs-probe-port-wire.h"
#include "cs-probe-port.h"
#include "cs-probe-ports.h"

/* Limits a lease that never ends, as on a single node. */
#define VALID_MAX_US (10 * G_TIME_SPAN_SECOND)
#define UNANSWERED_MAX 10
/* cluster-probe closes a port within this time after the last table that had it. */
#define CLOSING_S 3

struct _CsProbePorts
{
  CsEngine *engine;
  GSocketAddress *address;
  CsProbePortsFunc problem_changed;
  gpointer user_data;
  GArray *ports;      /* CsProbePort */
  GHashTable *sent_s; /* port -> the monotonic time in seconds of the last table that had it */
  GSocket *socket;    /* (nullable) */
  GVariant *sent;     /* (nullable): the ports of the last table */
  char *problem;      /* (nullable) */
  gboolean is_stale;
  guint unanswered; /* intervals since the last reply */
  guint timer_id;
};

static void
set_problem (CsProbePorts *self, const char *problem)
{
  if (g_strcmp0 (problem, self->problem) == 0)
    return;
  g_free (self->problem);
  self->problem = g_strdup (problem);
  self->problem_changed (self->user_data);
}

static guint8
describe_replica (CsProbePorts *self, const CsProbePort *port)
{
  CsReplicaStatus status;

  if (!cs_port_status_is_replica (self->engine, port, &status))
    return 0;
  return CS_PROBE_REPLICA | (status.is_synchronous ? CS_PROBE_SYNCHRONOUS : 0)
         | cs_probe_port_encode_lag (status.lag_bytes);
}

static GVariant *
list_states (CsProbePorts *self)
{
  GVariantBuilder states;

  g_variant_builder_init (&states, G_VARIANT_TYPE (CS_PROBE_PORT_ENTRIES_TYPE));
  for (guint i = 0; i < self->ports->len; i++)
    {
      const CsProbePort *port = &g_array_index (self->ports, CsProbePort, i);

      g_variant_builder_add (&states, "(qby)", port->port, cs_port_status_is_up (self->engine, port),
                             describe_replica (self, port));
    }
  return g_variant_ref_sink (g_variant_builder_end (&states));
}

/* Connecting to a local socket never waits. */
static gboolean
connect_socket (CsProbePorts *self)
{
  self->socket = g_socket_new (G_SOCKET_FAMILY_UNIX, G_SOCKET_TYPE_SEQPACKET, G_SOCKET_PROTOCOL_DEFAULT, NULL);
  if (self->socket == NULL)
    return FALSE;
  g_socket_set_blocking (self->socket, FALSE);
  return g_socket_connect (self->socket, self->address, NULL, NULL);
}

static void
send_table (CsProbePorts *self)
{
  g_autoptr (GVariant) table = NULL;
  struct timespec now;
  gint64 until_us;

  clock_gettime (CLOCK_BOOTTIME, &now);
  until_us = MIN (cs_engine_get_lease_end (self->engine), now.tv_sec * G_TIME_SPAN_SECOND + VALID_MAX_US);
  g_clear_pointer (&self->sent, g_variant_unref);
  self->sent = list_states (self);
  table = g_variant_ref_sink (g_variant_new ("(x@" CS_PROBE_PORT_ENTRIES_TYPE ")", until_us, self->sent));
  for (guint i = 0; i < self->ports->len; i++)
    g_hash_table_insert (self->sent_s, GUINT_TO_POINTER (g_array_index (self->ports, CsProbePort, i).port),
                         GUINT_TO_POINTER (g_get_monotonic_time () / G_TIME_SPAN_SECOND));
  if ((self->socket == NULL && !connect_socket (self))
      || g_socket_send (self->socket, g_variant_get_data (table), g_variant_get_size (table), NULL, NULL) < 0)
    g_clear_object (&self->socket);
}

static void
read_replies (CsProbePorts *self)
{
  g_autofree char *data = g_malloc (CS_PROBE_PORT_MESSAGE_MAX);
  gssize size;

  self->unanswered++;
  while (self->socket != NULL
         && (size = g_socket_receive (self->socket, data, CS_PROBE_PORT_MESSAGE_MAX, NULL, NULL)) > 0)
    {
      g_autoptr (GVariant) boxed =
        g_variant_ref_sink (g_variant_new_from_data (G_VARIANT_TYPE_VARIANT, data, size, FALSE, NULL, NULL));
      g_autoptr (GVariant) reply = g_variant_get_variant (boxed);
      g_autofree const char **errors = g_variant_is_of_type (reply, G_VARIANT_TYPE (CS_PROBE_PORT_REPLY_TYPE))
                                         ? g_variant_get_strv (reply, NULL)
                                         : NULL;
      g_autofree char *text = errors != NULL && errors[0] != NULL ? g_strjoinv ("; ", (char **) errors) : NULL;

      self->unanswered = 0;
      set_problem (self, text);
    }
  if (self->unanswered > UNANSWERED_MAX)
    set_problem (self, _ ("cluster-probe does not respond; run: systemctl status cluster-probe.socket cluster-probe"));
}

static gboolean
tick_cb (gpointer user_data)
{
  CsProbePorts *self = user_data;
  gboolean had_ports = self->ports->len > 0;

  if (self->is_stale)
    {
      g_array_unref (self->ports);
      self->ports = cs_probe_port_list (cs_engine_get_model (self->engine));
      self->is_stale = FALSE;
    }
  if (had_ports)
    read_replies (self);
  if (had_ports || self->ports->len > 0)
    send_table (self);
  if (self->ports->len > 0)
    return G_SOURCE_CONTINUE;
  g_clear_object (&self->socket);
  set_problem (self, NULL);
  self->unanswered = 0;
  self->timer_id = 0;
  return G_SOURCE_REMOVE;
}

/* The port of a resource counts only while the resource is in a group that exists. */
static gboolean
may_change_ports (const CsApplied *applied)
{
  for (guint i = 0; i < applied->changes->len; i++)
    {
      const char *key = ((const CsAppliedChange *) applied->changes->pdata[i])->key;

      if (g_str_has_suffix (key, "/ProbePort") || g_str_has_suffix (key, "/Group") || g_str_has_suffix (key, "/Name"))
        return TRUE;
    }
  return FALSE;
}

/* @problem_changed is called whenever the result of cs_probe_ports_get_problem() changes. */
CsProbePorts *
cs_probe_ports_new (CsEngine *engine, const char *socket_path, CsProbePortsFunc problem_changed, gpointer user_data)
{
  CsProbePorts *self = g_new0 (CsProbePorts, 1);

  self->engine = engine;
  self->address = g_unix_socket_address_new (socket_path);
  self->problem_changed = problem_changed;
  self->user_data = user_data;
  self->ports = g_array_new (FALSE, FALSE, sizeof (CsProbePort));
  self->sent_s = g_hash_table_new (NULL, NULL);
  cs_probe_ports_applied (self, NULL);
  return self;
}

/* cluster-probe keeps answering from the last table until that expires. */
void
cs_probe_ports_free (CsProbePorts *self)
{
  g_clear_handle_id (&self->timer_id, g_source_remove);
  g_clear_object (&self->socket);
  g_clear_pointer (&self->sent, g_variant_unref);
  g_array_unref (self->ports);
  g_hash_table_unref (self->sent_s);
  g_object_unref (self->address);
  g_free (self->problem);
  g_free (self);
}

/* @applied is NULL if anything may have changed. The ports are read at most once in each interval. */
void
cs_probe_ports_applied (CsProbePorts *self, const CsApplied *applied)
{
  if (applied != NULL && !may_change_ports (applied))
    return;
  self->is_stale = TRUE;
  if (self->timer_id == 0)
    self->timer_id = g_timeout_add (CS_PROBE_PORT_INTERVAL_MS, tick_cb, self);
}

/* States may have changed. A change is passed on at once. */
void
cs_probe_ports_update (CsProbePorts *self)
{
  g_autoptr (GVariant) states = self->ports->len > 0 ? list_states (self) : NULL;

  if (states != NULL && !g_variant_equal (states, self->sent))
    send_table (self);
}

/* Whether a listener on @port may be that of cluster-probe. */
gboolean
cs_probe_ports_may_hold (CsProbePorts *self, guint16 port)
{
  gpointer sent_s;

  return g_hash_table_lookup_extended (self->sent_s, GUINT_TO_POINTER (port), NULL, &sent_s)
         && g_get_monotonic_time () / G_TIME_SPAN_SECOND <= (gint64) GPOINTER_TO_UINT (sent_s) + CLOSING_S;
}

/* Returns: (nullable): why this node does not answer on all ports */
const char *
cs_probe_ports_get_problem (CsProbePorts *self)
{
  return self->problem;
}
