/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-dependencies.h"
#include "pcmk-links.h"
#include "pcmk-parts.h"

/* Reports a link that cannot become a dependency because of what it names. */
static gboolean
has_groups (PcmkConversion *self, const PcmkLink *link)
{
  PcmkResource *first = link->first.resource, *then = link->then.resource;

  if (first->is_fence_device || then->is_fence_device)
    pcmk_note (self, link->constraint, _("Fence devices are not placed or started, so this constraint is left out."));
  else if (first->group == NULL || then->group == NULL)
    pcmk_loss (self, link->constraint,
               _("The constraint is left out, because its resource “%s” is."),
                  pcmk_xml_get_id ((first->group == NULL ? first : then)->element));
  else
    return TRUE;
  return FALSE;
}

static gboolean
is_member (PcmkResource *resource)
{
  return pcmk_xml_is (resource->element->parent, "group")
         && (pcmk_xml_first (resource->element->parent, "primitive") != resource->element
             || pcmk_xml_next (resource->element, "primitive") != NULL);
}

static void
depend (PcmkConversion *self, const PcmkLink *link, const PcmkEnd *dependent, const PcmkEnd *provider, PcmkNeeds needs)
{
  if (is_member (dependent->resource) || is_member (provider->resource))
    pcmk_note (self, link->constraint,
               _("The constraint names a member of a group, and now applies to the whole group."));
  pcmk_dependencies_add (self, link->constraint, dependent->resource->group, provider->resource->group, needs);
}

static gboolean
is_primary (const PcmkEnd *end)
{
  return end->resource->group->is_promotable
         && (pcmk_text_is (end->role, "Promoted Master") || pcmk_text_is (end->action, "promote demote"));
}

static PcmkNeeds
get_role_needs (const PcmkEnd *dependent, const PcmkEnd *provider)
{
  return (is_primary (provider) ? PCMK_NEEDS_PRIMARY : 0) | (is_primary (dependent) ? PCMK_NEEDS_FOR_PRIMARY : 0);
}

static gboolean
is_stopping (const PcmkEnd *end)
{
  return pcmk_text_is (end->action, "stop demote");
}

static gboolean
is_optional (xmlNode *order)
{
  const char *kind = pcmk_xml_get (order, "kind");

  return kind != NULL ? pcmk_text_is (kind, "Optional")
                      : pcmk_text_to_score (pcmk_xml_get (order, "score"), PCMK_INFINITY) == 0;
}

/* An order of two stops that says nothing about starting. */
static gboolean
is_one_way_stop (const PcmkLink *link)
{
  return is_stopping (&link->first) && !pcmk_text_to_boolean (pcmk_xml_get (link->constraint, "symmetrical"), TRUE);
}

static void
convert_one_way_stop (PcmkConversion *self, const PcmkLink *link)
{
  PcmkGroup *first = link->first.resource->group, *then = link->then.resource->group;
  PcmkDependency *forward = pcmk_dependencies_find (first, then), *backward = pcmk_dependencies_find (then, first);

  if (forward != NULL)
    forward->needs &= ~PCMK_NEEDS_TO_START;
  else if (backward != NULL && (backward->needs & PCMK_NEEDS_SAME_NODE) != 0)
    pcmk_note (self, link->constraint,
               _("“%1$s” depends on “%2$s”, so it now stops first. Replicas must not reach the primary through it."),
                  then->section->name, first->section->name);
  else
    pcmk_loss (
      self, link->constraint,
      _("An order that only applies to stopping is left out. Use “cluster group depend” if a full dependency is acceptable."));
}

