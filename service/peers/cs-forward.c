/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-forward.h"
#include "cs-path.h"

#define USUAL_MS 60000 /* the longest that a call without a time of its own may take there */
#define WAY_MS 3000

struct _CsForward
{
  CsForwardSend send;
  CsForwardHandle handle;
  gpointer user_data;
  guint64 last;
  GHashTable *waiting; /* serial -> Waiting */
};

/* A call of ours on its way. */
typedef struct
{
  CsForward *forward;
  guint64 serial;
  guint32 node;
  CsRequest *request;
  guint timeout_id;
} Waiting;

/* A call of another node being carried out here. */
typedef struct
{
  CsForward *forward;
  guint32 node;
  guint64 serial;
} Served;

static void
waiting_free (gpointer data)
{
  Waiting *waiting = data;

  g_clear_handle_id (&waiting->timeout_id, g_source_remove);
  cs_request_unref (waiting->request);
  g_free (waiting);
}

/**
 * cs_forward_new:
 * @send: sends a message to a node
 * @handle: carries out a call that came
 * @user_data: for both
 *
 * Returns: (transfer full): nothing on its way yet
 */
CsForward *
cs_forward_new (CsForwardSend    send,
                CsForwardHandle  handle,
                gpointer         user_data)
{
  CsForward *self = g_rc_box_new0 (CsForward);

  self->send = send;
  self->handle = handle;
  self->user_data = user_data;
  self->last = g_get_real_time (); /* a late answer to the service before this one fits no call */
  self->waiting = g_hash_table_new_full (g_int64_hash, g_int64_equal, NULL, waiting_free);
  return self;
}

static void
forward_clear (gpointer data)
{
  CsForward *self = data;

  g_hash_table_unref (self->waiting);
}

/**
 * cs_forward_free:
 * @self: (transfer full): an object
 *
 * Frees @self; callers that still wait are told that it failed, and answers of calls that are still carried out here go nowhere.
 */
void
cs_forward_free (CsForward *self)
{
  self->send = NULL;
  g_hash_table_remove_all (self->waiting);
  g_rc_box_release_full (self, forward_clear);
}

static GVariant *
describe_call (guint64    serial,
               CsRequest *request)
{
  GVariantDict call;

  g_variant_dict_init (&call, NULL);
  g_variant_dict_insert (&call, "serial", "t", serial);
  g_variant_dict_insert (&call, "kind", "s", cs_path_kind_to_string (request->kind));
  g_variant_dict_insert (&call, "object", "s", request->object_id);
  g_variant_dict_insert (&call, "interface", "s", request->interface);
  g_variant_dict_insert (&call, "method", "s", request->method);
  g_variant_dict_insert_value (&call, "parameters", request->parameters);
  g_variant_dict_insert_value (&call, "options", request->options);
  g_variant_dict_insert (&call, "author", "s", request->author != NULL ? request->author : "");
  g_variant_dict_insert (&call, "new-id", "s", request->new_id != NULL ? request->new_id : "");
  g_variant_dict_insert (&call, "uid", "u", request->uid);
  g_variant_dict_insert (&call, "time", "t", (guint64) request->time_us);
  return g_variant_dict_end (&call);
}

static gboolean
timeout_cb (gpointer user_data)
{
  Waiting *waiting = user_data;

  waiting->timeout_id = 0;
  cs_request_return_new_error (waiting->request, CLUSTER_ERROR_TIMED_OUT, _("Node %u did not answer %s.%s in time. The "
                                                                            "request may or may not have been carried "
                                                                            "out. Check the result before you try again"),
                               waiting->node, waiting->request->interface, waiting->request->method);
  g_hash_table_remove (waiting->forward->waiting, &waiting->serial);
  return G_SOURCE_REMOVE;
}

/**
 * cs_forward_call:
 * @self: an object
 * @node: where to carry it out
 * @request: the call, authorized; answered when the answer is here
 *
 * Has @node carry it out.
 */
void
cs_forward_call (CsForward *self,
                 guint32    node,
                 CsRequest *request)
{
  Waiting *waiting = g_new0 (Waiting, 1);

  waiting->forward = self;
  waiting->serial = ++self->last;
  waiting->timeout_id = g_timeout_add (WAY_MS + (request->timeout_ms != 0 ? MIN (request->timeout_ms, G_MAXINT / 2) : USUAL_MS), timeout_cb, waiting);
  waiting->node = node;
  waiting->request = cs_request_ref (request);
  g_hash_table_insert (self->waiting, &waiting->serial, waiting);
  self->send (node, FALSE, describe_call (waiting->serial, request), self->user_data);
}

