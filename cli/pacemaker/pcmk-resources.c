/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-parts.h"
#include "pcmk-primitive.h"

static gboolean
is_clone (xmlNode *element)
{
  return pcmk_xml_is (element, "clone") || pcmk_xml_is (element, "master");
}

static gboolean
is_resource (PcmkConversion *self, xmlNode *element)
{
  const char *id = pcmk_xml_get (element, "id");

  return (is_clone (element) || pcmk_xml_is (element, "primitive") || pcmk_xml_is (element, "group")
          || pcmk_xml_is (element, "bundle"))
         && id != NULL && *id != '\0' && !g_hash_table_contains (self->by_id, id);
}

static const char *
get_either (PcmkOptions *meta, const char *name, const char *former_name)
{
  const char *value = pcmk_options_get (meta, name), *former = pcmk_options_get (meta, former_name);

  return value != NULL ? value : former;
}

static void
report_clone_options (PcmkConversion *self, PcmkOptions *meta)
{
  xmlNode *unique = pcmk_options_find (meta, "globally-unique"), *pair = pcmk_options_find (meta, "clone-node-max");

  if (pcmk_text_to_score (pcmk_pair_get_value (pair), 1) > 1
      && pcmk_text_to_boolean (pcmk_pair_get_value (unique), TRUE))
    pcmk_loss (self, pair, _ ("A node runs at most one instance. Create a separate group for each instance."));
  else if (pcmk_text_to_boolean (pcmk_pair_get_value (unique), FALSE))
    pcmk_loss (
      self, unique,
      _ (
        "Instances have no identity of their own. If the agent uses the instance number, create a separate group for each instance."));
  get_either (meta, "promoted-node-max", "master-node-max");
  pair = pcmk_options_find (meta, "clone-min");
  if (pcmk_text_to_score (pcmk_pair_get_value (pair), 0) > 1)
    pcmk_loss (
      self, pair,
      _ (
        "Dependents start as soon as one instance is online. If they need more, make their start wait for the other instances."));
  pair = pcmk_options_find (meta, "ordered");
  if (pcmk_text_to_boolean (pcmk_pair_get_value (pair), FALSE))
    pcmk_loss (
      self, pair,
      _ (
        "Instances start at the same time, not one after another. If the agent does not allow this, create a group for each node, and order them with “cluster group depend --optional”."));
}

static void
convert_clone (PcmkConversion *self, PcmkGroup *group, PcmkOptions *meta)
{
  int count = pcmk_text_to_score (pcmk_options_get (meta, "clone-max"), -1);
  int primaries = pcmk_text_to_score (get_either (meta, "promoted-max", "master-max"), 1);

  group->is_clone = TRUE;
  group->is_promotable =
    pcmk_text_to_boolean (pcmk_options_get (meta, "promotable"), pcmk_xml_is (group->element, "master"))
    && primaries > 0;
  group->is_interleaved = pcmk_text_to_boolean (pcmk_options_get (meta, "interleave"), FALSE);
  group->has_minimum = pcmk_text_to_score (pcmk_options_get (meta, "clone-min"), 0) > 0;
  group->is_stopped |= count == 0;
  group->n_instances = MAX (count, 0);
  group->n_primaries = !group->is_promotable ? 0 : count > 0 ? MIN (primaries, count) : primaries;
  pcmk_section_set (group->section, "Clone", "yes");
  if (count > 0 && count < PCMK_INFINITY)
    pcmk_section_set_number (group->section, "InstanceCount", count);
  if (group->is_promotable)
    pcmk_section_set_number (group->section, "PrimaryCount", group->n_primaries);
  if (!pcmk_text_to_boolean (pcmk_options_get (meta, "notify"), FALSE))
    pcmk_section_set (group->section, "Notify", "no");
  report_clone_options (self, meta);
}

static PcmkGroup *
add_group (PcmkConversion *self, xmlNode *element)
{
  g_autoptr (PcmkOptions) meta = pcmk_primitive_get_options (self, element, "meta_attributes");
  g_autoptr (GString) name = g_string_new (pcmk_xml_get_id (element));
  PcmkGroup *group;

  /* The resource keeps the id, because agents name their state after it. */
  if (pcmk_xml_is (element, "primitive"))
    do
      g_string_append (name, "-group");
    while (g_hash_table_contains (self->cib->elements, name->str));
  group = pcmk_conversion_add_group (self, element, name->str);
  group->is_stopped = pcmk_text_is (pcmk_options_get (meta, "target-role"), "Stopped");
  if (!pcmk_xml_is (element, "primitive"))
    pcmk_section_set (group->section, "Description", pcmk_xml_get (element, "description"));
  if (is_clone (element))
    convert_clone (self, group, meta);
  group->priority = pcmk_text_to_score (pcmk_options_get (meta, "priority"), 0);
  if (!self->has_fencing)
    pcmk_section_set (group->section, "AllowUnfencedTakeover", "yes");
  if (group->is_stopped)
    pcmk_note (self, element, _ ("The resource is stopped. Leave the group “%s” offline."), name->str);
  return group;
}

