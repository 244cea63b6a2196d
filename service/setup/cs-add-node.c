/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-add-node.h"
#include "cs-node-candidate.h"
#include "cs-setup-client.h"

/*
 * A node that is off while another joins would not know it: the two would not hear each other among nodes that hear both, and
 * Corosync finds no end then. So all must be up, know the new one, and know it for certain before it may come.
 */
#define SETUP "org.cluster.Setup"
#define HAS_NODE "HasNode" /* what a node asks another; no method of the bus */
#define ALL_KNOW_LIMIT_US (20 * G_TIME_SPAN_SECOND)
#define ASK_AGAIN_MS 300

struct _CsAddNode
{
  char *setup_socket;
  guint32 node;
  CsModel *model;
  const CsRoute *route;
  CsNodeList *list;      /* (nullable): NULL: closed */
  CsRotateKey *key;
  CsBusHandler carry_out;
  gpointer user_data;
};

/* A call on its way. */
typedef struct
{
  CsAddNode *adding;
  CsRequest *request;
  char *name;
  GVariant *properties; /* without what is not the engine's */
  guint64 revision;
  char *object;         /* (nullable): the new node */
  GPtrArray *warnings;  /* (element-type utf8): what the checks have found that does not stop it */
  gboolean all_know;
  gboolean may_be_absent; /* it replaces a node that is down, and may not be installed yet */
  gboolean is_called;     /* Corosync already sends to its addresses */
  gint64 limit_us;
  GError *error;
} Adding;

/**
 * cs_add_node_new:
 * @setup_socket: where cluster-setup listens
 * @identity: this node
 * @model: the cluster
 * @route: (transfer none): the way to the other nodes; lives as long
 * @list: (transfer none): lives as long
 * @key: (transfer none): lives as long
 * @carry_out: has the engine carry a call out
 * @user_data: for @carry_out
 *
 * Returns: (transfer full): an object
 */
CsAddNode *
cs_add_node_new (const char       *setup_socket,
                 const CsIdentity *identity,
                 CsModel          *model,
                 const CsRoute    *route,
                 CsNodeList       *list,
                 CsRotateKey      *key,
                 CsBusHandler      carry_out,
                 gpointer          user_data)
{
  CsAddNode *self = g_rc_box_new0 (CsAddNode);

  self->setup_socket = g_strdup (setup_socket);
  self->node = identity->node;
  self->model = g_object_ref (model);
  self->route = route;
  self->list = list;
  self->key = key;
  self->carry_out = carry_out;
  self->user_data = user_data;
  return self;
}

static void
clear (gpointer data)
{
  CsAddNode *self = data;

  g_free (self->setup_socket);
  g_object_unref (self->model);
}

/**
 * cs_add_node_free:
 * @self: (transfer full): an object
 *
 * Frees @self; calls under way are answered with an error.
 */
void
cs_add_node_free (CsAddNode *self)
{
  self->list = NULL;
  g_rc_box_release_full (self, clear);
}

static void
adding_free (Adding *adding)
{
  cs_request_unref (adding->request);
  g_free (adding->name);
  g_free (adding->object);
  g_ptr_array_unref (adding->warnings);
  g_clear_error (&adding->error);
  g_variant_unref (adding->properties);
  g_rc_box_release_full (adding->adding, clear);
  g_free (adding);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Adding, adding_free)

static guint32
number_of (const char *object_path)
{
  g_autofree char *id = NULL;
  CsObjectKind kind;

  return cs_path_parse (object_path, &kind, &id) && kind == CS_OBJECT_NODE ? g_ascii_strtoull (id, NULL, 10) : 0;
}

static void
key_read (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(Adding) adding = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) told = cs_setup_client_call_finish (result, &error);
  g_autofree char *token = told != NULL && adding->adding->list != NULL ? cs_node_list_make_token (adding->adding->list, number_of (adding->object), adding->name, told, &error) : NULL;
  GVariantDict answer;

  if (token == NULL)
    {
      if (error == NULL)
        g_set_error_literal (&error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("The cluster service is stopping"));
      g_prefix_error (&error, _("Node “%s” was added, but its join token could not be created (repeat the command to "
                                "get one): "), adding->name);
      cs_request_return_error (adding->request, error);
      return;
    }
  g_variant_dict_init (&answer, NULL);
  if (adding->revision != 0)
    g_variant_dict_insert (&answer, "revision", "t", adding->revision);
  g_variant_dict_insert (&answer, "object", "o", adding->object);
  g_variant_dict_insert (&answer, "token", "s", token);
  g_variant_dict_insert_value (&answer, "warnings", g_variant_new_strv ((const char *const *) adding->warnings->pdata, adding->warnings->len));
  cs_request_return (adding->request, g_variant_new ("(o@a{sv})", "/", g_variant_dict_end (&answer)));
}

static void
give_token (Adding *adding)
{
  cs_setup_client_call_async (adding->adding->setup_socket, "read-key", g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0), key_read, adding);
}

