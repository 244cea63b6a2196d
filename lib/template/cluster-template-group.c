/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-key-file.h"
#include "cluster-setting.h"
#include "cluster-spelling.h"
#include "cluster-template-group.h"
#include "cluster-template-private.h"

/* The properties of a group that belong to an application. The others belong to a site. */
static const char *const properties[] = {
  "Description",   "Clone",
  "InstanceCount", "PrimaryCount",
  "Notify",        "PlacementRules",
  "PrimaryRules",  "AutoFailback",
  "AntiAffinity",  "EnforceAntiAffinity",
  "Priority",      "FailoverThreshold",
  "Demands",       "FailoverWithoutQuorum",
};

static const char *const dependent_keys[] = { "NamePattern", "DependsOn", NULL };

static gboolean
is_property (const char *written)
{
  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    if (cluster_spelling_is_property (properties[i], written))
      return TRUE;
  return FALSE;
}

static gboolean
read_properties (ClusterReader *reader, const char *section, GPtrArray *settings, gboolean is_dependent)
{
  if (!cluster_reader_get_conditional_settings (reader, section, settings))
    return FALSE;
  for (guint i = settings->len; i-- > 0;)
    {
      const ClusterTemplateSetting *setting = settings->pdata[i];

      if (is_dependent && g_strv_contains (dependent_keys, setting->name))
        g_ptr_array_remove_index (settings, i);
      else if (!is_property (setting->name))
        return cluster_reader_fail (reader, section, setting->name, _ ("a template cannot set this property"));
    }
  return TRUE;
}

static ClusterTemplateGroup *
find_dependent (const ClusterTemplate *template, const char *id)
{
  for (guint i = 0; i < template->dependents->len; i++)
    if (g_str_equal (((ClusterTemplateGroup *) template->dependents->pdata[i])->id, id))
      return template->dependents->pdata[i];
  return NULL;
}

static gboolean
read_dependent (ClusterReader *reader, const char *section, const char *id)
{
  ClusterTemplateGroup *group;

  if (find_dependent (reader->template, id) != NULL)
    return cluster_reader_fail (reader, section, NULL, _ ("duplicate group"));
  group = cluster_template_add_dependent (reader->template, id);
  group->name = cluster_reader_get_text (reader, section, "NamePattern");
  group->when = cluster_key_file_get_list (reader->file, section, "When");
  group->dependency = cluster_reader_get_text (reader, section, "DependsOn");
  if (*group->name == '\0')
    return cluster_reader_fail (reader, section, "NamePattern", _ ("the group name is missing"));
  return read_properties (reader, section, group->properties, TRUE);
}

gboolean
cluster_template_group_read (ClusterReader *reader, const char *section)
{
  const char *blank = strchr (section, ' ');

  if (blank != NULL)
    return read_dependent (reader, section, blank + 1);
  return read_properties (reader, section, reader->template->group_properties, FALSE);
}

gboolean
cluster_template_group_read_membership (ClusterReader *reader, const char *section, ClusterTemplateResource *resource)
{
  g_autofree char *id = cluster_reader_get_text (reader, section, "Group");

  resource->group = find_dependent (reader->template, id);
  return *id == '\0' || resource->group != NULL
         || cluster_reader_fail (reader, section, "Group", _ ("group “%s” is not defined earlier in the template"), id);
}

GVariant *
cluster_template_group_list_properties (void)
{
  GVariantBuilder rows;

  g_variant_builder_init (&rows, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    g_variant_builder_add_parsed (&rows, "{'name': <%s>, 'type': <%s>}", properties[i],
                                  cluster_setting_find (CLUSTER_KIND_GROUP, properties[i])->type);
  return g_variant_ref_sink (g_variant_builder_end (&rows));
}
