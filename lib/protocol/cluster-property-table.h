/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The common properties of each kind of object, as the cluster database stores them. The service and its clients build
 * their tables from these rows. The columns are:
 *
 * - the suffix of its constant in the service, such as CS_GROUP_PRIORITY;
 * - its name and its GVariant type;
 * - its default, as GVariant text;
 * - the minimum and the maximum of a number, which are both 0 if it has no bounds;
 * - the allowed values of a string, separated by "|", or NULL;
 * - its unit, or NULL;
 * - its access: WRITABLE with SetProperties, READ_ONLY if a method of its own changes it, or HIDDEN if the bus does not
 *   show the stored value. A writable property with free text says instead what the text can hold:
 *   - PLAIN: no secret, so it is always shown;
 *   - GUARDED: perhaps a password, as a URL can. It is hidden if it has one, or if SecretProperties names it;
 *   - COMMAND: a command that gets no shell. It is guarded too, and shell syntax is refused;
 *   - SECRET: always a secret;
 * - the protocol level that any value but the default needs, or 1 if every cluster may use the property;
 * - its description.
 */

#define CLUSTER_LIMIT_INSTANCES 64 /* of one clone, and its primaries */
#define CLUSTER_LIMIT_VOTES 9      /* of one node */

/* clang-format off */

#define CLUSTER_CLUSTER_PROPERTIES(ROW) \
  ROW (CLUSTER_NAME, "Name", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Name of the cluster")) \
  ROW (CLUSTER_ID, "Id", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Permanent unique ID of the cluster")) \
  ROW (CLUSTER_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, N_("Free-form description")) \
  ROW (CLUSTER_SECRET_PROPERTIES, "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Private properties and parameters whose values are never shown")) \
  ROW (CLUSTER_EVENTS_KEPT, "EventsKept", "u", "100000", 100, 10000000, NULL, NULL, WRITABLE, 1, \
       N_("Number of events to keep")) \
  ROW (CLUSTER_BACKUP_INTERVAL, "BackupIntervalMs", "u", "86400000", 60000, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Interval between automatic database backups; skipped if nothing changed")) \
  ROW (CLUSTER_BACKUPS_KEPT, "BackupsKept", "u", "10", 1, 1000, NULL, NULL, WRITABLE, 1, \
       N_("Number of automatic backups to keep")) \
  ROW (CLUSTER_DETECTION, "Detection", "s", "'normal'", 0, 0, "fast|normal|relaxed|cloud", NULL, WRITABLE, 1, \
       N_("How quickly a lost node is detected")) \
  ROW (CLUSTER_FENCING_POLICY, "FencingPolicy", "s", "'required'", 0, 0, "required|none", NULL, WRITABLE, 1, \
       N_("Whether a lost node must be fenced before its groups fail over")) \
  ROW (CLUSTER_UNFENCED_TAKEOVER_DELAY, "UnfencedTakeoverDelayMs", "u", "30000", 0, G_MAXUINT32, NULL, "ms", \
       WRITABLE, 1, \
       N_("With FencingPolicy=none, the delay before groups with AllowUnfencedTakeover fail over from a lost node")) \
  ROW (CLUSTER_FENCE_DELAY, "FenceDelayMs", "u", "0", 0, 600000, NULL, "ms", WRITABLE, 1, \
       N_("Delay before a lost node is fenced, so that two nodes do not fence each other at once")) \
  ROW (CLUSTER_ALLOW_WEAK_WATCHDOG, "AllowWeakWatchdog", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Accept software and virtual machine watchdogs for self-fencing")) \
  ROW (CLUSTER_ON_LEASE_LOST, "OnLeaseLost", "s", "'auto'", 0, 0, "terminate|keep|auto", NULL, WRITABLE, 1, \
       N_("Whether a node without quorum terminates its groups, keeps them, or stops only those that it must (auto)")) \
  ROW (CLUSTER_ON_FENCED, "OnFenced", "s", "'panic'", 0, 0, "panic|stop", NULL, WRITABLE, 1, \
       N_("What a node does when it learns that it was fenced: hard reset (panic) or stop the cluster service " \
          "(stop)")) \
  ROW (CLUSTER_ON_STOP_FAILURE, "OnStopFailure", "s", "'fence'", 0, 0, "block|fence", NULL, WRITABLE, 1, \
       N_("Action when a resource cannot be stopped: block its group or fence its node")) \
  ROW (CLUSTER_PARALLEL_MIGRATIONS, "ParallelMigrations", "u", "2", 1, 16, NULL, NULL, WRITABLE, 1, \
       N_("Number of live migrations that a node sends at a time")) \
  ROW (CLUSTER_ENCRYPT_REPLICATION, "EncryptReplication", "b", "true", 0, 0, NULL, NULL, WRITABLE, 7, \
       N_("Whether replicated volumes and Redis use a WireGuard tunnel; turn it off only on a private link")) \
  ROW (CLUSTER_ATTRIBUTES, "Attributes", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Configured cluster-wide attributes")) \
  ROW (CLUSTER_LAST_NODE_ID, "LastNodeId", "u", "0", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Highest node ID ever assigned")) \
  ROW (CLUSTER_MAINTENANCE, "Maintenance", "b", "false", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Maintenance mode: resources are not started, stopped or moved")) \
  ROW (CLUSTER_MAINTENANCE_UNTIL, "MaintenanceUntil", "t", "0", 0, 0, NULL, "us", HIDDEN, 1, \
       N_("When maintenance ends automatically; 0 means never")) \
  ROW (CLUSTER_MAINTENANCE_REASON, "MaintenanceReason", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Reason for maintenance mode"))

