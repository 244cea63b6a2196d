/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-check-tree.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-kind.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-quorum.h"
#include "cs-remains.h"
#include "cs-run.h"

/* Whether a whole configuration (an import, a restored backup, an undo) may take the place of the one in force. */

static gboolean
copy_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  cs_tree_set (user_data, key, value, revision);
  return TRUE;
}

static gboolean
check_names (CsModel       *now,
             CsModel       *then,
             CsObjectKind   kind,
             char         **key,
             GError       **error)
{
  g_autoptr(GPtrArray) objects = cs_model_list (then, kind);
  g_autoptr(GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < objects->len; i++)
    {
      const char *id = *(char **) objects->pdata[i], *name = cs_model_get_name (then, kind, id);
      const char *other = g_hash_table_lookup (seen, name);

      if (*name != '\0' && g_hash_table_insert (seen, (gpointer) name, (gpointer) id))
        continue;
      *key = cs_engine_key (kind, other != NULL && g_strcmp0 (cs_model_get_name (now, kind, id), name) == 0 ? other : id, "Name");
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("The %s name “%s” is empty or already in use"), cs_path_kind_to_string (kind), name);
      return FALSE;
    }
  return TRUE;
}

static gboolean
check_resource (CsResource  *resource,
                char       **key,
                GError     **error)
{
  const char *name = cs_resource_get_name (resource);
  const char *text = cs_properties_get_string (&resource->properties, CS_RESOURCE_DEPENDENCY_EXPRESSION);

  if (resource->group == NULL)
    {
      *key = cs_engine_key (CS_OBJECT_RESOURCE, resource->id, "Group");
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The group of “%s” does not exist"), name);
      return FALSE;
    }
  if (*text != '\0' && resource->expression == NULL)
    {
      *key = cs_engine_key (CS_OBJECT_RESOURCE, resource->id, "DependencyExpression");
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The dependency expression of “%s” is not "
                                                                           "valid: %s"), name, text);
      return FALSE;
    }
  return TRUE;
}

/* What would be deleted must not be running. */
static gboolean
check_deleted (CsEngine  *self,
               CsModel   *then,
               GError   **error)
{
  g_autoptr(GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];

      if (cs_remains_are_none (self, resource) || cs_model_get_resource (then, resource->id) != NULL)
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("Cannot delete “%s” while it is %s. Take it "
                                                                        "offline first: cluster resource offline %s"), cs_resource_get_name (resource),
                   cs_resource_state_to_string (resource->state), CS_WORD (cs_resource_get_name (resource)));
      return FALSE;
    }
  return TRUE;
}

/* Only groups are handed over: nobody would stop a resource that comes to another node by itself. */
static gboolean
check_regrouped (CsEngine  *self,
                 CsModel   *then,
                 char     **key,
                 GError   **error)
{
  g_autoptr(GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *now = resources->pdata[i], *later = cs_model_get_resource (then, now->id);

      if (later == NULL || now->group == NULL || now->state == CS_RESOURCE_OFFLINE || g_str_equal (now->group->id, later->group->id) ||
          (g_str_equal (cs_group_get_owner (now->group), cs_group_get_owner (later->group)) && !cs_ownership_is_moving (later->group)))
        continue;
      *key = cs_engine_key (CS_OBJECT_RESOURCE, now->id, "Group");
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("Cannot move “%s” to a group on another node "
                                                                        "while it is running. Take it offline first: "
                                                                        "cluster resource offline %s"),
                   cs_resource_get_name (now), CS_WORD (cs_resource_get_name (now)));
      return FALSE;
    }
  return TRUE;
}

/* Whether @other has each node of @one, at the same addresses. */
static gboolean
check_nodes (CsModel  *one,
             CsModel  *other,
             char    **key,
             GError  **error)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (one, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i], *same = cs_model_get_node (other, node->id);

      if (same != NULL && g_variant_equal (cs_properties_get (&node->properties, CS_NODE_ADDRESSES), cs_properties_get (&same->properties, CS_NODE_ADDRESSES)))
        continue;
      *key = cs_engine_key (CS_OBJECT_NODE, node->id, "Addresses");
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CORE_OBJECT,
                   _("This change would add or remove node “%s”, or change its addresses. Use “cluster join”, “cluster "
                     "node evict” or “cluster node set-address” for that. In a configuration file, list the nodes as "
                     "“cluster config export” shows them"), cs_node_get_name (node));
      return FALSE;
    }
  return TRUE;
}

