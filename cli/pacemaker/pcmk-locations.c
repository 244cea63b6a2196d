/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-dependencies.h"
#include "pcmk-parts.h"
#include "pcmk-rules.h"

static void
add_rule (PcmkPlacement *placement, char *rule)
{
  if (g_ptr_array_find_with_equal_func (placement->rules, rule, g_str_equal, NULL))
    g_free (rule);
  else
    g_ptr_array_add (placement->rules, rule);
}

static void
add_condition (PcmkPlacement *placement, const char *condition, int score)
{
  if (score >= 0)
    g_ptr_array_add (placement->allowed, g_strdup (condition));
  if (score == -PCMK_INFINITY)
    add_rule (placement, g_strconcat ("forbid ", condition, NULL));
  else if (score != 0)
    {
      add_rule (placement, g_strdup_printf ("%s %s weight %d", score > 0 ? "prefer" : "avoid", condition, ABS (score)));
      placement->highest_weight = MAX (placement->highest_weight, ABS (score));
    }
}

static char *
format_node_condition (const char *node)
{
  g_autofree char *word = pcmk_rules_quote (node);

  return g_strconcat ("#uname = ", word != NULL ? word : "''", NULL);
}

static int
get_node_score (PcmkPlacement *placement, const char *node)
{
  return GPOINTER_TO_INT (g_hash_table_lookup (placement->node_scores, node));
}

static void
add_node_score (PcmkPlacement *placement, const char *node, int score)
{
  g_hash_table_insert (
    placement->node_scores, (gpointer) node,
    GINT_TO_POINTER (CLAMP (get_node_score (placement, node) + score, 1 - PCMK_INFINITY, PCMK_INFINITY)));
}

static void
add_node (PcmkConversion *self, xmlNode *constraint, PcmkPlacement *placement, const char *name, int score)
{
  PcmkSection *node = pcmk_conversion_find_node (self, name);
  g_autofree char *condition = node != NULL ? format_node_condition (node->name) : NULL;

  if (node == NULL)
    pcmk_note (self, constraint, _("“%s” is not a cluster node, and is left out."), name);
  else if (score == -PCMK_INFINITY)
    add_condition (placement, condition, score);
  else
    {
      add_node_score (placement, node->name, score);
      if (score >= 0)
        g_ptr_array_add (placement->allowed, g_steal_pointer (&condition));
    }
}

/* Returns: (nullable): what a constraint for this role places */
static PcmkPlacement *
get_placement (PcmkConversion *self, xmlNode *constraint, PcmkGroup *group, const char *role)
{
  if (!pcmk_text_is (role, "Promoted Master"))
    return &group->placement;
  if (!group->is_promotable)
    pcmk_note (self, constraint, _("This has no effect in Pacemaker, and is left out."));
  return group->is_promotable ? &group->primary_placement : NULL;
}

static void
convert_rule (PcmkConversion *self, xmlNode *constraint, xmlNode *rule, PcmkPlacement *placement)
{
  const char *attribute = pcmk_xml_get (rule, "score-attribute"), *node = pcmk_rules_get_only_node (rule);
  g_autofree char *condition = pcmk_rules_format_condition (self, rule),
                  *word = attribute != NULL ? pcmk_rules_quote (attribute) : NULL;
  g_autofree char *whenever_defined = word != NULL ? g_strconcat ("defined ", word, NULL) : NULL;
  int score = pcmk_text_to_score (pcmk_xml_get (rule, "score"), 0);

  if (condition == NULL || (attribute != NULL && (word == NULL || strchr (word, '%') != NULL)))
    pcmk_loss (
      self, constraint,
      _("The rule is left out, because it tests a date, a version or a value other than a node attribute. Set an attribute from a timer, and test that."));
  else if (attribute != NULL)
    {
      if (!g_str_equal (condition, whenever_defined))
        pcmk_loss (
          self, constraint,
          _("The highest value of the attribute is preferred whether or not the rule's condition holds. Check the placement rules."));
      add_rule (placement, g_strconcat ("prefer highest ", word, NULL));
      g_ptr_array_add (placement->allowed, g_steal_pointer (&condition));
      placement->highest_weight = MAX (placement->highest_weight, 1000);
    }
  else if (node != NULL)
    add_node (self, constraint, placement, node, score);
  else
    add_condition (placement, condition, score);
}

