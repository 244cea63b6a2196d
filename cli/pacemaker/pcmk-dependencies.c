/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "cluster-expression.h"
#include "pcmk-dependencies.h"

#define MAX_PROVIDERS 64
#define ROLES (PCMK_NEEDS_PRIMARY | PCMK_NEEDS_FOR_PRIMARY)
/* These narrow a dependency, so they survive a merge only if both constraints have them. */
#define WEAKENING (PCMK_NEEDS_FOR_PRIMARY | PCMK_NEEDS_OPTIONALLY | PCMK_NEEDS_TO_START)

PcmkDependency *
pcmk_dependencies_find (PcmkGroup *dependent, PcmkGroup *provider)
{
  for (guint i = 0; i < dependent->dependencies->len; i++)
    if (((PcmkDependency *) dependent->dependencies->pdata[i])->provider == provider)
      return dependent->dependencies->pdata[i];
  return NULL;
}

static gboolean
group_reaches (PcmkGroup *from, PcmkGroup *to, guint visit)
{
  if (from == to || from->visit == visit)
    return from == to;
  from->visit = visit;
  for (guint i = 0; i < from->dependencies->len; i++)
    if (group_reaches (((PcmkDependency *) from->dependencies->pdata[i])->provider, to, visit))
      return TRUE;
  return FALSE;
}

static gboolean
resource_reaches (PcmkResource *from, PcmkResource *to, guint visit)
{
  if (from == to || from->visit == visit)
    return from == to;
  from->visit = visit;
  for (guint i = 0; i < from->providers->len; i++)
    if (resource_reaches (from->providers->pdata[i], to, visit))
      return TRUE;
  return FALSE;
}

gboolean
pcmk_dependencies_would_loop (PcmkConversion *self, PcmkGroup *dependent, PcmkGroup *provider)
{
  return group_reaches (provider, dependent, ++self->visit);
}

/* Two groups have one dependency, so it must satisfy all constraints between them. */
static void
merge (PcmkConversion *self, xmlNode *constraint, PcmkDependency *dependency, PcmkNeeds needs)
{
  PcmkNeeds old = dependency->needs, merged = ((old | needs) & ~WEAKENING) | (old & needs & WEAKENING);
  const PcmkNeeds both[] = { old, needs };

  if ((merged & PCMK_NEEDS_SAME_NODE) != 0)
    merged &= ~PCMK_NEEDS_NEARBY;
  if (((old ^ needs) & PCMK_NEEDS_OPTIONALLY) != 0)
    merged |= (old | needs) & PCMK_NEEDS_TO_START;
  /* Nothing has changed if one of the two constraints already demands all of this. */
  for (guint i = 0; i < G_N_ELEMENTS (both); i++)
    if (((both[i] ^ merged) & (ROLES | PCMK_NEEDS_SAME_NODE | WEAKENING)) == 0)
      constraint = NULL;
  if (constraint != NULL)
    pcmk_loss (
      self, constraint,
      _ (
        "Constraints on different roles are combined into one stricter dependency on “%s”. Remove the words that are too strict from DependsOn."),
      dependency->provider->section->name);
  dependency->needs = merged;
}

void
pcmk_dependencies_add (PcmkConversion *self,
                       xmlNode *constraint,
                       PcmkGroup *dependent,
                       PcmkGroup *provider,
                       PcmkNeeds needs)
{
  PcmkDependency *dependency = pcmk_dependencies_find (dependent, provider);

  if (dependency != NULL)
    merge (self, constraint, dependency, needs);
  else if (dependent->dependencies->len == MAX_PROVIDERS)
    pcmk_loss (
      self, constraint,
      _ ("The constraint is left out, because “%s” has too many providers. Combine some of them into one group."),
      dependent->section->name);
  else if (!pcmk_dependencies_would_loop (self, dependent, provider))
    g_ptr_array_add (dependent->dependencies,
                     g_memdup2 (&(PcmkDependency){ provider, needs }, sizeof (PcmkDependency)));
  else
    pcmk_loss (
      self, constraint,
      _ (
        "The constraint is left out, because “%1$s” and “%2$s” would depend on each other. Put their resources into one group."),
      dependent->section->name, provider->section->name);
}

