/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-database-cluster.h"
#include "cs-event.h"
#include "cs-witness-calls.h"

/* What a node asks another for; it is no method of the bus. */
#define QUORUM "org.cluster.Quorum"
#define FIND_WITNESS "FindWitness"
#define FIND_SERVER "FindWitnessServer"

struct _CsWitnessCalls
{
  CsWitness *witness;
  CsModel *model;
  CsDatabase *database;
  const CsRoute *route; /* (nullable): NULL: closed */
  gboolean is_busy;
};

/* A witness that is to be. */
typedef struct
{
  CsWitnessCalls *owner;
  CsRequest *request;
  char *path;
  char *token;     /* (nullable): of a server, whose host is @path */
  char *witness;   /* its identity */
  GError *error;   /* (nullable): of the first that does not find it */
} Choice;

/* A change that is being committed, and the witness before it. */
typedef struct
{
  CsWitnessCalls *owner;
  CsRequest *request;
  char *host, *token, *witness; /* (nullable) */
} Replacement;

/**
 * cs_witness_calls_new:
 * @witness: the witness; outlives the object
 * @model: the cluster
 * @database: where it is recorded
 * @route: the way to the other nodes
 *
 * Returns: (transfer full): an object
 */
CsWitnessCalls *
cs_witness_calls_new (CsWitness  *witness,
                      CsModel    *model,
                      CsDatabase *database,
                      const CsRoute *route)
{
  CsWitnessCalls *self = g_rc_box_new0 (CsWitnessCalls);

  self->witness = witness;
  self->model = g_object_ref (model);
  self->database = g_object_ref (database);
  self->route = route;
  return self;
}

static void
clear (gpointer data)
{
  CsWitnessCalls *self = data;

  g_object_unref (self->model);
  g_object_unref (self->database);
}

/**
 * cs_witness_calls_free:
 * @self: (transfer full): an object
 *
 * Frees @self. A choice that is cut off changes nothing.
 */
void
cs_witness_calls_free (CsWitnessCalls *self)
{
  self->route = NULL;
  g_rc_box_release_full (self, clear);
}

static void
choice_free (Choice *choice)
{
  choice->owner->is_busy = FALSE;
  g_rc_box_release_full (choice->owner, clear);
  cs_request_unref (choice->request);
  g_clear_error (&choice->error);
  g_free (choice->path);
  g_free (choice->token);
  g_free (choice->witness);
  g_free (choice);
}

static const char *
get_recorded (CsWitnessCalls *self,
              const char     *key)
{
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : NULL;
}

static void
revoked (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autofree char *host = user_data;

  if (!cs_witness_client_finish (result, NULL))
    g_message (_("The previous token was not revoked on %s. See cluster-witness-server(1)"), host);
}

/* The caller does not wait for the previous server, which is often replaced because it is dead. */
static void
recorded (guint64       index,
          const GError *error,
          gpointer      user_data)
{
  g_autofree Replacement *replacement = user_data;
  g_autofree char *host = replacement->host, *token = replacement->token, *witness = replacement->witness;
  g_autoptr(CsRequest) request = replacement->request;
  CsWitnessCalls *self = replacement->owner;

  if (error == NULL && self->route != NULL && host != NULL && token != NULL && witness != NULL
      && g_strcmp0 (token, get_recorded (self, CS_WITNESS_KEY_TOKEN)) != 0)
    cs_witness_client_revoke_async (cs_witness_get_client (self->witness), host, token, witness, revoked, g_strdup (host));
  g_rc_box_release_full (self, clear);
  if (error != NULL)
    cs_request_return_error (request, error);
  else
    cs_request_return_changed (request, NULL, index, NULL);
}