#define CLUSTER_NODE_PROPERTIES(ROW) \
  ROW (NODE_NAME, "Name", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Name of the node")) \
  ROW (NODE_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, N_("Free-form description")) \
  ROW (NODE_SECRET_PROPERTIES, "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Private properties and parameters whose values are never shown")) \
  ROW (NODE_PAUSED, "Paused", "b", "false", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("The node accepts no new groups; persists across restarts")) \
  ROW (NODE_STOPPED, "Stopped", "b", "false", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("The node runs no groups until it is started again")) \
  ROW (NODE_PAUSE_REASON, "PauseReason", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, N_("Reason for the pause")) \
  ROW (NODE_PAUSE_UNTIL, "PauseUntil", "t", "0", 0, 0, NULL, "us", HIDDEN, 1, \
       N_("When the node resumes automatically; 0 means never")) \
  ROW (NODE_ADDRESSES, "Addresses", "as", "@as []", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Address of the node on each link")) \
  ROW (NODE_VOTES, "Votes", "u", "1", 0, CLUSTER_LIMIT_VOTES, NULL, NULL, HIDDEN, 1, N_("Number of quorum votes")) \
  ROW (NODE_CAN_HOST, "CanHost", "b", "true", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Whether groups may be placed on the node; groups that already run there stay until they are moved")) \
  ROW (NODE_ATTRIBUTES, "Attributes", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Configured attributes of the node, for placement rules")) \
  ROW (NODE_CAPACITY, "Capacity", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Limits for the demands of the node's groups, such as memory=64G,cpu=32")) \
  ROW (NODE_DETECTED_CAPACITY, "DetectedCapacity", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Memory and CPUs that the node has detected")) \
  ROW (NODE_DRAIN, "Drain", "s", "'none'", 0, 0, "none|draining|drained|failed", NULL, HIDDEN, 1, \
       N_("Progress of draining the node")) \
  ROW (NODE_COLD_DRAIN, "ColdDrain", "b", "false", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Whether the current drain must not use live migration")) \
  ROW (NODE_MEMBERSHIP, "Membership", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Membership state that the cluster has agreed on")) \
  ROW (NODE_INCARNATION, "Incarnation", "t", "0", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Incarnation of the node's cluster service when it last joined")) \
  ROW (NODE_BOOT_ID, "BootId", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Boot ID of the node when it last joined")) \
  ROW (NODE_LOST_AT, "LostAt", "t", "0", 0, 0, NULL, "us", HIDDEN, 1, N_("When the node was lost")) \
  ROW (NODE_STOPPED_BY, "StoppedBy", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("How the cluster knows that the node's resources have stopped")) \
  ROW (NODE_FAILBACK, "Failback", "s", "'policy'", 0, 0, "policy|none", NULL, HIDDEN, 1, \
       N_("Whether groups fail back to the node automatically")) \
  ROW (NODE_FENCE_LEVELS, "FenceLevels", "aas", "@aas []", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Fence devices that fence the node, by level")) \
  ROW (NODE_LEASE_PROMISE, "LeasePromise", "(bas)", "(false, [])", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Whether the node keeps groups running without quorum, and those that it stops anyway")) \
  ROW (NODE_SELF_FENCING, "SelfFencing", "(sut)", "('none', 0, 0)", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Self-fencing guarantee of the node's watchdog")) \
  ROW (NODE_ENDED, "Ended", "t", "0", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Incarnation of the cluster service that shut down cleanly and left its resources running")) \
  ROW (NODE_SBD, "Sbd", "(sa{ss})", "('', @a{ss} {})", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Result of the node's last check of its sbd daemon"))

#define CLUSTER_GROUP_PROPERTIES(ROW) \
  ROW (GROUP_NAME, "Name", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Name of the group")) \
  ROW (GROUP_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, N_("Free-form description")) \
  ROW (GROUP_SECRET_PROPERTIES, "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Private properties and parameters whose values are never shown")) \
  ROW (GROUP_PERSISTENT_STATE, "PersistentState", "b", "false", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Desired state: whether the group should be online; persists across restarts")) \
  ROW (GROUP_PREFERRED_OWNERS, "PreferredOwners", "as", "@as []", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Preferred nodes, in order")) \
  ROW (GROUP_FAILOVER_THRESHOLD, "FailoverThreshold", "u", "4294967295", 0, G_MAXUINT32, NULL, NULL, WRITABLE, 1, \
       N_("Number of failovers within FailoverPeriodMs after which the group waits before returning to a node " \
          "where it failed")) \
  ROW (GROUP_FAILOVER_PERIOD, "FailoverPeriodMs", "t", "21600000", 0, G_GINT64_CONSTANT (4294800000), NULL, "ms", \
       WRITABLE, 1, N_("Period over which failovers are counted")) \
  ROW (GROUP_AUTO_FAILBACK, "AutoFailback", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Fail back automatically when a more preferred node is up again")) \
  ROW (GROUP_FAILBACK_WINDOW, "FailbackWindow", "(ii)", "(-1, -1)", -1, 23, NULL, "h", WRITABLE, 1, \
       N_("Start and end hour of the daily failback window; -1 allows any time")) \
  ROW (GROUP_PRIORITY, "Priority", "u", "2000", 0, 4999, NULL, NULL, WRITABLE, 1, \
       N_("Groups with a higher priority start first; 0 disables automatic start")) \
  ROW (GROUP_ANTI_AFFINITY, "AntiAffinity", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Anti-affinity tags; groups that share a tag are kept on different nodes")) \
  ROW (GROUP_PLACEMENT_RULES, "PlacementRules", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Rules on node attributes that require, forbid or prefer nodes")) \
  ROW (GROUP_PRIMARY_RULES, "PrimaryRules", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Rules on node attributes for the primary of a promotable clone")) \
  ROW (GROUP_DEMANDS, "Demands", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Capacity that the group needs on its node, such as memory=4G,cpu=2")) \
  ROW (GROUP_AWAITS_ROOM, "AwaitsRoom", "b", "false", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("The group is stopped until a node has room for it")) \
  ROW (GROUP_START_DELAY, "StartDelayMs", "u", "0", 0, 1800000, NULL, "ms", WRITABLE, 1, \
       N_("Delay before the group starts when the cluster starts")) \
  ROW (GROUP_COLD_START, "ColdStart", "s", "'always'", 0, 0, "always|never", NULL, WRITABLE, 1, \
       N_("Whether the group starts when the cluster starts")) \
  ROW (GROUP_ALLOW_UNFENCED_TAKEOVER, "AllowUnfencedTakeover", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Allow failover from a lost node that was not fenced")) \
  ROW (GROUP_FAILOVER_WITHOUT_QUORUM, "FailoverWithoutQuorum", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Let a node without quorum take over the group's addresses if no machine answers for them")) \
  ROW (GROUP_PROBE_PORT, "ProbePort", "u", "0", 0, 65535, NULL, NULL, WRITABLE, 1, \
       N_("TCP port that answers HTTP 200 only where the group or its primary serves; 0 means none")) \
  ROW (GROUP_TERMINATE_TIMEOUT, "TerminateTimeoutMs", "u", "5000", 100, 120000, NULL, "ms", WRITABLE, 1, \
       N_("Time allowed for a forced stop before it counts as failed")) \
  ROW (GROUP_HOLD, "Hold", "a{sv}", "@a{sv} {}", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Hold that suspends automatic restarts and moves: who set it, why, and until when")) \
  ROW (GROUP_MAINTENANCE, "Maintenance", "b", "false", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Maintenance mode: resources are not started, stopped or moved")) \
  ROW (GROUP_MAINTENANCE_UNTIL, "MaintenanceUntil", "t", "0", 0, 0, NULL, "us", READ_ONLY, 1, \
       N_("When maintenance ends automatically; 0 means never")) \
  ROW (GROUP_MAINTENANCE_REASON, "MaintenanceReason", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Reason for maintenance mode")) \
  ROW (GROUP_OWNER, "Owner", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, N_("Node that owns the group")) \
  ROW (GROUP_OFFLINE_UNTIL, "OfflineUntil", "t", "0", 0, 0, NULL, "us", HIDDEN, 1, \
       N_("When the group is brought online again automatically; 0 means never")) \
  ROW (GROUP_MOVING_TO, "MovingTo", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Destination node of the current move")) \
  ROW (GROUP_MOVE_REASON, "MoveReason", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, N_("Reason for the current move")) \
  ROW (GROUP_COLD_MOVE, "ColdMove", "b", "false", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Whether the current move must not use live migration")) \
  ROW (GROUP_MIGRATION, "Migration", "(sssssttt)", "('', '', '', '', '', @t 0, @t 0, @t 0)", 0, 0, NULL, NULL, \
       HIDDEN, 1, N_("State of the current live migration")) \
  ROW (GROUP_FAILOVERS, "Failovers", "a(xsb)", "@a(xsb) []", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Recent failovers: the time, the source node, and whether a resource had failed there")) \
  ROW (GROUP_COLD_HELD, "ColdHeld", "t", "0", 0, 0, NULL, "us", HIDDEN, 1, \
       N_("Time until which the group is not started with the cluster; 0 means no delay, and 18446744073709551615" \
          " means until it is started manually")) \
  ROW (GROUP_DRAINED_FROM, "DrainedFrom", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Node that the group was drained from and may fail back to")) \
  ROW (GROUP_LAST_OWNER, "LastOwner", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, N_("Last node that owned the group")) \
  ROW (GROUP_CHOSEN_OWNER, "ChosenOwner", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Node that an operator moved the group to; the group stays there until a preferred node comes back")) \
  ROW (GROUP_DEPENDS_ON, "DependsOn", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Groups that this group depends on")) \
  ROW (GROUP_ENFORCE_ANTI_AFFINITY, "EnforceAntiAffinity", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Never run on the same node as a group that shares an AntiAffinity tag")) \
  ROW (GROUP_PHASE, "Phase", "(ttsb)", "(@t 0, @t 0, '', false)", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("State that the owner has recorded for dependencies between groups")) \
  ROW (GROUP_CLONE, "Clone", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Run an instance of the group on several nodes")) \
  ROW (GROUP_INSTANCE_COUNT, "InstanceCount", "u", "0", 0, CLUSTER_LIMIT_INSTANCES, NULL, NULL, WRITABLE, 1, \
       N_("Number of instances of a clone; 0 means one on every eligible node")) \
  ROW (GROUP_PRIMARY_COUNT, "PrimaryCount", "u", "0", 0, CLUSTER_LIMIT_INSTANCES, NULL, NULL, WRITABLE, 1, \
       N_("Number of instances of a clone that are promoted to primary")) \
  ROW (GROUP_NOTIFY, "Notify", "b", "true", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Notify the instances of a clone before and after each start, stop, promotion and demotion"))