static void
convert_order (PcmkConversion *self, const PcmkLink *link)
{
  const PcmkEnd *dependent = is_stopping (&link->first) ? &link->first : &link->then,
                *provider = dependent == &link->first ? &link->then : &link->first;
  PcmkGroup *group = dependent->resource->group;
  PcmkNeeds needs = get_role_needs (dependent, provider);

  if (pcmk_text_is (pcmk_xml_get (link->constraint, "kind"), "Serialize"))
    pcmk_loss (
      self, link->constraint,
      _("Serialization is not supported, so the resources may start at the same time. Use an optional dependency if one order is acceptable."));
  else if (is_stopping (&link->first) != is_stopping (&link->then))
    pcmk_loss (self, link->constraint,
               _("An order between a start and a stop is left out. Check whether anti-affinity is enough."));
  else if (group == provider->resource->group)
    {
      if (dependent->resource->section == NULL || provider->resource->section == NULL
          || !pcmk_dependencies_add_inside (self, dependent->resource, provider->resource))
        pcmk_loss (self, link->constraint,
                   _("The order conflicts with the order in the group, and is left out. Check DependencyExpression."));
    }
  else if (is_one_way_stop (link))
    convert_one_way_stop (self, link);
  else
    {
      if (link->is_one_of_several)
        pcmk_loss (
          self, link->constraint,
          _("A group cannot depend on one of several others, so the dependencies are optional. Make one of them mandatory."));
      if (is_optional (link->constraint) || link->is_one_of_several)
        needs |= PCMK_NEEDS_OPTIONALLY;
      else if (!pcmk_text_to_boolean (pcmk_xml_get (link->constraint, "symmetrical"), TRUE))
        needs |= PCMK_NEEDS_TO_START;
      else if (group->is_interleaved && provider->resource->group->is_clone && needs == 0)
        needs |= PCMK_NEEDS_SAME_NODE;
      depend (self, link, dependent, provider, needs);
    }
}

static void
keep_apart (PcmkConversion *self, const PcmkLink *link, gboolean is_mandatory)
{
  const PcmkEnd *ends[] = { &link->first, &link->then };
  gboolean has_sets = pcmk_xml_first (link->constraint, "resource_set") != NULL;
  const char *tag = pcmk_xml_get_id (link->constraint);

  /* The anti-affinity of a promotable clone is that of its primaries. */
  if (link->first.resource->group == link->then.resource->group
      || link->first.resource->group->is_promotable != is_primary (&link->first)
      || link->then.resource->group->is_promotable != is_primary (&link->then))
    {
      pcmk_loss (self, link->constraint,
                 _("This colocation is not supported, and is left out. Use placement rules instead."));
      return;
    }
  if (has_sets && pcmk_xml_next (pcmk_xml_first (link->constraint, "resource_set"), "resource_set") != NULL)
    pcmk_loss (self, link->constraint,
               _("All resources of these sets are now kept apart from each other. Check AntiAffinity."));
  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    {
      PcmkGroup *group = ends[i]->resource->group;

      if (group->tags->len > 0 && is_mandatory != (pcmk_section_get (group->section, "EnforceAntiAffinity") != NULL))
        pcmk_loss (self, link->constraint,
                   _("All anti-affinity of “%s” is now mandatory. Check EnforceAntiAffinity."), group->section->name);
      if (!g_ptr_array_find (group->tags, tag, NULL))
        g_ptr_array_add (group->tags, (gpointer) tag);
      if (is_mandatory)
        pcmk_section_set (group->section, "EnforceAntiAffinity", "yes");
    }
}