/* For two primitives of one group. Returns: FALSE if they would depend on each other */
gboolean
pcmk_dependencies_add_inside (PcmkConversion *self, PcmkResource *dependent, PcmkResource *provider)
{
  if (resource_reaches (provider, dependent, ++self->visit))
    return FALSE;
  if (!resource_reaches (dependent, provider, ++self->visit))
    g_ptr_array_add (dependent->providers, provider);
  return TRUE;
}

static void
write_group (PcmkGroup *group)
{
  for (guint i = 0; i < group->dependencies->len; i++)
    {
      PcmkDependency *dependency = group->dependencies->pdata[i];
      PcmkNeeds needs = dependency->needs;
      g_autofree char *words = g_strconcat ((needs & PCMK_NEEDS_SAME_NODE) != 0 ? "same-node" : "anywhere",
                                            (needs & PCMK_NEEDS_PRIMARY) != 0 ? " primary" : "",
                                            (needs & PCMK_NEEDS_OPTIONALLY) != 0 ? " optional"
                                            : (needs & PCMK_NEEDS_TO_START) != 0 ? " start-only"
                                                                                 : "",
                                            (needs & PCMK_NEEDS_FOR_PRIMARY) != 0 ? " for-primary" : "",
                                            (needs & PCMK_NEEDS_TO_FOLLOW) != 0 ? " follow-only" : "",
                                            (needs & PCMK_NEEDS_NEARBY) != 0 ? " prefer-node" : "", NULL);

      pcmk_section_set_entry (group->section, "DependsOn", dependency->provider->section->name, words);
    }
  pcmk_section_set_list (group->section, "AntiAffinity", group->tags);
}

/* Bringing a group online also starts its providers, so a group that waits for a stopped one must stay offline too. */
static gboolean
is_stopped (PcmkConversion *self, PcmkGroup *group)
{
  if (group->visit == self->visit)
    return group->is_stopped;
  group->visit = self->visit;
  for (guint i = 0; !group->is_stopped && i < group->dependencies->len; i++)
    {
      PcmkDependency *dependency = group->dependencies->pdata[i];

      if ((dependency->needs & PCMK_NEEDS_OPTIONALLY) != 0
          || !(is_stopped (self, dependency->provider) || dependency->provider->has_stopped_member))
        continue;
      group->is_stopped = TRUE;
      if (!dependency->provider->is_stopped
          || (dependency->needs & (PCMK_NEEDS_FOR_PRIMARY | PCMK_NEEDS_TO_START)) != 0)
        pcmk_loss (
          self, group->element,
          _ (
            "“%2$s” stays offline because of a stopped resource in “%1$s”, although Pacemaker may run it. Start that resource, or run: cluster group undepend %2$s %1$s"),
          dependency->provider->section->name, group->section->name);
      else
        pcmk_note (self, group->element,
                   _ ("The resource waits for “%1$s”, which is stopped. Leave the group “%2$s” offline."),
                   dependency->provider->section->name, group->section->name);
    }
  return group->is_stopped;
}

void
pcmk_dependencies_write (PcmkConversion *self)
{
  self->visit++;
  for (guint i = 0; i < self->groups->len; i++)
    is_stopped (self, self->groups->pdata[i]);
  for (guint i = 0; i < self->groups->len; i++)
    write_group (self->groups->pdata[i]);
  for (guint i = 0; i < self->resources->len; i++)
    {
      PcmkResource *resource = self->resources->pdata[i];
      g_autoptr (GString) expression = g_string_new (NULL);

      for (guint j = 0; j < resource->providers->len; j++)
        {
          g_autofree char *name =
            cluster_expression_quote (((PcmkResource *) resource->providers->pdata[j])->section->name);

          g_string_append_printf (expression, "%s%s", j > 0 ? " and " : "", name);
        }
      if (expression->len > 0)
        pcmk_section_set (resource->section, "DependencyExpression", expression->str);
    }
}
