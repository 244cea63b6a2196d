/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-corosync-names.h"
#include "cs-database-cluster.h"
#include "cs-link-priorities.h"
#include "cs-node-list.h"
#include "cs-setup-calls.h"
#include "cs-setup-client.h"
#include "cs-setup-token.h"

/*
 * Whoever reloads makes all nodes read their files: those must have been written by then, and who was evicted must have left. So all
 * write at once, one reloads a moment later, and the others only if nothing has come of it.
 */
#define LEADER_WAITS_US (G_TIME_SPAN_SECOND + G_TIME_SPAN_SECOND / 2)
#define OTHERS_WAIT_US (8 * G_TIME_SPAN_SECOND)

struct _CsNodeList
{
  char *setup_socket;
  char *cluster_name;  /* what it was called when this node joined */
  char *cluster_id;
  char *corosync_name;
  guint32 node;
  CsModel *model;
  CsDatabase *database;
  CsDriver *driver;
  CsReaddress *readdress;
  gboolean is_under_way;
  gboolean is_closed;
  guint again_id;
  char *problem;       /* (nullable): what was said last */
  gboolean was_listed; /* this node has been seen in the list: numbers are not given twice, so that whoever vanishes from it was evicted */
  gboolean has_left;   /* Corosync was ended here: this node was evicted */
  GVariant *written;   /* (nullable): the last request to update corosync.conf, unless it failed */
  gint64 written_us;   /* when it was written, or read last; monotonic */
};

/**
 * cs_node_list_new:
 * @setup_socket: where cluster-setup listens
 * @identity: this node
 * @model: the cluster
 * @database: knows whose disks count
 * @driver: knows what Corosync knows
 * @readdress: (transfer none): lives as long
 *
 * Returns: (transfer full): a list that does nothing until cs_node_list_look()
 */
CsNodeList *
cs_node_list_new (const char       *setup_socket,
                  const CsIdentity *identity,
                  CsModel          *model,
                  CsDatabase       *database,
                  CsDriver         *driver,
                  CsReaddress      *readdress)
{
  CsNodeList *self = g_rc_box_new0 (CsNodeList);

  self->setup_socket = g_strdup (setup_socket);
  self->cluster_name = g_strdup (identity->cluster_name);
  self->cluster_id = g_strdup (identity->cluster_id);
  self->corosync_name = cs_setup_token_get_corosync_name (identity->cluster_name, identity->cluster_id);
  self->node = identity->node;
  self->model = g_object_ref (model);
  self->database = g_object_ref (database);
  self->driver = g_object_ref (driver);
  self->readdress = readdress;
  return self;
}

static void
clear (gpointer data)
{
  CsNodeList *self = data;

  g_free (self->setup_socket);
  g_free (self->cluster_name);
  g_free (self->cluster_id);
  g_free (self->corosync_name);
  g_free (self->problem);
  g_clear_pointer (&self->written, g_variant_unref);
  g_object_unref (self->model);
  g_object_unref (self->database);
  g_object_unref (self->driver);
}

/**
 * cs_node_list_free:
 * @self: (transfer full): a list
 *
 * Frees @self; corosync.conf stays as it is.
 */
void
cs_node_list_free (CsNodeList *self)
{
  self->is_closed = TRUE;
  g_clear_handle_id (&self->again_id, g_source_remove);
  g_rc_box_release_full (self, clear);
}

static guint
votes_of (CsNodeList *self,
          CsNode     *node,
          guint32     id)
{
  const CsVoters *voters = cs_database_get_voters (self->database);
  CsVoter *voter = voters != NULL ? cs_voters_lookup ((CsVoters *) voters, id) : NULL;

  return voter != NULL && cs_properties_get_uint (&node->properties, CS_NODE_VOTES) > 0 ? voter->votes : 0;
}

static void
add_node (CsNodeList     *self,
          CsCorosyncConf *conf,
          CsNode         *node)
{
  g_autofree const char **addresses = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);
  guint32 id = g_ascii_strtoull (node->id, NULL, 10);
  g_autofree char *instead = g_strdup_printf ("node-%" PRIu32, id), *name = cs_setup_token_get_corosync_name (cs_node_get_name (node), instead);

  if (addresses[0] != NULL)
    cs_corosync_conf_add_node (conf, id, name, votes_of (self, node, id), addresses);
}

