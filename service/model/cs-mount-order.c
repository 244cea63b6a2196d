/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-mount-order.h"
#include "cs-traits.h"

typedef struct
{
  CsResource *resource;
  char *path;   /* its mount point */
  char *source; /* (nullable): a path that must be reachable to mount it */
  char *before; /* its expression before this pass */
} Mount;

static void
mount_clear (gpointer data)
{
  Mount *mount = data;

  g_free (mount->path);
  g_free (mount->source);
  g_free (mount->before);
}

/* Returns: (nullable): the canonical path in the property that @trait names */
static char *
dup_path (CsResource *resource, const char *trait)
{
  const char *path =
    cs_resource_has_trait (resource, CS_TRAIT_MOUNTS) ? cs_resource_get_trait_value (resource, trait) : NULL;

  return path != NULL && *path == '/' ? g_canonicalize_filename (path, "/") : NULL;
}

/**
 * cs_mount_order_dup_path:
 * @resource: a resource
 *
 * Returns: (transfer full) (nullable): its mount point, if it mounts a file system
 */
char *
cs_mount_order_dup_path (CsResource *resource)
{
  return dup_path (resource, CS_TRAIT_MOUNT_POINT);
}

static gboolean
is_within (const char *path, const char *directory)
{
  gsize length = strlen (directory);

  return strncmp (path, directory, length) == 0 && (path[length] == '/' || path[length] == '\0');
}

/**
 * cs_mount_order_dup_declared:
 * @resource: a resource
 *
 * Returns: (transfer full): its stored dependencies, without the implicit ones; empty when they cannot be read
 */
CsExpression *
cs_mount_order_dup_declared (CsResource *resource)
{
  const char *text = cs_properties_get_string (&resource->properties, CS_RESOURCE_DEPENDENCY_EXPRESSION);
  CsExpression *expression = *text != '\0' ? cs_expression_parse (text, NULL) : NULL;

  return expression != NULL ? expression : cs_expression_new ();
}

/**
 * cs_mount_order_is_declared:
 * @dependent: one of the dependents of @provider
 * @provider: a resource
 *
 * Returns: %FALSE when the dependency is only implicit
 */
gboolean
cs_mount_order_is_declared (CsResource *dependent, CsResource *provider)
{
  g_autofree char *path = cs_mount_order_dup_path (dependent);
  g_autoptr (CsExpression) declared = path != NULL ? cs_mount_order_dup_declared (dependent) : NULL;

  return declared == NULL || cs_expression_contains (declared, provider->id);
}

static char *
dup_expression (CsResource *resource)
{
  return resource->expression != NULL ? cs_expression_to_string (resource->expression) : g_strdup ("");
}

static void
remove_implicit (CsModel *model, CsResource *resource)
{
  g_autoptr (CsExpression) declared = resource->expression != NULL ? cs_mount_order_dup_declared (resource) : NULL;
  GPtrArray *clauses = declared != NULL ? resource->expression->clauses : NULL;

  if (clauses == NULL || clauses->len == declared->clauses->len)
    return;
  for (guint i = declared->clauses->len; i < clauses->len; i++)
    {
      CsResource *provider = cs_model_get_resource (model, ((GPtrArray *) clauses->pdata[i])->pdata[0]);

      if (provider != NULL && !cs_expression_contains (declared, provider->id))
        g_ptr_array_remove (provider->dependents, resource);
    }
  g_ptr_array_set_size (clauses, (int) declared->clauses->len);
  if (clauses->len == 0)
    g_clear_pointer (&resource->expression, cs_expression_free);
}

/* Whether @dependent depends on @provider, directly or not */
static gboolean
depends_on (CsResource *dependent, CsResource *provider)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) queue = g_ptr_array_new ();

  g_ptr_array_add (queue, provider);
  for (guint i = 0; i < queue->len; i++)
    {
      GPtrArray *dependents = ((CsResource *) queue->pdata[i])->dependents;

      for (guint j = 0; j < dependents->len; j++)
        if (g_hash_table_add (seen, dependents->pdata[j]))
          g_ptr_array_add (queue, dependents->pdata[j]);
    }
  return g_hash_table_contains (seen, dependent);
}