static void
convert_for_resource (PcmkConversion *self, xmlNode *constraint, PcmkResource *resource, const char *role)
{
  PcmkPlacement *placement;

  if (resource->is_fence_device)
    pcmk_note (self, constraint, _("Fence devices are not placed or started, so this constraint is left out."));
  else if (resource->group == NULL)
    pcmk_loss (self, constraint,
               _("The constraint is left out, because its resource “%s” is."), pcmk_xml_get_id (resource->element));
  else if (pcmk_xml_get (constraint, "node") != NULL)
    {
      if ((placement = get_placement (self, constraint, resource->group, role)) != NULL)
        add_node (self, constraint, placement, pcmk_xml_get (constraint, "node"),
                  pcmk_text_to_score (pcmk_xml_get (constraint, "score"), 0));
    }
  else
    PCMK_FOREACH (reference, constraint, "rule")
    {
      xmlNode *rule = pcmk_cib_follow (self->cib, reference);

      if ((placement = get_placement (self, constraint, resource->group,
                                      pcmk_xml_get (rule, "role") != NULL ? pcmk_xml_get (rule, "role") : role))
          != NULL)
        convert_rule (self, constraint, rule, placement);
    }
}

static void
convert_for_id (PcmkConversion *self, xmlNode *constraint, const char *id, const char *role)
{
  g_autoptr(GPtrArray) resources = pcmk_conversion_find_resources (self, id);

  if (resources->len == 0)
    pcmk_note (self, constraint, _("There is no resource “%s”, so Pacemaker ignores this too."), id != NULL ? id : "");
  for (guint i = 0; i < resources->len; i++)
    convert_for_resource (self, constraint, resources->pdata[i], role);
}

static void
convert_for_pattern (PcmkConversion *self, xmlNode *constraint, const char *pattern)
{
  g_autoptr(GRegex) regex = g_regex_new (pattern + (*pattern == '!'), 0, 0, NULL);

  pcmk_note (self, constraint,
             _("The pattern is applied to the present resources only. Add the rule to groups that you create later."));
  for (guint i = 0; regex != NULL && i < self->resources->len; i++)
    {
      PcmkResource *resource = self->resources->pdata[i];

      if (pcmk_xml_is (resource->element->parent, "resources")
          && g_regex_match (regex, pcmk_xml_get_id (resource->element), 0, NULL) != (*pattern == '!'))
        convert_for_resource (self, constraint, resource, pcmk_xml_get (constraint, "role"));
    }
}

static void
convert_constraint (PcmkConversion *self, xmlNode *constraint)
{
  pcmk_xml_mark_tree (constraint);
  if (pcmk_xml_first (constraint, "lifetime") != NULL)
    pcmk_loss (self, pcmk_xml_first (constraint, "lifetime"),
               _("The constraint “%s” no longer expires. Remove the rule when it should end."),
                  pcmk_xml_get_id (constraint));
  if (g_str_has_prefix (pcmk_xml_get_id (constraint), "cli-"))
    pcmk_note (self, constraint,
               _("A manual move or ban left this constraint behind. Remove its rule if it was not meant to stay."));
  if (pcmk_xml_get (constraint, "rsc-pattern") != NULL)
    convert_for_pattern (self, constraint, pcmk_xml_get (constraint, "rsc-pattern"));
  else if (pcmk_xml_first (constraint, "resource_set") == NULL)
    convert_for_id (self, constraint, pcmk_xml_get (constraint, "rsc"), pcmk_xml_get (constraint, "role"));
  PCMK_FOREACH (set, constraint, "resource_set")
  {
    PCMK_FOREACH (member, pcmk_cib_follow (self->cib, set), "resource_ref")
    {
      convert_for_id (self, constraint, pcmk_xml_get (member, "id"), pcmk_xml_get (set, "role"));
    }
  }
}