/* A node that was evicted stays until it is no voter any more: the others need its acknowledgement for that, or count it as absent. */
static void
keep_voters (CsNodeList     *self,
             CsCorosyncConf *conf)
{
  const CsVoters *voters = cs_database_get_voters (self->database);

  for (guint i = 0; voters != NULL && i < voters->voters->len; i++)
    {
      guint32 id = ((CsVoter *) voters->voters->pdata[i])->node;
      CsDriverPeer *peer = cs_driver_facts_get_peer (cs_driver_get_facts (self->driver), id);

      if (peer == NULL || cs_corosync_conf_get_node (conf, id) != NULL)
        continue;
      cs_corosync_names_make_room (conf, peer->name, (const char *const *) peer->addresses);
      cs_corosync_conf_add_node (conf, id, peer->name, peer->votes, (const char *const *) peer->addresses);
    }
}

/* Of two nodes with equal votes that can cut each other off, one is enough; with a quorum device Corosync does not have that. */
static gboolean
is_two_node (CsNodeList     *self,
             CsCorosyncConf *conf)
{
  g_autoptr(GPtrArray) devices = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);
  CsDriverFacts *facts = cs_driver_get_facts (self->driver);
  CsCorosyncConfNode **nodes = (CsCorosyncConfNode **) conf->nodes->pdata;

  if (conf->nodes->len != 2 || nodes[0]->votes == 0 || nodes[0]->votes != nodes[1]->votes)
    return FALSE;
  return devices->len > 0 && !cs_corosync_conf_has_witness (conf) && (facts == NULL || !facts->has_device);
}

/* The witness votes in Corosync while it votes for the log, unless there is another quorum device. */
static gboolean
has_witness (CsNodeList *self)
{
  const CsVoters *voters = cs_database_get_voters (self->database);
  CsDriverFacts *facts = cs_driver_get_facts (self->driver);

  return voters != NULL && cs_voters_lookup ((CsVoters *) voters, CS_WITNESS_NODE) != NULL && (facts == NULL || !facts->has_device || facts->has_witness);
}

/**
 * cs_node_list_make:
 * @self: a list
 *
 * Returns: (transfer full): what corosync.conf is to say of the nodes
 */
CsCorosyncConf *
cs_node_list_make (CsNodeList *self)
{
  CsCorosyncConf *conf = cs_corosync_conf_new (self->corosync_name);
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    add_node (self, conf, nodes->pdata[i]);
  keep_voters (self, conf);
  cs_corosync_conf_set_witness (conf, has_witness (self));
  cs_link_priorities_set (conf, self->model);
  cs_corosync_conf_set_detection (conf, cs_detection_get_configured (self->model));
  conf->is_two_node = is_two_node (self, conf);
  return conf;
}

static gboolean
is_known (CsNodeList     *self,
          CsCorosyncConf *conf)
{
  CsDriverFacts *facts = cs_driver_get_facts (self->driver);

  if (facts == NULL || facts->node == 0)
    return TRUE; /* Corosync does not run, and reads its file when it does */
  if (facts->peers->len != conf->nodes->len || facts->has_witness != cs_corosync_conf_has_witness (conf) || facts->quorum.is_two_node != conf->is_two_node
      || memcmp (facts->priorities, conf->priorities, sizeof conf->priorities) != 0 || facts->timing.setting != conf->detection)
    return FALSE;
  for (guint i = 0; i < conf->nodes->len; i++)
    {
      CsCorosyncConfNode *node = conf->nodes->pdata[i];
      CsDriverPeer *peer = cs_driver_facts_get_peer (facts, node->id);

      if (peer == NULL || peer->votes != node->votes || g_strcmp0 (peer->name, node->name) != 0 || !g_strv_equal ((const char *const *) peer->addresses, (const char *const *) node->addresses))
        return FALSE;
    }
  return TRUE;
}

static void
say (CsNodeList *self,
     const char *problem)
{
  if (problem != NULL && g_strcmp0 (problem, self->problem) != 0)
    g_warning ("corosync.conf could not be updated for the current nodes: %s", problem);
  g_free (self->problem);
  self->problem = g_strdup (problem);
}

static gboolean
again_cb (gpointer user_data)
{
  CsNodeList *self = user_data;

  self->again_id = 0;
  cs_node_list_look (self);
  return G_SOURCE_REMOVE;
}

static void
done_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  CsNodeList *self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) done = cs_setup_client_call_finish (result, &error);

  self->is_under_way = FALSE;
  if (done == NULL)
    g_clear_pointer (&self->written, g_variant_unref);
  say (self, error != NULL ? error->message : NULL);
  if (!self->is_closed)
    cs_node_list_look (self);
  g_rc_box_release_full (self, clear);
}

