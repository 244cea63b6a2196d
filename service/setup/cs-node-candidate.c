/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-node-candidate.h"
#include "cs-setup-token.h"

static gboolean
is_replace (CsRequest *request)
{
  return g_str_equal (request->interface, "org.cluster.Node") && g_str_equal (request->method, "Replace");
}

/**
 * cs_node_candidate_has_come:
 * @node: a node
 *
 * Returns: whether its machine has ever joined
 */
gboolean
cs_node_candidate_has_come (CsNode *node)
{
  return cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION) != 0;
}

static gboolean
are_others_up (CsNodeCandidate *self, CsModel *model, GError **error)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (node == self->waiting || node == self->replaced || (node->is_up && cs_node_candidate_has_come (node)))
        continue;
      if (cs_node_candidate_has_come (node))
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NODE_DOWN,
                     _ ("Node “%s” is not up, so it would not learn about the new node. Start it or evict it first"),
                     cs_node_get_name (node));
      else
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                     _ ("Node “%s” was added earlier and has not joined yet. Join it or evict it first"),
                     cs_node_get_name (node));
      return FALSE;
    }
  return TRUE;
}

static gboolean
is_isolated (GPtrArray *nodes)
{
  for (guint i = 0; i < nodes->len; i++)
    if (((CsNode *) nodes->pdata[i])->is_up && !((CsNode *) nodes->pdata[i])->is_local)
      return FALSE;
  return nodes->len > 1;
}

/* Whether corosync.conf can be written with the machine in it */
static gboolean
fits (CsNodeCandidate *self, CsNodeList *list, GError **error)
{
  g_autoptr (CsCorosyncConf) conf = cs_node_list_make (list);
  g_autofree char *corosync_name = cs_setup_token_get_corosync_name (self->name, "node-new");

  if (self->replaced != NULL)
    g_ptr_array_remove (conf->nodes, cs_corosync_conf_get_node (conf, g_ascii_strtoull (self->replaced->id, NULL, 10)));
  cs_corosync_conf_add_node (conf, CS_COROSYNC_NODE_ID_MAX, corosync_name, 0, (const char *const *) self->addresses);
  conf->is_two_node = FALSE;
  return cs_corosync_conf_check (conf, error);
}

/* A machine that does not say which protocol level it understands is checked when it joins. */
static gboolean
may_speak (CsNodeCandidate *self, CsNodeList *list, GError **error)
{
  const char *version = NULL;
  guint level;

  g_variant_lookup (self->given, "Version", "&s", &version);
  return !g_variant_lookup (self->given, "ProtocolLevel", "u", &level)
         || cs_node_list_may_speak (list, level, version, error);
}

/* Returns: (nullable): the node that has the name already */
static CsNode *
read_arguments (CsNodeCandidate *self, CsModel *model, CsRequest *request)
{
  g_autofree char *id = NULL;
  CsNode *node;

  self->given = g_variant_get_child_value (request->parameters, is_replace (request) ? 0 : 1);
  if (is_replace (request))
    self->name = g_strdup (cs_model_get_name (model, CS_OBJECT_NODE, request->object_id));
  else
    g_variant_get_child (request->parameters, 0, "s", &self->name);
  id = is_replace (request) ? g_strdup (request->object_id) : cs_model_find (model, CS_OBJECT_NODE, self->name);
  node = id != NULL ? cs_model_get_node (model, id) : NULL;
  if (g_variant_lookup (self->given, "Addresses", "^as", &self->addresses))
    return node;
  if (is_replace (request) && node != NULL)
    self->addresses = g_variant_dup_strv (cs_properties_get (&node->properties, CS_NODE_ADDRESSES), NULL);
  else
    self->addresses = g_new0 (char *, 1);
  return node;
}

static gboolean
is_waiting (CsNodeCandidate *self, CsNode *node)
{
  g_autofree const char **known = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);

  return g_str_equal (cs_node_get_name (node), self->name)
         && g_strv_equal (known, (const char *const *) self->addresses) && !cs_node_candidate_has_come (node);
}

/**
 * cs_node_candidate_read:
 * @self: (out caller-allocates): the machine; cleared by the caller also after an error
 * @model: the cluster
 * @list: its node list
 * @request: a call of Cluster.AddNode or Node.Replace
 * @error: why the machine cannot become a node now
 *
 * Returns: whether the call may go on
 */
gboolean
cs_node_candidate_read (CsNodeCandidate *self, CsModel *model, CsNodeList *list, CsRequest *request, GError **error)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  CsNode *node = read_arguments (self, model, request);

  self->waiting = node != NULL && is_waiting (self, node) ? node : NULL;
  self->replaced = is_replace (request) && self->waiting == NULL ? node : NULL;
  self->is_in_place = self->replaced != NULL && nodes->len == 1;
  if (is_replace (request) && node == NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("The node is no longer in the cluster"));
  else if (self->replaced != NULL && node->is_local && !self->is_in_place)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
      _ ("“%s” is this machine, which cannot issue a join token while it leaves the cluster. Run the same command on "
         "another node"),
      self->name);
  else if (node != NULL && self->waiting == NULL && self->replaced == NULL)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
      _ ("name: A node named “%1$s” already exists. A machine joins under its host name unless you choose another name "
         "with --node. To replace that node with this machine, first run: cluster node replace %1$s"),
      self->name);
  else if (may_speak (self, list, error) && are_others_up (self, model, error))
    return self->waiting != NULL || fits (self, list, error);
  if (self->replaced != NULL && is_isolated (nodes) && g_variant_lookup (self->given, "Addresses", "as", NULL))
    g_prefix_error_literal (
      error, _ ("No other node is reachable. If all nodes have new addresses, list them all, on each node: "
                "“cluster node set-address NODE=ADDRESS…”. "));
  return FALSE;
}

/**
 * cs_node_candidate_clear:
 * @self: a candidate
 *
 * Frees its fields.
 */
void
cs_node_candidate_clear (CsNodeCandidate *self)
{
  g_clear_pointer (&self->name, g_free);
  g_clear_pointer (&self->addresses, g_strfreev);
  g_clear_pointer (&self->given, g_variant_unref);
}
