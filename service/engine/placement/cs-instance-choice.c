/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-fitness.h"
#include "cs-instance-choice.h"
#include "cs-placement-rules.h"
#include "cs-probe-state.h"

/* Which nodes have the instances of a clone. */

static gboolean
is_in_use (CsPlacement *placement, CsGroup *instance)
{
  CsNode *node = cs_model_get_node (placement->engine->model, instance->node);
  gboolean is_used = cs_clone_get_primary (instance->clone, node->id) != NULL;

  for (guint i = 0; i < instance->resources->len; i++)
    is_used |= cs_probe_get_copy (placement->engine, instance->resources->pdata[i], node) != NULL;
  return is_used;
}

static gint64
score_instance (CsPlacement *placement, CsGroup *instance)
{
  CsNode *node = cs_model_get_node (placement->engine->model, instance->node);
  gint64 score = cs_placement_rules_get_score (placement->engine->model, instance, node);

  if (is_in_use (placement, instance))
    return G_MAXINT64;
  return cs_fitness_rate (placement, instance, node) * G_MAXUINT32 + CLAMP (score, -G_MAXINT32, G_MAXINT32);
}

static gint64
rank_instance (CsPlacement *placement, CsGroup *instance)
{
  CsNode *node = cs_model_get_node (placement->engine->model, instance->node);
  g_autofree const char **preferred = cs_properties_get_strv (&instance->properties, CS_GROUP_PREFERRED_OWNERS);
  gint64 place = 0, rank;

  while (preferred[place] != NULL && !g_str_equal (preferred[place], node->id))
    place++;
  rank = -place * 2 + (*cs_properties_get_string (&instance->properties, CS_GROUP_LAST_OWNER) != '\0' ? 1 : 0);
  return rank * G_MAXINT - cs_placement_get_load (placement, node);
}

/* The first in this order gets an instance first and loses it last: one that is in use, then by fitness, by the
 * placement rules and by rank. */
static int
compare_ranks (gconstpointer a, gconstpointer b, gpointer placement)
{
  gint64 first = score_instance (placement, *(CsGroup *const *) a),
         second = score_instance (placement, *(CsGroup *const *) b);

  if (first == second)
    {
      first = rank_instance (placement, *(CsGroup *const *) a);
      second = rank_instance (placement, *(CsGroup *const *) b);
    }
  return first > second ? -1 : first < second;
}

/* Sorts @instances so that those which should stay come first. */
void
cs_instance_choice_sort (CsPlacement *placement, GPtrArray *instances)
{
  g_ptr_array_sort_with_data (instances, compare_ranks, placement);
}

/* Returns the instances of @clone that should get their nodes now, and counts them in @placement. */
GPtrArray *
cs_instance_choice_add (CsPlacement *placement, const CsGroup *clone)
{
  CsModel *model = placement->engine->model;
  guint wanted = cs_properties_get_uint (&clone->properties, CS_GROUP_INSTANCE_COUNT);
  guint count = cs_clone_placement_count_instances (placement, clone) - placement->n_released;
  GPtrArray *added = g_ptr_array_new ();

  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      g_autofree char *why_not = NULL;

      if (*cs_placement_get_owner (placement, instance) != '\0')
        continue;
      why_not = cs_placement_why_not (placement, instance, cs_model_get_node (model, instance->node));
      if (why_not == NULL)
        g_ptr_array_add (added, instance);
    }
  if (wanted == 0)
    return added;
  cs_instance_choice_sort (placement, added);
  g_ptr_array_set_size (added, (int) MIN (added->len, wanted - MIN (count, wanted)));
  for (guint i = 0; i < added->len; i++)
    cs_placement_assign (placement, added->pdata[i], cs_model_get_node (model, ((CsGroup *) added->pdata[i])->node));
  return added;
}
