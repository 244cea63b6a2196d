/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-run-check.h"

/* Where an obstacle lies. Each condition has one topic. */
typedef enum
{
  CS_TOPIC_MOVE = 1 << 0,
  CS_TOPIC_LEASE = 1 << 1,
  CS_TOPIC_CONTROL = 1 << 2, /* the cluster is not acting on the resource now */
  CS_TOPIC_COPIES = 1 << 3,  /* something of the group may be running where it should not */
  CS_TOPIC_RIVALS = 1 << 4,
  CS_TOPIC_ROOM = 1 << 5,
  CS_TOPIC_PROVIDERS = 1 << 6,
  CS_TOPIC_NODE = 1 << 7,         /* the owner is unsuitable, and another node might do */
  CS_TOPIC_DEPENDENCIES = 1 << 8, /* resources that it depends on */
  CS_TOPIC_ORDER = 1 << 9,        /* another start or stop comes first */

  CS_TOPICS_OTHER_GROUPS = CS_TOPIC_RIVALS | CS_TOPIC_ROOM | CS_TOPIC_PROVIDERS,
  /* The conditions of these topics also answer for a whole group. The others always get a resource. */
  CS_TOPICS_OF_GROUP = CS_TOPIC_MOVE | CS_TOPIC_LEASE | CS_TOPIC_COPIES | CS_TOPICS_OTHER_GROUPS,
  CS_TOPICS_ALL = (CS_TOPIC_ORDER << 1) - 1,
} CsRunTopic;

CsRunVerdict
cs_conditions_check (CsEngine *self, CsResource *resource, CsRunQuestion question, CsRunTopic topics, CsWhy **why);
CsRunVerdict
cs_conditions_check_group (CsEngine *self, CsGroup *group, CsRunQuestion question, CsRunTopic topics, CsWhy **why);
CsGroupState cs_conditions_get_state (CsEngine *self, CsGroup *group);