/* Takes it into the configuration; without a path there is to be none. */
static void
record (CsWitnessCalls *self,
        CsRequest      *request,
        const char     *path,
        const char     *token,
        const char     *witness)
{
  CsTransaction *change = cs_transaction_new ();
  Replacement *replacement = g_new0 (Replacement, 1);

  replacement->owner = g_rc_box_acquire (self);
  replacement->request = cs_request_ref (request);
  replacement->host = g_strdup (get_recorded (self, CS_WITNESS_KEY_PATH));
  replacement->token = g_strdup (get_recorded (self, CS_WITNESS_KEY_TOKEN));
  replacement->witness = g_strdup (get_recorded (self, CS_WITNESS_KEY_ID));
  change->author = g_strdup (request->author);
  change->reason = g_strdup (request->reason);
  change->request_id = g_strdup (request->request_id);
  change->summary = path != NULL ? g_strdup_printf (_("The witness is now %s"), path) : g_strdup (_("The cluster has no witness"));
  if (request->expect_revision != 0)
    {
      cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, "/cluster", NULL, request->expect_revision);
      cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, CS_WITNESS_FOLDER, NULL, request->expect_revision);
    }
  if (path != NULL)
    {
      cs_transaction_set (change, CS_WITNESS_KEY_PATH, g_variant_new_string (path));
      cs_transaction_set (change, CS_WITNESS_KEY_ID, g_variant_new_string (witness));
      if (token != NULL)
        cs_transaction_set (change, CS_WITNESS_KEY_TOKEN, g_variant_new_string (token));
      else
        cs_transaction_delete (change, CS_WITNESS_KEY_TOKEN);
    }
  else
    cs_transaction_delete_tree (change, CS_WITNESS_FOLDER);
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), CS_EVENT_NOTICE, "witness-changed", CS_PATH_ROOT "/Cluster", cs_model_get_name (self->model, CS_OBJECT_CLUSTER, ""), NULL,
                                                  NULL, change->summary));
  cs_database_submit (self->database, change, request->timeout_ms, recorded, replacement);
}

static void
conclude (Choice *choice)
{
  if (choice->error != NULL)
    cs_request_return_error (choice->request, choice->error);
  choice_free (choice);
}

static void
all_looked (const GPtrArray *answers,
            gboolean         is_stopped,
            gpointer         user_data)
{
  Choice *choice = user_data;

  for (guint i = 0; i < answers->len && choice->error == NULL; i++)
    {
      const CsRoundAnswer *answer = answers->pdata[i];

      if (answer->error != NULL)
        g_propagate_prefixed_error (&choice->error, g_error_copy (answer->error), _("Node “%s” cannot use this witness: "), answer->node_name);
    }
  if (choice->error == NULL && !is_stopped)
    record (choice->owner, choice->request, choice->path, choice->token, choice->witness);
  conclude (choice);
}

/* Every node that is up looks for it. */
static void
ask_others (Choice *choice)
{
  CsWitnessCalls *self = choice->owner;
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  CsRound *round;

  if (choice->error != NULL || self->route == NULL)
    {
      conclude (choice);
      return;
    }
  round = cs_round_new (self->route, choice->request, choice);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (node->is_up && !g_str_equal (node->id, cs_model_get_local_node_id (self->model)))
        cs_round_ask (round, node, &(CsQuestion){ CS_OBJECT_CLUSTER, node->id, QUORUM, choice->token != NULL ? FIND_SERVER : FIND_WITNESS,
                                                  g_variant_new (choice->token != NULL ? "(sss)" : "(ss)", choice->path, choice->witness, choice->token) });
    }
  cs_round_then (round, all_looked);
}

static void
created (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  Choice *choice = user_data;

  cs_witness_client_finish (result, &choice->error);
  ask_others (choice);
}

static void
create (Choice *choice)
{
  g_free (choice->witness);
  choice->witness = g_strdup (choice->request->new_id);
  cs_witness_client_create_async (cs_witness_get_client (choice->owner->witness), choice->path, choice->token, choice->witness, created, choice);
}

