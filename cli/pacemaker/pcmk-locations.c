/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-parts.h"
#include "pcmk-rules.h"
#include "pcmk-ties.h"

static void
add_rule (PcmkPlacement *placement, char *rule)
{
  if (g_ptr_array_find_with_equal_func (placement->rules, rule, g_str_equal, NULL))
    g_free (rule);
  else
    g_ptr_array_add (placement->rules, rule);
}

/* Only possible owners are probed, so a node cannot be usable without probes. */
static void
convert_discovery (PcmkConversion *self, PcmkPlacement *placement, const PcmkPreference *location)
{
  const char *discovery = pcmk_xml_get (location->constraint, "resource-discovery");
  gboolean is_never = pcmk_text_is (discovery, "never");

  if (!is_never && !pcmk_text_is (discovery, "exclusive"))
    return;
  if (location->kind >= PCMK_PREFER_VARYING || placement != &placement->group->placement
      || (is_never ? location->score > -PCMK_INFINITY : location->nodes == 0))
    pcmk_loss (
      self, location->constraint,
      _ (
        "Every possible owner is probed, and a copy that runs there is stopped. Set PossibleOwners or OnStrayCopy=ignore on the resources of “%s”."),
      placement->group->section->name);
  else if (is_never)
    placement->group->unprobed |= location->nodes;
  else
    placement->group->exclusive |= location->nodes;
}

static void
add_location (PcmkConversion *self, PcmkPlacement *placement, PcmkPreference location)
{
  convert_discovery (self, placement, &location);
  location.condition = g_string_chunk_insert_const (self->texts, location.condition);
  if (location.score >= 0)
    {
      g_ptr_array_add (placement->allowed,
                       g_strconcat (location.kind == PCMK_PREFER_HIGHEST ? "defined " : "", location.condition, NULL));
      placement->opted_in |= location.kind >= PCMK_PREFER_VARYING ? self->hosts : location.nodes;
    }
  if (location.score == -PCMK_INFINITY)
    {
      add_rule (placement, g_strconcat ("forbid ", location.condition, NULL));
      placement->banned |= location.nodes;
      placement->has_varying_ban |= location.kind == PCMK_PREFER_VARYING;
    }
  else if (location.score != 0 || location.kind == PCMK_PREFER_HIGHEST)
    g_array_append_val (placement->preferences, location);
}

static void
add_node (PcmkConversion *self, xmlNode *constraint, PcmkPlacement *placement, const char *name, int score)
{
  PcmkSection *node = pcmk_conversion_find_node (self, name);
  g_autofree char *condition = node != NULL ? pcmk_rules_format_node (node->name) : NULL;
  guint index;

  if (g_ptr_array_find (self->nodes, node, &index))
    add_location (self, placement,
                  (PcmkPreference){ PCMK_PREFER_NODE, constraint, condition, score, PCMK_NODE (index) });
  else
    pcmk_note (self, constraint, _ ("“%s” is not a cluster node, and is left out."), name);
}

/* Returns: the value that a ping resource gives the attribute while all hosts answer, or 0 if there is none */
static int
get_ping_score (PcmkConversion *self, const char *attribute)
{
  for (guint i = 0; i < self->sections->len; i++)
    {
      PcmkSection *section = self->sections->pdata[i];
      const char *name = pcmk_section_get (section, "Parameters.name"),
                 *list = pcmk_section_get (section, "Parameters.host_list");
      g_auto (GStrv) hosts = NULL;
      gint64 score;

      if (list == NULL || !g_str_equal (name != NULL ? name : "pingd", attribute))
        continue;
      hosts = g_regex_split_simple ("\\b\\s+\\b", list, 0, 0);
      score =
        (gint64) g_strv_length (hosts) * pcmk_text_to_score (pcmk_section_get (section, "Parameters.multiplier"), 1);
      return CLAMP (score, 0, PCMK_INFINITY);
    }
  return 0;
}

/* Returns: (nullable): what a constraint for this role places */
static PcmkPlacement *
get_placement (PcmkConversion *self, xmlNode *constraint, PcmkGroup *group, const char *role)
{
  if (!pcmk_text_is (role, "Promoted Master"))
    return &group->placement;
  if (!group->is_promotable)
    pcmk_note (self, constraint, _ ("This has no effect in Pacemaker, and is left out."));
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
      _ (
        "The rule is left out, because it tests a date, a version or a value other than a node attribute. Set an attribute from a timer, and test that."));
  else if (attribute != NULL)
    {
      if (!g_str_equal (condition, whenever_defined))
        pcmk_loss (
          self, constraint,
          _ (
            "The highest value of the attribute is preferred whether or not the rule's condition holds. Check the placement rules."));
      add_location (self, placement,
                    (PcmkPreference){ PCMK_PREFER_HIGHEST, constraint, word, get_ping_score (self, attribute) });
    }
  else if (node != NULL)
    add_node (self, constraint, placement, node, score);
  else
    {
      PcmkNodes nodes;
      PcmkPreferenceKind kind = pcmk_rules_match (self, rule, &nodes) ? PCMK_PREFER_FIXED : PCMK_PREFER_VARYING;

      add_location (self, placement, (PcmkPreference){ kind, constraint, condition, score, nodes });
    }
}

/* In Pacemaker, the earlier members of a group can run on a node that is closed to a later one. */
static void
report_member (PcmkConversion *self, xmlNode *constraint, PcmkResource *resource)
{
  PcmkGroup *group = resource->group;

  if (resource->section == NULL || group->members->len < 2)
    return;
  if (self->is_opt_in || group->is_clone || resource != group->members->pdata[0])
    pcmk_loss (self, constraint,
               _ ("The constraint now applies to all of “%1$s”. Put “%2$s” into a separate group if that is wrong."),
               group->section->name, resource->section->name);
}

