/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-dependencies.h"
#include "pcmk-parts.h"

static gboolean
may_migrate (const PcmkResource *resource)
{
  return pcmk_section_get (resource->section, "AllowMigrate") != NULL;
}

/* Returns: (nullable): the member that migrates live. All the others must depend on it */
static PcmkResource *
find_guest (const PcmkGroup *group)
{
  PcmkResource *guest = NULL;

  for (guint i = 0; i < group->members->len; i++)
    {
      PcmkResource *member = group->members->pdata[i];

      if (member->providers->len > 0)
        continue;
      if (guest != NULL || !may_migrate (member))
        return NULL;
      guest = member;
    }
  return group->is_clone ? NULL : guest;
}

static gboolean
is_bound (const PcmkGroup *group)
{
  for (guint i = 0; i < group->dependencies->len; i++)
    {
      const PcmkDependency *dependency = group->dependencies->pdata[i];

      if ((dependency->needs & PCMK_NEEDS_SAME_NODE) != 0
          && (dependency->provider->is_clone ? (dependency->needs & PCMK_NEEDS_PRIMARY) != 0
                                             : find_guest (dependency->provider) == NULL))
        return TRUE;
    }
  return FALSE;
}

/* Pacemaker does not migrate a resource either if an earlier member of its group must restart. */
static gboolean
follows_a_restart (const PcmkResource *resource)
{
  for (guint i = 0; i < resource->providers->len; i++)
    if (!may_migrate (resource->providers->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Reports the resources with allow-migrate whose group cannot move live. */
void
pcmk_check_migration (PcmkConversion *self)
{
  for (guint i = 0; i < self->groups->len; i++)
    {
      const PcmkGroup *group = self->groups->pdata[i];
      const PcmkResource *guest = is_bound (group) ? NULL : find_guest (group);

      for (guint j = 0; j < group->members->len && !group->is_clone; j++)
        {
          const PcmkResource *member = group->members->pdata[j];

          if (member != guest && may_migrate (member) && !follows_a_restart (member))
            pcmk_loss (
              self, member->element,
              _ (
                "A move restarts “%s”, because other resources tie it to its node. To migrate it live, give it a group that needs only clones on the same node."),
              member->section->name);
        }
    }
}