/* Pacemaker promotes where the resources that follow the primary want to run. */
static void
pass_to_primaries (PcmkConversion *self, PcmkGroup *source, PcmkGroup *group)
{
  for (guint i = 0; i < group->dependencies->len; i++)
    {
      PcmkDependency *dependency = group->dependencies->pdata[i];
      PcmkPlacement *primary = &dependency->provider->primary_placement;

      if ((dependency->needs & PCMK_NEEDS_SAME_NODE) == 0 || dependency->provider->visit == self->visit)
        continue;
      dependency->provider->visit = self->visit;
      if (!dependency->provider->is_clone)
        pass_to_primaries (self, source, dependency->provider);
      if ((dependency->needs & PCMK_NEEDS_PRIMARY) == 0)
        continue;
      for (guint j = 0; j < self->nodes->len; j++)
        add_node_score (primary, ((PcmkSection *) self->nodes->pdata[j])->name,
                        get_node_score (&source->placement, ((PcmkSection *) self->nodes->pdata[j])->name));
      for (guint j = 0; j < source->placement.rules->len; j++)
        {
          const char *rule = source->placement.rules->pdata[j];

          add_rule (primary, g_str_has_prefix (rule, "forbid ")
                               ? g_strdup_printf ("avoid %s weight %d", rule + strlen ("forbid "), PCMK_INFINITY)
                               : g_strdup (rule));
        }
    }
}

static int
compare_nodes (gconstpointer one, gconstpointer other, gpointer placement)
{
  return get_node_score (placement, *(char **) other) - get_node_score (placement, *(char **) one);
}

/* Preferences for nodes alone are preferred owners. Beside other preferences they are rules, so that the weights add
 * up. */
static void
write_node_scores (PcmkConversion *self, PcmkGroup *group, PcmkPlacement *placement)
{
  gboolean can_be_list = placement == &group->placement && placement->highest_weight == 0;
  g_autoptr(GPtrArray) owners = g_ptr_array_new ();

  for (guint i = 0; i < self->nodes->len; i++)
    can_be_list &= get_node_score (placement, ((PcmkSection *) self->nodes->pdata[i])->name) >= 0;
  for (guint i = 0; i < self->nodes->len; i++)
    {
      char *node = ((PcmkSection *) self->nodes->pdata[i])->name;
      g_autofree char *condition = format_node_condition (node);
      int score = get_node_score (placement, node);

      if (score != 0 && can_be_list)
        g_ptr_array_add (owners, node);
      else if (score != 0)
        add_condition (placement, condition, score);
    }
  g_ptr_array_sort_with_data (owners, compare_nodes, placement);
  pcmk_section_set_list (group->section, "PreferredOwners", owners);
  if (owners->len > 0)
    placement->highest_weight = get_node_score (placement, owners->pdata[0])
                                - (owners->len > 1 ? get_node_score (placement, owners->pdata[1]) : 0);
}

static void
write_placement (PcmkConversion *self, PcmkGroup *group)
{
  PcmkPlacement *placement = &group->placement;

  if (self->is_opt_in)
    {
      g_autoptr(GString) rule = g_string_new ("require ");

      for (guint i = 0; i < placement->allowed->len; i++)
        g_string_append_printf (rule, "%s(%s)", i > 0 ? " or " : "", (char *) placement->allowed->pdata[i]);
      add_rule (placement, g_strdup (placement->allowed->len > 0 ? rule->str : "forbid defined #uname"));
    }
  write_node_scores (self, group, placement);
  write_node_scores (self, group, &group->primary_placement);
  pcmk_section_set_list (group->section, "PlacementRules", placement->rules);
  pcmk_section_set_list (group->section, "PrimaryRules", group->primary_placement.rules);
  /* Pacemaker moves a resource when a preference outweighs its stickiness. */
  if (!group->is_clone && placement->highest_weight > MAX (group->stickiness, 0))
    pcmk_section_set (group->section, "AutoFailback", "yes");
}

void
pcmk_convert_locations (PcmkConversion *self)
{
  PCMK_FOREACH (constraint, pcmk_conversion_get_part (self, "constraints"), "rsc_location")
  {
    convert_constraint (self, constraint);
  }
  for (guint i = 0; i < self->groups->len; i++)
    if (!((PcmkGroup *) self->groups->pdata[i])->is_clone)
      {
        self->visit++;
        pass_to_primaries (self, self->groups->pdata[i], self->groups->pdata[i]);
      }
  for (guint i = 0; i < self->groups->len; i++)
    write_placement (self, self->groups->pdata[i]);
}
