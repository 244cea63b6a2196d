/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-abandon.h"
#include "cs-clone-release.h"
#include "cs-clone-state.h"
#include "cs-clone.h"
#include "cs-conditions.h"
#include "cs-definition-sync.h"
#include "cs-engine-groups.h"
#include "cs-engine-state.h"
#include "cs-gathering.h"
#include "cs-gossip.h"
#include "cs-handover.h"
#include "cs-instance.h"
#include "cs-jobs.h"
#include "cs-last-ran.h"
#include "cs-lost-link.h"
#include "cs-migration-queue.h"
#include "cs-migration-steps.h"
#include "cs-move-wait.h"
#include "cs-moves.h"
#include "cs-ownership.h"
#include "cs-phase-keeper.h"
#include "cs-probe-decide.h"
#include "cs-problem-watch.h"
#include "cs-reason.h"
#include "cs-reconcile.h"
#include "cs-remote-state.h"
#include "cs-retry.h"
#include "cs-rivals.h"
#include "cs-roles.h"
#include "cs-room-keeper.h"
#include "cs-rule-moves.h"
#include "cs-run.h"
#include "cs-sick-instance.h"
#include "cs-sickness.h"
#include "cs-stand-in.h"

/* The order in which the topics look at a group that has changed. */

static void
derive_group_state (CsEngine *self, CsGroup *group)
{
  CsGroupState state = cs_conditions_get_state (self, group);
  g_autoptr (CsWhy) why = cs_reason_of_group (self, group, state);

  cs_gathering_note (self, group, state);
  if (state == group->state && cs_why_equal (why, group->why))
    return;
  cs_rivals_note_state (self, group, state);
  cs_run_set_group_state (self, group, state, 0);
  cs_why_store (&group->why, &group->reason, why);
  cs_model_touch (self->model, CS_OBJECT_GROUP, group->id);
  cs_gossip_note_group (self, group);
}

static void
look_at_group (CsEngine *self, CsGroup *group)
{
  cs_stand_in_look (self, group);
  cs_handover_look (self, group);
  if (group->stand_in != NULL) /* only what needs no commit */
    {
      cs_retry_look (self, group);
      cs_sickness_look (self, group);
      cs_phase_keeper_look (self, group);
      cs_reconcile_group (self, group);
      derive_group_state (self, group);
      return;
    }
  cs_room_keeper_note_group (self, group);
  cs_migration_steps_look (self, group);
  cs_abandon_look (self, group);
  if (!cs_ownership_is_mine (self, group))
    {
      cs_last_ran_look (self, group);
      cs_remote_state_show_group (self, group);
      cs_sick_instance_note_peer (self, group);
      cs_probes_look_at_group (self, group);
      cs_definition_sync_look (self, group);
      return;
    }
  cs_move_wait_look (self, group);
  cs_probes_look_at_group (self, group);
  cs_moves_check_target (self, group);
  cs_rule_moves_look (self, group);
  cs_retry_look (self, group);
  if (group->part == CS_PART_PRIMARY && self->is_settled)
    cs_roles_adopt (self, group);
  cs_rivals_look (self, group);
  cs_sickness_look (self, group);
  cs_lost_link_look (self, group);
  cs_phase_keeper_look (self, group);
  cs_reconcile_group (self, group);
  derive_group_state (self, group);
  cs_last_ran_look (self, group);
  if (group->part != CS_PART_NONE)
    cs_clone_release_look (self, group);
  cs_migration_queue_look (self, group);
  cs_definition_sync_look (self, group);
  cs_moves_look (self, group);
}

/* Adds the ids of the groups to the set @reconciled, unless that is NULL. */
void
cs_engine_reconcile_groups (CsEngine *self, GHashTable *reconciled)
{
  while (self->runs->dirty->len > 0 || cs_room_keeper_look (self))
    {
      CsGroup *group = cs_engine_take_dirty (self);

      if (group == NULL)
        continue;
      if (reconciled != NULL)
        g_hash_table_add (reconciled, g_strdup (group->id));
      cs_problem_watch_note_group (self, group);
      cs_jobs_note_group (self, group);
      if (cs_group_is_clone (group))
        cs_clone_state_derive (self, group);
      else
        look_at_group (self, group);
      if (group->part == CS_PART_INSTANCE)
        cs_instance_look (self, group);
      if (group->clone != NULL)
        cs_engine_touch_group (self, group->clone);
    }
}