static void
ask (CsNodeList *self,
     const char *operation,
     GVariant   *fields)
{
  self->is_under_way = TRUE;
  self->written_us = g_get_monotonic_time ();
  cs_setup_client_call_async (self->setup_socket, operation, fields, done_cb, g_rc_box_acquire (self));
}

static GVariant *
make_update (CsCorosyncConf *conf)
{
  return g_variant_ref_sink (g_variant_new_parsed ("{'nodes': <%*>, 'two-node': <%b>, 'witness': <%b>, 'priorities': <%*>, 'detection': <%s>}",
                                                   cs_corosync_conf_nodes_to_variant (conf), conf->is_two_node, cs_corosync_conf_has_witness (conf),
                                                   cs_corosync_conf_priorities_to_variant (conf), cs_detection_get_timing (conf->detection)->name));
}

static void
write_update (CsNodeList *self,
              GVariant   *update)
{
  g_clear_pointer (&self->written, g_variant_unref);
  self->written = g_variant_ref (update);
  ask (self, "update", update);
}

/* Corosync refuses to reload a changed address. Only a node without peers changes its own. */
static gboolean
needs_restart (CsNodeList     *self,
               CsCorosyncConf *conf)
{
  CsDriverPeer *own = cs_driver_facts_get_peer (cs_driver_get_facts (self->driver), self->node);

  return self->written != NULL && conf->nodes->len == 1 && own != NULL
         && !g_strv_equal ((const char *const *) own->addresses, (const char *const *) ((CsCorosyncConfNode *) conf->nodes->pdata[0])->addresses);
}

/* Corosync also refuses the reload if only the address of another node has changed. */
static void
drop_changed_links (CsNodeList *self, CsCorosyncConf *conf)
{
  for (guint i = 0; i < conf->nodes->len; i++)
    {
      guint32 id = ((CsCorosyncConfNode *) conf->nodes->pdata[i])->id;
      CsDriverPeer *peer = cs_driver_facts_get_peer (cs_driver_get_facts (self->driver), id);

      if (peer != NULL)
        cs_corosync_conf_drop_changed_links (conf, id, (const char *const *) peer->addresses);
    }
}

static void
reload_after (CsNodeList     *self,
              gint64          wait_us,
              CsCorosyncConf *conf)
{
  gint64 left = self->written_us + wait_us - g_get_monotonic_time ();
  CsDriverFacts *facts = cs_driver_get_facts (self->driver);
  /* The token timeout grows with each node above two. */
  gboolean changes_token = MAX (facts->peers->len, 2) != MAX (conf->nodes->len, 2) || facts->timing.setting != conf->detection;

  if (left <= 0 && needs_restart (self, conf))
    ask (self, "restart", g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0));
  else if (left <= 0)
    ask (self, "reload", g_variant_new_parsed ("{'changes-token': <%b>}", changes_token));
  else if (self->again_id == 0)
    self->again_id = g_timeout_add (left / 1000 + 1, again_cb, self);
}

/**
 * cs_node_list_leave:
 * @self: a list
 * @why: for people
 *
 * Ends Corosync here, once: this machine is none of the nodes. It goes in order, so that the others do not have to find out.
 */
void
cs_node_list_leave (CsNodeList *self,
                    const char *why)
{
  if (self->has_left)
    return;
  self->has_left = TRUE;
  g_warning ("%s", why);
  ask (self, "leave", g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0));
}

/**
 * cs_node_list_look:
 * @self: a list
 *
 * Has corosync.conf written anew when Corosync knows other nodes than the cluster does. To be called when one of them may have changed.
 */
void
cs_node_list_look (CsNodeList *self)
{
  g_autoptr(CsCorosyncConf) conf = NULL;
  g_autoptr(GVariant) update = NULL;

  if (self->is_under_way || !cs_database_has_contact (self->database))
    return;
  conf = cs_node_list_make (self);
  cs_corosync_names_disambiguate (conf, self->node, NULL);
  if (cs_corosync_conf_get_node (conf, self->node) != NULL)
    self->was_listed = TRUE;
  else
    {
      if (self->was_listed)
        cs_node_list_leave (self, _("This node was evicted, so Corosync is being stopped. To reuse this machine, run: "
                                    "cluster setup remove"));
      return;
    }
  /* Who is still catching up sees lists of long ago go by. */
  if (!cs_database_is_synced (self->database) || !cs_readdress_settle (self->readdress) || is_known (self, conf))
    return;
  if (conf->nodes->len > 1) /* see needs_restart() */
    drop_changed_links (self, conf);
  update = make_update (conf);
  if (self->written == NULL && self->problem != NULL && g_get_monotonic_time () < self->written_us + OTHERS_WAIT_US)
    reload_after (self, OTHERS_WAIT_US, conf); /* it failed just now: not at once again */
  else if (self->written == NULL || !g_variant_equal (update, self->written))
    write_update (self, update);
  else
    reload_after (self, cs_database_leads (self->database) ? LEADER_WAITS_US : OTHERS_WAIT_US, conf);
}

