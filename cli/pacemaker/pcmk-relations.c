/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-dependencies.h"
#include "pcmk-links.h"
#include "pcmk-parts.h"
#include "pcmk-primitive.h"

/* Reports a link that cannot become a dependency because of what it names. */
static gboolean
has_groups (PcmkConversion *self, const PcmkLink *link)
{
  PcmkResource *first = link->first.resource, *then = link->then.resource;

  if (first->is_fence_device && !then->is_fence_device && pcmk_xml_is (link->constraint, "rsc_colocation"))
    pcmk_loss (self, link->constraint,
               _ ("Fence devices are not placed, so this constraint is left out. Use placement rules instead."));
  else if (first->is_fence_device || then->is_fence_device)
    pcmk_note (self, link->constraint, _ ("Fence devices are not placed or started, so this constraint is left out."));
  else if (first->group == NULL || then->group == NULL)
    pcmk_loss (
      self, link->constraint,
      _ ("The constraint is left out, because its resource “%s” is. Add it again when you have replaced the resource."),
      pcmk_xml_get_id ((first->group == NULL ? first : then)->element));
  else
    return TRUE;
  return FALSE;
}

/* A dependency holds up the first member of one group until the last member of the other runs.
 * @member is the index of that member. Naming another one makes a difference while the group runs in part. */
static void
report_member (PcmkConversion *self, const PcmkLink *link, PcmkResource *resource, guint member)
{
  GPtrArray *members = resource->group->members;

  if (resource->section != NULL && resource != members->pdata[member])
    pcmk_loss (self, link->constraint,
               _ ("The constraint now applies to all of “%1$s”. Put “%2$s” into a separate group if that is wrong."),
               resource->group->section->name, resource->section->name);
}

static void
depend (PcmkConversion *self, const PcmkLink *link, const PcmkEnd *dependent, const PcmkEnd *provider, PcmkNeeds needs)
{
  PcmkGroup *needed = provider->resource->group;

  report_member (self, link, dependent->resource, 0);
  report_member (self, link, provider->resource, needed->members->len - 1);
  pcmk_dependencies_add (self, link->constraint, dependent->resource->group, provider->resource->group, needs);
}

static gboolean
is_primary (const PcmkEnd *end)
{
  return end->resource->group->is_promotable
         && (pcmk_text_is (end->role, "Promoted Master") || pcmk_text_is (end->action, "promote demote"));
}

static gboolean
lacks_role (const PcmkEnd *end)
{
  return !end->resource->group->is_promotable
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
    pcmk_loss (
      self, link->constraint,
      _ (
        "“%1$s” depends on “%2$s”, so it now stops first. If replicas reach the primary through it, point them to the nodes’ own addresses."),
      then->section->name, first->section->name);
  else
    pcmk_loss (
      self, link->constraint,
      _ (
        "An order that only applies to stopping is left out. Use “cluster group depend” if a full dependency is acceptable."));
}

/* Interleaved clones are ordered node by node, unless a number of instances is enough.
 * Returns: what that adds to @needs */
static PcmkNeeds
order_after_clone (PcmkConversion *self, const PcmkLink *link, PcmkGroup *dependent, PcmkNeeds needs)
{
  gboolean is_interleaved = dependent->is_interleaved && !link->first.resource->group->has_minimum
                            && pcmk_text_to_boolean (pcmk_xml_get (link->constraint, "require-all"), TRUE);

  if (is_interleaved && needs == 0)
    return PCMK_NEEDS_SAME_NODE;
  if (is_interleaved)
    pcmk_loss (
      self, link->constraint,
      _ (
        "The clones are no longer ordered node by node. If “%s” needs its provider on the same node, write same-node in DependsOn."),
      dependent->section->name);
  else if ((needs & PCMK_NEEDS_PRIMARY) == 0)
    pcmk_note (
      self, link->constraint,
      _ (
        "“%s” waits for the instance on its own node, or for any instance if that node has none. It does not wait for the others."),
      dependent->section->name);
  return 0;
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
      _ (
        "Serialization is not supported, so the resources may start at the same time. Use an optional dependency if one order is acceptable."));
  else if (is_stopping (&link->first) != is_stopping (&link->then))
    pcmk_loss (
      self, link->constraint,
      _ (
        "An order between a start and a stop is left out. If the resources must not run together, give their groups an AntiAffinity tag and EnforceAntiAffinity=yes."));
  else if (pcmk_text_to_score (pcmk_xml_get (link->constraint, "score"), 0) < 0)
    pcmk_loss (self, link->constraint,
               _ ("An order with a negative score is left out. Add the intended order with “cluster group depend”."));
  else if (group == provider->resource->group)
    {
      if (dependent->resource->section == NULL || provider->resource->section == NULL
          || !pcmk_dependencies_add_inside (self, dependent->resource, provider->resource))
        pcmk_loss (
          self, link->constraint,
          _ (
            "The order conflicts with the order in the group, and is left out. Set the intended order in DependencyExpression."));
    }
  else if (is_one_way_stop (link))
    convert_one_way_stop (self, link);
  else
    {
      if (lacks_role (dependent) || lacks_role (provider))
        pcmk_loss (
          self, link->constraint,
          _ (
            "The order names the promotion of a resource that has no roles, and now applies to its start. Remove it from DependsOn if that is wrong."));
      if (is_stopping (dependent))
        pcmk_loss (
          self, link->constraint,
          _ (
            "An order of stops is now a full dependency, so “%s” does not run without its provider. If it should, add optional to DependsOn."),
          group->section->name);
      if (link->is_one_of_several)
        pcmk_loss (
          self, link->constraint,
          _ (
            "A group cannot depend on one of several others, so the dependencies are optional. Make one of them mandatory."));
      if (is_optional (link->constraint) || link->is_one_of_several)
        needs |= PCMK_NEEDS_OPTIONALLY;
      else if (!pcmk_text_to_boolean (pcmk_xml_get (link->constraint, "symmetrical"), TRUE))
        needs |= PCMK_NEEDS_TO_START;
      if (provider->resource->group->is_clone && (needs & PCMK_NEEDS_OPTIONALLY) == 0)
        needs |= order_after_clone (self, link, group, needs);
      depend (self, link, dependent, provider, needs);
    }
}

