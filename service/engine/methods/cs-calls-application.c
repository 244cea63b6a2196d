/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-calls-values.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-first-owner.h"
#include "cs-freeze-promise.h"
#include "cs-group-links.h"
#include "cs-method-handlers.h"
#include "cs-names.h"
#include "cs-object-keys.h"
#include "cs-traits.h"
#include "cs-volumes.h"

/* A whole application in one change: a group, its resources, and what these depend on. */

#define RESOURCES_MAX 1000
#define DEPENDENTS_MAX 16
#define DEPENDENTS_TYPE "a(ssa{sv}a(sssa{sv}a{sv}))"

/* What is being made. */
typedef struct
{
  CsEngine *engine;
  CsRequest *request;
  CsTransaction *change;
  GHashTable *ids;   /* name -> id of the current group's resources so far */
  const char *group_id;
  GHashTable *names; /* of the resources of all groups */
  guint64 n_ids;
} Making;

/* All come from the one random number there is, spread by an odd factor: no two are equal. */
static char *
make_id (Making *making)
{
  guint64 first = g_ascii_strtoull (making->request->new_id, NULL, 16);

  return g_strdup_printf ("%016" PRIx64, first + ++making->n_ids * G_GUINT64_CONSTANT (0xbf58476d1ce4e5b9));
}

/* Only what stands before may be named: so there can be no ring, and nothing of another group. */
static gboolean
add_dependencies (Making      *making,
                  const char  *name,
                  const char  *id,
                  const char  *text,
                  GError     **error)
{
  g_autoptr(CsExpression) expression = cs_expression_parse (text, error);
  g_autofree char *resolved = NULL;

  if (expression == NULL)
    {
      g_prefix_error (error, _("“%s”: "), name);
      return FALSE;
    }
  for (guint i = 0; i < expression->clauses->len; i++)
    {
      GPtrArray *clause = expression->clauses->pdata[i];

      for (guint j = 0; j < clause->len; j++)
        {
          const char *provider = g_hash_table_lookup (making->ids, clause->pdata[j]);

          if (provider == NULL)
            {
              g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("“%s” cannot depend on “%s”: the "
                                                                            "application does not list that resource "
                                                                            "before it"),
                           name, (char *) clause->pdata[j]);
              return FALSE;
            }
          g_free (clause->pdata[j]);
          clause->pdata[j] = g_strdup (provider);
        }
    }
  resolved = cs_expression_to_string (expression);
  if (*resolved != '\0')
    cs_engine_set (making->change, CS_OBJECT_RESOURCE, id, "DependencyExpression", g_variant_new_string (resolved));
  return TRUE;
}

static gboolean
check_type (Making      *making,
            const char  *name,
            const char  *type_name,
            GError     **error)
{
  if (cs_model_get_type_by_name (making->engine->model, type_name) != NULL)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Resource type “%s” of “%s” does not exist. List the "
                                                                "installed types with: cluster type list"),
               type_name, name);
  return FALSE;
}

static gboolean
check_resource_name (Making      *making,
                     const char  *name,
                     GError     **error)
{
  if (g_hash_table_add (making->names, g_strdup (name)))
    return cs_calls_check_name (making->engine, CS_OBJECT_RESOURCE, name, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("The application has two resources named “%s”. Rename one "
                                                             "of them"), name);
  return FALSE;
}

/* Removes the entry @name from @values and returns it. */
static GVariant *
take_entry (GVariant   **values,
            const char  *name)
{
  GVariant *entry = g_variant_lookup_value (*values, name, NULL);
  GVariantDict rest;

  if (entry == NULL)
    return NULL;
  g_variant_dict_init (&rest, *values);
  g_variant_dict_remove (&rest, name);
  g_variant_unref (*values);
  *values = g_variant_ref_sink (g_variant_dict_end (&rest));
  return entry;
}

/* Takes the names of the PossibleOwners out of @values. */
static gboolean
add_owners (Making      *making,
            const char  *id,
            GVariant   **values,
            GError     **error)
{
  g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func (g_free);
  g_auto(GStrv) names = NULL;

  if (!g_variant_lookup (*values, "PossibleOwners", "^as", &names))
    return TRUE;
  g_variant_unref (take_entry (values, "PossibleOwners"));
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_ptr_array_add (ids, cs_model_find (making->engine->model, CS_OBJECT_NODE, names[i]));
      if (ids->pdata[i] != NULL)
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Node “%s” does not exist"), names[i]);
      return FALSE;
    }
  cs_engine_set (making->change, CS_OBJECT_RESOURCE, id, "PossibleOwners", g_variant_new_strv ((const char *const *) ids->pdata, ids->len));
  return TRUE;
}

