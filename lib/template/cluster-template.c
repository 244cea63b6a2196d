/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-template-private.h"

static void
free_choice (gpointer data)
{
  ClusterTemplateChoice *choice = data;

  g_free (choice->value);
  g_free (choice->label);
  g_free (choice);
}

static void
free_question (gpointer data)
{
  ClusterTemplateQuestion *question = data;

  g_free (question->id);
  g_free (question->label);
  g_free (question->help);
  g_free (question->fallback);
  g_strfreev (question->suggestions);
  g_strfreev (question->when);
  g_strfreev (question->needs);
  g_strfreev (question->substitutes);
  g_free (question->advice);
  g_ptr_array_unref (question->choices);
  g_free (question);
}

static void
free_setting (gpointer data)
{
  ClusterTemplateSetting *setting = data;

  g_free (setting->name);
  g_free (setting->text);
  g_strfreev (setting->list);
  g_strfreev (setting->when);
  g_free (setting);
}

static void
free_resource (gpointer data)
{
  ClusterTemplateResource *resource = data;

  g_free (resource->id);
  g_free (resource->type);
  g_free (resource->name);
  g_strfreev (resource->when);
  g_strfreev (resource->dependencies);
  g_strfreev (resource->provides);
  g_strfreev (resource->generated);
  g_free (resource->each);
  g_ptr_array_unref (resource->properties);
  g_ptr_array_unref (resource->private_properties);
  g_free (resource);
}

static void
free_group (gpointer data)
{
  ClusterTemplateGroup *group = data;

  g_free (group->id);
  g_free (group->name);
  g_strfreev (group->when);
  g_free (group->dependency);
  g_ptr_array_unref (group->properties);
  g_free (group);
}

/**
 * cluster_template_new:
 *
 * Returns: (transfer full): a template without anything
 */
ClusterTemplate *
cluster_template_new (void)
{
  ClusterTemplate *self = g_new0 (ClusterTemplate, 1);

  self->questions = g_ptr_array_new_with_free_func (free_question);
  self->resources = g_ptr_array_new_with_free_func (free_resource);
  self->group_properties = g_ptr_array_new_with_free_func (free_setting);
  self->resource_properties = g_ptr_array_new_with_free_func (free_setting);
  self->dependents = g_ptr_array_new_with_free_func (free_group);
  return self;
}

/**
 * cluster_template_free:
 * @self: (transfer full): a template
 */
void
cluster_template_free (ClusterTemplate *self)
{
  g_free (self->id);
  g_free (self->path);
  g_free (self->label);
  g_free (self->help);
  g_free (self->preparation);
  g_free (self->icon);
  g_free (self->category);
  g_ptr_array_unref (self->questions);
  g_ptr_array_unref (self->resources);
  g_ptr_array_unref (self->group_properties);
  g_ptr_array_unref (self->resource_properties);
  g_ptr_array_unref (self->dependents);
  g_free (self);
}

/**
 * cluster_template_find_question:
 * @self: a template
 * @id: a name in it
 *
 * Returns: (transfer none) (nullable): the question
 */
ClusterTemplateQuestion *
cluster_template_find_question (const ClusterTemplate *self,
                                const char            *id)
{
  for (guint i = 0; i < self->questions->len; i++)
    if (g_str_equal (((ClusterTemplateQuestion *) self->questions->pdata[i])->id, id))
      return self->questions->pdata[i];
  return NULL;
}

/**
 * cluster_template_find_resource:
 * @self: a template
 * @id: a name in it
 *
 * Returns: (transfer none) (nullable): the resource
 */
ClusterTemplateResource *
cluster_template_find_resource (const ClusterTemplate *self,
                                const char            *id)
{
  for (guint i = 0; i < self->resources->len; i++)
    if (g_str_equal (((ClusterTemplateResource *) self->resources->pdata[i])->id, id))
      return self->resources->pdata[i];
  return NULL;
}

ClusterTemplateQuestion *
cluster_template_add_question (ClusterTemplate *self,
                               const char      *id)
{
  ClusterTemplateQuestion *question = g_new0 (ClusterTemplateQuestion, 1);

  question->id = g_strdup (id);
  question->choices = g_ptr_array_new_with_free_func (free_choice);
  g_ptr_array_add (self->questions, question);
  return question;
}

ClusterTemplateResource *
cluster_template_add_resource (ClusterTemplate *self,
                               const char      *id)
{
  ClusterTemplateResource *resource = g_new0 (ClusterTemplateResource, 1);

  resource->id = g_strdup (id);
  resource->properties = g_ptr_array_new_with_free_func (free_setting);
  resource->private_properties = g_ptr_array_new_with_free_func (free_setting);
  g_ptr_array_add (self->resources, resource);
  return resource;
}

ClusterTemplateGroup *
cluster_template_add_dependent (ClusterTemplate *self,
                                const char      *id)
{
  ClusterTemplateGroup *group = g_new0 (ClusterTemplateGroup, 1);

  group->id = g_strdup (id);
  group->properties = g_ptr_array_new_with_free_func (free_setting);
  g_ptr_array_add (self->dependents, group);
  return group;
}

/**
 * cluster_template_find_missing:
 * @self: a template
 * @types: (element-type utf8 GVariant): the resource types of the cluster, by name
 *
 * What is made only for some answers does not count: the template is of use without it.
 *
 * Returns: (transfer none) (nullable): a resource type that it cannot do without, and that the cluster does not have
 */
const char *
cluster_template_find_missing (const ClusterTemplate *self,
                               GHashTable            *types)
{
  for (guint i = 0; i < self->resources->len; i++)
    {
      const ClusterTemplateResource *resource = self->resources->pdata[i];

      if (resource->when[0] == NULL && (resource->group == NULL || resource->group->when[0] == NULL) && !g_hash_table_contains (types, resource->type))
        return resource->type;
    }
  return NULL;
}
