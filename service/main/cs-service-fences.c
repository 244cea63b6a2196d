/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-message.h"
#include "cs-service-private.h"

/* Orders for fence devices, between the engine and the nodes that carry them out. */

static void
send (guint32   node,
      gboolean  is_result,
      GVariant *payload,
      gpointer  user_data)
{
  CsService *self = user_data;

  if (self->cluster != NULL)
    cs_peers_send_new (cs_cluster_get_peers (self->cluster), is_result ? CS_MESSAGE_FENCE_RESULT : CS_MESSAGE_FENCE_RUN, node, payload);
}

static void
done (const char *id,
      gboolean    ok,
      const char *device,
      const char *const *failed,
      const char *message,
      gpointer    user_data)
{
  CsService *self = user_data;
  CsClock now = cs_service_read_clock ();
  char *rest;
  guint32 node = g_ascii_strtoull (id, &rest, 10);

  /* The ID of a fencing order, unlike that of a test, begins with NODE-INCARNATION. */
  if (ok && *rest == '-' && self->cluster != NULL)
    cs_peers_note_fenced (cs_cluster_get_peers (self->cluster), node, g_ascii_strtoull (rest + 1, NULL, 10));
  cs_engine_fence_result (self->engine, id, ok, device, failed, message, &now);
  cs_service_schedule (self);
}

static void
fence_cb (CsCluster *cluster,
          gboolean   is_result,
          GVariant  *payload,
          CsService *self)
{
  if (is_result)
    cs_fences_told (self->fences, payload);
  else
    cs_fences_ordered (self->fences, payload);
}

void
cs_service_begin_fences (CsService *self)
{
  self->fences = cs_fences_new (self->options.fence_socket, cs_model_get_local_node_id (self->model), send, done, self);
}

/* What other nodes say about it. */
void
cs_service_watch_fences (CsService *self)
{
  g_signal_connect_object (self->cluster, "fence", G_CALLBACK (fence_cb), self, 0);
}