static GVariant *
describe_answer (guint64       serial,
                 GVariant     *result,
                 const GError *error)
{
  g_autofree char *name = error != NULL ? g_dbus_error_encode_gerror (error) : NULL;
  GVariantDict answer;

  g_variant_dict_init (&answer, NULL);
  g_variant_dict_insert (&answer, "serial", "t", serial);
  if (result != NULL)
    g_variant_dict_insert_value (&answer, "result", result);
  if (error != NULL)
    g_variant_dict_insert (&answer, "error", "(ss)", name, error->message);
  return g_variant_dict_end (&answer);
}

static void
answer (CsRequest    *request,
        GVariant     *result,
        const GError *error,
        gpointer      user_data)
{
  Served *served = user_data;
  CsForward *self = served->forward;

  if (self->send != NULL)
    self->send (served->node, TRUE, describe_answer (served->serial, result, error), self->user_data);
  g_rc_box_release_full (self, forward_clear);
  g_free (served);
}

/**
 * cs_forward_called:
 * @self: an object
 * @from: the node that asks
 * @payload: of its message
 *
 * Another node asks this one to carry out a call.
 */
void
cs_forward_called (CsForward *self,
                   guint32    from,
                   GVariant  *payload)
{
  g_autoptr(GVariant) parameters = g_variant_lookup_value (payload, "parameters", G_VARIANT_TYPE_TUPLE);
  g_autoptr(GVariant) options = g_variant_lookup_value (payload, "options", G_VARIANT_TYPE_VARDICT);
  g_autoptr(CsRequest) request = NULL;
  const char *kind_name, *object_id, *interface, *method, *author = "", *new_id = "";
  CsObjectKind kind;
  guint64 serial, time_us = 0;
  Served *served;

  if (parameters == NULL || options == NULL || !g_variant_lookup (payload, "serial", "t", &serial) || !g_variant_lookup (payload, "kind", "&s", &kind_name)
      || !cs_path_kind_from_string (kind_name, &kind) || !g_variant_lookup (payload, "object", "&s", &object_id)
      || !g_variant_lookup (payload, "interface", "&s", &interface) || !g_variant_lookup (payload, "method", "&s", &method))
    return;
  g_variant_lookup (payload, "author", "&s", &author);
  g_variant_lookup (payload, "new-id", "&s", &new_id);
  g_variant_lookup (payload, "time", "t", &time_us);
  served = g_new0 (Served, 1);
  served->forward = g_rc_box_acquire (self);
  served->node = from;
  served->serial = serial;
  request = cs_request_new (kind, object_id, interface, method, parameters, options, answer, served);
  request->author = author[0] != '\0' ? g_strdup (author) : NULL;
  request->new_id = new_id[0] != '\0' ? g_strdup (new_id) : NULL;
  g_variant_lookup (payload, "uid", "u", &request->uid);
  request->time_us = (gint64) time_us;
  self->handle (request, self->user_data);
}

/**
 * cs_forward_answered:
 * @self: an object
 * @from: the node that answers
 * @payload: of its message
 *
 * A call of this node was carried out.
 */
void
cs_forward_answered (CsForward *self,
                     guint32    from,
                     GVariant  *payload)
{
  g_autoptr(GVariant) result = g_variant_lookup_value (payload, "result", G_VARIANT_TYPE_TUPLE);
  g_autoptr(GError) error = NULL;
  const char *name = "", *message = "";
  guint64 serial = 0;
  Waiting *waiting;

  g_variant_lookup (payload, "serial", "t", &serial);
  waiting = g_hash_table_lookup (self->waiting, &serial);
  if (waiting == NULL || waiting->node != from)
    return;
  if (result != NULL)
    cs_request_return (waiting->request, result);
  else
    {
      g_variant_lookup (payload, "error", "(&s&s)", &name, &message);
      error = g_dbus_error_new_for_dbus_error (name, message);
      g_dbus_error_strip_remote_error (error);
      cs_request_return_error (waiting->request, error);
    }
  g_hash_table_remove (self->waiting, &serial);
}

static gboolean
is_among (GArray  *nodes,
          guint32  node)
{
  for (guint i = 0; i < nodes->len; i++)
    if (g_array_index (nodes, guint32, i) == node)
      return TRUE;
  return FALSE;
}

/**
 * cs_forward_keep:
 * @self: an object
 * @nodes: (element-type guint32): the members now
 *
 * Whoever waits for an answer of a node that is no member any more is told that none will come.
 */
void
cs_forward_keep (CsForward *self,
                 GArray    *nodes)
{
  g_autoptr(GList) all = g_hash_table_get_values (self->waiting); /* who is answered may call anew */

  for (GList *l = all; l != NULL; l = l->next)
    {
      Waiting *waiting = l->data;

      if (is_among (nodes, waiting->node))
        continue;
      cs_request_return_new_error (waiting->request, CLUSTER_ERROR_NODE_DOWN,
                                   _("Node %u left the cluster before it answered %s.%s. The request may or may not "
                                     "have been carried out. Try again when the node is back"), waiting->node,
                                   waiting->request->interface, waiting->request->method);
      g_hash_table_remove (self->waiting, &waiting->serial);
    }
}
