/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-event.h"
#include "cs-readdress.h"
#include "cs-setup-client.h"

/* While this empty file exists, the addresses that Corosync uses are newer than those in the database. */
#define PENDING_FILE "readdressed"

struct _CsReaddress
{
  char *setup_socket;
  char *pending_path;
  CsModel *model;
  CsDatabase *database;
  CsDriver *driver;
  CsRequest *request; /* (nullable): waits for cluster-setup */
  gboolean is_pending;
  gboolean is_committing;
  GVariant *expected; /* (nullable): a{uas}, the addresses with which Corosync is restarting */
};

static void
clear (gpointer data)
{
  CsReaddress *self = data;

  g_free (self->setup_socket);
  g_free (self->pending_path);
  g_object_unref (self->model);
  g_object_unref (self->database);
  g_object_unref (self->driver);
  g_clear_pointer (&self->expected, g_variant_unref);
}

static guint32
get_number (const CsNode *node)
{
  return g_ascii_strtoull (node->id, NULL, 10);
}

/* Returns the addresses that Corosync uses for @node, or NULL. */
static const char *const *
get_running (CsReaddress *self, guint32 node)
{
  CsDriverFacts *facts = cs_driver_get_facts (self->driver);
  CsDriverPeer *peer = facts != NULL ? cs_driver_facts_get_peer (facts, node) : NULL;

  return peer != NULL ? (const char *const *) peer->addresses : NULL;
}

static gboolean
is_running_with (CsReaddress *self, guint32 node, const char *const *addresses)
{
  const char *const *running = get_running (self, node);

  return running != NULL && g_strv_equal (running, addresses);
}

/* @given maps each CsNode to its addresses. */
static gboolean
read_word (CsReaddress *self, const char *word, GHashTable *given, GError **error)
{
  const char *equals = strrchr (word, '=');
  g_autofree char *name = equals != NULL ? g_strndup (word, equals - word) : NULL;
  g_autofree char *id = name != NULL ? cs_model_find (self->model, CS_OBJECT_NODE, name) : NULL;

  if (equals == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” does not have the form NODE=ADDRESS"),
                 word);
  else if (id == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("The cluster has no node “%s”"), name);
  else if (!g_hash_table_insert (given, cs_model_get_node (self->model, id), g_strsplit (equals + 1, ",", -1)))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("%s is listed twice"), name);
  else
    return TRUE;
  return FALSE;
}

static gboolean
check_node (CsReaddress *self, CsNode *node, char **addresses, gboolean has_company, GError **error)
{
  guint n_networks = g_variant_n_children (cs_properties_get (&node->properties, CS_NODE_ADDRESSES));

  if (addresses == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Node “%s” is missing. List every node, also those that keep their addresses"),
                 cs_node_get_name (node));
  else if (g_strv_length (addresses) != n_networks)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Node “%s” needs one address for each cluster network (%u), separated by commas"),
                 cs_node_get_name (node), n_networks);
  else if (has_company && node->is_up && !is_running_with (self, get_number (node), (const char *const *) addresses))
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
      _ (
        "Node “%s” is in contact with other nodes, and new addresses would separate them. Run “cluster cluster shutdown” "
        "first. Then, on one node after the other, start clusterd and repeat this command"),
      cs_node_get_name (node));
  else
    return TRUE;
  return FALSE;
}

/* Returns the addresses as a{uas}, or NULL. cluster-setup checks their syntax. */
static GVariant *
read_addresses (CsReaddress *self, CsRequest *request, GError **error)
{
  g_autoptr (GHashTable) given = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_strfreev);
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_auto (GVariantBuilder) all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{uas}"));
  g_autofree const char **words = NULL;
  gboolean has_company = FALSE;

  g_variant_get (request->parameters, "(^a&s)", &words);
  for (guint i = 0; words[i] != NULL; i++)
    if (!read_word (self, words[i], given, error))
      return NULL;
  for (guint i = 0; i < nodes->len; i++)
    has_company |= ((CsNode *) nodes->pdata[i])->is_up && !((CsNode *) nodes->pdata[i])->is_local;
  for (guint i = 0; i < nodes->len; i++)
    {
      char **addresses = g_hash_table_lookup (given, nodes->pdata[i]);

      if (!check_node (self, nodes->pdata[i], addresses, has_company, error))
        return NULL;
      g_variant_builder_add (&all, "{u^as}", get_number (nodes->pdata[i]), addresses);
    }
  return g_variant_ref_sink (g_variant_builder_end (&all));
}

static gboolean
are_in_use (CsReaddress *self, GVariant *all)
{
  for (gsize i = 0; i < g_variant_n_children (all); i++)
    {
      g_autofree const char **addresses = NULL;
      guint32 node;

      g_variant_get_child (all, i, "{u^a&s}", &node, &addresses);
      if (!is_running_with (self, node, addresses))
        return FALSE;
    }
  return TRUE;
}