static gboolean
add_resource (Making      *making,
              GVariant    *resource,
              GError     **error)
{
  g_autoptr(GVariant) values = NULL, private_values = NULL;
  g_autofree char *id = make_id (making);
  const char *name, *type_name, *dependencies;

  g_variant_get (resource, "(&s&s&s@a{sv}@a{sv})", &name, &type_name, &dependencies, &values, &private_values);
  if (!check_type (making, name, type_name, error) || !check_resource_name (making, name, error) || !add_dependencies (making, name, id, dependencies, error))
    return FALSE;
  if (!add_owners (making, id, &values, error) || !cs_calls_add_properties (making->engine, making->change, CS_OBJECT_RESOURCE, id, values, error) ||
      !cs_calls_add_private (making->engine, making->change, CS_OBJECT_RESOURCE, id, cs_model_get_type_by_name (making->engine->model, type_name), private_values, error))
    {
      g_prefix_error (error, _("“%s”: "), name);
      return FALSE;
    }
  cs_engine_set (making->change, CS_OBJECT_RESOURCE, id, "Name", g_variant_new_string (name));
  cs_calls_add_type (making->engine, making->change, id, type_name, values);
  cs_engine_set (making->change, CS_OBJECT_RESOURCE, id, "Group", g_variant_new_string (making->group_id));
  cs_names_take (making->engine, making->change, CS_OBJECT_RESOURCE, name, id);
  g_hash_table_insert (making->ids, g_strdup (name), g_steal_pointer (&id));
  return TRUE;
}

static gboolean
add_resources (Making    *making,
               GVariant  *resources,
               GError   **error)
{
  if (g_hash_table_size (making->names) + g_variant_n_children (resources) > RESOURCES_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("An application can be created with at most "
                                                                           "%d resources. Add the others to its group "
                                                                           "afterward"), RESOURCES_MAX);
      return FALSE;
    }
  for (gsize i = 0; i < g_variant_n_children (resources); i++)
    {
      g_autoptr(GVariant) resource = g_variant_get_child_value (resources, i);

      if (!add_resource (making, resource, error))
        return FALSE;
    }
  return TRUE;
}

/* It runs whenever the application does: its desired state is online, and it waits for its provider. */
static gboolean
add_dependent (Making      *making,
               GVariant    *dependent,
               GHashTable  *group_names,
               GError     **error)
{
  g_autoptr(GVariant) values = NULL, resources = NULL;
  g_autofree char *id = make_id (making);
  CsEngine *engine = making->engine;
  const char *name, *words;
  CsLinkFlags flags;

  g_variant_get (dependent, "(&s&s@a{sv}@a(sssa{sv}a{sv}))", &name, &words, &values, &resources);
  if (!g_hash_table_add (group_names, g_strdup (name)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("The application has two groups named “%s”. Rename one of them"), name);
      return FALSE;
    }
  making->group_id = id;
  g_hash_table_remove_all (making->ids);
  if (!cs_link_flags_parse (words, &flags, error)
      || !cs_calls_check_name (engine, CS_OBJECT_GROUP, name, error)
      || !cs_calls_add_properties (engine, making->change, CS_OBJECT_GROUP, id, values, error) || !add_resources (making, resources, error))
    return FALSE;
  cs_engine_set (making->change, CS_OBJECT_GROUP, id, "Name", g_variant_new_string (name));
  cs_engine_set (making->change, CS_OBJECT_GROUP, id, "DependsOn", g_variant_new_parsed ("{%s: %s}", making->request->new_id, cs_link_flags_to_string (flags)));
  cs_engine_set (making->change, CS_OBJECT_GROUP, id, "PersistentState", g_variant_new_boolean ((flags & CS_LINK_OPTIONAL) == 0));
  cs_ownership_give_new (engine, making->change, id);
  cs_names_take (engine, making->change, CS_OBJECT_GROUP, name, id);
  return TRUE;
}