static gboolean ask_all (gpointer user_data);

/* If the key cannot be changed now, the cluster does that after the node has joined. */
static void
key_renewed (CsRequest    *request,
             GVariant     *result,
             const GError *error,
             gpointer      user_data)
{
  Adding *adding = user_data;

  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY) && g_get_monotonic_time () < adding->limit_us)
    g_timeout_add (ASK_AGAIN_MS, ask_all, adding);
  else
    give_token (adding);
}

static void
conclude (Adding *owned)
{
  g_autoptr(Adding) adding = owned;

  if (adding->error == NULL && adding->adding->list == NULL)
    adding->error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("The cluster service is stopping"));
  if (adding->error == NULL && adding->all_know && cs_rotate_key_is_due (adding->adding->key))
    {
      CsRotateKey *key = adding->adding->key;
      guint32 added = number_of (adding->object);

      cs_rotate_key_ask (key, added, key_renewed, g_steal_pointer (&adding));
    }
  else if (adding->error == NULL && adding->all_know)
    give_token (g_steal_pointer (&adding));
  else if (adding->error == NULL && g_get_monotonic_time () < adding->limit_us)
    g_timeout_add (ASK_AGAIN_MS, ask_all, g_steal_pointer (&adding));
  else
    {
      if (adding->error == NULL)
        adding->error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("some nodes have not added it to their "
                                                                                       "corosync.conf yet; see “journalctl -u "
                                                                                       "clusterd” on those nodes"));
      g_prefix_error (&adding->error, _("Node “%s” was added, but cannot join yet (repeat the command later): "), adding->name);
      cs_request_return_error (adding->request, adding->error);
    }
}

static void
all_said (const GPtrArray *answers,
          gboolean         is_stopped,
          gpointer         user_data)
{
  Adding *adding = user_data;

  for (guint i = 0; i < answers->len; i++)
    {
      const CsRoundAnswer *answer = answers->pdata[i];
      gboolean knows = FALSE;

      if (answer->error != NULL && adding->error == NULL)
        adding->error = g_error_copy (answer->error);
      else if (answer->error == NULL && g_variant_is_of_type (answer->result, G_VARIANT_TYPE ("(b)")))
        g_variant_get (answer->result, "(b)", &knows);
      adding->all_know &= knows;
    }
  conclude (adding);
}

static gboolean
ask_all (gpointer user_data)
{
  Adding *adding = user_data;
  CsAddNode *self = adding->adding;
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint32 added = number_of (adding->object);
  CsRound *round;

  if (self->list == NULL)
    {
      conclude (adding);
      return G_SOURCE_REMOVE;
    }
  adding->all_know = cs_node_list_has (self->list, added);
  round = cs_round_new (self->route, NULL, adding);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (cs_node_candidate_has_come (node) && !g_str_equal (node->id, cs_model_get_local_node_id (self->model)))
        cs_round_ask (round, node, &(CsQuestion){ CS_OBJECT_SETUP, "", SETUP, HAS_NODE, g_variant_new ("(u)", added) });
    }
  cs_round_then (round, all_said);
  return G_SOURCE_REMOVE;
}

static void
wait_for_all (Adding *adding)
{
  adding->limit_us = g_get_monotonic_time () + ALL_KNOW_LIMIT_US;
  ask_all (adding);
}

static void
committed (CsRequest    *request,
           GVariant     *result,
           const GError *error,
           gpointer      user_data)
{
  g_autoptr(Adding) adding = user_data;
  g_autoptr(GVariant) answer = NULL;

  if (error != NULL)
    {
      cs_request_return_error (adding->request, error);
      return;
    }
  g_variant_get (result, "(o@a{sv})", NULL, &answer);
  g_variant_lookup (answer, "revision", "t", &adding->revision);
  if (g_variant_lookup (answer, "object", "o", &adding->object) && !adding->request->plan)
    wait_for_all (g_steal_pointer (&adding));
  else
    cs_request_return (adding->request, result);
}

/* The call as the engine knows it; its answer comes to committed(). */
static void
commit (Adding *adding)
{
  CsRequest *given = adding->request;
  GVariant *arguments = given->kind == CS_OBJECT_NODE ? g_variant_new ("(@a{sv})", adding->properties) : g_variant_new ("(s@a{sv})", adding->name, adding->properties);
  g_autoptr(CsRequest) request = cs_request_new (given->kind, given->object_id, given->interface, given->method, arguments, given->options, committed, adding);

  request->caller = g_strdup (given->caller);
  request->author = g_strdup (given->author);
  request->uid = given->uid;
  request->new_id = g_strdup (given->new_id);
  request->time_us = given->time_us;
  adding->adding->carry_out (request, adding->adding->user_data);
}

