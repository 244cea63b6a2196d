/* SPDX-License-Identifier: GPL-2.0-or-later */

/*
 * Every D-Bus method of the service has one row here. A method without a row is refused.
 *
 *   KIND_METHOD (interface, method, arguments, action, flags, options, validation, handler)
 *
 * arguments:  the type of the input arguments, without the trailing options
 * action:     the polkit action, a CsBusAction without its prefix
 * flags:      CsMethodFlags without their prefix
 * options:    the method's own options as "name:type name:type", or NULL
 * validation: NULL, or a function in main/cs-service-methods.c that runs before the handler. It makes the checks that
 *             need I/O, or routes the call elsewhere.
 * handler:    the function that answers. KIND says where it is:
 *
 *   ENGINE    engine/methods/, declared in cs-method-handlers.h
 *   DATABASE  database/, declared in cs-database-calls-private.h
 *   SETUP     setup/cs-setup-calls.c; also served on a machine that belongs to no cluster
 *   SERVICE   main/cs-service-methods.c
 *   PEER      main/cs-service-methods.c; called by other nodes only, and not on the bus
 *   BUS       bus/cs-bus-here.c; has no validation
 *
 * To read the table, include cs-method.h, define the row macros that you need, and include this file inside an array
 * initializer. The other rows expand to OTHER_METHOD, which is empty by default. So each layer links only to its own
 * handlers. The macros are undefined again at the end.
 */

/* clang-format off */
#ifndef OTHER_METHOD
#define OTHER_METHOD(...)
#endif
#ifndef BUS_METHOD
#define BUS_METHOD OTHER_METHOD
#endif
#ifndef ENGINE_METHOD
#define ENGINE_METHOD OTHER_METHOD
#endif
#ifndef DATABASE_METHOD
#define DATABASE_METHOD OTHER_METHOD
#endif
#ifndef SETUP_METHOD
#define SETUP_METHOD OTHER_METHOD
#endif
#ifndef SERVICE_METHOD
#define SERVICE_METHOD OTHER_METHOD
#endif
#ifndef PEER_METHOD
#define PEER_METHOD OTHER_METHOD
#endif

#define CHANGES CS_METHOD_CHANGES
#define OPTIONS CS_METHOD_OPTIONS
#define FENCING_POLICY CS_METHOD_FENCING_POLICY
#define EXCLUSIVE CS_METHOD_EXCLUSIVE
#define SHARED CS_METHOD_SHARED
#define LARGE CS_METHOD_LARGE

ENGINE_METHOD ("org.cluster.Alert", "Rename", "(s)", ADMINISTER, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_rename_object)
ENGINE_METHOD ("org.cluster.Alert", "SetProperties", "(a{sv})", ADMINISTER, CHANGES, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.Alert", "ResetProperties", "(as)", ADMINISTER, CHANGES, NULL, NULL, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.Alert", "Test", "()", ADMINISTER, CHANGES, NULL, test_alert, cs_method_alert_test)
ENGINE_METHOD ("org.cluster.Alert", "Delete", "()", ADMINISTER, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_alert_delete)

