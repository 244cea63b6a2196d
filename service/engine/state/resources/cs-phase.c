/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-phase.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"

/*
 * Reads and writes the Phase of a group. Gossip may be late or lost, so everything that one group decides about another
 * rests on this record in the log. A phase names the ownership token under which it was written, so a new owner voids
 * it.
 */

static const char *const kind_names[] = { "", "offline", "waiting", "active", "online", "maintenance" };

static CsNode *
get_owner (CsEngine *self, CsGroup *group)
{
  return cs_model_get_node (self->model, cs_group_get_owner (group));
}

CsPhase
cs_phase_read (CsEngine *self, CsGroup *group)
{
  CsPhase phase = { .kind = CS_PHASE_OFFLINE,
                    .revision = cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Phase") };
  gboolean is_stalled;
  const char *name;
  guint64 token, seen;

  if (cs_ownership_is_free (self, group))
    return phase;
  g_variant_get (cs_properties_get (&group->properties, CS_GROUP_PHASE), "(tt&sb)", &token, &seen, &name, &is_stalled);
  if (*name != '\0' && token != cs_ownership_get_token (self, group))
    return phase;
  for (guint i = 0; i < G_N_ELEMENTS (kind_names); i++)
    if (g_str_equal (name, kind_names[i]))
      phase.kind = i;
  phase.seen = seen;
  /* An operator's request begins a new attempt. */
  phase.is_stalled = is_stalled
                     && seen >= cs_engine_get_revision (self, CS_OBJECT_GROUP,
                                                        group->clone != NULL ? group->clone->id : group->id, "Asked");
  phase.is_current =
    *name != '\0' && seen >= cs_engine_get_revision (self, CS_OBJECT_NODE, cs_group_get_owner (group), "Membership");
  return phase;
}

static void
require_revision (CsTransaction *change, CsGroup *group, const char *property, guint64 revision)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_GROUP, group->id, property);

  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, revision);
}

/* @change applies only if the owner and the phase of @group are still as they are known here. */
void
cs_phase_require_same (CsEngine *self, CsTransaction *change, CsGroup *group)
{
  require_revision (change, group, "Owner", cs_ownership_get_token (self, group));
  require_revision (change, group, "Phase", cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Phase"));
}

/* The key is never deleted, because a deletion counts as a change of the group and would get in the way of undo. */
void
cs_phase_write (CsEngine *self, CsTransaction *change, CsGroup *group, CsPhaseKind kind, gboolean is_stalled)
{
  cs_phase_require_same (self, change, group);
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "Phase",
                 g_variant_new ("(ttsb)", cs_ownership_get_token (self, group), cs_model_get_revision (self->model),
                                kind_names[kind], is_stalled));
}

/* Whether dependents that already run may continue. */
gboolean
cs_phase_kind_keeps_dependents (CsPhaseKind kind)
{
  return kind == CS_PHASE_UNKNOWN || kind == CS_PHASE_ONLINE || kind == CS_PHASE_MAINTENANCE;
}

static gboolean
is_in_reach (CsGroup *dependent, const CsLink *link, CsGroup *provider)
{
  return !(link->flags & CS_LINK_SAME_NODE)
         || g_str_equal (cs_group_get_owner (dependent), cs_group_get_owner (provider));
}

/* Tied guests migrate one by one, so a running guest may be apart from a provider that is a guest too. */
static gboolean
is_in_use (CsEngine *self, CsGroup *dependent, const CsLink *link, CsGroup *provider)
{
  return is_in_reach (dependent, link, provider)
         || (provider->clone == NULL && cs_group_find_guest (self->model, dependent, NULL) != NULL);
}

static gboolean
is_moving_cold (CsEngine *self, CsGroup *group)
{
  return cs_ownership_is_moving (group) && cs_migration_get_guest (self, group) == NULL;
}

/* Whether @link lets @dependent keep running. A provider on a lost node counts until that node is known to be down. */
gboolean
cs_phase_is_satisfied (CsEngine *self, CsGroup *dependent, const CsLink *link)
{
  g_autoptr (GPtrArray) providers = cs_group_links_resolve (self->model, link);

  for (guint i = 0; i < providers->len; i++)
    if (is_in_use (self, dependent, link, providers->pdata[i])
        && cs_phase_kind_keeps_dependents (cs_phase_read (self, providers->pdata[i]).kind))
      return TRUE;
  return FALSE;
}

/* Whether all binding dependencies let @dependent keep running. */
gboolean
cs_phase_is_supported (CsEngine *self, CsGroup *dependent)
{
  const GArray *links = cs_group_links_get (self->model, dependent);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (cs_link_is_binding (link) && !cs_phase_is_satisfied (self, dependent, link))
        return FALSE;
    }
  return TRUE;
}

static gboolean
has_live_owner (CsEngine *self, CsGroup *group)
{
  CsNode *owner = get_owner (self, group);

  return owner != NULL && cs_node_is_admitted (owner);
}

