/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-fence-executor.h"
#include "cs-fence-operations.h"
#include "cs-fences.h"

/*
 * A regroup can swallow an order or its result, and devices may take minutes, so that silence says nothing. Who gave an order asks for its
 * result again and again. The order itself is never repeated: by then it may no longer be wanted.
 */
#define ASK_EVERY_S 2
#define MOST_ASKED 1800
#define MOST_RESULTS 256

/* An order that another node is to carry out. */
typedef struct
{
  guint32 node;
  guint asked;
} Given;

typedef struct
{
  GVariant *order;
  GCancellable *withdrawal;
  gboolean is_remote; /* another node gave the order */
  char *repetition;   /* (nullable): the id of this node's order that gets the same result */
} Running;

struct _CsFences
{
  grefcount references;
  char *node_id;
  CsFenceClient *client;
  CsFencesSend send;
  CsFencesDone done; /* NULL: nobody listens any more */
  gpointer user_data;
  GHashTable *given;   /* id -> Given */
  GHashTable *running; /* id -> Running, of the orders that are carried out here */
  GQueue results;      /* GVariant, of those before them, the newest first */
  gboolean is_asking;
  guint ask_source;
};

static void
running_free (gpointer data)
{
  Running *running = data;

  g_variant_unref (running->order);
  g_object_unref (running->withdrawal);
  g_free (running->repetition);
  g_free (running);
}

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
  self->given = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->running = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, running_free);
  return self;
}

static void
unref (CsFences *self)
{
  if (!g_ref_count_dec (&self->references))
    return;
  cs_fence_client_unref (self->client);
  g_hash_table_unref (self->given);
  g_hash_table_unref (self->running);
  g_queue_clear_full (&self->results, (GDestroyNotify) g_variant_unref);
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
  g_clear_handle_id (&self->ask_source, g_source_remove);
  unref (self);
}

/* Of an order or a result; not kept longer than that. */
static const char *
get_id (GVariant *dictionary)
{
  const char *id = "";

  g_variant_lookup (dictionary, "id", "&s", &id);
  return id;
}

static void
tell (CsFences *self,
      GVariant *result)
{
  const char *id, *device, *message;
  g_autofree const char **failed = NULL;
  gboolean ok;

  g_variant_lookup (result, "failed", "^a&s", &failed);
  if (g_variant_lookup (result, "id", "&s", &id) && g_variant_lookup (result, "ok", "b", &ok) && g_variant_lookup (result, "device", "&s", &device) &&
      g_variant_lookup (result, "message", "&s", &message))
    self->done (id, ok, device, failed, message, self->user_data);
}

static void
publish (CsFences *self, GVariant *outcome)
{
  g_queue_push_head (&self->results, g_variant_ref_sink (outcome));
  if (self->results.length > MOST_RESULTS)
    g_variant_unref (g_queue_pop_tail (&self->results));
  if (self->done != NULL)
    {
      self->send (0, TRUE, outcome, self->user_data);
      tell (self, outcome);
    }
}

static void
carried_out (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  CsFences *self = user_data;
  g_autoptr(GVariant) outcome = cs_fence_executor_run_finish (result);
  Running *running = g_hash_table_lookup (self->running, get_id (outcome));
  g_autofree char *repetition = running != NULL ? g_steal_pointer (&running->repetition) : NULL;
  GVariantDict copy;

  g_hash_table_remove (self->running, get_id (outcome));
  publish (self, outcome);
  if (repetition != NULL)
    {
      g_variant_dict_init (&copy, outcome);
      g_variant_dict_insert (&copy, "id", "s", repetition);
      publish (self, g_variant_dict_end (&copy));
    }
  unref (self);
}

static void
carry_out (CsFences *self, GVariant *order, gboolean is_remote)
{
  Running *running = g_new0 (Running, 1);

  *running = (Running){ g_variant_ref_sink (order), g_cancellable_new (), is_remote, NULL };
  g_ref_count_inc (&self->references);
  g_hash_table_replace (self->running, g_strdup (get_id (order)), running);
  cs_fence_executor_run_async (self->client, order, running->withdrawal, carried_out, self);
}

/* Whether both orders fence the same incarnation of a node, which an id names before its slash, with the same devices. */
static gboolean
is_same_fencing (GVariant *first, GVariant *second)
{
  g_autoptr(GVariant) first_levels = g_variant_lookup_value (first, "levels", NULL);
  g_autoptr(GVariant) second_levels = g_variant_lookup_value (second, "levels", NULL);
  const char *first_verb = "", *second_verb = "";

  g_variant_lookup (first, "verb", "&s", &first_verb);
  g_variant_lookup (second, "verb", "&s", &second_verb);
  return g_str_equal (first_verb, "fence") && g_str_equal (second_verb, "fence")
         && strncmp (get_id (first), get_id (second), strcspn (get_id (first), "/") + 1) == 0
         && first_levels != NULL && second_levels != NULL && g_variant_equal (first_levels, second_levels);
}