static void
convert_for_resource (PcmkConversion *self, xmlNode *constraint, PcmkResource *resource, const char *role)
{
  PcmkPlacement *placement;

  report_member (self, constraint, resource);
  if (resource->is_fence_device)
    pcmk_note (self, constraint, _ ("Fence devices are not placed or started, so this constraint is left out."));
  else if (resource->group == NULL)
    pcmk_loss (
      self, constraint,
      _ ("The constraint is left out, because its resource “%s” is. Add it again when you have replaced the resource."),
      pcmk_xml_get_id (resource->element));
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
  g_autoptr (GPtrArray) resources = pcmk_conversion_find_resources (self, id);

  if (resources->len == 0)
    pcmk_note (self, constraint, _ ("There is no resource “%s”, so Pacemaker ignores this too."), id != NULL ? id : "");
  for (guint i = 0; i < resources->len; i++)
    convert_for_resource (self, constraint, resources->pdata[i], role);
}

static void
convert_for_pattern (PcmkConversion *self, xmlNode *constraint, const char *pattern)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern + (*pattern == '!'), 0, 0, NULL);

  if (regex == NULL)
    pcmk_loss (self, constraint,
               _ ("The pattern cannot be read, so the constraint is left out. Add PlacementRules to the groups."));
  else
    pcmk_note (
      self, constraint,
      _ ("The pattern is applied to the present resources only. Add the rule to groups that you create later."));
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
  if (g_str_has_prefix (pcmk_xml_get_id (constraint), "drbd-fence-by-handler"))
    {
      pcmk_loss (
        self, constraint,
        _ (
          "DRBD’s fence handler has marked a replica as outdated. This temporary constraint is left out, so that replica could be promoted. Let DRBD synchronize, and convert again."));
      return;
    }
  if (pcmk_xml_first (constraint, "lifetime") != NULL)
    pcmk_loss (self, pcmk_xml_first (constraint, "lifetime"),
               _ ("The constraint “%s” no longer expires. Remove the rule when it should end."),
               pcmk_xml_get_id (constraint));
  if (g_str_has_prefix (pcmk_xml_get_id (constraint), "cli-"))
    pcmk_note (self, constraint,
               _ ("A manual move or ban left this constraint behind. Remove its rule if it was not meant to stay."));
  if (pcmk_xml_get (constraint, "rsc-pattern") != NULL)
    convert_for_pattern (self, constraint, pcmk_xml_get (constraint, "rsc-pattern"));
  else if (pcmk_xml_first (constraint, "resource_set") == NULL)
    convert_for_id (self, constraint, pcmk_xml_get (constraint, "rsc"), pcmk_xml_get (constraint, "role"));
  PCMK_FOREACH (set, constraint, "resource_set")
  {
    PCMK_FOREACH (member, pcmk_cib_follow (self->cib, set), "resource_ref")
    {
      convert_for_id (self, constraint, pcmk_xml_get (member, "id"),
                      pcmk_xml_get (pcmk_xml_get (set, "role") != NULL ? set : constraint, "role"));
    }
  }
}

/* Pacemaker starts nothing on a node whose total score is negative, even if it is the last node. */
static void
ban_negative_nodes (PcmkConversion *self, PcmkPlacement *placement)
{
  for (guint i = 0; i < self->nodes->len; i++)
    {
      g_autofree char *condition = NULL;

      if (pcmk_preferences_get_score (placement->preferences, i) >= 0)
        continue;
      condition = pcmk_rules_format_node (pcmk_conversion_get_node_name (self, i));
      add_rule (placement, g_strconcat ("forbid ", condition, NULL));
      placement->banned |= PCMK_NODE (i);
    }
}

static void
require_opt_in (PcmkPlacement *placement)
{
  g_autoptr (GString) rule = g_string_new ("require ");

  for (guint i = 0; i < placement->allowed->len; i++)
    g_string_append_printf (rule, "%s(%s)", i > 0 ? " or " : "", (char *) placement->allowed->pdata[i]);
  add_rule (placement, g_strdup (placement->allowed->len > 0 ? rule->str : "forbid defined #uname"));
  placement->banned |= ~placement->opted_in;
}

static void
write_possible_owners (PcmkConversion *self, PcmkGroup *group)
{
  PcmkNodes probed = (group->exclusive != 0 ? group->exclusive : self->hosts) & ~group->unprobed;
  g_autoptr (GPtrArray) owners = g_ptr_array_new ();

  if (group->exclusive == 0 && group->unprobed == 0)
    return;
  group->placement.banned |= ~probed;
  for (guint i = 0; i < self->nodes->len; i++)
    if ((probed & PCMK_NODE (i)) != 0)
      g_ptr_array_add (owners, (gpointer) pcmk_conversion_get_node_name (self, i));
  for (guint i = 0; i < group->members->len; i++)
    {
      PcmkSection *section = ((PcmkResource *) group->members->pdata[i])->section;

      pcmk_section_set_list (section, "PossibleOwners", owners);
      /* An empty list would mean all nodes. */
      pcmk_section_set (section, "OnStrayCopy", owners->len == 0 ? "ignore" : NULL);
    }
}

void
pcmk_convert_locations (PcmkConversion *self)
{
  PCMK_FOREACH (constraint, pcmk_conversion_get_part (self, "constraints"), "rsc_location")
  {
    convert_constraint (self, constraint);
  }
  for (guint i = 0; i < self->groups->len; i++)
    {
      PcmkGroup *group = self->groups->pdata[i];

      if (self->is_opt_in)
        require_opt_in (&group->placement);
      ban_negative_nodes (self, &group->placement);
      write_possible_owners (self, group);
    }
}