static gboolean
check_witness (CsTree  *now,
               CsTree  *after,
               GError **error)
{
  GVariant *is = cs_tree_lookup (now, "/witness/Id", NULL), *would_be = cs_tree_lookup (after, "/witness/Id", NULL);

  if (is != NULL && would_be != NULL ? g_variant_equal (is, would_be) : is == would_be)
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_CORE_OBJECT, _("The nodes must test a witness before it is "
                                                                          "used. Change it with “cluster quorum "
                                                                          "witness”"));
  return FALSE;
}

/* Refuses the votes that SetVotes would refuse. */
static gboolean
check_votes (CsEngine  *self,
             CsModel   *then,
             char     **key,
             GError   **error)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (then, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i], *now = cs_model_get_node (self->model, node->id);
      guint votes = cs_properties_get_uint (&node->properties, CS_NODE_VOTES);

      if (now != NULL && votes == cs_properties_get_uint (&now->properties, CS_NODE_VOTES))
        continue;
      if (cs_quorum_check_votes (self, votes, error))
        {
          if (now == NULL || (votes == 1 && cs_quorum_get_votes (self, now) <= 1) || cs_quorum_keeps_in (self, then))
            continue;
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_WOULD_LOSE_QUORUM,
                               _("With these votes, the nodes that are up would lose quorum. Start the other nodes "
                                 "first"));
        }
      *key = cs_engine_key (CS_OBJECT_NODE, node->id, "Votes");
      g_prefix_error (error, _("“%s”: "), cs_node_get_name (node));
      return FALSE;
    }
  return TRUE;
}

/* Two resources that carried the same file would overwrite each other's. */
static gboolean
check_checkpoints (GPtrArray  *resources,
                   char      **key,
                   GError    **error)
{
  g_autoptr(GHashTable) users = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      g_autofree const char **paths = cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS);

      for (guint j = 0; paths[j] != NULL; j++)
        {
          CsResource *user = g_hash_table_lookup (users, paths[j]);

          g_hash_table_insert (users, (gpointer) paths[j], resource);
          if (user == NULL)
            continue;
          *key = cs_engine_key (CS_OBJECT_RESOURCE, resource->id, "Checkpoints");
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("“%s” is already a checkpoint of “%s”"), paths[j], cs_resource_get_name (user));
          return FALSE;
        }
    }
  return TRUE;
}

static gboolean
check_resources (CsModel  *then,
                 char    **key,
                 GError  **error)
{
  CsRuns runs = { 0 };
  CsEngine scratch = { .model = then, .runs = &runs }; /* all that a dependency check reads */
  g_autoptr(GPtrArray) resources = cs_model_list (then, CS_OBJECT_RESOURCE);
  CsResource *culprit = NULL;

  for (guint i = 0; i < resources->len; i++)
    if (!check_resource (resources->pdata[i], key, error))
      return FALSE;
  if (cs_dependencies_check_all (&scratch, resources, &culprit, error))
    return check_checkpoints (resources, key, error);
  *key = cs_engine_key (CS_OBJECT_RESOURCE, culprit->id, "DependencyExpression");
  return FALSE;
}

/**
 * cs_check_tree:
 * @self: an engine
 * @after: the tree as it would be; the gate has checked its single values
 * @key: (out) (optional) (nullable): the key that @error is about
 * @error: what is wrong with it: %CLUSTER_ERROR_INVALID_ARGUMENT, _EXISTS, _DEPENDENCY_CYCLE, _DIFFERENT_GROUP, _INVALID_STATE, _CORE_OBJECT; of votes _INCOMPATIBLE, _UNSUPPORTED, _WOULD_LOSE_QUORUM
 *
 * Never waits.
 *
 * Returns: whether the cluster could be like that
 */
gboolean
cs_check_tree (CsEngine  *self,
               CsTree    *after,
               char     **key,
               GError   **error)
{
  g_autoptr(CsModel) then = cs_model_new (cs_model_get_local_node_id (self->model));
  g_autofree char *unused = NULL;

  key = key != NULL ? key : &unused;
  cs_tree_visit (after, "", copy_key, cs_model_get_tree (then));
  cs_model_load (then, cs_model_get_revision (self->model));
  if (cs_model_get_node (then, cs_model_get_local_node_id (then)) == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CORE_OBJECT, _("This change would remove the local node from the "
                                                                      "cluster"));
      return FALSE;
    }
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    if (cs_kind_is_collection (i) && i != CS_OBJECT_RESOURCE_TYPE && !check_names (self->model, then, i, key, error))
      return FALSE;
  if (!check_resources (then, key, error) || !check_deleted (self, then, error) || !check_votes (self, then, key, error))
    return FALSE;
  return check_nodes (self->model, then, key, error) && check_nodes (then, self->model, key, error) &&
         check_regrouped (self, then, key, error) && check_witness (cs_model_get_tree (self->model), after, error);
}
