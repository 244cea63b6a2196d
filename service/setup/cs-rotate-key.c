/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <sys/random.h>

#include "cluster-error.h"
#include "cs-database-cluster.h"
#include "cs-event.h"
#include "cs-key-attendance.h"
#include "cs-level.h"
#include "cs-node-candidate.h"
#include "cs-rotate-key.h"
#include "cs-runtime.h"
#include "cs-setup-client.h"

#define KEY_BYTES 256
/* What a node asks another for; it is no method of the bus. */
#define SETUP "org.cluster.Setup"
#define WRITE_KEY "WriteKey"
#define RENEW_KEY "RenewKey"
#define LOOK_AGAIN_S 1
#define TRY_AGAIN_US G_TIME_SPAN_MINUTE

struct _CsRotateKey
{
  char *setup_socket;
  CsModel *model;
  CsDatabase *database;
  CsCluster *cluster;  /* (nullable): NULL: closed */
  const CsRoute *route;
  CsNodeList *list;
  CsDriver *driver;
  gboolean is_busy;
  guint look_id;
  gint64 next_try_us;  /* after a rotation by the cluster itself has failed; monotonic */
};

/* A rotation under way. */
typedef struct
{
  CsRotateKey *owner;
  CsRequest *request;
  GVariant *old_key;
  GVariant *new_key;
  CsTransaction *record; /* forgets the machines that had been removed when it began */
  GHashTable *left_out;  /* the IDs of the nodes that were down then */
  gboolean is_undoing;
  GError *error;       /* (nullable): of the first that could not */
} Rotation;

/**
 * cs_rotate_key_new:
 * @setup_socket: where cluster-setup listens
 * @model: the cluster
 * @database: where it is recorded
 * @cluster: the way to the coordinator
 * @route: the way to all nodes; it stops before the object is freed
 * @list: (transfer none): lives as long
 * @driver: likewise
 *
 * Returns: (transfer full): an object
 */
CsRotateKey *
cs_rotate_key_new (const char *setup_socket,
                   CsModel    *model,
                   CsDatabase *database,
                   CsCluster  *cluster,
                   const CsRoute *route,
                   CsNodeList *list,
                   CsDriver   *driver)
{
  CsRotateKey *self = g_rc_box_new0 (CsRotateKey);

  self->setup_socket = g_strdup (setup_socket);
  self->model = g_object_ref (model);
  self->database = g_object_ref (database);
  self->cluster = cluster;
  self->route = route;
  self->list = list;
  self->driver = driver;
  return self;
}

static void
clear (gpointer data)
{
  CsRotateKey *self = data;

  g_free (self->setup_socket);
  g_object_unref (self->model);
  g_object_unref (self->database);
}

/**
 * cs_rotate_key_free:
 * @self: (transfer full): an object
 *
 * Frees @self. A rotation that is cut off may leave the new key in the files of some nodes; the next one writes them again.
 */
void
cs_rotate_key_free (CsRotateKey *self)
{
  self->cluster = NULL;
  g_clear_handle_id (&self->look_id, g_source_remove);
  g_rc_box_release_full (self, clear);
}

static void
rotation_free (Rotation *rotation)
{
  rotation->owner->is_busy = FALSE;
  g_rc_box_release_full (rotation->owner, clear);
  cs_request_unref (rotation->request);
  g_clear_pointer (&rotation->old_key, g_variant_unref);
  g_clear_pointer (&rotation->new_key, g_variant_unref);
  g_clear_pointer (&rotation->record, cs_transaction_free);
  g_hash_table_unref (rotation->left_out);
  g_clear_error (&rotation->error);
  g_free (rotation);
}

static GVariant *
no_fields (void)
{
  return g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0);
}

static GVariant *
key_fields (GVariant *key)
{
  GVariantDict fields;

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert_value (&fields, "key", key);
  return g_variant_dict_end (&fields);
}

static void
recorded (guint64       index,
          const GError *error,
          gpointer      user_data)
{
  Rotation *rotation = user_data;

  /* It is done all the same; the record may come too late only for the answer. */
  cs_request_return_changed (rotation->request, NULL, error == NULL ? index : 0, NULL);
  rotation_free (rotation);
}

