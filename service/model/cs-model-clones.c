/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-model-private.h"
#include "cs-runtime.h"

/* Derives the parts of clones from what the user defined. See cs-clone.h. */

#define RESOURCE_ID_LENGTH 16

static void
inherit (CsProperties *part, const CsProperties *definition, guint property)
{
  GVariant *value = definition->values[property];

  g_clear_pointer (&part->values[property], g_variant_unref);
  part->values[property] = value != NULL ? g_variant_ref (value) : NULL;
}

/* The whole clone waits after a cold start, and its instances share the record of their failures. */
static gboolean
is_inherited (const CsGroup *part, guint property)
{
  char key[CS_TREE_KEY_MAX];

  if (property == CS_GROUP_COLD_HELD || (property == CS_GROUP_FAILOVERS && cs_parts[part->part].shares_failovers))
    return TRUE;
  g_strlcpy (key, "/groups/id/", sizeof key);
  g_strlcat (key, cs_group_specs[property].name, sizeof key);
  return !cs_runtime_is_key (key);
}

static void
load_group_part (CsModel *self, CsGroup *part)
{
  g_autofree char *prefix = g_strconcat ("/groups/", part->id, "/", NULL);

  cs_properties_load (&part->properties, self->tree, prefix);
  for (guint i = 0; i < part->properties.count; i++)
    if (part->clone->properties.values[i] != NULL && is_inherited (part, i))
      inherit (&part->properties, &part->clone->properties, i);
  cs_group_read_failovers (part);
  part->revision = part->clone->revision;
}

static void
unlink_providers (CsModel *self, CsResource *resource)
{
  g_autoptr (GPtrArray) ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : NULL;

  for (guint i = 0; ids != NULL && i < ids->len; i++)
    {
      CsResource *provider = g_hash_table_lookup (self->resource_parts, ids->pdata[i]);

      if (provider != NULL)
        g_ptr_array_remove (provider->dependents, resource);
    }
  g_clear_pointer (&resource->expression, cs_expression_free);
}

static void
remove_resource_part (CsModel *self, CsResource *resource)
{
  unlink_providers (self, resource);
  g_ptr_array_remove (resource->group->resources, resource);
  g_ptr_array_remove (resource->definition->parts, resource);
  g_ptr_array_add (self->retired, g_strdup (resource->id));
  g_hash_table_remove (self->resource_parts, resource->id);
}

static void
remove_group_part (CsModel *self, CsGroup *part)
{
  while (part->resources->len > 0)
    remove_resource_part (self, part->resources->pdata[part->resources->len - 1]);
  g_ptr_array_remove (part->part == CS_PART_INSTANCE ? part->clone->instances : part->clone->primaries, part);
  g_hash_table_remove (self->group_parts, part->id);
}

/* @definition is about to be deleted. */
void
cs_model_drop_resource_parts (CsModel *self, CsResource *definition)
{
  while (definition->parts->len > 0)
    remove_resource_part (self, definition->parts->pdata[definition->parts->len - 1]);
}

/* @clone is about to be deleted, or has become a plain group. */
void
cs_model_drop_group_parts (CsModel *self, CsGroup *clone)
{
  if (!cs_group_is_clone (clone))
    return;
  while (clone->primaries->len > 0)
    remove_group_part (self, clone->primaries->pdata[0]);
  while (clone->instances->len > 0)
    remove_group_part (self, clone->instances->pdata[0]);
  g_clear_pointer (&clone->instances, g_ptr_array_unref);
  g_clear_pointer (&clone->primaries, g_ptr_array_unref);
  g_ptr_array_remove (self->clones, clone);
}

/* A trial removes only what it has created, because a part has runtime state. */
static gboolean
may_remove (const CsModel *self, gboolean is_provisional)
{
  return self->trial == NULL || is_provisional;
}

static int
compare_ids (gconstpointer a, gconstpointer b)
{
  return strcmp (**(char **const *) a, **(char **const *) b);
}

static void
add_group_part (CsModel *self, CsGroup *clone, CsPart kind, const char *suffix)
{
  g_autofree char *id = g_strdup_printf ("%s%c%s", clone->id, CS_PART_SEPARATOR, suffix);
  CsGroup *part;

  if (g_hash_table_contains (self->group_parts, id))
    return;
  part = cs_group_new (id, &self->tables[CS_OBJECT_GROUP]);
  g_free (part->path);
  part->path = g_strdup (clone->path);
  part->part = kind;
  part->clone = clone;
  part->cluster = clone->cluster;
  part->node = cs_parts[kind].is_pinned ? g_strdup (suffix) : NULL;
  part->is_provisional = self->trial != NULL;
  g_hash_table_insert (self->group_parts, part->id, part);
  g_ptr_array_add (kind == CS_PART_INSTANCE ? clone->instances : clone->primaries, part);
}

