/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-simulation.h"

/* What must hold during a simulation and at its end. */

void
team_check_calls (Team *self, gboolean at_the_end)
{
  for (guint i = 0; i < self->calls->len; i++)
    {
      TeamCall *one = self->calls->pdata[i];

      if (one->answers > 1)
        team_violate (self, "call %u is answered %u times", i, one->answers);
      else if (at_the_end && one->answers == 0)
        team_violate (self, "call %u is never answered", i);
    }
}

static void
check_jobs (Team *self, TeamNode *node)
{
  g_autoptr (GPtrArray) jobs = cs_model_list (node->model, CS_OBJECT_JOB);

  for (guint i = 0; i < jobs->len; i++)
    {
      CsJob *job = jobs->pdata[i];

      if (job->state == CS_JOB_RUNNING)
        team_violate (self, "job %s of %s (%s of %s) never ends: %s", job->id, node->name, job->kind, job->target,
                      job->phase);
    }
}

/* Everything is mended and asked for: every resource runs, where the log says, and every node says so. */
void
team_check_end (Team *self)
{
  team_check_calls (self, TRUE);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      TeamNode *node = &self->nodes[i];
      g_autoptr (GPtrArray) resources = cs_model_list (node->model, CS_OBJECT_RESOURCE);

      check_jobs (self, node);
      if (g_hash_table_size (node->strays) > 0)
        team_violate (self, "a stray copy still runs on %s", node->name);
      if (!g_str_equal (cs_node_get_state (cs_model_get_node (node->model, node->id)), "up"))
        team_violate (self, "%s is %s for ever", node->name,
                      cs_node_get_state (cs_model_get_node (node->model, node->id)));
      for (guint j = 0; j < resources->len; j++)
        {
          CsResource *resource = resources->pdata[j];
          const char *where = team_runs_on (self, cs_resource_get_name (resource));

          if (*where == '\0' || !g_str_equal (where + 1, cs_group_get_owner (resource->group)))
            team_violate (self, "%s is owned by %s and runs on “%s”: %s", cs_resource_get_name (resource),
                          cs_group_get_owner (resource->group), where,
                          resource->reason != NULL ? resource->reason : "nobody says why");
          else if (resource->state != CS_RESOURCE_ONLINE || resource->group->state != CS_GROUP_ONLINE)
            team_violate (self, "%s shows %s as %s, its group as %s", node->name, cs_resource_get_name (resource),
                          cs_resource_state_to_string (resource->state),
                          cs_group_state_to_string (resource->group->state));
        }
    }
}
