/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-lease-expiry.h"
#include "cs-live-moves.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration-change.h"
#include "cs-migration-queue.h"
#include "cs-migration-steps.h"
#include "cs-moves.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-probe-wait.h"
#include "cs-run.h"
#include "cs-ties.h"

/* The owner's decision to begin the live migration of a moving group, and to end the move after a failure. */

static gboolean
has_free_slot (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  guint count = 0;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsMigrationState state = cs_migration_read (group).state;

      if (state == CS_MIGRATION_PREPARING || state == CS_MIGRATION_COPYING
          || cs_engine_group_run (group)->begins_migration)
        count += cs_ownership_is_mine (self, group) ? 1 : 0;
    }
  return count < cs_properties_get_uint (cs_model_get_cluster (self->model), CS_CLUSTER_PARALLEL_MIGRATIONS);
}

/* Resources and tied groups that move cold depend on the guest, so they stop first. */
static gboolean
have_companions_stopped (CsEngine *self, CsResource *guest)
{
  g_autoptr (GPtrArray) movers = cs_ties_list_fellow_movers (self->model, guest->group);

  for (guint i = 0; i < movers->len; i++)
    {
      CsGroup *mover = movers->pdata[i];
      const CsResource *its_guest = cs_migration_get_guest (self, mover);

      for (guint j = 0; j < mover->resources->len; j++)
        if (mover->resources->pdata[j] != its_guest
            && cs_activity_of_resource (mover->resources->pdata[j]) != CS_ACTIVITY_NONE)
          return FALSE;
    }
  return TRUE;
}

static void
begin (CsEngine *self, CsGroup *group)
{
  CsGroup *missing = cs_live_moves_find_missing_instance (self, group);
  g_autofree char *error = NULL;
  CsTransaction *change;

  if (missing != NULL ? cs_live_moves_await_instance (self, group) : !has_free_slot (self))
    return;
  if (missing != NULL)
    error = g_strdup_printf (_ ("group “%s” is not online there"), cs_group_get_name (missing));
  change = cs_engine_new_change (self, NULL);
  cs_migration_advance (self, change, group, error == NULL ? CS_MIGRATION_PREPARING : CS_MIGRATION_FAILED, error);
  cs_moves_commit_migration (self, group, change);
}

/* Looks at a group of this node, after its resources were reconciled. */
void
cs_migration_queue_look (CsEngine *self, CsGroup *group)
{
  CsResource *guest = cs_ownership_is_moving (group) ? cs_migration_get_guest (self, group) : NULL;
  CsMigration migration = cs_migration_read (group);

  if (guest == NULL || !self->is_settled || cs_engine_group_run (group)->is_change_asked
      || cs_migration_is_declined (self, group) || cs_activity_of_resource (guest) == CS_ACTIVITY_NONE)
    return;
  if (!cs_lease_may_start (self, NULL))
    return;
  if (cs_migration_has_failed (&migration) && cs_local_state_is_up (guest)
      && migration.move == cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "MovingTo"))
    cs_moves_call_back (self, group);
  else if (cs_migration_is_active (group) || cs_group_is_maintained (group) || cs_probe_wait_holds_move (self, group))
    return;
  else if (cs_activity_of_resource (guest) == CS_ACTIVITY_LEFTOVER)
    cs_migration_steps_reclaim (self, guest);
  else if (cs_local_state_is_up (guest) && have_companions_stopped (self, guest))
    begin (self, group);
}