static void
derive_group_parts (CsModel *self, CsGroup *clone)
{
  guint n_primaries = MIN (cs_properties_get_uint (&clone->properties, CS_GROUP_PRIMARY_COUNT),
                           cs_group_specs[CS_GROUP_PRIMARY_COUNT].max);
  GHashTableIter iter;
  gpointer node;

  for (guint i = clone->instances->len; i-- > 0;)
    if (cs_model_get_node (self, ((CsGroup *) clone->instances->pdata[i])->node) == NULL)
      remove_group_part (self, clone->instances->pdata[i]);
  for (guint i = clone->primaries->len; i-- > n_primaries;)
    if (may_remove (self, ((CsGroup *) clone->primaries->pdata[i])->is_provisional))
      remove_group_part (self, clone->primaries->pdata[i]);
  g_hash_table_iter_init (&iter, self->nodes);
  while (g_hash_table_iter_next (&iter, &node, NULL))
    add_group_part (self, clone, CS_PART_INSTANCE, node);
  g_ptr_array_sort (clone->instances, compare_ids);
  for (guint i = clone->primaries->len; i < n_primaries; i++)
    {
      g_autofree char *suffix = g_strdup_printf ("p%u", i + 1);

      add_group_part (self, clone, CS_PART_PRIMARY, suffix);
    }
}

static gboolean
is_primary_only (const CsResource *definition)
{
  return cs_properties_get_boolean (&definition->properties, CS_RESOURCE_PRIMARY_ONLY);
}

static gboolean
belongs_in (CsResource *definition, const CsGroup *part)
{
  if (definition->group != part->clone)
    return FALSE;
  if (part->part == CS_PART_INSTANCE)
    return !is_primary_only (definition);
  return is_primary_only (definition) || cs_resource_is_promotable (definition);
}

static gboolean
is_role_in (const CsResource *definition, const CsGroup *part)
{
  return part->part == CS_PART_PRIMARY && !is_primary_only (definition);
}

/* Resource monitors use the id in file names, so it has the form of any other. Every node computes the same one. */
static void
add_resource_part (CsModel *self, CsGroup *part, CsResource *definition)
{
  g_autofree char *text =
    g_strjoin ("/", definition->id, part->id, is_role_in (definition, part) ? "role" : NULL, NULL);
  g_autofree char *id = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);
  CsResource *resource;

  id[RESOURCE_ID_LENGTH] = '\0';
  resource = cs_resource_new (id, &self->tables[CS_OBJECT_RESOURCE]);
  g_free (resource->path);
  g_variant_unref (resource->path_value);
  g_hash_table_unref (resource->private_properties);
  resource->path = g_strdup (definition->path);
  resource->path_value = g_variant_ref (definition->path_value);
  resource->private_properties = g_hash_table_ref (definition->private_properties);
  resource->definition = definition;
  resource->group = part;
  resource->is_role = is_role_in (definition, part);
  resource->is_provisional = self->trial != NULL;
  g_hash_table_insert (self->resource_parts, resource->id, resource);
  g_ptr_array_add (definition->parts, resource);
  g_ptr_array_add (part->resources, resource);
}

static void
derive_resource_parts (CsModel *self, CsGroup *part)
{
  for (guint i = part->resources->len; i-- > 0;)
    {
      CsResource *resource = part->resources->pdata[i];

      if ((!belongs_in (resource->definition, part) || resource->is_role != is_role_in (resource->definition, part))
          && may_remove (self, resource->is_provisional))
        remove_resource_part (self, resource);
    }
  for (guint i = 0; i < part->clone->resources->len; i++)
    {
      CsResource *definition = part->clone->resources->pdata[i];

      if (belongs_in (definition, part) && cs_resource_get_part (definition, part) == NULL)
        add_resource_part (self, part, definition);
    }
  g_ptr_array_sort (part->resources, compare_ids);
  for (guint i = 0; i < part->resources->len; i++)
    {
      CsResource *resource = part->resources->pdata[i];

      for (guint j = 0; j < resource->properties.count; j++)
        inherit (&resource->properties, &resource->definition->properties, j);
      resource->type = resource->definition->type;
      resource->revision = resource->definition->revision;
    }
}

/* Adds a clause that one of @providers must be online. Takes @providers. */
static void
add_clause (CsResource *resource, GPtrArray *providers)
{
  GPtrArray *clause = providers->len > 0 ? g_ptr_array_new_with_free_func (g_free) : NULL;

  if (clause != NULL && resource->expression == NULL)
    resource->expression = cs_expression_new ();
  for (guint i = 0; i < providers->len; i++)
    {
      CsResource *provider = providers->pdata[i];

      if (!g_ptr_array_find (provider->dependents, resource, NULL))
        g_ptr_array_add (provider->dependents, resource);
      g_ptr_array_add (clause, g_strdup (provider->id));
    }
  if (clause != NULL)
    g_ptr_array_add (resource->expression->clauses, clause);
  g_ptr_array_unref (providers);
}

/* @provider may be NULL. */
static void
depend_on (CsResource *resource, CsResource *provider)
{
  GPtrArray *providers = g_ptr_array_new ();

  if (provider != NULL)
    g_ptr_array_add (providers, provider);
  add_clause (resource, providers);
}

