/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-group-steps.h"
#include "cs-phrase.h"
#include "cs-step-check.h"
#include "cs-step-dependents.h"
#include "cs-ties.h"

#define DEPENDENT_KEY "dependent-%s"

/* A primary role stops with its instance. */
static void
add_primaries (GPtrArray *groups, const CsGroup *clone)
{
  for (guint i = 0; i < clone->primaries->len; i++)
    if (!g_ptr_array_find (groups, clone->primaries->pdata[i], NULL))
      g_ptr_array_add (groups, clone->primaries->pdata[i]);
}

static GPtrArray *
list_dependents (CsModel *model, CsGroup *group)
{
  GPtrArray *groups = cs_ties_collect (model, group);
  guint n_tied = groups->len;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *provider = groups->pdata[i];
      g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (model, provider);

      if (provider->part == CS_PART_INSTANCE && i >= n_tied)
        add_primaries (groups, provider->clone);
      for (guint j = 0; j < dependents->len; j++)
        {
          CsGroup *dependent = dependents->pdata[j];
          const CsLink *link = cs_group_links_find (model, dependent, provider);

          if (link == NULL || g_ptr_array_find (groups, dependent, NULL))
            continue;
          if (link->flags & (CS_LINK_SAME_NODE | CS_LINK_PREFER_NODE))
            g_ptr_array_extend_and_steal (groups, cs_ties_collect (model, dependent));
          else if (cs_link_is_binding (link))
            g_ptr_array_add (groups, dependent);
        }
    }
  return g_ptr_array_remove_range (groups, 0, n_tied);
}

GPtrArray *
cs_step_note_dependents (CsEngine *self, CsSequence *sequence, CsGroup *group)
{
  GPtrArray *dependents = list_dependents (self->model, group);

  for (guint i = dependents->len; i-- > 0;)
    {
      CsGroup *dependent = dependents->pdata[i];

      if (dependent->state != CS_GROUP_OFFLINE && cs_step_is_healthy (self, dependent))
        g_variant_dict_insert (sequence->data, CS_FORMAT (DEPENDENT_KEY, dependent->id), "b", TRUE);
      else
        g_ptr_array_remove_index (dependents, i);
    }
  return dependents;
}

CsGroup *
cs_step_watch_dependents (CsStepRun *run, CsGroup *group)
{
  g_autoptr (GPtrArray) dependents = list_dependents (run->engine->model, group);
  CsGroup *awaited = NULL;

  for (guint i = 0; i < dependents->len; i++)
    {
      CsGroup *dependent = dependents->pdata[i];
      const char *owner = cs_group_get_owner (dependent);

      if (!g_variant_dict_contains (run->sequence->data, CS_FORMAT (DEPENDENT_KEY, dependent->id))
          || (*owner == '\0' && dependent->part == CS_PART_INSTANCE))
        continue;
      if (*owner != '\0')
        cs_step_check_watch (run, dependent, owner);
      if (!cs_step_is_settled (run->engine, dependent))
        awaited = dependent;
    }
  return awaited;
}
