/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-attributes.h"
#include "cs-clone.h"
#include "cs-model-private.h"

/* Whether the user defined @group as a clone. Its parts are not clones. */
gboolean
cs_group_is_clone (const CsGroup *group)
{
  return group != NULL && group->instances != NULL;
}

gboolean
cs_group_is_promotable (const CsGroup *group)
{
  return cs_group_is_clone (group) && group->primaries->len > 0;
}

/* Whether the user defined @resource in a clone. Only its parts run. */
gboolean
cs_resource_is_cloned (const CsResource *resource)
{
  return cs_group_is_clone (resource->group);
}

gboolean
cs_resource_is_instance (const CsResource *resource)
{
  return resource->group != NULL && resource->group->part == CS_PART_INSTANCE;
}

/* Whether a resource of a clone has a primary role. A type whose module is missing here may have roles elsewhere. */
gboolean
cs_resource_is_promotable (CsResource *definition)
{
  const CsResourceType *type = definition->type;

  return cs_group_is_promotable (definition->group)
         && cs_properties_get_boolean (&definition->properties, CS_RESOURCE_PROMOTABLE)
         && !cs_properties_get_boolean (&definition->properties, CS_RESOURCE_PRIMARY_ONLY)
         && (type == NULL || !type->is_available || type->can_promote);
}

/* Returns the resource that the user defined, which is @resource unless that is a part. */
CsResource *
cs_resource_get_definition (CsResource *resource)
{
  return resource->definition != NULL ? resource->definition : resource;
}

/* Returns what stands for @definition in the group @part, or NULL. @part may be NULL. */
CsResource *
cs_resource_get_part (CsResource *definition, const CsGroup *part)
{
  for (guint i = 0; i < definition->parts->len; i++)
    if (((CsResource *) definition->parts->pdata[i])->group == part)
      return definition->parts->pdata[i];
  return NULL;
}

/* Returns what the monitor on @node knows as @resource. That is @resource itself unless it is in a clone. */
CsResource *
cs_resource_get_part_on (CsResource *resource, const char *node)
{
  CsResource *part = NULL;

  if (cs_resource_is_cloned (resource))
    part = cs_resource_get_part (resource, cs_clone_get_instance (resource->group, node));
  if (cs_resource_is_cloned (resource) && part == NULL)
    part = cs_resource_get_part (resource, cs_clone_get_primary (resource->group, node));
  return part != NULL ? part : resource;
}

/* Returns the id of the node that answers for @resource, or "". In a clone without a primary, it is one where the
 * resource is online. */
const char *
cs_resource_find_host (CsResource *resource)
{
  const char *node = cs_group_get_shown_owner (resource->group);

  for (guint i = 0; i < resource->parts->len && *node == '\0'; i++)
    if (((CsResource *) resource->parts->pdata[i])->state == CS_RESOURCE_ONLINE)
      node = cs_group_get_owner (((CsResource *) resource->parts->pdata[i])->group);
  return node;
}

/* Returns the instance for the node with the id @node, whether or not the node owns it. NULL: no such node. */
CsGroup *
cs_clone_get_instance (const CsGroup *clone, const char *node)
{
  for (guint i = 0; i < clone->instances->len; i++)
    if (g_str_equal (((CsGroup *) clone->instances->pdata[i])->node, node))
      return clone->instances->pdata[i];
  return NULL;
}

/* Returns the primary role that @node owns, or NULL. With "", it is a role without an owner. */
CsGroup *
cs_clone_get_primary (const CsGroup *clone, const char *node)
{
  for (guint i = 0; i < clone->primaries->len; i++)
    if (g_str_equal (cs_group_get_owner (clone->primaries->pdata[i]), node))
      return clone->primaries->pdata[i];
  return NULL;
}

/* Counts the instances that have an owner. */
guint
cs_clone_count_instances (const CsGroup *clone)
{
  guint count = 0;

  for (guint i = 0; i < clone->instances->len; i++)
    count += *cs_group_get_owner (clone->instances->pdata[i]) != '\0' ? 1 : 0;
  return count;
}