/* A provider is looked up in the resource's own part, and then in @instance, which may be NULL. */
static void
link_declared (CsModel *self, CsResource *resource, const CsGroup *instance)
{
  const CsExpression *declared = resource->definition->expression;

  for (guint i = 0; declared != NULL && i < declared->clauses->len; i++)
    {
      const GPtrArray *clause = declared->clauses->pdata[i];
      GPtrArray *providers = g_ptr_array_new ();

      for (guint j = 0; j < clause->len; j++)
        {
          CsResource *definition = g_hash_table_lookup (self->resources, clause->pdata[j]);
          CsResource *provider = definition != NULL ? cs_resource_get_part (definition, resource->group) : NULL;

          if (provider == NULL && definition != NULL && !resource->is_role)
            provider = cs_resource_get_part (definition, instance);
          if (provider != NULL)
            g_ptr_array_add (providers, provider);
        }
      add_clause (resource, providers);
    }
}

/* A resource that is added to an online clone stays offline at first. It must not stop the PrimaryOnly resources. */
static gboolean
is_awaited_role (const CsResource *resource)
{
  return resource->is_role
         && !g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE), "offline");
}

static void
link_part (CsModel *self, CsGroup *part)
{
  const CsGroup *instance =
    cs_parts[part->part].needs_instance ? cs_clone_get_instance (part->clone, cs_group_get_owner (part)) : NULL;

  for (guint i = 0; i < part->resources->len; i++)
    {
      CsResource *resource = part->resources->pdata[i];

      unlink_providers (self, resource);
      if (resource->is_role)
        depend_on (resource, cs_resource_get_part (resource->definition, instance));
      link_declared (self, resource, instance);
      for (guint j = 0; j < part->resources->len && part->part == CS_PART_PRIMARY && !resource->is_role; j++)
        if (is_awaited_role (part->resources->pdata[j]))
          depend_on (resource, part->resources->pdata[j]);
    }
}

static void
derive_parts (CsModel *self, GPtrArray *parts)
{
  for (guint i = 0; i < parts->len; i++)
    {
      load_group_part (self, parts->pdata[i]);
      derive_resource_parts (self, parts->pdata[i]);
      link_part (self, parts->pdata[i]);
    }
}

/* Brings all parts of a group up to date. It may have become a clone, or ceased to be one. */
void
cs_model_derive_clone (CsModel *self, CsGroup *clone)
{
  if (!cs_properties_get_boolean (&clone->properties, CS_GROUP_CLONE))
    {
      if (may_remove (self, clone->is_provisional))
        cs_model_drop_group_parts (self, clone);
      return;
    }
  if (!cs_group_is_clone (clone))
    {
      clone->instances = g_ptr_array_new ();
      clone->primaries = g_ptr_array_new ();
      clone->is_provisional = self->trial != NULL;
      g_ptr_array_add (self->clones, clone);
      g_ptr_array_sort (self->clones, compare_ids);
    }
  /* It may have had an owner as a plain group. */
  g_clear_pointer (&clone->properties.values[CS_GROUP_OWNER], g_variant_unref);
  derive_group_parts (self, clone);
  derive_parts (self, clone->instances);
  derive_parts (self, clone->primaries);
}

/* Whether an instance must come or go, or a resource type has. */
static gboolean
concerns_all (CsModel *self, const CsTouched *touched)
{
  const CsGroup *clone = self->clones->len > 0 ? self->clones->pdata[0] : NULL;

  return clone != NULL
         && (g_hash_table_size (touched->added[CS_OBJECT_NODE]) > 0
             || clone->instances->len != g_hash_table_size (self->nodes)
             || g_hash_table_size (touched->ids[CS_OBJECT_RESOURCE_TYPE]) > 0);
}

static void
note_clones (CsModel *self, CsTouched *touched)
{
  GHashTableIter iter;
  gpointer id;

  for (guint i = 0; i < self->clones->len && concerns_all (self, touched); i++)
    cs_touched_note (touched, CS_OBJECT_GROUP, ((CsGroup *) self->clones->pdata[i])->id);
  g_hash_table_iter_init (&iter, touched->notify[CS_OBJECT_RESOURCE]);
  while (self->clones->len > 0 && g_hash_table_iter_next (&iter, &id, NULL))
    {
      const CsResource *resource = g_hash_table_lookup (self->resources, id);

      if (resource != NULL && cs_resource_is_cloned (resource))
        cs_touched_note (touched, CS_OBJECT_GROUP, resource->group->id);
    }
}

/* Brings the parts up to date, once everything that the user defined is. */
void
cs_model_derive_parts (CsModel *self, CsTouched *touched)
{
  GHashTableIter iter;
  gpointer id;
  CsGroup *group;

  note_clones (self, touched);
  g_hash_table_iter_init (&iter, touched->notify[CS_OBJECT_GROUP]);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    if ((group = g_hash_table_lookup (self->groups, id)) != NULL)
      cs_model_derive_clone (self, group);
  g_hash_table_iter_init (&iter, touched->ids[CS_OBJECT_GROUP]);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    if ((group = g_hash_table_lookup (self->group_parts, id)) != NULL)
      {
        load_group_part (self, group);
        link_part (self, group);
        cs_touched_note (touched, CS_OBJECT_GROUP, group->clone->id);
      }
}
