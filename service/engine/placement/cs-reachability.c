/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fitness.h"
#include "cs-reachability.h"

/* Keeps groups from the nodes on which clients could not reach their addresses. */

/* Why @group should go to @node only if no other node is left. */
char *
cs_reachability_why_rather_not (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  return cs_fitness_judge (placement, group, node, CS_TO_BE_REACHED).why;
}
