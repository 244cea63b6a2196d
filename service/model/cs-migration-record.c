/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-migration-record.h"

#define TO(state) (1u << CS_MIGRATION_##state)

static const struct
{
  const char *name;
  gboolean is_on_target; /* which node does the work of this state */
  CsMigrationState skip; /* the next state if that node has stopped */
  guint next;
} states[] = {
  [CS_MIGRATION_NONE] = { "", FALSE, CS_MIGRATION_NONE, TO (PREPARING) | TO (FAILED) },
  [CS_MIGRATION_PREPARING] = { "preparing", TRUE, CS_MIGRATION_FAILED, TO (COPYING) | TO (DISCARDING) },
  [CS_MIGRATION_COPYING] = { "copying", FALSE, CS_MIGRATION_ASKING, TO (RESUMING) | TO (DISCARDING) },
  [CS_MIGRATION_RESUMING] = { "resuming", TRUE, CS_MIGRATION_RELEASING, 0 },
  [CS_MIGRATION_RELEASING] = { "releasing", FALSE, CS_MIGRATION_NONE, 0 },
  [CS_MIGRATION_ASKING] = { "asking", TRUE, CS_MIGRATION_RETURNING, TO (RESUMING) },
  [CS_MIGRATION_RETURNING] = { "returning", FALSE, CS_MIGRATION_FAILED, 0 },
  [CS_MIGRATION_DISCARDING] = { "discarding", TRUE, CS_MIGRATION_FAILED, 0 },
  [CS_MIGRATION_FAILED] = { "failed", FALSE, CS_MIGRATION_FAILED, TO (PREPARING) },
};

/* Returns why the other members of its group, or other groups, bind @guest to its node. NULL: they do not. */
static char *
why_bound (CsModel *model, CsResource *guest)
{
  CsGroup *group = guest->group;
  const GArray *links = cs_group_links_get (model, group);

  if (group->clone != NULL || cs_group_is_clone (group))
    return g_strdup (_ ("the group is a clone"));
  /* Dependencies have no cycles, so if the guest is the only resource without one, all others depend on it. */
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *other = group->resources->pdata[i];

      if (other != guest && (other->expression == NULL || other->expression->clauses->len == 0))
        return g_strdup_printf (_ ("“%s” is in the same group and cannot be online on two nodes"),
                                cs_resource_get_name (other));
    }
  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (model, link->provider);

      if (provider == NULL || !(link->flags & CS_LINK_SAME_NODE)
          || (cs_group_is_clone (provider) && !(link->flags & CS_LINK_PRIMARY)))
        continue;
      if (cs_group_find_guest (model, provider, NULL) == NULL)
        return g_strdup_printf (_ ("it needs group “%s” on the same node, and that group cannot migrate"),
                                cs_group_get_name (provider));
    }
  return NULL;
}

CsMigration
cs_migration_read (CsGroup *group)
{
  CsMigration migration = { CS_MIGRATION_NONE, "", "", "", "", 0, 0, 0 };
  const char *name;

  if (group->properties.values[CS_GROUP_MIGRATION] == NULL)
    return migration;
  g_variant_get (cs_properties_get (&group->properties, CS_GROUP_MIGRATION), "(&s&s&s&s&sttt)", &name,
                 &migration.resource, &migration.source, &migration.target, &migration.error,
                 &migration.source_incarnation, &migration.target_incarnation, &migration.move);
  for (guint i = 0; i < G_N_ELEMENTS (states); i++)
    if (g_str_equal (name, states[i].name))
      migration.state = i;
  return migration;
}

GVariant *
cs_migration_to_variant (const CsMigration *migration)
{
  return g_variant_new (CS_MIGRATION_TYPE, states[migration->state].name, migration->resource, migration->source,
                        migration->target, migration->error, migration->source_incarnation,
                        migration->target_incarnation, migration->move);
}

/* Whether both the source and the target may hold a copy. */
gboolean
cs_migration_is_active (CsGroup *group)
{
  CsMigrationState state = cs_migration_read (group).state;

  return state != CS_MIGRATION_NONE && state != CS_MIGRATION_FAILED;
}

/* Whether the guest is back under the source's ordinary control. The target may still be cleaning up. */
gboolean
cs_migration_has_failed (const CsMigration *migration)
{
  return migration->state == CS_MIGRATION_DISCARDING || migration->state == CS_MIGRATION_FAILED;
}

/* Returns the id of the node that does the work of the current state. */
const char *
cs_migration_get_actor (const CsMigration *migration)
{
  return states[migration->state].is_on_target ? migration->target : migration->source;
}

const char *
cs_migration_state_to_string (CsMigrationState state)
{
  return states[state].name;
}

/* Every state can end at once, when both nodes have stopped. */
gboolean
cs_migration_state_may_become (CsMigrationState from, CsMigrationState to)
{
  return to == CS_MIGRATION_NONE || to == states[from].skip || (states[from].next & (1u << to)) != 0;
}

/* Returns the state that follows @state if its actor holds no copy. */
CsMigrationState
cs_migration_state_skip (CsMigrationState state)
{
  return states[state].skip;
}

gboolean
cs_resource_can_migrate (CsResource *resource)
{
  const char *setting;

  if (resource->type == NULL || !resource->type->can_migrate)
    return FALSE;
  setting = cs_properties_get_string (&resource->properties, CS_RESOURCE_ALLOW_MIGRATE);
  return g_str_equal (setting, "auto") ? resource->type->migrates_by_default : g_str_equal (setting, "yes");
}

/* Returns the guest of @group: the resource that migrates live when the group moves. If the group's structure prevents
 * that, returns NULL and sets @why_not, which is optional. */
CsResource *
cs_group_find_guest (CsModel *model, CsGroup *group, char **why_not)
{
  g_autofree char *why = NULL;

  for (guint i = 0; i < group->resources->len; i++)
    {
      if (!cs_resource_can_migrate (group->resources->pdata[i]))
        continue;
      g_free (why);
      why = why_bound (model, group->resources->pdata[i]);
      if (why == NULL)
        return group->resources->pdata[i];
    }
  if (why_not != NULL)
    *why_not = g_steal_pointer (&why);
  return NULL;
}