static gboolean
is_wanted (CsResource *resource)
{
  const char *state = cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE);

  if (g_str_equal (state, "group"))
    return cs_properties_get_boolean (&resource->group->properties, CS_GROUP_PERSISTENT_STATE);
  return g_str_equal (state, "online");
}

/*
 * A resource that is added to an online group stays offline until it is asked for. Until then it must not stop a file
 * system below it. Returns: (nullable): the innermost file system that contains @path
 */
static CsResource *
find_container (GArray *mounts, const Mount *inner, const char *path)
{
  const Mount *best = NULL;

  for (guint i = 0; path != NULL && i < mounts->len; i++)
    {
      const Mount *outer = &g_array_index (mounts, Mount, i);

      if (!is_within (path, outer->path) || g_str_equal (outer->path, inner->path))
        continue;
      if ((is_wanted (outer->resource) || !is_wanted (inner->resource))
          && (best == NULL || strlen (outer->path) > strlen (best->path)))
        best = outer;
    }
  return best != NULL ? best->resource : NULL;
}

/* A declared dependency in the other direction wins: the engine cannot work with a cycle. */
static void
add_implicit (CsResource *resource, CsResource *provider)
{
  if (provider == NULL || depends_on (provider, resource))
    return;
  if (resource->expression == NULL
      && *cs_properties_get_string (&resource->properties, CS_RESOURCE_DEPENDENCY_EXPRESSION) != '\0')
    return; /* it cannot be parsed, and must go on being reported as such */
  if (resource->expression == NULL)
    resource->expression = cs_expression_new ();
  if (!cs_expression_contains (resource->expression, provider->id))
    g_ptr_array_add (provider->dependents, resource);
  cs_expression_add_clause (resource->expression, provider->id);
}

static void
link_group (CsModel *model, CsGroup *group, CsTouched *touched)
{
  g_autoptr (GArray) mounts = g_array_new (FALSE, FALSE, sizeof (Mount));
  gboolean has_changed = FALSE;

  g_array_set_clear_func (mounts, mount_clear);
  for (guint i = 0; i < group->resources->len; i++)
    {
      Mount mount = { .resource = group->resources->pdata[i] };

      mount.path = cs_mount_order_dup_path (mount.resource);
      if (mount.path == NULL)
        continue;
      mount.source = dup_path (mount.resource, CS_TRAIT_MOUNT_SOURCE);
      mount.before = dup_expression (mount.resource);
      remove_implicit (model, mount.resource);
      g_array_append_val (mounts, mount);
    }
  for (guint i = 0; i < mounts->len; i++)
    {
      Mount *mount = &g_array_index (mounts, Mount, i);
      g_autofree char *after = NULL;

      add_implicit (mount->resource, find_container (mounts, mount, mount->path));
      add_implicit (mount->resource, find_container (mounts, mount, mount->source));
      after = dup_expression (mount->resource);
      has_changed |= !g_str_equal (mount->before, after);
    }
  for (guint i = 0; has_changed && i < mounts->len; i++)
    cs_touched_note (touched, CS_OBJECT_RESOURCE, g_array_index (mounts, Mount, i).resource->id);
}

/**
 * cs_mount_order_link:
 * @model: the model, with the declared dependencies linked
 * @touched: what a transaction has touched; gets the resources whose implicit dependencies change
 *
 * Brings the implicit dependencies up to date.
 */
void
cs_mount_order_link (CsModel *model, CsTouched *touched)
{
  g_autoptr (GHashTable) groups = g_hash_table_new (NULL, NULL);
  GHashTableIter iter;
  gpointer key;

  g_hash_table_iter_init (&iter, touched->notify[CS_OBJECT_GROUP]);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    g_hash_table_add (groups, cs_model_get_group (model, key));
  g_hash_table_iter_init (&iter, touched->notify[CS_OBJECT_RESOURCE]);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    {
      CsResource *resource = cs_model_get_resource (model, key);

      if (resource != NULL && cs_resource_get_trait (resource, CS_TRAIT_MOUNTS) != NULL)
        g_hash_table_add (groups, resource->group);
    }
  g_hash_table_iter_init (&iter, groups);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    if (key != NULL)
      link_group (model, key, touched);
}
