/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-run.h"

/* Looks a name or id up; within the resource's own group first, so that names used there are found whatever else exists. */
static CsResource *
find_provider (CsEngine   *self,
               const char *term)
{
  g_autofree char *id = cs_model_find (self->model, CS_OBJECT_RESOURCE, term);

  return id != NULL ? cs_model_get_resource (self->model, id) : NULL;
}

/* From what people write, names or ids, to ids. */
CsExpression *
cs_dependencies_resolve (CsEngine    *self,
                         CsResource  *resource,
                         const char  *text,
                         GError     **error)
{
  g_autoptr(CsExpression) expression = cs_expression_parse (text, error);

  for (guint i = 0; expression != NULL && i < expression->clauses->len; i++)
    {
      GPtrArray *clause = expression->clauses->pdata[i];

      for (guint j = 0; j < clause->len; j++)
        {
          CsResource *provider = find_provider (self, clause->pdata[j]);

          if (provider == NULL)
            {
              g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Resource “%s” does not exist, so “%s” "
                                                                            "cannot depend on it"), (char *) clause->pdata[j],
                           cs_resource_get_name (resource));
              return NULL;
            }
          g_free (clause->pdata[j]);
          clause->pdata[j] = g_strdup (provider->id);
        }
    }
  return g_steal_pointer (&expression);
}

static guint
count_terms (CsExpression *expression)
{
  guint count = 0;

  for (guint i = 0; i < expression->clauses->len; i++)
    count += ((GPtrArray *) expression->clauses->pdata[i])->len;
  return count;
}

/* Finds a way from @from down its providers to @to; the path, in reverse, is left in @path. */
static gboolean
find_way (CsEngine   *self,
          CsResource *from,
          CsResource *to,
          GHashTable *seen,
          GPtrArray  *path)
{
  g_autoptr(GPtrArray) ids = NULL;

  if (from == to)
    {
      g_ptr_array_add (path, from);
      return TRUE;
    }
  if (!g_hash_table_add (seen, from) || from->expression == NULL)
    return FALSE;
  ids = cs_expression_get_ids (from->expression);
  for (guint i = 0; i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self->model, ids->pdata[i]);

      if (provider != NULL && find_way (self, provider, to, seen, path))
        {
          g_ptr_array_add (path, from);
          return TRUE;
        }
    }
  return FALSE;
}

static gboolean
check_neighbour (CsResource  *resource,
                 CsResource  *provider,
                 const char  *id,
                 GError     **error)
{
  if (provider == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("There is no resource with the ID %s"), id);
      return FALSE;
    }
  if (provider->group != resource->group)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_DIFFERENT_GROUP, _("“%s” is in group “%s”, but “%s” is in group "
                                                                          "“%s”. Dependencies work only within a group, "
                                                                          "so move one of the resources first"),
                   cs_resource_get_name (resource), resource->group != NULL ? cs_group_get_name (resource->group) : "", cs_resource_get_name (provider),
                   provider->group != NULL ? cs_group_get_name (provider->group) : "");
      return FALSE;
    }
  return TRUE;
}

/* @seen: resources from which no way leads to @resource. */
static gboolean
check_provider (CsEngine    *self,
                CsResource  *resource,
                const char  *id,
                GHashTable  *seen,
                GError     **error)
{
  CsResource *provider = cs_model_get_resource (self->model, id);
  g_autoptr(GPtrArray) path = g_ptr_array_new ();
  g_autoptr(GString) text = NULL;

  if (!check_neighbour (resource, provider, id, error))
    return FALSE;
  if (!find_way (self, provider, resource, seen, path))
    return TRUE;
  text = g_string_new (cs_resource_get_name (resource));
  for (guint i = path->len; i-- > 0;)
    g_string_append_printf (text, " → %s", cs_resource_get_name (path->pdata[i]));
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_DEPENDENCY_CYCLE, _("“%s” cannot depend on “%s”, because that "
                                                                       "creates a dependency cycle: %s. Remove one of "
                                                                       "these dependencies first"),
               cs_resource_get_name (resource), cs_resource_get_name (provider), text->str);
  return FALSE;
}

/* Whether the resource may depend on that, as the model stands. */
gboolean
cs_dependencies_check (CsEngine      *self,
                       CsResource    *resource,
                       CsExpression  *expression,
                       GError       **error)
{
  g_autoptr(GPtrArray) ids = cs_expression_get_ids (expression);
  g_autoptr(GHashTable) seen = g_hash_table_new (NULL, NULL);
  guint count = count_terms (expression);

  if (count > CS_EXPRESSION_TERMS_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The dependency expression of “%s” has too "
                                                                           "many names (%u, limit: %d)"),
                   cs_resource_get_name (resource), count, CS_EXPRESSION_TERMS_MAX);
      return FALSE;
    }
  for (guint i = 0; i < ids->len; i++)
    if (!check_provider (self, resource, ids->pdata[i], seen, error))
      return FALSE;
  return TRUE;
}

