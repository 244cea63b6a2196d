/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-proc-net.h"
#include "cs-kind.h"
#include "cs-port-poll.h"

/* Asks every node whether a program listens on a port that is about to become a ProbePort. */

#define TIMEOUT_MS 3000

typedef struct
{
  CsRequest *request;
  GArray *ports; /* CsProbePort */
  CsPortPollDone done;
  gpointer user_data;
  char *key;
  GError *error;
} Poll;

/* A silent node must not keep an administrator from changing the configuration. */
static void
warn_of_silence (Poll *self, const char *node)
{
  g_autofree char *warning =
    g_strdup_printf (_ ("Node “%s” could not be asked whether the ProbePort is free there"), node);

  cs_request_add_warning (self->request, warning);
}

static void
take_port (Poll *self, guint16 number, const char *node)
{
  for (guint i = 0; i < self->ports->len && self->error == NULL; i++)
    {
      const CsProbePort *port = &g_array_index (self->ports, CsProbePort, i);

      if (port->port != number)
        continue;
      self->key = g_strconcat (cs_kinds[port->kind].folder, port->id, "/ProbePort", NULL);
      g_set_error (&self->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("Port %u is in use on node “%s”. The cluster itself listens on a ProbePort on every node, so "
                      "choose a port that no server needs"),
                   number, node);
    }
}

static void
take_answer (Poll *self, const CsRoundAnswer *answer)
{
  g_autoptr (GVariantIter) used = NULL;
  guint16 number;

  if (answer->result != NULL && g_variant_is_of_type (answer->result, G_VARIANT_TYPE ("(aq)")))
    g_variant_get (answer->result, "(aq)", &used);
  else
    warn_of_silence (self, answer->node_name);
  while (used != NULL && g_variant_iter_next (used, "q", &number))
    take_port (self, number, answer->node_name);
}

static void
answered_cb (const GPtrArray *answers, gboolean is_stopped, gpointer user_data)
{
  g_autofree Poll *self = user_data;

  for (guint i = 0; i < answers->len; i++)
    take_answer (self, answers->pdata[i]);
  self->done (self->key, self->error, self->user_data);
  cs_request_unref (self->request);
  g_array_unref (self->ports);
  g_clear_error (&self->error);
  g_free (self->key);
}

static GVariant *
list_numbers (const GArray *ports)
{
  GVariantBuilder numbers = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aq"));

  for (guint i = 0; i < ports->len; i++)
    g_variant_builder_add (&numbers, "q", g_array_index (ports, CsProbePort, i).port);
  return g_variant_new ("(aq)", &numbers);
}

/* Examines the @ports that @request sets, and calls @done once, perhaps at once. */
void
cs_port_poll_run (CsModel *model,
                  CsRequest *request,
                  GArray *ports,
                  const CsRoute *route,
                  CsPortPollDone done,
                  gpointer user_data)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  Poll *self = g_new (Poll, 1);
  CsRound *round = cs_round_new (route, NULL, self);

  *self = (Poll){ cs_request_ref (request), g_array_ref (ports), done, user_data };
  for (guint i = 0; i < nodes->len && ports->len > 0; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (node->is_local || node->is_up)
        cs_round_ask (round, node,
                      &(CsQuestion){ CS_OBJECT_NODE, node->id, "org.cluster.Node", "FindUsedPorts",
                                     list_numbers (ports), .timeout_ms = TIMEOUT_MS });
      else
        warn_of_silence (self, cs_node_get_name (node));
    }
  cs_round_then (round, answered_cb);
}

static gboolean
has_port (GArray *sockets, guint16 port)
{
  for (guint i = 0; i < sockets->len; i++)
    if (g_array_index (sockets, ClusterProcSocket, i).port == port)
      return TRUE;
  return FALSE;
}

/* Answers Node.FindUsedPorts with those of its TCP ports on which another program listens on this machine. */
void
cs_port_poll_answer (CsRequest *request, CsPortIsOwn is_own, gpointer user_data)
{
  GVariantBuilder used = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aq"));
  g_autoptr (GArray) listeners = cluster_proc_net_read (0, CLUSTER_PROC_NET_TCP_LISTENERS);
  g_autoptr (GVariantIter) asked = NULL;
  guint16 port;

  g_variant_get (request->parameters, "(aq)", &asked);
  while (g_variant_iter_next (asked, "q", &port))
    if (has_port (listeners, port) && !is_own (port, user_data))
      g_variant_builder_add (&used, "q", port);
  cs_request_return (request, g_variant_new ("(aq)", &used));
}