static void
reloaded (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  Rotation *rotation = user_data;
  CsRotateKey *self = rotation->owner;
  g_autoptr(GVariant) done = cs_setup_client_call_finish (result, &rotation->error);
  CsTransaction *change;

  if (done == NULL)
    {
      g_prefix_error (&rotation->error, _("Every node has the new key, but Corosync has not loaded it. Run the command "
                                          "again. Cause: "));
      cs_request_return_error (rotation->request, rotation->error);
      rotation_free (rotation);
      return;
    }
  change = g_steal_pointer (&rotation->record);
  change->author = g_strdup (rotation->request->author);
  change->reason = g_strdup (rotation->request->reason);
  change->summary = g_strdup (_("The cluster key was changed"));
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), CS_EVENT_NOTICE, "key-rotated", CS_PATH_ROOT "/Cluster", cs_model_get_name (self->model, CS_OBJECT_CLUSTER, ""), NULL, NULL,
                                                  change->summary));
  cs_database_submit (self->database, change, rotation->request->timeout_ms, recorded, rotation);
}

static void write_everywhere (Rotation *rotation, GVariant *key);

static void
note_written (Rotation            *rotation,
              const CsRoundAnswer *answer)
{
  if (answer->error != NULL && rotation->error == NULL)
    {
      rotation->error = g_error_copy (answer->error);
      g_prefix_error (&rotation->error, _("The key was not changed, because a node could not write the new one: "));
    }
  else if (answer->error != NULL && rotation->is_undoing)
    g_prefix_error (&rotation->error, _("Node “%s” may have a different key, and could then not rejoin after a restart. "
                                        "Copy /etc/corosync/authkey to it from another node. "),
                    answer->node_name);
}

static void
all_written (const GPtrArray *answers,
             gboolean         is_stopped,
             gpointer         user_data)
{
  Rotation *rotation = user_data;

  for (guint i = 0; i < answers->len; i++)
    note_written (rotation, answers->pdata[i]);
  if (rotation->error == NULL)
    cs_setup_client_call_async (rotation->owner->setup_socket, "reload", no_fields (), reloaded, rotation);
  else if (!rotation->is_undoing && !is_stopped)
    {
      rotation->is_undoing = TRUE;
      write_everywhere (rotation, rotation->old_key);
    }
  else
    {
      cs_request_return_error (rotation->request, rotation->error);
      rotation_free (rotation);
    }
}

static void
write_everywhere (Rotation *rotation,
                  GVariant *key)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (rotation->owner->model, CS_OBJECT_NODE);
  CsRound *round = cs_round_new (rotation->owner->route, rotation->request, rotation);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      /* A node that has not come gets the key with its token. */
      if (cs_node_candidate_has_come (node) && !g_hash_table_contains (rotation->left_out, node->id))
        cs_round_ask (round, node, &(CsQuestion){ CS_OBJECT_SETUP, "", SETUP, WRITE_KEY, g_variant_new ("(@ay)", key) });
    }
  cs_round_then (round, all_written);
}

static void
old_key_read (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  Rotation *rotation = user_data;
  g_autoptr(GVariant) told = cs_setup_client_call_finish (result, &rotation->error);
  guint8 key[KEY_BYTES];

  if (told != NULL)
    rotation->old_key = g_variant_lookup_value (told, "key", G_VARIANT_TYPE_BYTESTRING);
  if (rotation->old_key != NULL && rotation->owner->cluster != NULL && getrandom (key, sizeof key, 0) == sizeof key)
    {
      rotation->new_key = g_variant_ref_sink (g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, key, sizeof key, 1));
      write_everywhere (rotation, rotation->new_key);
      return;
    }
  if (rotation->error == NULL)
    rotation->error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("The cluster service is stopping"));
  cs_request_return_error (rotation->request, rotation->error);
  rotation_free (rotation);
}

static gboolean
forget_holder_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  cs_transaction_delete (user_data, key);
  return TRUE;
}

static CsTransaction *
new_record (CsRotateKey *self)
{
  CsTransaction *record = cs_transaction_new ();

  cs_tree_visit (cs_model_get_tree (self->model), CS_KEY_HOLDERS_FOLDER, forget_holder_cb, record);
  return record;
}

static void
start (CsRotateKey *self,
       CsRequest   *request)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  Rotation *rotation = g_new0 (Rotation, 1);

  rotation->owner = g_rc_box_acquire (self);
  rotation->request = cs_request_ref (request);
  rotation->record = new_record (self);
  rotation->left_out = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autofree char *key = g_strconcat (CS_KEY_MISSED_FOLDER, node->id, NULL);

      if (node->is_up || !cs_node_candidate_has_come (node))
        continue;
      g_hash_table_add (rotation->left_out, g_strdup (node->id));
      cs_transaction_set (rotation->record, key, g_variant_new_string (cs_node_get_name (node)));
    }
  self->is_busy = TRUE;
  cs_setup_client_call_async (self->setup_socket, "read-key", no_fields (), old_key_read, rotation);
}