/* Whether a whole configuration is without circles and crossings; each resource is looked at once. */
gboolean
cs_dependencies_check_all (CsEngine   *self,
                           GPtrArray  *resources,
                           CsResource **culprit,
                           GError    **error)
{
  g_autoptr(GPtrArray) order = cs_dependencies_order (self, resources);
  g_autoptr(GHashTable) earlier = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < order->len; i++)
    {
      CsResource *resource = order->pdata[i];
      g_autoptr(GPtrArray) ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : g_ptr_array_new ();

      for (guint j = 0; j < ids->len; j++)
        {
          CsResource *provider = cs_model_get_resource (self->model, ids->pdata[j]);

          *culprit = resource;
          if (!check_neighbour (resource, provider, ids->pdata[j], error))
            return FALSE;
          if (!g_hash_table_contains (earlier, provider)) /* providers come first, unless they go round in a circle */
            return cs_dependencies_check (self, resource, resource->expression, error);
        }
      g_hash_table_add (earlier, resource);
    }
  return TRUE;
}

/* Those that belong into @order have the visit before this one. */
static void
visit (CsEngine   *self,
       CsResource *resource,
       GPtrArray  *order)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean belongs = run->visit == self->runs->last_visit - 1;

  if (run->visit == self->runs->last_visit)
    return;
  run->visit = self->runs->last_visit;
  for (guint i = 0; resource->expression != NULL && i < resource->expression->clauses->len; i++)
    {
      GPtrArray *clause = resource->expression->clauses->pdata[i];

      for (guint j = 0; j < clause->len; j++)
        {
          CsResource *provider = cs_model_get_resource (self->model, clause->pdata[j]);

          if (provider != NULL)
            visit (self, provider, order);
        }
    }
  if (belongs)
    g_ptr_array_add (order, resource);
}

/* The same resources, providers before those who need them. */
GPtrArray *
cs_dependencies_order (CsEngine  *self,
                       GPtrArray *resources)
{
  GPtrArray *order = g_ptr_array_sized_new (resources->len);

  self->runs->last_visit += 2;
  for (guint i = 0; i < resources->len; i++)
    cs_engine_resource_run (resources->pdata[i])->visit = self->runs->last_visit - 1;
  for (guint i = 0; i < resources->len; i++)
    visit (self, resources->pdata[i], order);
  return order;
}

static void
collect_near (CsEngine   *self,
              CsResource *resource,
              CsCollect   which,
              GHashTable *seen,
              GPtrArray  *into)
{
  g_autoptr(GPtrArray) ids = NULL;

  for (guint i = 0; (which & CS_COLLECT_DEPENDENTS) && i < resource->dependents->len; i++)
    if (g_hash_table_add (seen, resource->dependents->pdata[i]))
      g_ptr_array_add (into, resource->dependents->pdata[i]);
  if (!(which & CS_COLLECT_PROVIDERS) || resource->expression == NULL)
    return;
  ids = cs_expression_get_ids (resource->expression);
  for (guint i = 0; i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self->model, ids->pdata[i]);

      if (provider != NULL && provider->group == resource->group && g_hash_table_add (seen, provider))
        g_ptr_array_add (into, provider);
    }
}

/* The resource and all that it depends on or that depends on it, by however many steps. @into: empty. */
void
cs_dependencies_collect (CsEngine   *self,
                         CsResource *resource,
                         CsCollect   which,
                         GPtrArray  *into)
{
  g_autoptr(GHashTable) seen = g_hash_table_new (NULL, NULL);

  g_hash_table_add (seen, resource);
  g_ptr_array_add (into, resource);
  for (guint i = 0; i < into->len; i++)
    collect_near (self, into->pdata[i], which, seen, into);
}

/* As people read it: names in place of ids. */
char *
cs_dependencies_to_text (CsEngine     *self,
                         CsExpression *expression)
{
  g_autofree char *ids = cs_expression_to_string (expression);
  g_autoptr(CsExpression) named = cs_expression_parse (ids, NULL);

  for (guint i = 0; i < named->clauses->len; i++)
    {
      GPtrArray *clause = named->clauses->pdata[i];

      for (guint j = 0; j < clause->len; j++)
        {
          CsResource *provider = cs_model_get_resource (self->model, clause->pdata[j]);

          if (provider == NULL)
            continue;
          g_free (clause->pdata[j]);
          clause->pdata[j] = g_strdup (cs_resource_get_name (provider));
        }
    }
  return cs_expression_to_string (named);
}

/* Whether each clause of the dependencies of @resource has a provider that passes @test. */
gboolean
cs_dependencies_hold (CsEngine       *self,
                      CsResource     *resource,
                      CsProviderTest  test,
                      gpointer        data)
{
  for (guint i = 0; resource->expression != NULL && i < resource->expression->clauses->len; i++)
    {
      GPtrArray *clause = resource->expression->clauses->pdata[i];
      gboolean holds = FALSE;

      for (guint j = 0; j < clause->len && !holds; j++)
        {
          CsResource *provider = cs_model_get_resource (self->model, clause->pdata[j]);

          holds = provider != NULL && test (self, provider, data);
        }
      if (!holds)
        return FALSE;
    }
  return TRUE;
}
