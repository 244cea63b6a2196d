/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-checkpoint.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"

/* Files that go where a resource goes. */

/* Two resources that each carry the same file would overwrite each other's. */
static CsResource *
find_user (CsEngine   *self,
           const char *path)
{
  g_autoptr(GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      g_autofree const char **paths = cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS);

      if (g_strv_contains (paths, path))
        return resource;
    }
  return NULL;
}

static gboolean
check_new (CsEngine    *self,
           const char  *path,
           guint        count,
           GError     **error)
{
  CsResource *user = find_user (self, path);

  if (!cs_checkpoint_check_path (path, error))
    return FALSE;
  if (user != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("“%s” is already a checkpoint of “%s”"), path, cs_resource_get_name (user));
  else if (count >= CS_CHECKPOINTS_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A resource can have at most %d checkpoints. "
                                                                         "To include more files, use a directory as a "
                                                                         "checkpoint"), CS_CHECKPOINTS_MAX);
  else
    return TRUE;
  return FALSE;
}

/* Returns the id of the node whose files become the first version, if the resource is a clone. */
static const char *
choose_source (CsEngine   *self,
               CsResource *resource,
               CsRequest  *request,
               GError    **error)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  const char *path;

  if (!g_variant_lookup (request->options, "from", "&o", &path))
    return cs_model_get_local_node_id (self->model);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsResource *part = cs_resource_get_part_on (resource, node->id);

      if (g_str_equal (node->path, path) && part->group != NULL && g_str_equal (cs_group_get_owner (part->group), node->id)
          && (!cs_resource_is_cloned (resource) || cs_resource_is_started (part)))
        return node->id;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
               _("The first version of a checkpoint must come from a node that runs “%s”. Name such a node, or move the resource first"),
               cs_resource_get_name (resource));
  return NULL;
}

static void
submit (CsEngine      *self,
        CsRequest     *request,
        CsTransaction *change,
        GPtrArray     *paths)
{
  cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, request->object_id, "Checkpoints");
  if (paths->len > 0)
    cs_engine_set (change, CS_OBJECT_RESOURCE, request->object_id, "Checkpoints", g_variant_new_strv ((const char *const *) paths->pdata, paths->len));
  else
    cs_engine_unset (change, CS_OBJECT_RESOURCE, request->object_id, "Checkpoints");
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

void
cs_method_change_checkpoints (CsEngine  *self,
                              CsRequest *request)
{
  CsResource *resource = cs_model_get_resource (self->model, request->object_id);
  g_autofree const char **before = cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS);
  gboolean is_new = g_str_equal (request->method, "AddCheckpoint");
  g_autoptr(GPtrArray) paths = g_ptr_array_new ();
  g_autoptr(GError) error = NULL;
  CsTransaction *change;
  const char *path, *source = NULL;

  g_variant_get (request->parameters, "(&s)", &path);
  for (guint i = 0; before[i] != NULL; i++)
    if (!g_str_equal (before[i], path))
      g_ptr_array_add (paths, (char *) before[i]);
  if (!is_new && !g_strv_contains (before, path))
    g_set_error (&error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("“%s” has no checkpoint “%s”"), cs_resource_get_name (resource), path);
  if (is_new && check_new (self, path, paths->len, &error))
    source = choose_source (self, resource, request, &error);
  if (error != NULL)
    {
      cs_request_return_error (request, error);
      return;
    }
  change = cs_engine_new_change (self, request);
  if (is_new)
    {
      g_autofree char *folder = cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, resource->id, path);
      g_autofree char *key = g_strconcat (folder, "/added-on", NULL);

      if (cs_resource_is_cloned (resource))
        cs_transaction_set (change, key, g_variant_new_string (source));
      g_ptr_array_add (paths, (char *) path);
      change->summary = g_strdup_printf (_("Checkpoint “%s” added to “%s”"), path, cs_resource_get_name (resource));
    }
  else
    {
      g_autofree char *key = cs_checkpoint_build_key (resource->id, path);

      cs_transaction_delete (change, key);
      change->summary = g_strdup_printf (_("Checkpoint “%s” removed from “%s”"), path, cs_resource_get_name (resource));
    }
  submit (self, request, change, paths);
}