#define CLUSTER_RESOURCE_PROPERTIES(ROW) \
  ROW (RESOURCE_NAME, "Name", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Name of the resource")) \
  ROW (RESOURCE_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, N_("Free-form description")) \
  ROW (RESOURCE_SECRET_PROPERTIES, "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Private properties and parameters whose values are never shown")) \
  ROW (RESOURCE_TYPE, "Type", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Resource type")) \
  ROW (RESOURCE_GROUP, "Group", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, N_("Group that contains the resource")) \
  ROW (RESOURCE_DEPENDENCY_EXPRESSION, "DependencyExpression", "s", "''", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Resources that this resource depends on")) \
  ROW (RESOURCE_POSSIBLE_OWNERS, "PossibleOwners", "as", "@as []", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Nodes that may run the resource; all nodes if empty")) \
  ROW (RESOURCE_CHECKPOINTS, "Checkpoints", "as", "@as []", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Files and directories that are copied to all possible owners")) \
  ROW (RESOURCE_REPORTED_DEMANDS, "ReportedDemands", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Capacity that the resource needs, as its type reports")) \
  ROW (RESOURCE_PERSISTENT_STATE, "PersistentState", "s", "'group'", 0, 0, "group|online|offline", NULL, READ_ONLY, \
       1, N_("Desired state: follow the group, online or offline")) \
  ROW (RESOURCE_RESTART_ACTION, "RestartAction", "s", "'failover'", 0, 0, "none|restart|failover", NULL, WRITABLE, \
       1, \
       N_("Action after a failure: do nothing (none), only restart (restart), or restart and then fail over the " \
          "group (failover)")) \
  ROW (RESOURCE_RESTART_THRESHOLD, "RestartThreshold", "u", "3", 0, G_MAXUINT32, NULL, NULL, WRITABLE, 1, \
       N_("Number of failures tolerated within RestartPeriodMs")) \
  ROW (RESOURCE_RESTART_PERIOD, "RestartPeriodMs", "u", "900000", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Sliding period over which failures are counted")) \
  ROW (RESOURCE_RESTART_DELAY, "RestartDelayMs", "u", "500", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Delay before a restart; the first restart within RestartPeriodMs is immediate")) \
  ROW (RESOURCE_RETRY_PERIOD, "RetryPeriodOnFailureMs", "u", "3600000", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Maximum interval between retries after all restarts and failovers have failed; 4294967295 disables " \
          "retries")) \
  ROW (RESOURCE_PENDING_TIMEOUT, "PendingTimeoutMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Time that a start or stop may go without progress; 0 uses the type's default")) \
  ROW (RESOURCE_DEADLOCK_TIMEOUT, "DeadlockTimeoutMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Time after which a call in the resource monitor counts as hung; 0 uses the type's default")) \
  ROW (RESOURCE_LOOKS_ALIVE_POLL, "LooksAlivePollIntervalMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Interval between LooksAlive checks; 0 uses the type's default")) \
  ROW (RESOURCE_IS_ALIVE_POLL, "IsAlivePollIntervalMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Interval between IsAlive checks; 0 uses the type's default")) \
  ROW (RESOURCE_HEALTH_CHECK, "HealthCheck", "s", "''", 0, 0, NULL, NULL, COMMAND, 1, \
       N_("Request that shows whether the resource serves clients: a URL such as http://:80/, a command, or none; " \
          "if empty, the cluster chooses one for a unit or a container")) \
  ROW (RESOURCE_HEALTH_CHECK_INTERVAL, "HealthCheckIntervalMs", "u", "2000", 100, 86400000, NULL, "ms", WRITABLE, 1, \
       N_("Interval between two runs of HealthCheck")) \
  ROW (RESOURCE_HEALTH_CHECK_TIMEOUT, "HealthCheckTimeoutMs", "u", "5000", 100, 3600000, NULL, "ms", WRITABLE, 1, \
       N_("Time after which an unanswered HealthCheck is a miss")) \
  ROW (RESOURCE_HEALTH_CHECK_MISSES, "HealthCheckMisses", "u", "3", 1, 1000, NULL, NULL, WRITABLE, 1, \
       N_("Number of misses in a row after which HealthCheck has failed")) \
  ROW (RESOURCE_HEALTH_CHECK_ACTION, "HealthCheckAction", "s", "'auto'", 0, 0, "auto|recover|report", NULL, WRITABLE, \
       1, \
       N_("Action when HealthCheck fails: recover once it has ever passed (auto), always recover (recover), or only " \
          "report a problem (report)")) \
  ROW (RESOURCE_CHOSEN_CHECK, "ChosenCheck", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, READ_ONLY, 7, \
       N_("Settings of the health check that the cluster has chosen")) \
  ROW (RESOURCE_CHECKPOINT_FALLBACK, "CheckpointFallback", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("After two failed starts, go back to the last good version of the checkpoints")) \
  ROW (RESOURCE_SEPARATE_MONITOR, "SeparateMonitor", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Run the resource in its own resource monitor process")) \
  ROW (RESOURCE_ON_STRAY_COPY, "OnStrayCopy", "s", "'stop'", 0, 0, "stop|ignore", NULL, WRITABLE, 1, \
       N_("Action for a copy that the cluster did not start: stop it unless it can be adopted (stop), or do not " \
          "probe for copies (ignore)")) \
  ROW (RESOURCE_MAINTENANCE, "Maintenance", "b", "false", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Maintenance mode: failures are logged but not acted on")) \
  ROW (RESOURCE_MAINTENANCE_UNTIL, "MaintenanceUntil", "t", "0", 0, 0, NULL, "us", READ_ONLY, 1, \
       N_("When maintenance ends automatically; 0 means never")) \
  ROW (RESOURCE_OFFLINE_UNTIL, "OfflineUntil", "t", "0", 0, 0, NULL, "us", HIDDEN, 1, \
       N_("When the group is brought online again automatically; 0 means never")) \
  ROW (RESOURCE_ON_STOP_FAILURE, "OnStopFailure", "s", "'cluster'", 0, 0, "cluster|block|fence", NULL, WRITABLE, 1, \
       N_("Action when the resource cannot be stopped: use the cluster's setting, block its group or fence its " \
          "node")) \
  ROW (RESOURCE_PROBE_PORT, "ProbePort", "u", "0", 0, 65535, NULL, NULL, WRITABLE, 1, \
       N_("TCP port that answers HTTP 200 only where the resource is online; 0 means none")) \
  ROW (RESOURCE_OUTSIDE_CHECK, "OutsideCheck", "s", "''", 0, 0, NULL, NULL, GUARDED, 1, \
       N_("Request that other nodes make through the virtual IP address: a URL, gateway or none; empty follows " \
          "HealthCheck")) \
  ROW (RESOURCE_CONFIGURATION_PATHS, "ConfigurationPaths", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Files and directories that must be the same on all possible owners")) \
  ROW (RESOURCE_CONFIGURATION_TEST, "ConfigurationTest", "s", "''", 0, 0, NULL, NULL, COMMAND, 1, \
       N_("Command that exits with 0 if the application accepts its configuration")) \
  ROW (RESOURCE_PACKAGES, "Packages", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Packages that must have the same version on all possible owners")) \
  ROW (RESOURCE_USERS, "Users", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Users and @groups that must have the same ID on all possible owners")) \
  ROW (RESOURCE_ACCEPTED_DIFFERENCES, "AcceptedDifferences", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Files, packages and users that are meant to differ between nodes")) \
  ROW (RESOURCE_PRIMARY_ONLY, "PrimaryOnly", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("In a clone with primaries, run the resource only on a primary")) \
  ROW (RESOURCE_PROMOTABLE, "Promotable", "b", "true", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("In a clone with primaries, promote the resource if its type has roles")) \
  ROW (RESOURCE_ALLOW_MIGRATE, "AllowMigrate", "s", "'auto'", 0, 0, "auto|yes|no", NULL, WRITABLE, 1, \
       N_("Whether a planned move migrates the resource live; auto leaves it to the resource type")) \
  ROW (RESOURCE_FENCE_ON_FAILURE, "FenceOnFailure", "b", "false", 0, 0, NULL, NULL, WRITABLE, 1, \
       N_("Fence the node when the running resource fails")) \
  ROW (RESOURCE_SAFE_WITHOUT_FENCING, "SafeWithoutFencing", "s", "'no'", 0, 0, "no|auto|yes", NULL, WRITABLE, 1, \
       N_("Whether a copy on an isolated node is harmless, so that the group can fail over without fencing; auto " \
          "leaves it to the resource type"))

