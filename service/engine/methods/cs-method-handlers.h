/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* The handlers of the ENGINE_METHOD rows in cs-method-table.h. Each one answers its request, now or later. */

/* cs-calls-application.c */
void cs_method_cluster_apply (CsEngine *self, CsRequest *request);
void cs_method_cluster_create_application (CsEngine *self, CsRequest *request);
void cs_method_group_take_volume (CsEngine *self, CsRequest *request);

/* cs-calls-attribute.c */
void cs_method_change_attribute (CsEngine *self, CsRequest *request);
void cs_method_list_attributes (CsEngine *self, CsRequest *request);

/* cs-calls-capacity.c */
void cs_method_resource_report_demands (CsEngine *self, CsRequest *request);
void cs_method_cluster_rebalance (CsEngine *self, CsRequest *request);

/* cs-calls-checkpoint.c */
void cs_method_change_checkpoints (CsEngine *self, CsRequest *request);

/* cs-calls-cluster.c */
void cs_method_cluster_find (CsEngine *self, CsRequest *request);
void cs_method_cluster_create_group (CsEngine *self, CsRequest *request);
void cs_method_cluster_create_resource_type (CsEngine *self, CsRequest *request);
void cs_method_cluster_plan (CsEngine *self, CsRequest *request);
void cs_method_cluster_validate (CsEngine *self, CsRequest *request);
void cs_method_cluster_drill (CsEngine *self, CsRequest *request);
void cs_method_cluster_cancel_sequence (CsEngine *self, CsRequest *request);
void cs_method_cluster_update (CsEngine *self, CsRequest *request);
void cs_method_cluster_shutdown (CsEngine *self, CsRequest *request);
void cs_method_resource_type_delete (CsEngine *self, CsRequest *request);

/* cs-calls-fence.c */
void cs_method_alert_delete (CsEngine *self, CsRequest *request);
void cs_method_alert_test (CsEngine *self, CsRequest *request);
void cs_method_cluster_create_alert (CsEngine *self, CsRequest *request);
void cs_method_cluster_create_fence_device (CsEngine *self, CsRequest *request);
void cs_method_fence_device_delete (CsEngine *self, CsRequest *request);
void cs_method_fence_device_test (CsEngine *self, CsRequest *request);
void cs_method_node_set_fence_levels (CsEngine *self, CsRequest *request);
void cs_method_node_drill_fence (CsEngine *self, CsRequest *request);
void cs_method_node_fence (CsEngine *self, CsRequest *request);

/* cs-calls-group.c */
void cs_method_group_online (CsEngine *self, CsRequest *request);
void cs_method_group_offline (CsEngine *self, CsRequest *request);
void cs_method_group_delete (CsEngine *self, CsRequest *request);
void cs_method_group_set_preferred_owners (CsEngine *self, CsRequest *request);
void cs_method_group_add_dependency (CsEngine *self, CsRequest *request);
void cs_method_group_remove_dependency (CsEngine *self, CsRequest *request);
void cs_method_group_create_resource (CsEngine *self, CsRequest *request);
void cs_method_group_hold (CsEngine *self, CsRequest *request);
void cs_method_group_release (CsEngine *self, CsRequest *request);
void cs_method_group_cancel_operation (CsEngine *self, CsRequest *request);
void cs_method_group_plan (CsEngine *self, CsRequest *request);

/* cs-calls-member.c */
void cs_method_cluster_add_network (CsEngine *self, CsRequest *request);
void cs_method_network_remove (CsEngine *self, CsRequest *request);
void cs_method_cluster_add_node (CsEngine *self, CsRequest *request);
void cs_method_node_evict (CsEngine *self, CsRequest *request);
void cs_method_node_replace (CsEngine *self, CsRequest *request);
void cs_method_node_confirm_down (CsEngine *self, CsRequest *request);

/* cs-calls-move.c */
void cs_method_group_move (CsEngine *self, CsRequest *request);
void cs_method_group_test_failover (CsEngine *self, CsRequest *request);

/* cs-calls-node.c */
void cs_method_node_pause (CsEngine *self, CsRequest *request);
void cs_method_node_check_readiness (CsEngine *self, CsRequest *request);
void cs_method_node_resume (CsEngine *self, CsRequest *request);
void cs_method_node_stop (CsEngine *self, CsRequest *request);
void cs_method_node_start (CsEngine *self, CsRequest *request);

/* cs-calls-object.c */
void cs_method_rename_object (CsEngine *self, CsRequest *request);
void cs_method_set_properties (CsEngine *self, CsRequest *request);
void cs_method_reset_properties (CsEngine *self, CsRequest *request);
void cs_method_set_private_properties (CsEngine *self, CsRequest *request);
void cs_method_explain (CsEngine *self, CsRequest *request);
void cs_method_job_cancel (CsEngine *self, CsRequest *request);

/* cs-calls-probe.c */
void cs_method_resource_probe (CsEngine *self, CsRequest *request);

/* cs-calls-quorum.c */
void cs_method_quorum_set_votes (CsEngine *self, CsRequest *request);
void cs_method_quorum_force_quorum (CsEngine *self, CsRequest *request);
void cs_method_quorum_what_if_down (CsEngine *self, CsRequest *request);

/* cs-calls-resource.c */
void cs_method_resource_online (CsEngine *self, CsRequest *request);
void cs_method_resource_offline (CsEngine *self, CsRequest *request);
void cs_method_resource_restart (CsEngine *self, CsRequest *request);
void cs_method_resource_fail (CsEngine *self, CsRequest *request);
void cs_method_set_maintenance (CsEngine *self, CsRequest *request);
void cs_method_resource_reset_failures (CsEngine *self, CsRequest *request);
void cs_method_resource_confirm_offline (CsEngine *self, CsRequest *request);

/* cs-calls-structure.c */
void cs_method_resource_delete (CsEngine *self, CsRequest *request);
void cs_method_resource_move_to_group (CsEngine *self, CsRequest *request);
void cs_method_change_dependencies (CsEngine *self, CsRequest *request);
void cs_method_resource_can_depend_on (CsEngine *self, CsRequest *request);
void cs_method_add_or_remove_owner (CsEngine *self, CsRequest *request);
void cs_method_resource_validate_private_properties (CsEngine *self, CsRequest *request);

/* cs-calls-problem.c */
void cs_method_cluster_get_problems (CsEngine *self, CsRequest *request);
void cs_method_cluster_acknowledge_problem (CsEngine *self, CsRequest *request);
void cs_method_cluster_unacknowledge_problem (CsEngine *self, CsRequest *request);
void cs_method_group_clear_failures (CsEngine *self, CsRequest *request);

G_END_DECLS
