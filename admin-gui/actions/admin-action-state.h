/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

gboolean admin_action_can_online          (ClusterObject *object);
gboolean admin_action_can_offline         (ClusterObject *object);
gboolean admin_action_can_fail            (ClusterObject *object);
gboolean admin_action_can_move            (ClusterObject *object);
gboolean admin_action_can_hold            (ClusterObject *object);
gboolean admin_action_can_release         (ClusterObject *object);
gboolean admin_action_can_maintain        (ClusterObject *object);
gboolean admin_action_can_end_maintenance (ClusterObject *object);
gboolean admin_action_can_forget          (ClusterObject *object);
gboolean admin_action_can_pause           (ClusterObject *object);
gboolean admin_action_can_drain           (ClusterObject *object);
gboolean admin_action_can_resume          (ClusterObject *object);
gboolean admin_action_can_stop            (ClusterObject *object);
gboolean admin_action_can_start           (ClusterObject *object);
gboolean admin_action_can_confirm_offline (ClusterObject *object);
gboolean admin_action_can_confirm_down    (ClusterObject *object);
gboolean admin_action_can_fence           (ClusterObject *object);
gboolean admin_action_can_vote            (ClusterObject *object);
gboolean admin_action_can_lose_vote       (ClusterObject *object);
gboolean admin_action_can_have_weight     (ClusterObject *object);
gboolean admin_action_can_have_witness    (ClusterObject *object);
gboolean admin_action_can_lose_witness    (ClusterObject *object);
gboolean admin_action_can_force_quorum    (ClusterObject *object);
gboolean admin_action_can_evict           (ClusterObject *object);
gboolean admin_action_can_change_group    (ClusterObject *resource);
gboolean admin_action_is_server           (ClusterObject *resource);
gboolean admin_action_can_reload          (ClusterObject *resource);
gboolean admin_action_can_compare         (ClusterObject *resource);
gboolean admin_action_has_checkpoints     (ClusterObject *resource);
gboolean admin_action_can_choose_fence    (ClusterObject *node);
gboolean admin_action_can_delete          (ClusterObject *object);
gboolean admin_action_can_destroy         (ClusterObject *object);
gboolean admin_action_can_raise_level     (ClusterObject *cluster);
gboolean admin_action_can_leave           (ClusterObject *cluster);
gboolean admin_action_can_promote         (ClusterObject *group);
gboolean admin_action_has_providers       (ClusterObject *group);
gboolean admin_action_has_load            (ClusterClient *client);
gboolean admin_action_can_rebalance       (ClusterObject *cluster);
gboolean admin_action_can_start_sequence  (ClusterObject *object);
gboolean admin_action_can_drill           (ClusterObject *group);
gboolean admin_action_can_drill_fence     (ClusterObject *node);

G_END_DECLS