/* The witness that there is stays as it is. Under another name it cannot be told from a copy, which has forgotten what was promised since. */
static void
looked_here (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  Choice *choice = user_data;
  gboolean is_there = cs_witness_client_finish (result, &choice->error);
  gboolean is_renamed = is_there && g_strcmp0 (choice->path, get_recorded (choice->owner, CS_WITNESS_KEY_PATH)) != 0;

  if (!is_there && choice->owner->route != NULL && g_error_matches (choice->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    {
      g_clear_error (&choice->error);
      create (choice);
      return;
    }
  if (is_renamed && choice->token != NULL)
    g_set_error (&choice->error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("%s. To enroll again, run: cluster quorum witness server Host=%s"),
                 _("This token has already been used"), choice->path);
  else if (is_renamed)
    g_set_error (&choice->error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
                 _("%s is the current witness under another name, or a copy of it. To use it, first run: cluster quorum "
                   "witness none"), choice->path);
  ask_others (choice);
}

/* The votes of all nodes, and of those that are up. */
static void
count_votes (CsWitnessCalls *self,
             guint          *all,
             guint          *up)
{
  const CsVoters *voters = cs_database_get_voters (self->database);

  *all = *up = 0;
  for (guint i = 0; voters != NULL && i < voters->voters->len; i++)
    {
      CsVoter *voter = voters->voters->pdata[i];
      g_autofree char *id = g_strdup_printf ("%" PRIu32, voter->node);
      CsNode *node = voter->node != CS_WITNESS_NODE ? cs_model_get_node (self->model, id) : NULL;

      *all += voter->node != CS_WITNESS_NODE ? voter->votes : 0;
      *up += node != NULL && node->is_up ? voter->votes : 0;
    }
}

/* Whether the nodes that are up could go on without the witness that there is. */
static gboolean
may_do_without (CsWitnessCalls  *self,
                GError         **error)
{
  const CsVoters *voters = cs_database_get_voters (self->database);
  guint all, up;

  if (voters == NULL || cs_voters_lookup ((CsVoters *) voters, CS_WITNESS_NODE) == NULL)
    return TRUE;
  count_votes (self, &all, &up);
  if (up >= all / 2 + 1)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_WOULD_LOSE_QUORUM, _("The nodes have %u votes, and only %u are "
                                                                        "present. Changing the witness would "
                                                                        "lose quorum. Start the other nodes first"), all, up);
  return FALSE;
}

static gboolean
read_path (GVariant  *properties,
           char     **path,
           GError   **error)
{
  gboolean is_known = g_variant_lookup (properties, "Path", "s", path) && g_variant_n_children (properties) == 1;

  if (is_known && g_path_is_absolute (*path))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A disk witness takes only Path: the "
                                                                               "absolute path of a disk, partition or "
                                                                               "file that is the same on all nodes"));
  return FALSE;
}

/* A plan needs no token, so that a preview does not enroll. */
static gboolean
read_server (GVariant  *properties,
             gboolean   is_plan,
             char     **host,
             char     **token,
             GError   **error)
{
  gboolean has_token = g_variant_lookup (properties, "Token", "s", token);
  g_autoptr(GSocketConnectable) address = NULL;

  if (g_variant_lookup (properties, "Host", "s", host) && g_regex_match_simple ("^[][\\w.:%-]{1,260}\\z", *host, 0, 0))
    address = g_network_address_parse (*host, 0, NULL);
  if (address != NULL && (has_token || is_plan) && g_variant_n_children (properties) == 1 + has_token)
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("A witness server takes Host, as HOST or HOST:PORT, and the Token that “cluster-witness-server enroll” prints there"));
  return FALSE;
}

static void
choose (CsWitnessCalls *self,
        CsRequest      *request,
        const char     *path,
        const char     *token)
{
  Choice *choice = g_new0 (Choice, 1);

  choice->owner = g_rc_box_acquire (self);
  choice->request = cs_request_ref (request);
  choice->path = g_strdup (path);
  choice->token = g_strdup (token);
  choice->witness = g_strdup (get_recorded (self, CS_WITNESS_KEY_ID));
  self->is_busy = TRUE;
  if (choice->witness != NULL)
    cs_witness_client_look_async (cs_witness_get_client (self->witness), path, choice->token, choice->witness, looked_here, choice);
  else
    create (choice);
}