static PcmkPlacement *
get_placement (const PcmkEnd *end)
{
  return is_primary (end) ? &end->resource->group->primary_placement : &end->resource->group->placement;
}

static gboolean
has_influence (PcmkConversion *self, const PcmkLink *link)
{
  g_autoptr (PcmkOptions) meta = pcmk_primitive_get_options (self, link->then.resource->element, "meta_attributes");

  return pcmk_text_to_boolean (pcmk_xml_get (link->constraint, "influence"),
                               pcmk_text_to_boolean (pcmk_options_get (meta, "critical"), TRUE));
}

static void
record_colocation (PcmkConversion *self, const PcmkLink *link, int score)
{
  PcmkColocation colocation = { link->constraint, get_placement (&link->then), get_placement (&link->first), score,
                                has_influence (self, link) };

  g_array_append_val (self->colocations, colocation);
}

static void
keep_apart (PcmkConversion *self, const PcmkLink *link, int score)
{
  gboolean is_mandatory = score == -PCMK_INFINITY;
  const PcmkEnd *ends[] = { &link->first, &link->then };
  gboolean has_sets = pcmk_xml_first (link->constraint, "resource_set") != NULL;
  const char *tag = pcmk_xml_get_id (link->constraint);

  /* The anti-affinity of a promotable clone is that of its primaries. */
  if (link->first.resource->group == link->then.resource->group
      || link->first.resource->group->is_promotable != is_primary (&link->first)
      || link->then.resource->group->is_promotable != is_primary (&link->then))
    {
      pcmk_loss (self, link->constraint,
                 _ ("This colocation is not supported, and is left out. Use placement rules instead."));
      return;
    }
  record_colocation (self, link, score);
  report_member (self, link, link->then.resource, 0);
  report_member (self, link, link->first.resource, 0);
  if (has_sets
        ? pcmk_xml_next (pcmk_xml_first (link->constraint, "resource_set"), "resource_set") != NULL
        : g_strcmp0 (pcmk_xml_get (link->constraint, "rsc"), pcmk_xml_get_id (link->then.resource->element)) != 0
            || g_strcmp0 (pcmk_xml_get (link->constraint, "with-rsc"), pcmk_xml_get_id (link->first.resource->element))
                 != 0)
    pcmk_loss (
      self, link->constraint,
      _ (
        "All resources of these sets are now kept apart from each other. Use a separate AntiAffinity tag for each pair that must be apart."));
  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    {
      PcmkGroup *group = ends[i]->resource->group;

      if (group->tags->len > 0 && is_mandatory != (pcmk_section_get (group->section, "EnforceAntiAffinity") != NULL))
        pcmk_loss (
          self, link->constraint,
          _ (
            "All anti-affinity of “%s” is now mandatory. Remove the tags that were only preferences from AntiAffinity."),
          group->section->name);
      if (!g_ptr_array_find (group->tags, tag, NULL))
        g_ptr_array_add (group->tags, (gpointer) tag);
      if (is_mandatory)
        pcmk_section_set (group->section, "EnforceAntiAffinity", "yes");
    }
}

/* Keeps a failure of the dependent from moving its provider. Returns: what that adds to the dependency */
static PcmkNeeds
remove_influence (const PcmkLink *link)
{
  PcmkGroup *group = link->then.resource->group, *other = link->first.resource->group;

  for (guint i = 0; !group->is_clone && !other->is_clone && i < group->members->len; i++)
    pcmk_section_set (((PcmkResource *) group->members->pdata[i])->section, "RestartAction", "restart");
  return (!group->is_clone || is_primary (&link->then)) && is_primary (&link->first) ? PCMK_NEEDS_TO_FOLLOW : 0;
}