/* @dependents: (nullable) */
static gboolean
add_dependents (Making      *making,
                const char  *name,
                GVariant    *dependents,
                GError     **error)
{
  g_autoptr(GHashTable) group_names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  if (dependents != NULL && (!g_variant_is_of_type (dependents, G_VARIANT_TYPE (DEPENDENTS_TYPE)) || g_variant_n_children (dependents) > DEPENDENTS_MAX))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Dependents must have the type %s and at most %d groups"), DEPENDENTS_TYPE, DEPENDENTS_MAX);
      return FALSE;
    }
  g_hash_table_add (group_names, g_strdup (name));
  for (gsize i = 0; dependents != NULL && i < g_variant_n_children (dependents); i++)
    {
      g_autoptr(GVariant) dependent = g_variant_get_child_value (dependents, i);

      if (!add_dependent (making, dependent, group_names, error))
        return FALSE;
    }
  return TRUE;
}

void
cs_method_cluster_create_application (CsEngine  *self,
                                      CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GHashTable) ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr(GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Making making = { self, request, change, ids, request->new_id, names };
  g_autoptr(GVariant) values = NULL, resources = NULL, dependents = NULL;
  g_autoptr(GError) error = NULL;
  const char *name;

  g_variant_get (request->parameters, "(&s@a{sv}@a(sssa{sv}a{sv}))", &name, &values, &resources);
  dependents = take_entry (&values, "Dependents");
  if (!cs_calls_check_name (self, CS_OBJECT_GROUP, name, &error) ||
      !cs_calls_add_properties (self, change, CS_OBJECT_GROUP, request->new_id, values, &error) || !add_resources (&making, resources, &error) ||
      !add_dependents (&making, name, dependents, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  change->summary = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Application “%s” created, with %u resource", "Application “%s” created, with %u resources",
                                                  g_hash_table_size (names)), name, g_hash_table_size (names));
  cs_engine_set (change, CS_OBJECT_GROUP, request->new_id, "Name", g_variant_new_string (name));
  cs_ownership_give_new (self, change, request->new_id);
  cs_calls_submit_new (self, request, g_steal_pointer (&change), CS_OBJECT_GROUP, name);
}

/* The resource runs only with the volume's primary. Unless it uses no files, it waits for the volume. */
static void
follow_volume (Making     *making,
               CsResource *resource,
               const char *volume)
{
  g_autoptr(CsExpression) expression = NULL;
  g_autofree char *text = NULL;

  cs_engine_set (making->change, CS_OBJECT_RESOURCE, resource->id, "PrimaryOnly", g_variant_new_boolean (TRUE));
  if (cs_freeze_is_default_on_volume (resource))
    cs_engine_set (making->change, CS_OBJECT_RESOURCE, resource->id, "SafeWithoutFencing", g_variant_new_string ("auto"));
  if (cs_resource_has_trait (resource, CS_TRAIT_PROVIDES_NO_FILES) && !cs_resource_has_trait (resource, CS_TRAIT_MAY_HAVE_LOCAL_DATA))
    return;
  expression = cs_expression_parse (cs_properties_get_string (&resource->properties, CS_RESOURCE_DEPENDENCY_EXPRESSION), NULL);
  if (expression == NULL)
    expression = cs_expression_new ();
  cs_expression_add_clause (expression, volume);
  text = cs_expression_to_string (expression);
  cs_engine_set (making->change, CS_OBJECT_RESOURCE, resource->id, "DependencyExpression", g_variant_new_string (text));
}

/* The one change with which Group.Replicate turns an offline group into a clone around a new volume. */
void
cs_method_group_take_volume (CsEngine  *self,
                             CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GHashTable) ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr(GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr(GVariant) volume = g_variant_lookup_value (request->options, CS_VOLUME_PLACED, G_VARIANT_TYPE ("(sssa{sv}a{sv})"));
  CsGroup *group = cs_model_get_group (self->model, request->object_id);
  Making making = { self, request, change, ids, group->id, names };
  g_autoptr(GError) error = NULL;
  const char *name;

  if (volume == NULL)
    g_set_error_literal (&error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("This call cannot be part of another one"));
  if (volume == NULL || !add_resource (&making, volume, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  g_variant_get_child (volume, 0, "&s", &name);
  for (guint i = 0; i < group->resources->len; i++)
    follow_volume (&making, group->resources->pdata[i], g_hash_table_lookup (ids, name));
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "Clone", g_variant_new_boolean (TRUE));
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "InstanceCount", g_variant_new_uint32 (2));
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "PrimaryCount", g_variant_new_uint32 (1));
  change->summary = g_strdup_printf (_("Resource “%s” created in group “%s”"), name, cs_group_get_name (group));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}