/* Returns: (transfer full) (nullable): the first error */
static GError *
read_findings (GVariant  *findings,
               GPtrArray *warnings)
{
  for (gsize i = 0; i < g_variant_n_children (findings); i++)
    {
      g_autoptr(GVariant) finding = g_variant_get_child_value (findings, i);
      const char *severity = "", *topic = "", *what = "", *advice = "";

      g_variant_lookup (finding, "severity", "&s", &severity);
      g_variant_lookup (finding, "topic", "&s", &topic);
      g_variant_lookup (finding, "what", "&s", &what);
      g_variant_lookup (finding, "advice", "&s", &advice);
      if (g_str_equal (severity, "error"))
        return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, "%s: %s. %s", topic, what, advice);
      if (g_str_equal (severity, "warning"))
        g_ptr_array_add (warnings, g_strdup_printf ("%s: %s. %s", topic, what, advice));
    }
  return NULL;
}

static void
examined (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(Adding) adding = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) told = cs_setup_client_call_finish (result, &error), findings = NULL;

  if (told != NULL)
    findings = g_variant_lookup_value (told, "findings", G_VARIANT_TYPE ("aa{sv}"));
  if (findings != NULL)
    error = read_findings (findings, adding->warnings);
  if (adding->is_called)
    g_ptr_array_set_size (adding->warnings, 0); /* Corosync uses up the refusals by which an open firewall is known */
  if (findings != NULL && error != NULL && adding->may_be_absent)
    {
      g_ptr_array_add (adding->warnings, g_strdup (error->message));
      g_clear_error (&error);
    }
  if (error == NULL && adding->adding->list == NULL)
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("The cluster service is stopping"));
  if (error != NULL)
    cs_request_return_error (adding->request, error);
  else if (adding->object != NULL)
    wait_for_all (g_steal_pointer (&adding));
  else
    commit (g_steal_pointer (&adding));
}

static void
examine (Adding                *adding,
         const CsNodeCandidate *candidate,
         gint64                 clock)
{
  CsAddNode *self = adding->adding;
  g_autofree char *id = g_strdup_printf ("%" PRIu32, self->node);
  CsNode *own = cs_model_get_node (self->model, id);
  g_autofree const char **own_addresses = own != NULL ? cs_properties_get_strv (&own->properties, CS_NODE_ADDRESSES) : NULL;
  GVariantDict fields;

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert (&fields, "is-member", "b", TRUE);
  if (own_addresses != NULL && !candidate->is_in_place)
    g_variant_dict_insert (&fields, "addresses", "^as", own_addresses);
  g_variant_dict_insert (&fields, candidate->is_in_place ? "addresses" : "peers", "^as", candidate->addresses);
  if (clock != 0)
    g_variant_dict_insert (&fields, "clock", "x", clock);
  cs_setup_client_call_async (self->setup_socket, "check", g_variant_dict_end (&fields), examined, adding);
}

/* (transfer full): without what is only compared */
static GVariant *
take_clock (GVariant *given,
            gint64   *clock)
{
  static const char *const compared[] = { "Clock", "ProtocolLevel", "Version" };
  GVariantDict properties;

  g_variant_dict_init (&properties, given);
  g_variant_dict_lookup (&properties, "Clock", "x", clock);
  for (guint i = 0; i < G_N_ELEMENTS (compared); i++)
    g_variant_dict_remove (&properties, compared[i]);
  return g_variant_ref_sink (g_variant_dict_end (&properties));
}

/* Answers Setup.HasNode: whether Corosync on this node knows a node that is being added. */
void
cs_add_node_answer_has (CsAddNode *self,
                        CsRequest *request)
{
  guint32 node;

  g_variant_get (request->parameters, "(u)", &node);
  cs_request_return (request, g_variant_new ("(b)", cs_node_list_has (self->list, node)));
}

/* Carries out Cluster.AddNode or Node.Replace: checks the machine, then passes the call on to the engine. */
void
cs_add_node_begin (CsAddNode *self,
                   CsRequest *request)
{
  g_auto(CsNodeCandidate) candidate = { 0 };
  g_autoptr(GError) error = NULL;
  g_autofree const char **old_addresses = NULL;
  gint64 clock = 0;
  Adding *adding;

  if (!cs_node_candidate_read (&candidate, self->model, self->list, request, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  adding = g_new0 (Adding, 1);
  adding->adding = g_rc_box_acquire (self);
  adding->request = cs_request_ref (request);
  adding->name = g_strdup (candidate.name);
  adding->warnings = g_ptr_array_new_with_free_func (g_free);
  adding->properties = take_clock (candidate.given, &clock);
  adding->object = candidate.waiting != NULL ? g_strdup (candidate.waiting->path) : NULL;
  old_addresses = candidate.replaced != NULL ? cs_properties_get_strv (&candidate.replaced->properties, CS_NODE_ADDRESSES) : NULL;
  adding->is_called = candidate.waiting != NULL || (old_addresses != NULL && g_strv_equal (old_addresses, (const char *const *) candidate.addresses));
  adding->may_be_absent = request->kind == CS_OBJECT_NODE && (candidate.replaced == NULL || !candidate.replaced->is_up);
  if (request->plan)
    commit (adding);
  else
    examine (adding, &candidate, clock);
}