/* A leader that has itself fenced may be replaced before the agent confirms. Its successor repeats the order, which
 * must not cut the power again. Only one order waits for another, so that an agent that hangs cannot block a retry. */
static void
carry_out_own (CsFences *self, GVariant *order)
{
  GHashTableIter iter;
  Running *running;

  g_hash_table_iter_init (&iter, self->running);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &running))
    if (running->is_remote && running->repetition == NULL && is_same_fencing (running->order, order))
      {
        running->repetition = g_strdup (get_id (order));
        return;
      }
  carry_out (self, order, FALSE);
}

static void
withdraw (CsFences *self, const char *id)
{
  Running *running = g_hash_table_lookup (self->running, id);

  if (running != NULL)
    g_cancellable_cancel (running->withdrawal);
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
  carry_out (self, order, TRUE);
}

/* A question travels as a result without an id: a version that knows no questions passes over it. */
static gboolean
ask_cb (gpointer user_data)
{
  CsFences *self = user_data;
  g_autoptr(GList) ids = g_hash_table_get_keys (self->given);

  for (GList *l = ids; l != NULL; l = l->next)
    {
      Given *given = g_hash_table_lookup (self->given, l->data);

      if (given->asked++ < MOST_ASKED)
        self->send (given->node, TRUE, g_variant_new_parsed ("{'wanted': <%s>}", l->data), self->user_data);
      else
        g_hash_table_remove (self->given, l->data);
    }
  self->is_asking = g_hash_table_size (self->given) > 0;
  if (!self->is_asking)
    self->ask_source = 0;
  return self->is_asking;
}

static void
send_order (CsFences *self,
            guint32   node,
            GVariant *order)
{
  Given given = { node };

  g_hash_table_replace (self->given, g_strdup (get_id (order)), g_memdup2 (&given, sizeof given));
  if (!self->is_asking)
    self->ask_source = g_timeout_add_seconds (ASK_EVERY_S, ask_cb, self);
  self->is_asking = TRUE;
  self->send (node, FALSE, order, self->user_data);
}

/**
 * cs_fences_give:
 * @self: orders
 * @order: (transfer none): of %CS_ACTION_FENCE
 *
 * Runs @order on the node that it names. An @order with only `withdrawn` (s) stops the one with that id on this node.
 */
void
cs_fences_give (CsFences *self,
                GVariant *order)
{
  const char *executor = "", *withdrawn;
  guint64 node = 0;

  g_variant_lookup (order, "executor", "&s", &executor);
  if (g_variant_lookup (order, "withdrawn", "&s", &withdrawn))
    withdraw (self, withdrawn);
  else if (g_str_equal (executor, self->node_id) || !g_ascii_string_to_unsigned (executor, 10, 1, G_MAXUINT32, &node, NULL))
    carry_out_own (self, order);
  else
    send_order (self, (guint32) node, order);
}

/* A node's messages come in their order: an order that has not come before the question never will. */
static void
tell_again (CsFences   *self,
            const char *id)
{
  GVariant *result = NULL;

  if (g_hash_table_contains (self->running, id))
    return;
  for (GList *l = self->results.head; l != NULL && result == NULL; l = l->next)
    if (g_str_equal (get_id (l->data), id))
      result = l->data;
  if (result == NULL)
    result = g_variant_new_parsed ("{'id': <%s>, 'ok': <false>, 'device': <''>, 'message': <%s>}", id, _("the fencing request did not reach the node that was chosen to run it"));
  self->send (0, TRUE, result, self->user_data);
}

/**
 * cs_fences_told:
 * @self: orders
 * @result: what another node says became of an order, or asks about one
 *
 * Passes it on, or answers.
 */
void
cs_fences_told (CsFences *self,
                GVariant *result)
{
  const char *wanted;

  if (g_variant_lookup (result, "wanted", "&s", &wanted))
    {
      tell_again (self, wanted);
      return;
    }
  g_hash_table_remove (self->given, get_id (result));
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
      G_GNUC_UNUSED g_autoptr(GVariant) metadata = cs_fence_client_call (client, g_variant_new ("(ssssua{ss})", "metadata", agents[i], "", "", 0, NULL), NULL, NULL);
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
