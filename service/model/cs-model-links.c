/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-group-links.h"
#include "cs-model-private.h"

/* How a resource hangs together with its group, its type and what it depends on. */

void
cs_model_unlink_providers (CsModel    *self,
                 CsResource *resource,
                 CsTouched    *touched)
{
  g_autoptr(GPtrArray) ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : g_ptr_array_new ();

  for (guint i = 0; i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self, ids->pdata[i]);

      if (provider != NULL && g_ptr_array_remove (provider->dependents, resource))
        cs_touched_note (touched, CS_OBJECT_RESOURCE, provider->id);
    }
  g_clear_pointer (&resource->expression, cs_expression_free);
}

static void
link_providers (CsModel    *self,
                CsResource *resource,
                CsTouched    *touched)
{
  const char *text = cs_properties_get_string (&resource->properties, CS_RESOURCE_DEPENDENCY_EXPRESSION);
  g_autoptr(GPtrArray) ids = NULL;

  cs_model_unlink_providers (self, resource, touched);
  if (*text == '\0')
    return;
  resource->expression = cs_expression_parse (text, NULL);
  ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : g_ptr_array_new ();
  for (guint i = 0; i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self, ids->pdata[i]);

      if (provider == NULL)
        {
          g_hash_table_add (self->missing, g_strdup (ids->pdata[i]));
          continue;
        }
      g_ptr_array_add (provider->dependents, resource);
      cs_touched_note (touched, CS_OBJECT_RESOURCE, provider->id);
    }
}

/* Where @id belongs among resources that are in the order of their ids. */
static guint
find_place (const GPtrArray *resources,
            const char      *id)
{
  guint begin = 0;
  guint end = resources->len;

  while (begin < end)
    {
      guint middle = begin + (end - begin) / 2;

      if (strcmp (((CsResource *) resources->pdata[middle])->id, id) < 0)
        begin = middle + 1;
      else
        end = middle;
    }
  return begin;
}

void
cs_model_link_group (CsModel    *self,
            CsResource *resource,
            CsGroup    *group,
            CsTouched    *touched)
{
  if (resource->group == group)
    return;
  if (resource->group != NULL)
    {
      g_ptr_array_remove (resource->group->resources, resource);
      cs_touched_note (touched, CS_OBJECT_GROUP, resource->group->id);
    }
  resource->group = group;
  if (group == NULL)
    return;
  g_ptr_array_insert (group->resources, find_place (group->resources, resource->id), resource);
  cs_touched_note (touched, CS_OBJECT_GROUP, group->id);
}

void
cs_model_link_type (CsModel        *self,
           CsResource     *resource,
           CsResourceType *type,
           CsTouched        *touched)
{
  if (resource->type == type)
    return;
  if (resource->type != NULL)
    {
      g_ptr_array_remove_index (resource->type->resources, find_place (resource->type->resources, resource->id));
      cs_touched_note (touched, CS_OBJECT_RESOURCE_TYPE, resource->type->name);
    }
  resource->type = type;
  if (type == NULL)
    return;
  g_ptr_array_insert (type->resources, find_place (type->resources, resource->id), resource);
  cs_touched_note (touched, CS_OBJECT_RESOURCE_TYPE, type->name);
}

void
cs_model_link_resource (CsModel    *self,
               CsResource *resource,
               CsTouched    *touched)
{
  const char *group_id = cs_properties_get_string (&resource->properties, CS_RESOURCE_GROUP);
  CsGroup *group = cs_model_get_group (self, group_id);

  link_providers (self, resource, touched);
  cs_model_link_group (self, resource, group, touched);
  if (group == NULL)
    g_hash_table_add (self->missing, g_strdup (group_id));
  cs_model_link_type (self, resource, cs_model_get_type_by_name (self, cs_resource_get_type_name (resource)), touched);
}

void
cs_model_unlink_type (CsModel        *self,
             CsResourceType *type)
{
  for (guint i = 0; type != NULL && i < type->resources->len; i++)
    ((CsResource *) type->resources->pdata[i])->type = NULL;
}

/* Brings the index of dependencies between groups up to date. */
void
cs_model_link_groups (CsModel *self, CsTouched *touched)
{
  g_autoptr(GHashTable) changed = NULL;
  GHashTableIter iter;
  gpointer id;

  if (g_hash_table_size (touched->ids[CS_OBJECT_GROUP]) == 0)
    return;
  changed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_hash_table_iter_init (&iter, touched->ids[CS_OBJECT_GROUP]);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    cs_group_links_update (self->group_links, id, g_hash_table_lookup (self->groups, id), changed);
  g_hash_table_iter_init (&iter, changed);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    if (cs_model_get_group (self, id) != NULL)
      cs_touched_note (touched, CS_OBJECT_GROUP, id);
}
