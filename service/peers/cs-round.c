/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-path.h"
#include "cs-round.h"

struct _CsRound
{
  CsRoute route;
  char *author;
  guint uid;
  gpointer user_data;
  GPtrArray *entries; /* Entry */
  guint n_sent;
  guint n_answered;
  gboolean is_sending;
  CsRoundDone done; /* NULL while the caller still asks */
};

typedef struct
{
  CsRoundAnswer answer; /* first, so that the entries are also the list of answers */
  CsRound *round;
  CsRequest *request; /* until it is sent */
  void (*take) (const CsRoundAnswer *answer, gpointer user_data);
} Entry;

static void
entry_free (gpointer data)
{
  Entry *entry = data;

  g_free (entry->answer.node_id);
  g_free (entry->answer.node_name);
  g_clear_pointer (&entry->answer.result, g_variant_unref);
  g_clear_error (&entry->answer.error);
  g_free (entry);
}

static gboolean
is_stopped (const CsRound *self)
{
  return g_cancellable_is_cancelled (self->route.stop);
}

static gboolean
has_room (const CsRound *self)
{
  return self->route.in_flight_max == 0 || self->n_sent - self->n_answered < self->route.in_flight_max;
}

static void
send_next (CsRound *self)
{
  Entry *entry = self->entries->pdata[self->n_sent++];
  g_autoptr (CsRequest) request = g_steal_pointer (&entry->request);

  if (is_stopped (self))
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_READY, _ ("The cluster service is stopping"));
  else
    self->route.send (request, entry->answer.node_id, self->route.user_data);
}

static void
finish (CsRound *self)
{
  self->done (self->entries, is_stopped (self), self->user_data);
  g_ptr_array_unref (self->entries);
  g_clear_object (&self->route.stop);
  g_free (self->author);
  g_free (self);
}

/* An answer may arrive inside send_next(). The loop then continues, so that the stack does not grow. */
static void
advance (CsRound *self)
{
  if (self->is_sending)
    return;
  self->is_sending = TRUE;
  while (self->n_sent < self->entries->len && has_room (self))
    send_next (self);
  self->is_sending = FALSE;
  if (self->done != NULL && self->n_answered == self->entries->len)
    finish (self);
}

static void
answered_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  Entry *entry = user_data;
  CsRound *self = entry->round;

  entry->answer.result = result != NULL ? g_variant_ref (result) : NULL;
  entry->answer.error = error != NULL ? g_error_copy (error) : NULL;
  if (entry->take != NULL && !is_stopped (self))
    entry->take (&entry->answer, self->user_data);
  self->n_answered++;
  advance (self);
}

static GVariant *
build_options (const char *node_id, const CsQuestion *question)
{
  g_autoptr (GVariant) given = question->options != NULL ? g_variant_ref_sink (question->options) : NULL;
  g_autofree char *path = node_id != NULL ? cs_path_build (CS_OBJECT_NODE, node_id) : NULL;
  GVariantDict options;

  g_variant_dict_init (&options, given);
  if (path != NULL)
    g_variant_dict_insert (&options, "node", "o", path);
  if (question->timeout_ms != 0)
    g_variant_dict_insert (&options, "timeout-ms", "u", question->timeout_ms);
  return g_variant_dict_end (&options);
}

static void
ask (CsRound *self, const char *node_id, const char *node_name, const CsQuestion *question)
{
  Entry *entry = g_new (Entry, 1);

  *entry = (Entry){ { g_strdup (node_id), g_strdup (node_name), question->subject }, self, .take = question->take };
  entry->request = cs_request_new (question->kind, question->object_id, question->interface, question->method,
                                   question->arguments, build_options (node_id, question), answered_cb, entry);
  entry->request->author = g_strdup (self->author);
  entry->request->uid = self->uid;
  g_ptr_array_add (self->entries, entry);
  advance (self);
}

/* The questions are asked in the name of the caller of @cause (nullable). All callbacks get @user_data.
 * cs_round_then() must follow. */
CsRound *
cs_round_new (const CsRoute *route, const CsRequest *cause, gpointer user_data)
{
  CsRound *self = g_new (CsRound, 1);

  *self = (CsRound){
    .route = *route,
    .author = cause != NULL ? g_strdup (cause->author) : NULL,
    .uid = cause != NULL ? cause->uid : 0,
    .user_data = user_data,
    .entries = g_ptr_array_new_with_free_func (entry_free),
  };
  g_object_ref (route->stop);
  return self;
}

/* The answer may arrive before this returns. @node may be this node, and may leave the model meanwhile. */
void
cs_round_ask (CsRound *self, CsNode *node, const CsQuestion *question)
{
  ask (self, node->id, cs_node_get_name (node), question);
}

/* Without a @node_id, the route decides who answers. */
void
cs_round_ask_by_id (CsRound *self, const char *node_id, const CsQuestion *question)
{
  ask (self, node_id, NULL, question);
}

/* Calls @done once, when every question has its answer, and then frees @self. That may happen before this returns. */
void
cs_round_then (CsRound *self, CsRoundDone done)
{
  self->done = done;
  advance (self);
}

/* Returns a question for one use, which sends @verb to the module of @type. @input is an a{sv}, and may be floating. */
CsQuestion
cs_question_for_module (const char *type, const char *verb, GVariant *input, guint timeout_ms)
{
  return (CsQuestion){
    .kind = CS_OBJECT_RESOURCE_TYPE,
    .object_id = type,
    .interface = "org.cluster.ResourceType",
    .method = "Control",
    .arguments = g_variant_new ("(s@a{sv})", verb, input),
    .timeout_ms = timeout_ms,
  };
}

/* Returns: (nullable): the a{sv} with which a module has answered */
GVariant *
cs_round_answer_dup_output (const CsRoundAnswer *answer)
{
  if (answer->result == NULL || !g_variant_is_of_type (answer->result, G_VARIANT_TYPE ("(a{sv})")))
    return NULL;
  return g_variant_get_child_value (answer->result, 0);
}