ENGINE_METHOD ("org.cluster.Cluster", "Find", "(ss)", VIEW, 0, NULL, NULL, cs_method_cluster_find)
BUS_METHOD ("org.cluster.Cluster", "GetObjects", "()", VIEW, 0, NULL, NULL, return_packed)
BUS_METHOD ("org.cluster.Cluster", "GetCompressedObjects", "()", VIEW, 0, NULL, NULL, return_compressed)
ENGINE_METHOD ("org.cluster.Cluster", "Rename", "(s)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_rename_object)
ENGINE_METHOD ("org.cluster.Cluster", "SetProperties", "(a{sv})", CONFIGURE, CHANGES | FENCING_POLICY, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.Cluster", "ResetProperties", "(as)", CONFIGURE, CHANGES, NULL, NULL, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.Cluster", "SetPrivateProperties", "(a{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_set_private_properties)
ENGINE_METHOD ("org.cluster.Cluster", "CreateGroup", "(sa{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_cluster_create_group)
ENGINE_METHOD ("org.cluster.Cluster", "CreateApplication", "(sa{sv}a(sssa{sv}a{sv}))", CONFIGURE, CHANGES | SHARED, "start:b", provide_volume, cs_method_cluster_create_application)
SERVICE_METHOD ("org.cluster.Cluster", "ListCandidates", "()", OPERATE, OPTIONS, "node:o", route_to_node, list_candidates)
SERVICE_METHOD ("org.cluster.Cluster", "Adopt", "(as)", CONFIGURE, CHANGES, "node:o group:s addresses:as data:as check:s clone:b harmless-copies:b copy-configuration:b with:o primary:b size:s second-node:s", route_adoption, adopt_units)
SERVICE_METHOD ("org.cluster.Cluster", "AdoptGuests", "()", CONFIGURE, CHANGES, NULL, route_adoption, adopt_guests)
ENGINE_METHOD ("org.cluster.Cluster", "CreateResourceType", "(sssa{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_cluster_create_resource_type)
ENGINE_METHOD ("org.cluster.Cluster", "CreateAlert", "(sa{sv})", ADMINISTER, CHANGES, NULL, NULL, cs_method_cluster_create_alert)
ENGINE_METHOD ("org.cluster.Cluster", "CreateFenceDevice", "(ssa{sv})", ADMINISTER, CHANGES, NULL, check_fence_agent, cs_method_cluster_create_fence_device)
SERVICE_METHOD ("org.cluster.Cluster", "ListFenceAgents", "()", VIEW, OPTIONS, NULL, NULL, ask_fence_agents)
SERVICE_METHOD ("org.cluster.Cluster", "DescribeFenceAgent", "(s)", VIEW, OPTIONS, NULL, NULL, ask_fence_agents)
ENGINE_METHOD ("org.cluster.Cluster", "AddNetwork", "(as)", ADMINISTER, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_cluster_add_network)
ENGINE_METHOD ("org.cluster.Cluster", "AddNode", "(sa{sv})", ADMINISTER, CHANGES, NULL, check_new_node, cs_method_cluster_add_node)
ENGINE_METHOD ("org.cluster.Cluster", "Apply", "(a(osav))", CONFIGURE, CHANGES | EXCLUSIVE, "revisions:a{ot}", NULL, cs_method_cluster_apply)
ENGINE_METHOD ("org.cluster.Cluster", "Plan", "(a(osav))", VIEW, OPTIONS, NULL, NULL, cs_method_cluster_plan)
ENGINE_METHOD ("org.cluster.Cluster", "Explain", "()", VIEW, OPTIONS, "decision:t exclusions:b", route_recorded, cs_method_explain)
ENGINE_METHOD ("org.cluster.Cluster", "Validate", "()", VIEW, OPTIONS | LARGE, "object:o passed:b", check_values, cs_method_cluster_validate)
DATABASE_METHOD ("org.cluster.Cluster", "Backup", "(s)", ADMINISTER, CHANGES, NULL, NULL, cs_database_calls_backup)
DATABASE_METHOD ("org.cluster.Cluster", "ListBackups", "(s)", ADMINISTER, OPTIONS, NULL, NULL, cs_database_calls_backups)
DATABASE_METHOD ("org.cluster.Cluster", "Restore", "(s)", ADMINISTER, CHANGES, "skip-invalid:b", NULL, cs_database_calls_restore)
DATABASE_METHOD ("org.cluster.Cluster", "Export", "()", VIEW, OPTIONS, "object:o format:u proposed:s merge:b redacted:b", NULL, cs_database_calls_export)
DATABASE_METHOD ("org.cluster.Cluster", "Import", "(s)", CONFIGURE, CHANGES, "merge:b", NULL, cs_database_calls_import)
DATABASE_METHOD ("org.cluster.Cluster", "Events", "()", VIEW, OPTIONS | LARGE, "since:t until:t after:t before:t limit:u object:o objects:ao severity:s kind:s", NULL, cs_database_calls_events)
ENGINE_METHOD ("org.cluster.Cluster", "GetProblems", "()", VIEW, 0, NULL, NULL, cs_method_cluster_get_problems)
ENGINE_METHOD ("org.cluster.Cluster", "AcknowledgeProblem", "(s)", OPERATE, CHANGES, "until:t", NULL, cs_method_cluster_acknowledge_problem)
ENGINE_METHOD ("org.cluster.Cluster", "UnacknowledgeProblem", "(s)", OPERATE, CHANGES, NULL, NULL, cs_method_cluster_unacknowledge_problem)
SERVICE_METHOD ("org.cluster.Cluster", "GetOutages", "()", VIEW, OPTIONS | LARGE, "since:t until:t limit:u object:o periods:b gaps:b availability:b", NULL, cs_service_get_outages)
SERVICE_METHOD ("org.cluster.Cluster", "GetStatistics", "()", VIEW, 0, NULL, NULL, get_statistics)
DATABASE_METHOD ("org.cluster.Cluster", "History", "()", VIEW, OPTIONS | LARGE, "since:t until:t after:t before:t limit:u object:o", NULL, cs_database_calls_history)
DATABASE_METHOD ("org.cluster.Cluster", "StateAt", "(t)", VIEW, OPTIONS | LARGE, "object:o", NULL, cs_database_calls_state_at)
DATABASE_METHOD ("org.cluster.Cluster", "Undo", "(t)", CONFIGURE, CHANGES, "earlier:at", NULL, cs_database_calls_undo)
ENGINE_METHOD ("org.cluster.Cluster", "SetAttribute", "(sss)", CONFIGURE, CHANGES, "lifetime:s delay-ms:u state:b linearizable:b expected:s unless-node:s", cs_service_catch_up, cs_method_change_attribute)
ENGINE_METHOD ("org.cluster.Cluster", "DeleteAttribute", "(ss)", CONFIGURE, CHANGES, "lifetime:s delay-ms:u state:b linearizable:b", cs_service_catch_up, cs_method_change_attribute)
ENGINE_METHOD ("org.cluster.Cluster", "ListAttributes", "()", VIEW, OPTIONS, "node:s name:s linearizable:b", cs_service_catch_up, cs_method_list_attributes)
SERVICE_METHOD ("org.cluster.Cluster", "RaiseProtocolLevel", "()", ADMINISTER, CHANGES, NULL, NULL, raise_level)
SERVICE_METHOD ("org.cluster.Cluster", "RotateKey", "()", ADMINISTER, CHANGES, NULL, require_network, rotate_key)
SERVICE_METHOD ("org.cluster.Cluster", "SetAddresses", "(as)", ADMINISTER, CHANGES, NULL, require_network, set_addresses)
ENGINE_METHOD ("org.cluster.Cluster", "SetMaintenance", "(b)", OPERATE, CHANGES, "until:t", NULL, cs_method_set_maintenance)
ENGINE_METHOD ("org.cluster.Cluster", "Drill", "(ao)", OPERATE, CHANGES, "cold:b", NULL, cs_method_cluster_drill)
ENGINE_METHOD ("org.cluster.Cluster", "Update", "()", FORCE, CHANGES, "command:s reboot:s command-timeout-ms:u reboot-timeout-ms:u allow-downtime:b", NULL, cs_method_cluster_update)
ENGINE_METHOD ("org.cluster.Cluster", "CancelSequence", "()", OPERATE, CHANGES, NULL, NULL, cs_method_cluster_cancel_sequence)
ENGINE_METHOD ("org.cluster.Cluster", "Shutdown", "()", ADMINISTER, CHANGES, NULL, NULL, cs_method_cluster_shutdown)
ENGINE_METHOD ("org.cluster.Cluster", "Rebalance", "()", OPERATE, CHANGES, NULL, NULL, cs_method_cluster_rebalance)
BUS_METHOD ("org.cluster.Cluster", "CheckAccess", "(as)", NONE, 0, NULL, NULL, cs_bus_call_check_access)

DATABASE_METHOD ("org.cluster.Database", "Get", "(s)", DATABASE, OPTIONS, "linearizable:b", NULL, cs_database_calls_get)
DATABASE_METHOD ("org.cluster.Database", "GetMany", "(as)", DATABASE, OPTIONS, "linearizable:b", NULL, cs_database_calls_get_many)
DATABASE_METHOD ("org.cluster.Database", "List", "(s)", DATABASE, OPTIONS, "recursive:b values:b linearizable:b", NULL, cs_database_calls_list)
DATABASE_METHOD ("org.cluster.Database", "Set", "(sv)", DATABASE, CHANGES, NULL, NULL, cs_database_calls_set)
DATABASE_METHOD ("org.cluster.Database", "Delete", "(s)", DATABASE, CHANGES, "recursive:b", NULL, cs_database_calls_delete)
DATABASE_METHOD ("org.cluster.Database", "Transact", "(a(sa{sv})a(ssv))", DATABASE, CHANGES, NULL, NULL, cs_database_calls_transact)
DATABASE_METHOD ("org.cluster.Database", "ChangesSince", "(t)", DATABASE, OPTIONS | LARGE, "key:s limit:u", NULL, cs_database_calls_changes)
DATABASE_METHOD ("org.cluster.Database", "GetRequest", "(s)", DATABASE, 0, NULL, NULL, cs_database_calls_get_request)
DATABASE_METHOD ("org.cluster.Database", "CancelRequest", "(s)", DATABASE, CHANGES, NULL, NULL, cs_database_calls_cancel)
DATABASE_METHOD ("org.cluster.Database", "Snapshot", "()", DATABASE, OPTIONS, "key:s", NULL, cs_database_calls_snapshot)
DATABASE_METHOD ("org.cluster.Database", "Flush", "()", DATABASE, OPTIONS, "timeout-ms:u", NULL, cs_database_calls_flush)

ENGINE_METHOD ("org.cluster.FenceDevice", "Rename", "(s)", ADMINISTER, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_rename_object)
ENGINE_METHOD ("org.cluster.FenceDevice", "SetProperties", "(a{sv})", ADMINISTER, CHANGES, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.FenceDevice", "ResetProperties", "(as)", ADMINISTER, CHANGES, NULL, check_fence_agent, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.FenceDevice", "SetPrivateProperties", "(a{sv})", ADMINISTER, CHANGES, NULL, check_fence_agent, cs_method_set_private_properties)
ENGINE_METHOD ("org.cluster.FenceDevice", "Test", "(o)", ADMINISTER, CHANGES, NULL, check_fence_agent, cs_method_fence_device_test)
ENGINE_METHOD ("org.cluster.FenceDevice", "Delete", "()", ADMINISTER, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_fence_device_delete)

ENGINE_METHOD ("org.cluster.Group", "Rename", "(s)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_rename_object)
ENGINE_METHOD ("org.cluster.Group", "SetProperties", "(a{sv})", CONFIGURE, CHANGES, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.Group", "ResetProperties", "(as)", CONFIGURE, CHANGES, NULL, NULL, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.Group", "SetPrivateProperties", "(a{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_set_private_properties)
ENGINE_METHOD ("org.cluster.Group", "Online", "()", OPERATE, CHANGES, NULL, NULL, cs_method_group_online)
ENGINE_METHOD ("org.cluster.Group", "Offline", "()", OPERATE, CHANGES, "until:t", NULL, cs_method_group_offline)
ENGINE_METHOD ("org.cluster.Group", "Move", "(o)", OPERATE, CHANGES, "cold:b", NULL, cs_method_group_move)
ENGINE_METHOD ("org.cluster.Group", "Promote", "(o)", OPERATE, CHANGES, "from:o", NULL, cs_method_group_move)
ENGINE_METHOD ("org.cluster.Group", "TestFailover", "(o)", OPERATE, CHANGES, NULL, NULL, cs_method_group_test_failover)
ENGINE_METHOD ("org.cluster.Group", "Delete", "()", CONFIGURE, CHANGES | EXCLUSIVE, "destroy:b keep-running:b", hand_back, cs_method_group_delete)
ENGINE_METHOD ("org.cluster.Group", "SetPreferredOwners", "(ao)", CONFIGURE, CHANGES, NULL, NULL, cs_method_group_set_preferred_owners)
ENGINE_METHOD ("org.cluster.Group", "AddDependency", "(o)", CONFIGURE, CHANGES | EXCLUSIVE, "same-node:b primary:b optional:b start-only:b for-primary:b follow-only:b prefer-node:b", NULL, cs_method_group_add_dependency)
ENGINE_METHOD ("org.cluster.Group", "RemoveDependency", "(o)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_group_remove_dependency)
ENGINE_METHOD ("org.cluster.Group", "CreateResource", "(ssa{sv}a{sv})", CONFIGURE, CHANGES | SHARED, NULL, NULL, cs_method_group_create_resource)
ENGINE_METHOD ("org.cluster.Group", "Replicate", "(as)", CONFIGURE, CHANGES | EXCLUSIVE, "size:s second-node:s", replicate, cs_method_group_take_volume)
ENGINE_METHOD ("org.cluster.Group", "ClearFailures", "()", OPERATE, CHANGES, "node:o", NULL, cs_method_group_clear_failures)
ENGINE_METHOD ("org.cluster.Group", "Hold", "()", OPERATE, CHANGES, "until:t", NULL, cs_method_group_hold)
ENGINE_METHOD ("org.cluster.Group", "Release", "()", OPERATE, CHANGES, NULL, NULL, cs_method_group_release)
ENGINE_METHOD ("org.cluster.Group", "SetMaintenance", "(b)", OPERATE, CHANGES, "until:t", NULL, cs_method_set_maintenance)
ENGINE_METHOD ("org.cluster.Group", "CancelOperation", "()", OPERATE, CHANGES, NULL, NULL, cs_method_group_cancel_operation)
ENGINE_METHOD ("org.cluster.Group", "Explain", "()", VIEW, OPTIONS, "decision:t", route_recorded, cs_method_explain)
ENGINE_METHOD ("org.cluster.Group", "Plan", "(sav)", VIEW, OPTIONS, "until:t destroy:b cold:b", NULL, cs_method_group_plan)
SERVICE_METHOD ("org.cluster.Group", "Control", "(sa{sv})", OPERATE, OPTIONS, "node:o timeout-ms:u", route_to_node, control)

ENGINE_METHOD ("org.cluster.Job", "Cancel", "()", OPERATE, OPTIONS, "reason:s", NULL, cs_method_job_cancel)

ENGINE_METHOD ("org.cluster.Network", "Remove", "()", ADMINISTER, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_network_remove)
ENGINE_METHOD ("org.cluster.Network", "Rename", "(s)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_rename_object)
ENGINE_METHOD ("org.cluster.Network", "SetProperties", "(a{sv})", CONFIGURE, CHANGES, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.Network", "ResetProperties", "(as)", CONFIGURE, CHANGES, NULL, NULL, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.Network", "SetPrivateProperties", "(a{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_set_private_properties)
SERVICE_METHOD ("org.cluster.Network", "Control", "(sa{sv})", OPERATE, OPTIONS, "node:o timeout-ms:u", route_to_node, control)

ENGINE_METHOD ("org.cluster.NetworkInterface", "Rename", "(s)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_rename_object)
ENGINE_METHOD ("org.cluster.NetworkInterface", "SetProperties", "(a{sv})", CONFIGURE, CHANGES, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.NetworkInterface", "ResetProperties", "(as)", CONFIGURE, CHANGES, NULL, NULL, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.NetworkInterface", "SetPrivateProperties", "(a{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_set_private_properties)
SERVICE_METHOD ("org.cluster.NetworkInterface", "Control", "(sa{sv})", OPERATE, OPTIONS, "node:o timeout-ms:u", route_to_node, control)

ENGINE_METHOD ("org.cluster.Node", "Rename", "(s)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_rename_object)
ENGINE_METHOD ("org.cluster.Node", "SetProperties", "(a{sv})", CONFIGURE, CHANGES, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.Node", "ResetProperties", "(as)", CONFIGURE, CHANGES, NULL, NULL, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.Node", "SetPrivateProperties", "(a{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_set_private_properties)
ENGINE_METHOD ("org.cluster.Node", "Pause", "()", OPERATE, CHANGES, "drain:b cold:b until:t", NULL, cs_method_node_pause)
ENGINE_METHOD ("org.cluster.Node", "Resume", "()", OPERATE, CHANGES, "failback:s", NULL, cs_method_node_resume)
ENGINE_METHOD ("org.cluster.Node", "CheckReadiness", "()", VIEW, OPTIONS, "allow-downtime:b", NULL, cs_method_node_check_readiness)
ENGINE_METHOD ("org.cluster.Node", "Evict", "()", ADMINISTER, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_node_evict)
ENGINE_METHOD ("org.cluster.Node", "Replace", "(a{sv})", ADMINISTER, CHANGES | EXCLUSIVE, NULL, check_new_node, cs_method_node_replace)
ENGINE_METHOD ("org.cluster.Node", "Stop", "()", ADMINISTER, CHANGES, NULL, NULL, cs_method_node_stop)
ENGINE_METHOD ("org.cluster.Node", "Start", "()", ADMINISTER, CHANGES, NULL, NULL, cs_method_node_start)
ENGINE_METHOD ("org.cluster.Node", "Fence", "()", FORCE, CHANGES, NULL, NULL, cs_method_node_fence)
ENGINE_METHOD ("org.cluster.Node", "DrillFence", "()", FORCE, CHANGES, "watchdog:b", NULL, cs_method_node_drill_fence)
ENGINE_METHOD ("org.cluster.Node", "ConfirmDown", "()", FORCE, CHANGES, NULL, NULL, cs_method_node_confirm_down)
ENGINE_METHOD ("org.cluster.Node", "SetFenceLevels", "(aas)", ADMINISTER, CHANGES | EXCLUSIVE, NULL, check_fence_agent, cs_method_node_set_fence_levels)
ENGINE_METHOD ("org.cluster.Node", "Explain", "()", VIEW, OPTIONS, "decision:t", route_recorded, cs_method_explain)
SERVICE_METHOD ("org.cluster.Node", "GetUsage", "()", VIEW, OPTIONS, "history:b timeout-ms:u", route_to_node, get_usage)
SERVICE_METHOD ("org.cluster.Node", "ReadLog", "()", OPERATE, OPTIONS, "since:t until:t limit:u priority:u", route_to_node, read_log)
SERVICE_METHOD ("org.cluster.Node", "ReadUpdateLog", "()", FORCE, OPTIONS, NULL, route_to_node, read_update_log)
SERVICE_METHOD ("org.cluster.Node", "Control", "(sa{sv})", OPERATE, OPTIONS, "node:o timeout-ms:u", route_to_node, control)

SERVICE_METHOD ("org.cluster.Quorum", "SetWitness", "(sa{sv})", ADMINISTER, CHANGES, NULL, require_network, set_witness)
ENGINE_METHOD ("org.cluster.Quorum", "SetVotes", "(ou)", ADMINISTER, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_quorum_set_votes)
ENGINE_METHOD ("org.cluster.Quorum", "ForceQuorum", "(ao)", FORCE, CHANGES, NULL, route_force_quorum, cs_method_quorum_force_quorum)
ENGINE_METHOD ("org.cluster.Quorum", "WhatIfDown", "(ao)", VIEW, 0, NULL, NULL, cs_method_quorum_what_if_down)

ENGINE_METHOD ("org.cluster.Resource", "Rename", "(s)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_rename_object)
ENGINE_METHOD ("org.cluster.Resource", "SetProperties", "(a{sv})", CONFIGURE, CHANGES, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.Resource", "ResetProperties", "(as)", CONFIGURE, CHANGES, NULL, NULL, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.Resource", "SetPrivateProperties", "(a{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_set_private_properties)
ENGINE_METHOD ("org.cluster.Resource", "Online", "()", OPERATE, CHANGES, NULL, NULL, cs_method_resource_online)
ENGINE_METHOD ("org.cluster.Resource", "Offline", "()", OPERATE, CHANGES, "until:t", NULL, cs_method_resource_offline)
ENGINE_METHOD ("org.cluster.Resource", "Restart", "()", OPERATE, CHANGES, NULL, NULL, cs_method_resource_restart)
ENGINE_METHOD ("org.cluster.Resource", "Fail", "()", OPERATE, CHANGES, NULL, NULL, cs_method_resource_fail)
ENGINE_METHOD ("org.cluster.Resource", "Delete", "()", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_resource_delete)
ENGINE_METHOD ("org.cluster.Resource", "MoveToGroup", "(o)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_resource_move_to_group)
ENGINE_METHOD ("org.cluster.Resource", "AddDependency", "(o)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_change_dependencies)
ENGINE_METHOD ("org.cluster.Resource", "RemoveDependency", "(o)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_change_dependencies)
ENGINE_METHOD ("org.cluster.Resource", "SetDependencyExpression", "(s)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_change_dependencies)
ENGINE_METHOD ("org.cluster.Resource", "CanDependOn", "(o)", VIEW, 0, NULL, NULL, cs_method_resource_can_depend_on)
ENGINE_METHOD ("org.cluster.Resource", "AddPossibleOwner", "(o)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_add_or_remove_owner)
ENGINE_METHOD ("org.cluster.Resource", "RemovePossibleOwner", "(o)", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_add_or_remove_owner)
ENGINE_METHOD ("org.cluster.Resource", "AddCheckpoint", "(s)", CONFIGURE, CHANGES, "from:o", check_checkpoint, cs_method_change_checkpoints)
ENGINE_METHOD ("org.cluster.Resource", "ReportDemands", "(a{ss})", CONFIGURE, CHANGES, NULL, NULL, cs_method_resource_report_demands)
ENGINE_METHOD ("org.cluster.Resource", "RemoveCheckpoint", "(s)", CONFIGURE, CHANGES, NULL, NULL, cs_method_change_checkpoints)
SERVICE_METHOD ("org.cluster.Resource", "ResolveCheckpoint", "(ss)", CONFIGURE, OPTIONS, "node:o reason:s request-id:s", route_to_node, resolve_checkpoint)
ENGINE_METHOD ("org.cluster.Resource", "ValidatePrivateProperties", "(a{sv})", VIEW, 0, NULL, check_values, cs_method_resource_validate_private_properties)
ENGINE_METHOD ("org.cluster.Resource", "SetMaintenance", "(b)", OPERATE, CHANGES, "until:t", NULL, cs_method_set_maintenance)
ENGINE_METHOD ("org.cluster.Resource", "ResetFailures", "()", OPERATE, CHANGES, NULL, NULL, cs_method_resource_reset_failures)
ENGINE_METHOD ("org.cluster.Resource", "Probe", "()", OPERATE, CHANGES, NULL, NULL, cs_method_resource_probe)
ENGINE_METHOD ("org.cluster.Resource", "ConfirmOffline", "()", FORCE, CHANGES, "node:o", NULL, cs_method_resource_confirm_offline)
ENGINE_METHOD ("org.cluster.Resource", "Explain", "()", VIEW, OPTIONS, "decision:t", route_recorded, cs_method_explain)
SERVICE_METHOD ("org.cluster.Resource", "Reload", "()", OPERATE, CHANGES, NULL, NULL, reload_resource)
SERVICE_METHOD ("org.cluster.Resource", "Compare", "()", VIEW, OPTIONS, NULL, NULL, compare_resource)
SERVICE_METHOD ("org.cluster.Resource", "Sync", "()", CONFIGURE, CHANGES, "from:o checkpoint:s version:s node:o", NULL, sync_resource)
SERVICE_METHOD ("org.cluster.Resource", "GetUsage", "()", VIEW, OPTIONS, "history:b node:o timeout-ms:u", route_to_node, get_usage)
SERVICE_METHOD ("org.cluster.Resource", "ReadLog", "()", OPERATE, OPTIONS, "node:o since:t until:t limit:u cursor:s failures:b truncated:b", route_to_node, read_resource_log)
SERVICE_METHOD ("org.cluster.Resource", "Control", "(sa{sv})", OPERATE, OPTIONS, "node:o timeout-ms:u", route_to_node, control)

ENGINE_METHOD ("org.cluster.ResourceType", "SetProperties", "(a{sv})", CONFIGURE, CHANGES, "private:a{sv} reset:as", NULL, cs_method_set_properties)
ENGINE_METHOD ("org.cluster.ResourceType", "ResetProperties", "(as)", CONFIGURE, CHANGES, NULL, NULL, cs_method_reset_properties)
ENGINE_METHOD ("org.cluster.ResourceType", "SetPrivateProperties", "(a{sv})", CONFIGURE, CHANGES, NULL, NULL, cs_method_set_private_properties)
ENGINE_METHOD ("org.cluster.ResourceType", "Delete", "()", CONFIGURE, CHANGES | EXCLUSIVE, NULL, NULL, cs_method_resource_type_delete)
SERVICE_METHOD ("org.cluster.ResourceType", "Control", "(sa{sv})", OPERATE, OPTIONS, "node:o timeout-ms:u", route_to_node, control)

SETUP_METHOD ("org.cluster.Setup", "Check", "(a{sv})", ADMINISTER, 0, NULL, NULL, examine)
SETUP_METHOD ("org.cluster.Setup", "Create", "(sa{sv})", ADMINISTER, CHANGES, NULL, NULL, create)
SETUP_METHOD ("org.cluster.Setup", "Join", "(sa{sv})", ADMINISTER, CHANGES, NULL, NULL, join)
SETUP_METHOD ("org.cluster.Setup", "Remove", "()", ADMINISTER, CHANGES, NULL, NULL, take_out)

BUS_METHOD ("org.freedesktop.DBus.ObjectManager", "GetManagedObjects", "()", VIEW, 0, NULL, NULL, return_managed)

BUS_METHOD ("org.freedesktop.DBus.Properties", "Get", "(ss)", VIEW, 0, NULL, NULL, return_one)
BUS_METHOD ("org.freedesktop.DBus.Properties", "GetAll", "(s)", VIEW, 0, NULL, NULL, return_all)

PEER_METHOD ("org.cluster.Cluster", "ReadOutages", "(xa(xx)s)", NONE, 0, NULL, NULL, cs_service_read_outages)
PEER_METHOD ("org.cluster.Node", "FindUsedPorts", "(aq)", NONE, 0, NULL, route_to_node, find_used_ports)
PEER_METHOD ("org.cluster.Quorum", "FindWitness", "(ss)", NONE, 0, NULL, NULL, find_witness)
PEER_METHOD ("org.cluster.Quorum", "FindWitnessServer", "(sss)", NONE, 0, NULL, NULL, find_witness)
PEER_METHOD ("org.cluster.Resource", "TakeStep", "(sa{sv})", NONE, 0, NULL, route_to_node, take_step)
PEER_METHOD ("org.cluster.ResourceType", "TakeStep", "(sa{sv})", NONE, 0, NULL, route_to_node, take_adoption_step)
PEER_METHOD ("org.cluster.Setup", "HasNode", "(u)", NONE, 0, NULL, NULL, has_node)
PEER_METHOD ("org.cluster.Setup", "RenewKey", "(u)", NONE, 0, NULL, NULL, renew_key)
PEER_METHOD ("org.cluster.Setup", "WriteKey", "(ay)", NONE, 0, NULL, NULL, write_key)

#undef CHANGES
#undef OPTIONS
#undef FENCING_POLICY
#undef EXCLUSIVE
#undef SHARED
#undef LARGE
#undef BUS_METHOD
#undef ENGINE_METHOD
#undef DATABASE_METHOD
#undef SETUP_METHOD
#undef SERVICE_METHOD
#undef PEER_METHOD
#undef OTHER_METHOD
/* clang-format on */
