/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-migration-jobs.h"
#include "cs-migration.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-rebalance-job.h"
#include "cs-rebalance.h"

/* The job of Cluster.Rebalance. */

/* Returns a table from the id of each moving group to the id of its target. */
GHashTable *
cs_rebalance_job_list_moves (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  GHashTable *moves = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (cs_rebalance_is_moving (group))
        g_hash_table_insert (moves, g_strdup (group->id),
                             g_strdup (cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO)));
    }
  return moves;
}

guint
cs_rebalance_job_count_left (CsEngine *self, const CsJobRun *run, double *progress)
{
  GHashTableIter iter;
  guint left = 0;
  gpointer id;

  *progress = 0;
  g_hash_table_iter_init (&iter, run->moves);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      CsGroup *group = cs_model_get_group (self->model, id);
      gboolean is_busy = group != NULL && (cs_ownership_is_moving (group) || cs_migration_is_active (group));

      left += is_busy;
      *progress += (is_busy ? cs_migration_jobs_get_progress (group) : 1) / g_hash_table_size (run->moves);
    }
  return left;
}

/* Returns why a group has not arrived, or NULL. All moves must have ended. */
char *
cs_rebalance_job_why_failed (CsEngine *self, const CsJobRun *run)
{
  GHashTableIter iter;
  gpointer id, target;

  g_hash_table_iter_init (&iter, run->moves);
  while (g_hash_table_iter_next (&iter, &id, &target))
    {
      CsGroup *group = cs_model_get_group (self->model, id);
      char *why;

      if (group == NULL || (g_str_equal (cs_group_get_owner (group), target) && group->state != CS_GROUP_FAILED))
        continue;
      why = cs_migration_describe_failure (self, group);
      return why != NULL
               ? why
               : cs_phrase_with_hint (
                   CS_FORMAT (_ ("“%s” is not running on its target"), cs_group_get_name (group)),
                   CS_FORMAT (_ ("for details, run: cluster group explain %s"), CS_WORD (cs_group_get_name (group))));
    }
  return NULL;
}

/* Each move is called back by itself, because one that has just finished would fail a common transaction. */
void
cs_rebalance_job_cancel (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    if (cs_rebalance_is_moving (groups->pdata[i]))
      {
        CsTransaction *change = cs_engine_new_change (self, NULL);

        cs_ownership_call_back (self, change, groups->pdata[i]);
        cs_moves_commit (self, groups->pdata[i], change);
      }
}