/* Returns the role that users see: "primary", "replica", "promoting", "demoting", or "" for none. */
const char *
cs_clone_get_role (const CsGroup *instance)
{
  const CsGroup *primary = cs_clone_get_primary (instance->clone, instance->node);
  const char *role = "";

  for (guint i = 0; i < instance->resources->len; i++)
    {
      CsResource *resource = instance->resources->pdata[i];
      const CsResource *part = primary != NULL ? cs_resource_get_part (resource->definition, primary) : NULL;

      if (resource->state != CS_RESOURCE_ONLINE || !cs_resource_is_promotable (resource->definition))
        continue;
      if (resource->is_replica && (part == NULL || part->state != CS_RESOURCE_ONLINE_PENDING))
        part = NULL;
      if (resource->is_primary && (part == NULL || part->state != CS_RESOURCE_OFFLINE_PENDING))
        {
          role = "primary";
          continue;
        }
      if (part != NULL && part->state == CS_RESOURCE_ONLINE_PENDING)
        return "promoting";
      if (part != NULL && part->state == CS_RESOURCE_OFFLINE_PENDING)
        return "demoting";
      if (part != NULL && part->state == CS_RESOURCE_ONLINE)
        role = "primary";
      else if (*role == '\0')
        role = "replica";
    }
  return role;
}

/* Sums the promotion scores of the promotable resources on @node; a negative one decides alone. Returns whether any has
 * a score. */
gboolean
cs_clone_get_score (CsModel *model, const CsGroup *clone, const char *node, int *score)
{
  gboolean has_score = FALSE;

  *score = 0;
  for (guint i = 0; i < clone->resources->len && *score >= 0; i++)
    {
      CsResource *resource = clone->resources->pdata[i];
      int own;

      if (!cs_resource_is_promotable (resource)
          || !cs_attributes_get_score (model, node, cs_resource_get_name (resource), &own))
        continue;
      has_score = TRUE;
      *score = own < 0 ? own : (int) MIN ((gint64) *score + own, CS_SCORE_INFINITY);
    }
  return has_score;
}

/* Returns the id of the owner that users see. For a clone it is the owner of its first primary role that has one. */
const char *
cs_group_get_shown_owner (CsGroup *group)
{
  if (!cs_group_is_clone (group))
    return cs_group_get_holder (group);
  for (guint i = 0; i < group->primaries->len; i++)
    if (*cs_group_get_owner (group->primaries->pdata[i]) != '\0')
      return cs_group_get_owner (group->primaries->pdata[i]);
  return "";
}

static void
add_parts (GPtrArray *list, GPtrArray *parts, CsObjectKind kind)
{
  for (guint i = 0; i < parts->len; i++)
    if (kind == CS_OBJECT_GROUP)
      g_ptr_array_add (list, parts->pdata[i]);
    else
      g_ptr_array_extend (list, ((CsGroup *) parts->pdata[i])->resources, NULL, NULL);
}

/* Lists the groups or the resources that can run: those of cs_model_list() with each clone replaced by its parts. */
GPtrArray *
cs_model_list_runnable (CsModel *self, CsObjectKind kind)
{
  GPtrArray *list = cs_model_list (self, kind);
  guint kept = 0;

  if (self->clones->len == 0)
    return list;
  for (guint i = 0; i < list->len; i++)
    if (!(kind == CS_OBJECT_GROUP ? cs_group_is_clone (list->pdata[i]) : cs_resource_is_cloned (list->pdata[i])))
      list->pdata[kept++] = list->pdata[i];
  g_ptr_array_set_size (list, (int) kept);
  for (guint i = 0; i < self->clones->len; i++)
    {
      add_parts (list, ((CsGroup *) self->clones->pdata[i])->instances, kind);
      add_parts (list, ((CsGroup *) self->clones->pdata[i])->primaries, kind);
    }
  return list;
}

/* Returns the model's own list of the clones, in the order of their ids. */
GPtrArray *
cs_model_get_clones (CsModel *self)
{
  return self->clones;
}

/* Returns the model's own list of the ids of the resource parts that the last change has removed. */
GPtrArray *
cs_model_get_retired (CsModel *self)
{
  return self->retired;
}