/* A dependency also orders. If an order runs the other way, two things of the same kind can swap their roles. */
static void
keep_together (PcmkConversion *self, const PcmkLink *link, PcmkNeeds needs)
{
  const PcmkEnd *dependent = &link->then, *provider = &link->first;
  PcmkGroup *group = dependent->resource->group, *other = provider->resource->group;
  PcmkDependency *reverse = pcmk_dependencies_find (other, group);
  gboolean is_ordered = pcmk_dependencies_would_loop (self, other, group);
  /* Beside a primary is also beside an instance. */
  gboolean follows_as_primary =
    is_primary (provider) || (reverse != NULL && (reverse->needs & PCMK_NEEDS_FOR_PRIMARY) != 0);

  if (pcmk_dependencies_would_loop (self, group, other)
      && (group->is_clone && !is_primary (dependent)) == (other->is_clone && !follows_as_primary))
    {
      pcmk_note (self, link->constraint,
                 _("“%1$s” starts first, so “%2$s” now follows it, and “%1$s” can run alone."), group->section->name,
                    other->section->name);
      depend (self, link, provider, dependent,
              needs | get_role_needs (provider, dependent) | (follows_as_primary ? PCMK_NEEDS_FOR_PRIMARY : 0));
      return;
    }
  if (!is_ordered && !pcmk_dependencies_would_loop (self, group, other))
    pcmk_note (self, link->constraint,
               _("“%1$s” now also waits until “%2$s” is online."), group->section->name, other->section->name);
  depend (self, link, dependent, provider, needs | get_role_needs (dependent, provider));
}

static void
convert_colocation (PcmkConversion *self, const PcmkLink *link)
{
  const char *attribute = pcmk_xml_get (link->constraint, "node-attribute");
  int score = pcmk_text_to_score (
    pcmk_xml_get (link->constraint, "score"),
    pcmk_text_to_score (pcmk_xml_get (pcmk_xml_first (link->constraint, "resource_set"), "score"), 0));
  PcmkGroup *group = link->then.resource->group, *other = link->first.resource->group;

  /* Pacemaker also ignores a colocation with the primary of something that has none. */
  if (score == 0 || (pcmk_text_is (link->first.role, "Promoted Master") && !other->is_promotable))
    pcmk_note (self, link->constraint, _("This has no effect in Pacemaker, and is left out."));
  else if ((attribute != NULL && !g_str_equal (attribute, "#uname"))
           || pcmk_text_is (link->first.role, "Unpromoted Slave Stopped")
           || pcmk_text_is (link->then.role, "Unpromoted Slave Stopped")
           || (score > 0 && score < PCMK_INFINITY && (group->is_clone || other->is_clone)))
    pcmk_loss (self, link->constraint,
               _("This colocation is not supported, and is left out. Use placement rules instead."));
  else if (score < 0)
    keep_apart (self, link, score == -PCMK_INFINITY);
  else if (group != other && score < PCMK_INFINITY)
    {
      pcmk_loss (
        self, link->constraint,
        _("The preference for the same node now outweighs all others. Remove it from DependsOn if that is too strict."));
      keep_together (self, link, PCMK_NEEDS_SAME_NODE | PCMK_NEEDS_OPTIONALLY);
    }
  else if (group != other)
    keep_together (self, link, PCMK_NEEDS_SAME_NODE);
}

static void
convert_orders (PcmkConversion *self, GArray *orders, gboolean are_weak)
{
  for (guint i = 0; i < orders->len; i++)
    {
      const PcmkLink *link = &g_array_index (orders, PcmkLink, i);

      if ((is_optional (link->constraint) || is_one_way_stop (link)) == are_weak && has_groups (self, link))
        convert_order (self, link);
    }
}

/* Where constraints cannot all become dependencies, mandatory orders win over colocations, and those over weak orders.
 */
gboolean
pcmk_convert_relations (PcmkConversion *self, GError **error)
{
  g_autoptr(GArray) orders = pcmk_links_list (self, "rsc_order", error);
  g_autoptr(GArray) colocations = orders != NULL ? pcmk_links_list (self, "rsc_colocation", error) : NULL;

  if (colocations == NULL)
    return FALSE;
  convert_orders (self, orders, FALSE);
  for (guint i = 0; i < colocations->len; i++)
    if (has_groups (self, &g_array_index (colocations, PcmkLink, i)))
      convert_colocation (self, &g_array_index (colocations, PcmkLink, i));
  convert_orders (self, orders, TRUE);
  pcmk_dependencies_write (self);
  return TRUE;
}