/* Any instance of a clone satisfies a dependent, but the one on its own node also starts first and stops last. */
static gboolean
is_own_instance (CsEngine *self, CsGroup *dependent, CsGroup *provider)
{
  return provider->part == CS_PART_INSTANCE && g_str_equal (provider->node, cs_group_get_owner (dependent));
}

/* Whether the instance for @link on the node of @dependent is still on its way to being online. */
gboolean
cs_phase_awaits_own_instance (CsEngine *self, CsGroup *dependent, const CsLink *link)
{
  g_autoptr (GPtrArray) providers = cs_group_links_resolve (self->model, link);

  for (guint i = 0; i < providers->len; i++)
    {
      CsGroup *provider = providers->pdata[i];

      if (is_own_instance (self, dependent, provider))
        return cs_phase_is_coming (self, provider) && !cs_ownership_is_moving (provider)
               && cs_engine_group_run (provider)->phase.supply != CS_SUPPLY_SERVING;
    }
  return FALSE;
}

/* Returns: (nullable): a provider for @link that was online after revision @since, and that is not about to stop */
CsGroup *
cs_phase_find_ready (CsEngine *self, CsGroup *dependent, const CsLink *link, guint64 since)
{
  g_autoptr (GPtrArray) providers = cs_group_links_resolve (self->model, link);

  for (guint i = 0; i < providers->len; i++)
    {
      CsGroup *provider = providers->pdata[i];
      CsPhase phase = cs_phase_read (self, provider);

      if (phase.kind == CS_PHASE_ONLINE && phase.is_current && phase.seen >= since
          && is_in_reach (dependent, link, provider) && has_live_owner (self, provider)
          && cs_group_is_desired (provider) && !is_moving_cold (self, provider)
          && (!cs_ownership_is_mine (self, provider)
              || cs_engine_group_run (provider)->phase.supply == CS_SUPPLY_SERVING))
        return provider;
    }
  return NULL;
}

/* Whether @provider is online, or will be without an operator or a retry. */
gboolean
cs_phase_is_coming (CsEngine *self, CsGroup *provider)
{
  CsPhase phase = cs_phase_read (self, provider);

  return cs_group_is_desired (provider) && has_live_owner (self, provider)
         && (!phase.is_stalled || phase.kind == CS_PHASE_ONLINE) && phase.kind != CS_PHASE_MAINTENANCE
         && !cs_ownership_is_released (provider);
}

static gboolean
is_shutting_down (CsEngine *self, CsGroup *group)
{
  return self->shutdown->is_begun && (self->shutdown->is_cluster_wide || cs_ownership_is_mine (self, group));
}

/* Whether @group may be running, on a node that can be expected to stop it. A lost node terminates it unasked. */
static gboolean
can_be_awaited (CsEngine *self, CsGroup *group)
{
  CsPhaseKind kind = cs_phase_read (self, group).kind;
  CsNode *owner = get_owner (self, group);

  if (kind == CS_PHASE_OFFLINE || kind == CS_PHASE_WAITING
      || (cs_group_is_maintained (group) && !is_shutting_down (self, group)))
    return FALSE;
  return g_str_equal (cs_properties_get_string (&owner->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP)
         && !cs_shutdown_is_unattended (self, owner);
}

static gboolean
is_stopping_anyway (CsEngine *self, CsGroup *group)
{
  CsNode *owner = get_owner (self, group);

  if (is_shutting_down (self, group))
    return TRUE;
  if (is_moving_cold (self, group) || !cs_phase_is_supported (self, group)
      || (owner != NULL && cs_properties_get_boolean (&owner->properties, CS_NODE_STOPPED)))
    return TRUE;
  for (guint i = 0; i < group->resources->len; i++)
    if (g_str_equal (cs_properties_get_string (&((CsResource *) group->resources->pdata[i])->properties,
                                               CS_RESOURCE_PERSISTENT_STATE),
                     "online"))
      return FALSE;
  return !cs_group_is_desired (group);
}

/* Returns: (nullable): a dependent that is stopping because @provider is not online. With @with_optional, also a
 * dependent that is only ordered after @provider, and is stopping for a reason of its own. */
CsGroup *
cs_phase_find_user (CsEngine *self, CsGroup *provider, gboolean with_optional)
{
  g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (self->model, provider);

  for (guint i = 0; i < dependents->len; i++)
    {
      CsGroup *dependent = dependents->pdata[i];
      const CsLink *link = cs_group_links_find (self->model, dependent, provider);
      gboolean is_lost;

      if ((link->flags & CS_LINK_START_ONLY) || !is_in_use (self, dependent, link, provider)
          || !can_be_awaited (self, dependent))
        continue;
      is_lost = !cs_phase_is_satisfied (self, dependent, link);
      if (is_lost && !(link->flags & CS_LINK_OPTIONAL))
        return dependent;
      is_lost |= is_own_instance (self, dependent, provider)
                 && !cs_phase_kind_keeps_dependents (cs_phase_read (self, provider).kind);
      if (is_lost && with_optional && is_stopping_anyway (self, dependent))
        return dependent;
    }
  return NULL;
}