/* What it would come to; as Cluster.Plan answers. Whether every node reaches the path is only known when it is tried. */
static void
return_plan (CsWitnessCalls *self,
             CsRequest      *request,
             const char     *path)
{
  g_autofree char *what = path != NULL ? g_strdup_printf (_("The witness is now %s"), path) : g_strdup (_("The cluster has no witness"));
  GVariantBuilder steps, warnings;
  GVariantDict plan, result;
  guint all, up;

  count_votes (self, &all, &up);
  g_variant_builder_init (&steps, G_VARIANT_TYPE ("a(sossu)"));
  g_variant_builder_add (&steps, "(sossu)", "configure", CS_PATH_ROOT "/Cluster", what, "", 0);
  g_variant_builder_init (&warnings, G_VARIANT_TYPE_STRING_ARRAY);
  if (path != NULL)
    g_variant_builder_add (&warnings, "s", _("Every node that is up checks the witness first. Nothing changes unless "
                                             "all of them can access it"));
  if (path != NULL && all % 2 == 1)
    g_variant_builder_add (&warnings, "s", _("The nodes have an odd number of votes, so no witness is needed now. The "
                                             "witness votes whenever the number is even"));
  if (path == NULL && all % 2 == 0)
    g_variant_builder_add (&warnings, "s", _("The nodes have an even number of votes. Without a witness, half of them "
                                             "do not have quorum"));
  g_variant_dict_init (&plan, NULL);
  g_variant_dict_insert_value (&plan, "steps", g_variant_builder_end (&steps));
  g_variant_dict_insert (&plan, "duration-ms", "u", 0);
  g_variant_dict_insert_value (&plan, "interruption-ms", g_variant_new_array (G_VARIANT_TYPE ("{su}"), NULL, 0));
  g_variant_dict_insert_value (&plan, "warnings", g_variant_builder_end (&warnings));
  g_variant_dict_insert (&plan, "revision", "t", cs_database_get_revision (self->database));
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert_value (&result, "plan", g_variant_dict_end (&plan));
  cs_request_return (request, g_variant_new ("(o@a{sv})", "/", g_variant_dict_end (&result)));
}

/* Carries out Quorum.SetWitness. */
void
cs_witness_calls_set (CsWitnessCalls *self,
                      CsRequest      *request)
{
  g_autoptr(GVariant) properties = NULL;
  g_autoptr(GError) error = NULL;
  g_autofree char *path = NULL, *token = NULL;
  const char *kind;

  g_variant_get (request->parameters, "(&s@a{sv})", &kind, &properties);
  if (self->is_busy)
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_BUSY, _("The witness is already being changed"));
  else if (!cs_database_has_contact (self->database))
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM, _("This node does not have quorum"));
  else if (!cs_database_is_synced (self->database)) /* it would not know the witness that there is, and overwrite it */
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("This node has not caught up with the "
                                                                           "cluster yet. Try again, or use another node"));
  else if (!g_str_equal (kind, "server") && !g_str_equal (kind, "none") && !g_str_equal (kind, "disk"))
    error = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                         _("“%s” is not a witness type. Use “server”, “disk” or “none”. A file on a share that all nodes mount "
                           "counts as a disk"), kind);
  if (error == NULL && may_do_without (self, &error))
    {
      gboolean is_none = g_str_equal (kind, "none");

      if (is_none || (g_str_equal (kind, "disk") ? read_path (properties, &path, &error) : read_server (properties, request->plan, &path, &token, &error)))
        {
          if (request->plan)
            return_plan (self, request, path);
          else if (is_none)
            record (self, request, NULL, NULL, NULL);
          else
            choose (self, request, path, token);
          return;
        }
    }
  cs_request_return_error (request, error);
}

static void
found (GObject      *source,
       GAsyncResult *result,
       gpointer      user_data)
{
  g_autoptr(CsRequest) request = user_data;
  g_autoptr(GError) error = NULL;

  if (cs_witness_client_finish (result, &error))
    cs_request_return (request, g_variant_new ("()"));
  else
    cs_request_return_error (request, error);
}

/* Carries out Quorum.FindWitness or FindWitnessServer, this node's part of a SetWitness that another node runs. */
void
cs_witness_calls_find (CsWitnessCalls *self,
                       CsRequest      *request)
{
  const char *path, *witness, *token = NULL;

  g_variant_get (request->parameters, g_variant_n_children (request->parameters) == 3 ? "(&s&s&s)" : "(&s&s)", &path, &witness, &token);
  cs_witness_client_look_async (cs_witness_get_client (self->witness), path, token, witness, found, cs_request_ref (request));
}
