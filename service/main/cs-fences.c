/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fence-executor.h"
#include "cs-fence-operations.h"
#include "cs-fences.h"

struct _CsFences
{
  grefcount references;
  char *node_id;
  CsFenceClient *client;
  CsFencesSend send;
  CsFencesDone done; /* NULL: nobody listens any more */
  gpointer user_data;
};

/**
 * cs_fences_new:
 * @socket_path: (nullable): where cluster-fence listens; %NULL: the usual place
 * @node_id: id of this node
 * @send: sends to other nodes
 * @done: is told what became of orders
 * @user_data: for both
 *
 * Returns: (transfer full): no orders yet
 */
CsFences *
cs_fences_new (const char   *socket_path,
               const char   *node_id,
               CsFencesSend  send,
               CsFencesDone  done,
               gpointer      user_data)
{
  CsFences *self = g_new0 (CsFences, 1);

  g_ref_count_init (&self->references);
  self->node_id = g_strdup (node_id);
  self->client = cs_fence_client_new (socket_path != NULL ? socket_path : CS_FENCE_SOCKET);
  self->send = send;
  self->done = done;
  self->user_data = user_data;
  return self;
}

static void
unref (CsFences *self)
{
  if (!g_ref_count_dec (&self->references))
    return;
  cs_fence_client_unref (self->client);
  g_free (self->node_id);
  g_free (self);
}

/**
 * cs_fences_free:
 * @self: (transfer full): orders
 *
 * Agents that are running run on; nobody is told.
 */
void
cs_fences_free (CsFences *self)
{
  self->done = NULL;
  unref (self);
}

static void
tell (CsFences *self,
      GVariant *result)
{
  const char *id, *device, *message;
  gboolean ok;

  if (g_variant_lookup (result, "id", "&s", &id) && g_variant_lookup (result, "ok", "b", &ok) && g_variant_lookup (result, "device", "&s", &device) &&
      g_variant_lookup (result, "message", "&s", &message))
    self->done (id, ok, device, message, self->user_data);
}

static void
carried_out (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  CsFences *self = user_data;
  g_autoptr(GVariant) outcome = cs_fence_executor_run_finish (result);

  if (self->done != NULL)
    {
      self->send (0, TRUE, outcome, self->user_data);
      tell (self, outcome);
    }
  unref (self);
}

/**
 * cs_fences_ordered:
 * @self: orders
 * @order: (transfer none): `a{sv}`, see cs-fence-device.h
 *
 * Has it carried out here.
 */
void
cs_fences_ordered (CsFences *self,
                   GVariant *order)
{
  g_ref_count_inc (&self->references);
  cs_fence_executor_run_async (self->client, order, carried_out, self);
}

/**
 * cs_fences_give:
 * @self: orders
 * @order: (transfer none): of %CS_ACTION_FENCE
 *
 * Has it carried out where it says.
 */
void
cs_fences_give (CsFences *self,
                GVariant *order)
{
  const char *executor = "";
  guint64 node = 0;

  g_variant_lookup (order, "executor", "&s", &executor);
  if (g_str_equal (executor, self->node_id) || !g_ascii_string_to_unsigned (executor, 10, 1, G_MAXUINT32, &node, NULL))
    cs_fences_ordered (self, order);
  else
    self->send ((guint32) node, FALSE, order, self->user_data);
}

/**
 * cs_fences_told:
 * @self: orders
 * @result: what another node says became of an order
 *
 * Passes it on.
 */
void
cs_fences_told (CsFences *self,
                GVariant *result)
{
  tell (self, result);
}

typedef struct
{
  CsFenceClient *client;
  char **agents;
} Preparation;

static gpointer
prepare_in_thread (gpointer data)
{
  g_autofree Preparation *self = data;
  g_autoptr(CsFenceClient) client = self->client;
  g_auto(GStrv) agents = self->agents;

  /* Whoever sets a device up, or tests it, is told what is wrong with its agent. */
  for (guint i = 0; agents[i] != NULL; i++)
    {
      G_GNUC_UNUSED g_autoptr(GVariant) metadata = cs_fence_client_call (client, g_variant_new ("(ssssua{ss})", "metadata", agents[i], "", "", 0, NULL), NULL);
    }
  return NULL;
}

/**
 * cs_fences_prepare:
 * @self: orders
 * @agents: names of all agents that may be needed
 *
 * Has cluster-fence run, and know the agents, before a node is to be cut off.
 */
void
cs_fences_prepare (CsFences          *self,
                   const char *const *agents)
{
  Preparation *preparation;

  if (agents[0] == NULL)
    {
      cs_fence_client_let_go (self->client);
      return;
    }
  preparation = g_new0 (Preparation, 1);
  preparation->client = cs_fence_client_ref (self->client);
  preparation->agents = g_strdupv ((char **) agents);
  g_thread_unref (g_thread_new ("fence-prepare", prepare_in_thread, preparation));
}