static gboolean
check_request (CsReaddress *self, CsRequest *request, GError **error)
{
  const char *name = cs_model_get_name (self->model, CS_OBJECT_CLUSTER, "");

  if (request->plan)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _ ("This operation has no dry run"));
  else if (g_strcmp0 (request->confirm, name) != 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFIRMATION_NEEDED,
                 _ ("This restarts Corosync. To confirm, pass the cluster name: --confirm=%s"), name);
  else if (self->request != NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                         _ ("This machine is already being set up. Try again when that has finished"));
  else
    return TRUE;
  return FALSE;
}

static CsTransaction *
make_change (CsReaddress *self)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  CsTransaction *change = cs_transaction_new ();

  change->summary = g_strdup (_ ("Addresses of the nodes changed"));
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      const char *const *running = get_running (self, get_number (node));
      g_autofree const char **known = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);
      g_autofree char *key = g_strdup_printf ("/nodes/%s/Addresses", node->id), *message = NULL;
      guint64 revision = 0;

      if (running == NULL || g_strv_equal (running, known)
          || g_strv_length ((char **) running) != g_strv_length ((char **) known))
        continue;
      cs_tree_lookup (cs_model_get_tree (self->model), key, &revision);
      cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, revision);
      cs_transaction_set (change, key, g_variant_new_strv (running, -1));
      message = g_strdup_printf (_ ("Addresses of node “%s” changed"), cs_node_get_name (node));
      cs_transaction_add_event (change, cs_event_new (g_get_real_time (), CS_EVENT_NOTICE, "node-readdressed",
                                                      node->path, cs_node_get_name (node), NULL, NULL, message));
    }
  return change;
}

static void
end_pending (CsReaddress *self)
{
  g_unlink (self->pending_path);
  self->is_pending = FALSE;
}

/* After an error, the next look at the node list tries again. */
static void
committed_cb (guint64 index, const GError *error, gpointer user_data)
{
  CsReaddress *self = user_data;

  self->is_committing = FALSE;
  if (error == NULL && self->expected == NULL)
    end_pending (self);
  cs_readdress_free (self);
}

static void
restarted_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsReaddress *self = user_data;
  g_autoptr (CsRequest) request = g_steal_pointer (&self->request);
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) done = cs_setup_client_call_finish (result, &error);

  if (done != NULL)
    cs_request_return_changed (request, NULL, 0, NULL);
  else
    {
      g_clear_pointer (&self->expected, g_variant_unref);
      cs_request_return_error (request, error);
    }
  cs_readdress_free (self);
}

CsReaddress *
cs_readdress_new (const char *setup_socket,
                  const char *state_dir,
                  CsModel *model,
                  CsDatabase *database,
                  CsDriver *driver)
{
  CsReaddress *self = g_rc_box_new0 (CsReaddress);

  self->setup_socket = g_strdup (setup_socket);
  self->pending_path = g_build_filename (state_dir, PENDING_FILE, NULL);
  self->is_pending = g_file_test (self->pending_path, G_FILE_TEST_EXISTS);
  self->model = g_object_ref (model);
  self->database = g_object_ref (database);
  self->driver = g_object_ref (driver);
  return self;
}

void
cs_readdress_free (CsReaddress *self)
{
  g_rc_box_release_full (self, clear);
}

void
cs_readdress_begin (CsReaddress *self, CsRequest *request)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) all = read_addresses (self, request, &error);
  guint32 local = g_ascii_strtoull (cs_model_get_local_node_id (self->model), NULL, 10);

  if (all == NULL || !check_request (self, request, &error)
      || !g_file_set_contents_full (self->pending_path, "", 0,
                                    G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  self->is_pending = TRUE;
  self->request = cs_request_ref (request);
  g_clear_pointer (&self->expected, g_variant_unref);
  self->expected = g_variant_ref (all);
  cs_setup_client_call_async (
    self->setup_socket, "readdress",
    g_variant_new_parsed ("{'node': <%u>, 'addresses': %v, 'restart': <%b>}", local, all, !are_in_use (self, all)),
    restarted_cb, g_rc_box_acquire (self));
}

gboolean
cs_readdress_settle (CsReaddress *self)
{
  g_autoptr (CsTransaction) change = NULL;
  CsDriverFacts *facts = cs_driver_get_facts (self->driver);

  if (!self->is_pending)
    return TRUE;
  if (self->is_committing || facts == NULL || facts->node == 0
      || (self->expected != NULL && !are_in_use (self, self->expected)))
    return FALSE;
  g_clear_pointer (&self->expected, g_variant_unref);
  change = make_change (self);
  self->is_committing = change->conditions->len > 0;
  if (self->is_committing)
    cs_database_submit (self->database, g_steal_pointer (&change), 0, committed_cb, g_rc_box_acquire (self));
  else
    end_pending (self);
  return !self->is_pending;
}
