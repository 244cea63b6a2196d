/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-chosen-check.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-failover-history.h"
#include "cs-fitness.h"
#include "cs-group-links.h"
#include "cs-migration.h"
#include "cs-probe-state.h"
#include "cs-reach.h"
#include "cs-reviews.h"
#include "cs-run.h"
#include "cs-ties.h"

/* Whether a node is fit for a group, by what has gone wrong there. cs_placement_why_not() says whether it may own the
 * group at all. Source: README.md. */

#define FREE_FAILOVERS 4

typedef struct
{
  const CsPlacement *placement;
  CsEngine *engine;
  CsGroup *group;
  CsNode *node;
  gint64 rest_us; /* in: the row's duration; out: what is left of it */
} Question;

static char *
check_back_off (Question *q)
{
  q->rest_us = q->group->part == CS_PART_PRIMARY ? cs_failover_get_back_off (q->engine, q->group, q->node->id) : 0;
  return q->rest_us > 0 ? g_strdup (_ ("it failed as primary and is tried again shortly")) : NULL;
}

static char *
check_round (Question *q)
{
  return cs_failover_why_not_again (q->engine, q->group, q->node);
}

static char *
check_failure (Question *q)
{
  q->rest_us = cs_failover_get_rest (q->engine, q->group, q->node, q->rest_us);
  return q->rest_us > 0 ? g_strdup_printf (_ ("“%s” recently failed there"), cs_group_get_name (q->group)) : NULL;
}

/* This bounds the moves if a fault comes and goes. */
static char *
check_repeated_failure (Question *q)
{
  return cs_failover_count (q->engine, q->group) >= FREE_FAILOVERS ? check_failure (q) : NULL;
}

static char *
check_migration (Question *q)
{
  GHashTable *targets = cs_engine_group_run (q->group)->migration.failed_targets;

  if (targets == NULL || !g_hash_table_contains (targets, q->node->id)
      || !cs_migration_has_stayed (q->engine, q->group))
    return NULL;
  return g_strdup (_ ("a live migration to it has failed"));
}

static char *
check_reach (Question *q)
{
  const CsReachFault *fault = cs_reach_get_fault (q->engine, q->group, q->node->id);

  return fault != NULL && cs_group_is_desired (q->group) ? g_strdup (fault->why) : NULL;
}

/* The node has lost the clients' network, and the owner has not. */
static char *
check_network (Question *q)
{
  const CsReachFault *fault = cs_reach_get_fault (q->engine, q->group, q->node->id), *own;

  if (fault == NULL || fault->kind < CS_REACH_GATEWAY)
    return NULL;
  own = cs_reach_get_fault (q->engine, q->group, cs_placement_get_owner (q->placement, q->group));
  return own == NULL || own->kind < fault->kind ? check_reach (q) : NULL;
}

static char *
check_obstacle (Question *q)
{
  CsFailedStart start;

  if (!q->placement->has_findings || !cs_failed_starts_find_obstacle (q->engine, q->group, q->node->id, &start))
    return NULL;
  return g_strdup_printf (_ ("“%s” cannot start there: %s"), cs_resource_get_name (start.resource), start.message);
}

static char *
check_last_start (Question *q)
{
  CsFailedStart start;

  if (!q->placement->has_findings || !cs_failed_starts_find_failure (q->engine, q->group, q->node->id, &start))
    return NULL;
  return g_strdup_printf (_ ("“%s” failed there: %s"), cs_resource_get_name (start.resource), start.message);
}

static char *
check_ids (Question *q)
{
  return q->placement->has_findings && cs_reviews_have_other_ids (q->engine, q->group, q->node)
           ? g_strdup (_ ("its user or group IDs differ from the owner's"))
           : NULL;
}

static gboolean
has_recent_miss (const CsHealthResult *check)
{
  return check->is_flaky || (check->acts && check->state == CS_HEALTH_MISSED);
}

/* Looks at the checked resources of the instances that the group would need on the node. */
static char *
check_instances (Question *q, gboolean wants_clean)
{
  const GArray *links = cs_group_links_get (q->engine->model, q->group);

  for (guint i = 0; i < links->len && q->group->part == CS_PART_NONE; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *clone = cs_model_get_group (q->engine->model, link->provider), *instance = NULL;

      if (clone != NULL && !(link->flags & CS_LINK_PRIMARY)
          && cs_group_links_is_anchor (q->engine->model, q->group, link))
        instance = cs_clone_get_instance (clone, q->node->id);
      for (guint j = 0; instance != NULL && j < instance->resources->len; j++)
        {
          CsResource *one = instance->resources->pdata[j];

          if (*cs_resource_get_health_check (one) != '\0' && cs_probe_is_desired (one)
              && (one->state != CS_RESOURCE_ONLINE || cs_health_is_sick (&one->check)
                  || (wants_clean && has_recent_miss (&one->check))))
            return g_strdup_printf (_ ("“%s” does not pass its health check there"), cs_resource_get_name (one));
        }
    }
  return NULL;
}

static char *
check_sick_instance (Question *q)
{
  return check_instances (q, FALSE);
}

static char *
check_flaky_instance (Question *q)
{
  return check_instances (q, TRUE);
}

#define CHOICE (CS_TO_START | CS_TO_FAIL_OVER | CS_TO_MOVE)
#define UNTIL_REPAIRED N_ ("until it is repaired")