static gboolean
is_fence_device (PcmkConversion *self, xmlNode *element)
{
  return pcmk_xml_is (element, "primitive")
         && pcmk_text_is (pcmk_xml_get (pcmk_primitive_get_agent (self, element), "class"), "stonith");
}

/* Returns: whether anything in @element becomes a resource */
static gboolean
needs_group (PcmkConversion *self, xmlNode *element)
{
  gboolean is_needed = FALSE;

  if (pcmk_xml_is (element, "primitive"))
    return !is_fence_device (self, element) && pcmk_primitive_is_supported (self, element);
  if (is_clone (element) || pcmk_xml_is (element, "group"))
    PCMK_FOREACH (child, element, NULL)
    {
      is_needed |= needs_group (self, child);
    }
  return is_needed;
}

/* In a group, each member waits for the one before it. A clone's own "ordered" is about its instances. */
static gboolean
is_ordered (PcmkConversion *self, xmlNode *element)
{
  g_autoptr (PcmkOptions) meta = pcmk_options_new (self, NULL);
  xmlNode *pair;

  if (!pcmk_xml_is (element, "group"))
    return FALSE;
  pcmk_options_add (meta, element, "meta_attributes");
  pair = pcmk_options_find (meta, "collocated");
  if (!pcmk_text_to_boolean (pcmk_pair_get_value (pair), TRUE))
    pcmk_loss (self, pair, _ ("The resources of a group always run on the same node. Put them into separate groups."));
  pair = pcmk_options_find (meta, "ordered");
  if (pcmk_text_to_boolean (pcmk_pair_get_value (pair), TRUE))
    return TRUE;
  pcmk_loss (
    self, pair,
    _ (
      "The members now keep running when an earlier member cannot run. If they need it, set their DependencyExpression."));
  return FALSE;
}

static PcmkResource *
convert_resource (PcmkConversion *self, xmlNode *element, PcmkGroup *group)
{
  PcmkResource *resource = pcmk_conversion_add_resource (self, element, group), *previous = NULL;
  gboolean has_order = is_ordered (self, element);

  if (pcmk_xml_is (element, "bundle"))
    {
      pcmk_xml_mark_tree (element);
      pcmk_loss (self, element, _ ("Bundles are not supported. Use the template “container”."));
    }
  else if (is_fence_device (self, element))
    {
      for (xmlNode *owner = element; group == NULL && !pcmk_xml_is (owner, "resources"); owner = owner->parent)
        ((PcmkResource *) g_hash_table_lookup (self->by_id, pcmk_xml_get_id (owner)))->is_fence_device = TRUE;
      *resource = (PcmkResource){ .element = element, .providers = resource->providers, .is_fence_device = TRUE };
      g_ptr_array_add (self->devices, resource);
    }
  else if (!pcmk_xml_is (element, "primitive"))
    PCMK_FOREACH (child, element, NULL)
    {
      PcmkResource *member =
        is_resource (self, child) && !is_clone (child) ? convert_resource (self, child, group) : NULL;

      if (member == NULL || member->section == NULL)
        continue;
      if (has_order && previous != NULL)
        g_ptr_array_add (member->providers, previous);
      previous = member;
    }
  else if (pcmk_primitive_is_supported (self, element))
    pcmk_primitive_convert (self, resource);
  else
    resource->group = NULL;
  return resource;
}

void
pcmk_convert_resources (PcmkConversion *self)
{
  PCMK_FOREACH (element, pcmk_conversion_get_part (self, "resources"), NULL)
  {
    if (is_resource (self, element))
      convert_resource (self, element, needs_group (self, element) ? add_group (self, element) : NULL);
  }
  if (self->groups->len > 0)
    pcmk_note (
      self, pcmk_conversion_get_part (self, "resources"),
      _ (
        "A resource that has failed on all nodes is retried, and each retry moves the resources that run with it. To prevent that, set RetryPeriodOnFailureMs=4294967295."));
}