/* A dependency also orders. If an order runs the other way, two things of the same kind can swap their roles. */
static void
keep_together (PcmkConversion *self, const PcmkLink *link)
{
  PcmkNeeds needs = PCMK_NEEDS_SAME_NODE;
  const PcmkEnd *dependent = &link->then, *provider = &link->first;
  PcmkGroup *group = dependent->resource->group, *other = provider->resource->group;
  PcmkDependency *reverse = pcmk_dependencies_find (other, group);
  gboolean is_ordered = pcmk_dependencies_would_loop (self, other, group);
  /* Beside a primary is also beside an instance. */
  gboolean follows_as_primary =
    is_primary (provider) || (reverse != NULL && (reverse->needs & PCMK_NEEDS_FOR_PRIMARY) != 0);

  record_colocation (self, link, PCMK_INFINITY);
  if (pcmk_dependencies_would_loop (self, group, other)
      && (group->is_clone && !is_primary (dependent)) == (other->is_clone && !follows_as_primary))
    {

      pcmk_loss (
        self, link->constraint,
        _ (
          "“%1$s” starts first, so “%2$s” now follows it, and “%1$s” can run alone. To prevent that, put their resources into one group."),
        group->section->name, other->section->name);
      depend (self, link, provider, dependent,
              needs | get_role_needs (provider, dependent) | (follows_as_primary ? PCMK_NEEDS_FOR_PRIMARY : 0));
      return;
    }
  if (!is_ordered && !pcmk_dependencies_would_loop (self, group, other))
    pcmk_note (self, link->constraint, _ ("“%1$s” now also waits until “%2$s” is online."), group->section->name,
               other->section->name);
  if (!has_influence (self, link))
    needs |= remove_influence (link);
  depend (self, link, dependent, provider, needs | get_role_needs (dependent, provider));
}

/* In Pacemaker, a finite score competes with stickiness and locations, and also pulls on the provider. */
static void
prefer_together (PcmkConversion *self, const PcmkLink *link)
{
  pcmk_loss (
    self, link->constraint,
    _ (
      "“%1$s” now follows “%2$s” whenever it can, but never moves it. If they must fail over together, run: cluster group depend %1$s %2$s --same-node%3$s"),
    link->then.resource->group->section->name, link->first.resource->group->section->name,
    is_primary (&link->first) ? " --primary" : "");
  depend (self, link, &link->then, &link->first,
          PCMK_NEEDS_NEARBY | PCMK_NEEDS_OPTIONALLY | get_role_needs (&link->then, &link->first));
}

static int
get_score (xmlNode *colocation)
{
  return pcmk_text_to_score (
    pcmk_xml_get (colocation, "score"),
    pcmk_text_to_score (pcmk_xml_get (pcmk_xml_first (colocation, "resource_set"), "score"), 0));
}

static void
convert_colocation (PcmkConversion *self, const PcmkLink *link)
{
  const char *attribute = pcmk_xml_get (link->constraint, "node-attribute");
  int score = get_score (link->constraint);
  PcmkGroup *group = link->then.resource->group, *other = link->first.resource->group;

  /* Pacemaker also ignores a colocation with the primary of something that has none. */
  if (score == 0 || lacks_role (&link->first))
    pcmk_note (self, link->constraint, _ ("This has no effect in Pacemaker, and is left out."));
  else if ((attribute != NULL && !g_str_equal (attribute, "#uname"))
           || pcmk_text_is (link->first.role, "Unpromoted Slave Stopped")
           || pcmk_text_is (link->then.role, "Unpromoted Slave Stopped")
           || (score > 0 && score < PCMK_INFINITY && group->is_clone) || lacks_role (&link->then))
    pcmk_loss (self, link->constraint,
               _ ("This colocation is not supported, and is left out. Use placement rules instead."));
  else if (score < 0)
    keep_apart (self, link, score);
  else if (group != other)
    (score < PCMK_INFINITY ? prefer_together : keep_together) (self, link);
}

static void
convert_colocations (PcmkConversion *self, GArray *colocations, gboolean are_weak)
{
  for (guint i = 0; i < colocations->len; i++)
    {
      const PcmkLink *link = &g_array_index (colocations, PcmkLink, i);

      if ((get_score (link->constraint) < PCMK_INFINITY) == are_weak && has_groups (self, link))
        convert_colocation (self, link);
    }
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
  g_autoptr (GArray) orders = pcmk_links_list (self, "rsc_order", error);
  g_autoptr (GArray) colocations = orders != NULL ? pcmk_links_list (self, "rsc_colocation", error) : NULL;

  if (colocations == NULL)
    return FALSE;
  convert_orders (self, orders, FALSE);
  convert_colocations (self, colocations, FALSE);
  convert_orders (self, orders, TRUE);
  convert_colocations (self, colocations, TRUE);
  pcmk_dependencies_write (self);
  return TRUE;
}