#define CLUSTER_RESOURCE_TYPE_PROPERTIES(ROW) \
  ROW (RESOURCE_TYPE_DISPLAY_NAME, "DisplayName", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Display name; if empty, the module's default is used")) \
  ROW (RESOURCE_TYPE_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Free-form description; if empty, the module's default is used")) \
  ROW (RESOURCE_TYPE_MODULE, "Module", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Module that provides the type; detected if empty")) \
  ROW (RESOURCE_TYPE_LOOKS_ALIVE_POLL, "LooksAlivePollIntervalMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", WRITABLE, \
       1, N_("Interval between LooksAlive checks; 0 uses the module's default")) \
  ROW (RESOURCE_TYPE_IS_ALIVE_POLL, "IsAlivePollIntervalMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Interval between IsAlive checks; 0 uses the module's default")) \
  ROW (RESOURCE_TYPE_PENDING_TIMEOUT, "PendingTimeoutMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Time that a start or stop may go without progress; 0 uses the module's default")) \
  ROW (RESOURCE_TYPE_DEADLOCK_TIMEOUT, "DeadlockTimeoutMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", WRITABLE, 1, \
       N_("Time after which a call into the module counts as hung; 0 uses the module's default")) \
  ROW (RESOURCE_TYPE_ADMIN_EXTENSIONS, "AdminExtensions", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Extension modules for Cluster Administrator"))

#define CLUSTER_NETWORK_PROPERTIES(ROW) \
  ROW (NETWORK_NAME, "Name", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Name of the network")) \
  ROW (NETWORK_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, N_("Free-form description")) \
  ROW (NETWORK_ROLE, "Role", "s", "'both'", 0, 0, "internal|both", NULL, WRITABLE, 1, \
       N_("Whether the network carries only cluster traffic (internal) or also client traffic (both)")) \
  ROW (NETWORK_METRIC, "Metric", "u", "0", 0, 254, NULL, NULL, WRITABLE, 1, \
       N_("Link preference; the working network with the lowest metric is used"))

#define CLUSTER_NETWORK_INTERFACE_PROPERTIES(ROW) \
  ROW (NETWORK_INTERFACE_NAME, "Name", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, \
       N_("Name of the network interface")) \
  ROW (NETWORK_INTERFACE_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Free-form description"))

#define CLUSTER_FENCE_DEVICE_PROPERTIES(ROW) \
  ROW (FENCE_DEVICE_NAME, "Name", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Name of the fence device")) \
  ROW (FENCE_DEVICE_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Free-form description")) \
  ROW (FENCE_DEVICE_SECRET_PROPERTIES, "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Private properties and parameters whose values are never shown")) \
  ROW (FENCE_DEVICE_AGENT, "Agent", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Name of the fence agent")) \
  ROW (FENCE_DEVICE_ACTION, "Action", "s", "'reboot'", 0, 0, "reboot|off", NULL, WRITABLE, 1, \
       N_("Whether a fenced node is powered on again (reboot) or left off (off)")) \
  ROW (FENCE_DEVICE_DELAY, "DelayMs", "u", "0", 0, 600000, NULL, "ms", WRITABLE, 1, \
       N_("Delay before this device fences a node, so that two nodes do not fence each other at once")) \
  ROW (FENCE_DEVICE_PLUGS, "Plugs", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Plug or port of each node on the device; defaults to the node name")) \
  ROW (FENCE_DEVICE_LAST_TEST, "LastTest", "a{sv}", "@a{sv} {}", 0, 0, NULL, NULL, HIDDEN, 1, \
       N_("Result of the last test"))