/* The worst comes first. FailoverPeriodMs limits each duration. */
static const struct
{
  char *(*check) (Question *q);
  CsOccasion barred, last_resort;
  gboolean is_for_tie; /* the groups that must run on the same node count too */
  gint64 duration_us;
  const char *end;
} rows[] = {
  /* clang-format off */
  { check_migration, CS_TO_MIGRATE, 0, TRUE, 0, N_("until the group has moved") },
  { check_back_off, CHOICE, 0, FALSE },
  { check_round, CS_TO_FAIL_OVER, 0, FALSE, 0, N_("until the next retry") },
  { check_network, CS_TO_FAIL_OVER | CS_TO_MOVE | CS_TO_OBEY, CHOICE | CS_TO_BE_REACHED, TRUE, 0, UNTIL_REPAIRED },
  { check_reach, CS_TO_IMPROVE | CS_TO_ESCAPE | CS_TO_RETRY | CS_TO_MAINTAIN, CHOICE | CS_TO_BE_REACHED, TRUE, 0, UNTIL_REPAIRED },
  { check_sick_instance, CS_TO_ESCAPE | CS_TO_RETRY | CS_TO_SWITCH, CHOICE, TRUE, 0, UNTIL_REPAIRED },
  { check_obstacle, CS_TO_IMPROVE | CS_TO_RETRY | CS_TO_RECONNECT | CS_TO_MAINTAIN, CHOICE, TRUE, 0, UNTIL_REPAIRED },
  { check_last_start, CS_TO_RECONNECT, CHOICE, TRUE, 0, N_("until a start succeeds there or a review sees a repair") },
  { check_flaky_instance, 0, CHOICE, TRUE, 0, UNTIL_REPAIRED },
  { check_ids, 0, CHOICE, TRUE, 0, UNTIL_REPAIRED },
  { check_failure, CS_TO_IMPROVE, 0, TRUE, CS_WHOLE_PERIOD_US },
  { check_failure, CS_TO_DISPLACE, 0, FALSE, G_TIME_SPAN_HOUR },
  { check_failure, CS_TO_FOLLOW, 0, FALSE, CS_RECENT_FAILURE_US },
  { check_repeated_failure, CS_TO_ESCAPE, 0, FALSE, CS_RECENT_FAILURE_US },
  { check_failure, 0, CHOICE, TRUE, CS_RECENT_FAILURE_US },
};
/* clang-format on */

/* The reason and the end are those of the first row with the resulting grade. Free it with cs_fitness_clear(). */
CsFitness
cs_fitness_judge (const CsPlacement *placement, CsGroup *group, CsNode *node, CsOccasion occasion)
{
  CsEngine *engine = placement->engine;
  g_autoptr (GPtrArray) tie = NULL;
  CsFitness self = { CS_FIT };

  for (guint i = 0; i < G_N_ELEMENTS (rows) && self.grade != CS_BARRED; i++)
    {
      CsGrade grade = rows[i].barred & occasion ? CS_BARRED : rows[i].last_resort & occasion ? CS_LAST_RESORT : CS_FIT;

      if (grade != CS_FIT && rows[i].is_for_tie && tie == NULL && cs_group_links_has_any (engine->model, group))
        tie = cs_ties_collect (engine->model, group);
      for (guint j = 0; grade != CS_FIT && j < (rows[i].is_for_tie && tie != NULL ? tie->len : 1); j++)
        {
          Question question = { placement, engine, j == 0 ? group : tie->pdata[j], node, rows[i].duration_us };
          g_autofree char *why = j == 0 || cs_group_is_desired (question.group) ? rows[i].check (&question) : NULL;

          self.penalty |= why != NULL ? 1U << (G_N_ELEMENTS (rows) - i) : 0;
          if (why == NULL || grade <= self.grade)
            continue;
          g_free (self.why);
          self = (CsFitness){ grade, self.penalty, g_steal_pointer (&why), rows[i].end, question.rest_us };
        }
    }
  return self;
}

void
cs_fitness_clear (CsFitness *self)
{
  g_clear_pointer (&self->why, g_free);
}

/* Returns NULL unless @node is barred. */
char *
cs_fitness_why_barred (const CsPlacement *placement, CsGroup *group, CsNode *node, CsOccasion occasion)
{
  g_auto (CsFitness) fitness = cs_fitness_judge (placement, group, node, occasion);

  return fitness.grade == CS_BARRED ? g_steal_pointer (&fitness.why) : NULL;
}

/* Returns 0 for a fit node, and less for a worse one. */
gint64
cs_fitness_rate (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_auto (CsFitness) fitness = cs_fitness_judge (placement, group, node, CS_TO_START);

  return -(gint64) fitness.penalty;
}

/* Likewise, but only the clients' network counts. */
gint64
cs_fitness_rate_reach (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_auto (CsFitness) fitness = cs_fitness_judge (placement, group, node, CS_TO_BE_REACHED);

  return -(gint64) fitness.penalty;
}

/* Returns the microseconds for which @node stays barred: 0 if it is not, and G_MAXINT64 if time does not end it. */
gint64
cs_fitness_get_wait (const CsPlacement *placement, CsGroup *group, CsNode *node, CsOccasion occasion)
{
  g_auto (CsFitness) fitness = cs_fitness_judge (placement, group, node, occasion);

  return fitness.grade != CS_BARRED ? 0 : fitness.end != NULL ? G_MAXINT64 : fitness.rest_us;
}
