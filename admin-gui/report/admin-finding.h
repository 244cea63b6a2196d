/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-state.h"

G_BEGIN_DECLS

/**
 * AdminTopic:
 * @ADMIN_TOPIC_CLUSTER: the cluster and its quorum
 * @ADMIN_TOPIC_NODES: nodes
 * @ADMIN_TOPIC_FENCING: what cuts nodes off
 * @ADMIN_TOPIC_NETWORKS: networks
 * @ADMIN_TOPIC_GROUPS: groups
 * @ADMIN_TOPIC_RESOURCES: resources and their types
 * @ADMIN_TOPIC_PASSED: checks that found nothing, whatever they are about
 * @ADMIN_N_TOPICS: how many there are
 *
 * What a finding is about; reports follow this order.
 */
typedef enum
{
  ADMIN_TOPIC_CLUSTER,
  ADMIN_TOPIC_NODES,
  ADMIN_TOPIC_FENCING,
  ADMIN_TOPIC_NETWORKS,
  ADMIN_TOPIC_GROUPS,
  ADMIN_TOPIC_RESOURCES,
  ADMIN_TOPIC_PASSED,
  ADMIN_N_TOPICS,
} AdminTopic;

/**
 * AdminNews:
 * @ADMIN_NEWS_NONE: there is nothing to compare with
 * @ADMIN_NEWS_NEW: was not found the last time
 * @ADMIN_NEWS_SAME: was found the last time, too
 * @ADMIN_NEWS_GONE: was found the last time, and is not any more
 */
typedef enum
{
  ADMIN_NEWS_NONE,
  ADMIN_NEWS_NEW,
  ADMIN_NEWS_SAME,
  ADMIN_NEWS_GONE,
} AdminNews;

#define ADMIN_TYPE_FINDING (admin_finding_get_type ())
G_DECLARE_FINAL_TYPE (AdminFinding, admin_finding, ADMIN, FINDING, GObject)

AdminFinding     *admin_finding_new         (const char       *severity,
                                             const char       *path,
                                             const char       *what,
                                             const char       *why,
                                             const char       *advice);
AdminFinding     *admin_finding_new_from_variant (GVariant    *variant);
GVariant         *admin_finding_to_variant  (AdminFinding     *self);
AdminFinding     *admin_finding_copy        (AdminFinding     *self,
                                             AdminNews         news);

const AdminState *admin_finding_get_state   (AdminFinding     *self);
gboolean          admin_finding_is_passed   (AdminFinding     *self);
AdminTopic        admin_finding_get_topic   (AdminFinding     *self);
const char       *admin_finding_get_path    (AdminFinding     *self);
const char       *admin_finding_get_what    (AdminFinding     *self);
const char       *admin_finding_get_why     (AdminFinding     *self);
const char       *admin_finding_get_advice  (AdminFinding     *self);
AdminNews         admin_finding_get_news    (AdminFinding     *self);
const char       *admin_finding_get_news_word (AdminFinding   *self);
gboolean          admin_finding_is_same     (AdminFinding     *self,
                                             AdminFinding     *other);
int               admin_finding_compare     (AdminFinding     *self,
                                             AdminFinding     *other);
const char       *admin_topic_get_title     (AdminTopic        topic);

G_END_DECLS