/* Carries out Cluster.RotateKey. */
void
cs_rotate_key_begin (CsRotateKey *self,
                     CsRequest   *request)
{
  g_autofree char *leader = g_strdup_printf ("%" PRIu32, cs_database_get_leader (self->database));
  g_autoptr(GError) error = NULL;

  if (request->plan)
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("This operation has no dry run"));
  else if (self->is_busy)
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_BUSY, _("The key is already being changed"));
  else if (!cs_database_has_contact (self->database))
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM, _("This node does not have quorum"));
  if (error != NULL || !cs_key_attendance_check (self->model, self->driver, 0, FALSE, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  /* Two at once would leave some nodes with one key and some with the other. */
  if (request->caller != NULL && cs_cluster_forward (self->cluster, request, leader))
    return;
  start (self, request);
}

/* Whether a removed machine has the key, and the cluster may change it by itself. */
gboolean
cs_rotate_key_is_due (CsRotateKey *self)
{
  g_autoptr(CsTransaction) record = new_record (self);

  return !cs_transaction_is_empty (record) && cs_level_is_reached (self->model, CS_LEVEL_7);
}

/* Carries out Setup.RenewKey on the coordinator. Its argument is a node that waits for its token, or 0. */
void
cs_rotate_key_renew (CsRotateKey *self,
                     CsRequest   *request)
{
  g_autoptr(GError) error = NULL;
  guint32 absent;

  g_variant_get (request->parameters, "(u)", &absent);
  if (!cs_rotate_key_is_due (self))
    cs_request_return (request, g_variant_new ("()"));
  else if (!self->is_busy && !cs_key_attendance_check (self->model, self->driver, absent, TRUE, &error))
    cs_request_return_error (request, error);
  /* A reload for the list of nodes would load the key on only those nodes that have written it. */
  else if (self->is_busy || !cs_database_leads (self->database) || !cs_node_list_is_settled (self->list))
    cs_request_return_new_error (request, CLUSTER_ERROR_BUSY, _("The key is already being changed"));
  else
    start (self, request);
}

/* Has the coordinator change the key if that is due, without waiting for the node @absent. */
void
cs_rotate_key_ask (CsRotateKey    *self,
                   guint32         absent,
                   CsRequestAnswer reply,
                   gpointer        user_data)
{
  g_autofree char *leader = g_strdup_printf ("%" PRIu32, cs_database_get_leader (self->database));
  g_autoptr(CsRequest) request = cs_request_new (CS_OBJECT_SETUP, "", SETUP, RENEW_KEY, g_variant_new ("(u)", absent), NULL, reply, user_data);

  if (!cs_cluster_forward (self->cluster, request, leader))
    cs_rotate_key_renew (self, request);
}

static void
renewed (CsRequest    *request,
         GVariant     *result,
         const GError *error,
         gpointer      user_data)
{
  CsRotateKey *self = user_data;

  if (error != NULL && !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY))
    {
      g_warning ("The key of a removed node is still valid: %s", error->message);
      self->next_try_us = g_get_monotonic_time () + TRY_AGAIN_US;
    }
  g_rc_box_release_full (self, clear);
}

static gboolean
look_cb (gpointer user_data)
{
  CsRotateKey *self = user_data;

  self->look_id = 0;
  if (cs_database_leads (self->database) && cs_database_has_contact (self->database) && cs_key_attendance_check (self->model, self->driver, 0, TRUE, NULL)
      && g_get_monotonic_time () >= self->next_try_us)
    cs_rotate_key_ask (self, 0, renewed, g_rc_box_acquire (self));
  cs_rotate_key_look (self);
  return G_SOURCE_REMOVE;
}

/* Changes the key after an eviction or a replacement. That waits for the nodes that cannot be left out, and for
 * those whose token would become invalid. To be called when the nodes may have changed. */
void
cs_rotate_key_look (CsRotateKey *self)
{
  g_autoptr(CsTransaction) record = new_record (self);

  if (self->look_id == 0 && !cs_transaction_is_empty (record))
    self->look_id = g_timeout_add_seconds (LOOK_AGAIN_S, look_cb, self);
}

static void
served (GObject      *source,
        GAsyncResult *result,
        gpointer      user_data)
{
  g_autoptr(CsRequest) request = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) done = cs_setup_client_call_finish (result, &error);

  if (done != NULL)
    cs_request_return (request, g_variant_new ("()"));
  else
    cs_request_return_error (request, error);
}

/* Carries out Setup.WriteKey, this node's part of a rotation. */
void
cs_rotate_key_write (CsRotateKey *self,
                     CsRequest   *request)
{
  g_autoptr(GVariant) key = NULL;

  g_variant_get (request->parameters, "(@ay)", &key);
  cs_setup_client_call_async (self->setup_socket, "write-key", key_fields (key), served, cs_request_ref (request));
}
