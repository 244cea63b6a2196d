/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-live-moves.h"
#include "cs-migration-jobs.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-run.h"
#include "cs-ties.h"

/* What the job of a move, a drain or a node's stop learns from live migrations. */

/* Whether the failure that @event reports was only that of the guest's resource monitor. */
static gboolean
keeps_running (GVariant *event)
{
  g_autoptr (GVariant) inputs = g_variant_lookup_value (event, "inputs", G_VARIANT_TYPE_VARDICT);

  return inputs != NULL && g_variant_lookup (inputs, "keeps-running", "b", NULL);
}

/* Returns the share of the group's transfer that is done, from 0 to 1. */
double
cs_migration_jobs_get_progress (CsGroup *group)
{
  CsMigrationState state = cs_migration_read (group).state;

  if (state == CS_MIGRATION_RESUMING || state == CS_MIGRATION_RELEASING)
    return 1;
  return state == CS_MIGRATION_COPYING ? cs_engine_group_run (group)->migration.percent / 100.0 : 0;
}

/* Returns: (transfer container): the tie of the job's group, or the groups of its node or cluster */
GPtrArray *
cs_migration_jobs_list_groups (CsEngine *self, const CsJobRun *run)
{
  CsGroup *group = run->kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, run->target_id) : NULL;
  GPtrArray *groups;

  if (run->kind != CS_OBJECT_NODE && run->kind != CS_OBJECT_CLUSTER)
    return group != NULL ? cs_ties_collect (self->model, group) : g_ptr_array_new ();
  groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  for (guint i = groups->len; run->kind == CS_OBJECT_NODE && i-- > 0;)
    if (!g_str_equal (cs_group_get_owner (groups->pdata[i]), run->target_id))
      g_ptr_array_remove_index (groups, i);
  return groups;
}

/* Whether a migration of the job is queued, or is in the hands of a node that is up. */
gboolean
cs_migration_jobs_are_busy (CsEngine *self, const CsJobRun *run)
{
  g_autoptr (GPtrArray) groups = cs_migration_jobs_list_groups (self, run);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsMigration migration = cs_migration_read (group);
      const CsNode *actor = cs_model_get_node (self->model, cs_migration_get_actor (&migration));

      if (cs_migration_is_active (group)
            ? actor != NULL && actor->is_up
            : cs_ownership_is_moving (group) && cs_migration_get_guest (self, group) != NULL)
        return TRUE;
    }
  return FALSE;
}

/* Whether the job waits for a transfer, its own or one ahead of it. A transfer has no time limit while it progresses.
 */
gboolean
cs_migration_jobs_advance (CsEngine *self, const CsJobRun *run)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    if (cs_migration_read (groups->pdata[i]).state == CS_MIGRATION_COPYING
        || (cs_migration_is_active (groups->pdata[i])
            && cs_migration_get_age (self, groups->pdata[i]) < G_TIME_SPAN_MINUTE))
      return cs_migration_jobs_are_busy (self, run);
  return FALSE;
}

/* The record of a migration is gone when a move ends, so its job follows the events. */
void
cs_migration_jobs_note_event (CsEngine *self, GVariant *event)
{
  for (guint i = 0; i < self->jobs->running->len; i++)
    {
      CsJobRun *run = self->jobs->running->pdata[i];
      CsGroup *group = run->is_live ? cs_model_get_group (self->model, run->target_id) : NULL;
      const char *kind, *object, *message;
      CsMigration migration;

      if (group == NULL || !g_variant_lookup (event, "kind", "&s", &kind)
          || !g_variant_lookup (event, "object", "&o", &object) || !g_variant_lookup (event, "message", "&s", &message))
        continue;
      migration = cs_migration_read (group);
      if (g_str_equal (object, group->path) && g_str_equal (migration.target, run->node_id)
          && (g_str_equal (kind, "migration-failed") || g_str_equal (kind, "group-moved")))
        message = migration.state == CS_MIGRATION_RESUMING ? NULL : migration.error;
      else if (!g_str_equal (kind, "resource-failed") || !g_str_equal (strrchr (object, '/') + 1, migration.resource)
               || keeps_running (event))
        continue;
      g_free (run->why_restarted);
      run->why_restarted = g_strdup (message);
    }
}

/* For a live move whose group is online on the target: returns why it did not get there unharmed, or NULL. */
char *
cs_migration_jobs_why_restarted (CsEngine *self, const CsJobRun *run)
{
  CsGroup *group = run->why_restarted != NULL ? cs_model_get_group (self->model, run->target_id) : NULL;

  if (group == NULL || !cs_group_is_desired (group))
    return NULL;
  return g_strdup_printf (_ ("“%s” was restarted on node “%s”, because its live migration failed: %s"),
                          cs_group_get_name (group), cs_model_get_name (self->model, CS_OBJECT_NODE, run->node_id),
                          run->why_restarted);
}

/* Returns why a guest of the job is still running on its source, or NULL. */
char *
cs_migration_jobs_why_failed (CsEngine *self, const CsJobRun *run)
{
  g_autoptr (GPtrArray) groups = cs_migration_jobs_list_groups (self, run);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      const char *node = cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (group));
      const char *target = cs_model_get_name (self->model, CS_OBJECT_NODE, cs_migration_read (group).target);
      g_autofree char *why = NULL;
      CsFailedStart start;

      if (node == NULL || cs_ownership_is_moving (group)
          || (group->state != CS_GROUP_ONLINE && cs_migration_get_guest (self, group) == NULL))
        continue;
      if (run->waits == CS_WAITS_DOWN)
        why = cs_live_moves_why_no_drain (self, group);
      else if (cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Migration") >= run->revision)
        why = cs_migration_describe_failure (self, group);
      /* A restart would not help. */
      if (why != NULL && cs_failed_starts_find (self, group, cs_migration_read (group).target, &start)
          && start.is_missing)
        return g_strjoin ("; ", why, start.message, CS_FORMAT (_ ("it keeps running on node “%s”"), node), NULL);
      if (why != NULL)
        return g_strjoin ("; ", why, CS_FORMAT (_ ("it keeps running on node “%s”"), node),
                          CS_FORMAT (_ ("if it cannot wait, move it with a restart: cluster move %s %s --cold"),
                                     CS_WORD (cs_group_get_name (group)),
                                     target != NULL && run->waits == CS_WAITS_MOVE ? CS_WORD (target) : "--best"),
                          NULL);
    }
  return NULL;
}