/* Whether Corosync has exactly the cluster's nodes, so that no reload is due and no removed node is a member. */
gboolean
cs_node_list_is_settled (CsNodeList *self)
{
  g_autoptr(CsCorosyncConf) conf = cs_node_list_make (self);
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  cs_corosync_names_disambiguate (conf, self->node, NULL);
  return !self->is_under_way && conf->nodes->len == nodes->len && is_known (self, conf);
}

/**
 * cs_node_list_has:
 * @self: a list
 * @node: a node
 *
 * Returns: whether corosync.conf has it for certain, so that this node would find it after a power cut, too
 */
gboolean
cs_node_list_has (CsNodeList *self,
                  guint32     node)
{
  CsDriverFacts *facts = cs_driver_get_facts (self->driver);
  g_autoptr(GVariant) nodes = self->written != NULL && !self->is_under_way ? g_variant_lookup_value (self->written, "nodes", NULL) : NULL;

  if (facts != NULL && cs_driver_facts_get_peer (facts, node) != NULL)
    return TRUE;
  for (gsize i = 0; nodes != NULL && i < g_variant_n_children (nodes); i++)
    {
      guint32 id;

      g_variant_get_child (nodes, i, "(usu@as)", &id, NULL, NULL, NULL);
      if (id == node)
        return TRUE;
    }
  return FALSE;
}

/**
 * cs_node_list_make_token:
 * @self: a list
 * @node: the node that is to join
 * @name: its name
 * @told: what cluster-setup says of the key and of Corosync
 * @error: it is not in the list any more, or the list cannot be written
 *
 * Returns: (transfer full) (nullable): what the node needs to join, as a word
 */
char *
cs_node_list_make_token (CsNodeList  *self,
                         guint32      node,
                         const char  *name,
                         GVariant    *told,
                         GError     **error)
{
  g_autoptr(CsSetupToken) token = cs_setup_token_new ();
  g_autoptr(GVariant) key = g_variant_lookup_value (told, "key", G_VARIANT_TYPE_BYTESTRING);
  g_autofree char *corosync_name = NULL;
  const char *detection = NULL;

  token->conf = cs_node_list_make (self);
  g_variant_lookup (told, "detection", "&s", &detection);
  token->conf->detection = cs_detection_from_string (detection);
  if (key == NULL || !g_variant_lookup (told, "corosync-name", "s", &corosync_name) || !g_variant_lookup (told, "token-ms", "u", &token->conf->token_ms)
      || !g_variant_lookup (told, "token-coefficient-ms", "u", &token->conf->token_coefficient_ms))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("cluster-setup and clusterd have "
                                                                               "different versions. Install both from "
                                                                               "the same package"));
      return NULL;
    }
  g_free (token->conf->cluster_name);
  token->conf->cluster_name = g_steal_pointer (&corosync_name);
  token->cluster_name = g_strdup (self->cluster_name);
  token->cluster_id = g_strdup (self->cluster_id);
  token->node = node;
  token->node_name = g_strdup (name);
  token->key = g_variant_get_data_as_bytes (key);
  token->time_us = g_get_real_time ();
  token->level = cs_database_get_level (self->database);
  token->version = g_strdup (PACKAGE_VERSION);
  if (!cs_corosync_conf_check (token->conf, error))
    return NULL;
  if (cs_corosync_conf_get_node (token->conf, node) != NULL)
    return cs_setup_token_to_text (token);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Node “%s” has been removed from the cluster in the "
                                                                "meantime"), name);
  return NULL;
}

/**
 * cs_node_list_may_speak:
 * @self: a list
 * @level: highest level of the protocol that a machine understands
 * @version: (nullable): of its service
 * @error: %CLUSTER_ERROR_INCOMPATIBLE: the cluster speaks a higher one
 *
 * Returns: whether the machine can be a node
 */
gboolean
cs_node_list_may_speak (CsNodeList  *self,
                        guint        level,
                        const char  *version,
                        GError     **error)
{
  return cs_setup_calls_check_level (cs_database_get_level (self->database), PACKAGE_VERSION, level, version, error);
}