#define CLUSTER_ALERT_PROPERTIES(ROW) \
  ROW (ALERT_NAME, "Name", "s", "''", 0, 0, NULL, NULL, READ_ONLY, 1, N_("Name of the alert")) \
  ROW (ALERT_DESCRIPTION, "Description", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, N_("Free-form description")) \
  ROW (ALERT_SECRET_PROPERTIES, "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Entries of Environment whose values are never shown")) \
  ROW (ALERT_PROGRAM, "Program", "s", "''", 0, 0, NULL, NULL, GUARDED, 1, N_("Program to run for each event")) \
  ROW (ALERT_WEBHOOK, "Webhook", "s", "''", 0, 0, NULL, NULL, SECRET, 1, N_("URL to post each event to")) \
  ROW (ALERT_MAIL, "Mail", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, N_("Address to mail each event to")) \
  ROW (ALERT_SEVERITY, "Severity", "s", "'warning'", 0, 0, "info|notice|warning|error|critical", NULL, WRITABLE, 1, \
       N_("Lowest severity that is delivered")) \
  ROW (ALERT_KINDS, "Kinds", "as", "@as []", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Kinds of events that are delivered; if empty, they depend on the receiver")) \
  ROW (ALERT_ENABLED, "Enabled", "b", "true", 0, 0, NULL, NULL, WRITABLE, 1, N_("Whether events are delivered")) \
  ROW (ALERT_TIMEOUT, "TimeoutMs", "u", "30000", 1000, 600000, NULL, "ms", WRITABLE, 1, \
       N_("Time limit for one delivery")) \
  ROW (ALERT_RECIPIENT, "Recipient", "s", "''", 0, 0, NULL, NULL, GUARDED, 1, \
       N_("Passed to the program as CRM_alert_recipient")) \
  ROW (ALERT_TIMESTAMP_FORMAT, "TimestampFormat", "s", "'%H:%M:%S.%06N'", 0, 0, NULL, NULL, PLAIN, 1, \
       N_("Format of CRM_alert_timestamp")) \
  ROW (ALERT_ENVIRONMENT, "Environment", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, GUARDED, 1, \
       N_("Environment variables for the delivery")) \
  ROW (ALERT_FORMAT, "Format", "s", "'json'", 0, 0, "json|slack|teams|pagerduty|alertmanager", NULL, WRITABLE, 1, \
       N_("Body that the webhook expects")) \
  ROW (ALERT_HEADERS, "Headers", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, SECRET, 1, \
       N_("Additional HTTP headers for the webhook")) \
  ROW (ALERT_ROUTING_KEY, "RoutingKey", "s", "''", 0, 0, NULL, NULL, SECRET, 1, \
       N_("Integration key for PagerDuty")) \
  ROW (ALERT_MAIL_FROM, "MailFrom", "s", "''", 0, 0, NULL, NULL, PLAIN, 1, N_("Sender address of the mail"))

/* clang-format on */
