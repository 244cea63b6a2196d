/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-field.h"
#include "cluster-setting.h"

#define GENERAL N_("General")
#define OWNERS N_("Placement")
#define FAILURE N_("Failure Recovery")
#define CHECKS N_("Health Checks and Timeouts")
#define AGREEMENT N_("Same on All Nodes")
#define START N_("Startup and Failback")
#define FENCING N_("Fencing")
#define KEPT N_("Events and Backups")
#define DEPENDENCIES N_("Dependencies")
#define AGENT N_("Fence Agent")
#define CLONE N_("Clone")
#define FILTER N_("Events")
#define DELIVERY N_("Delivery")

#define SINGLE ADMIN_FIELD_SINGLE
#define ADVANCED ADMIN_FIELD_ADVANCED
#define UNDECLARED ADMIN_FIELD_UNDECLARED
#define JOINT ADMIN_FIELD_JOINT
#define NO_DEFAULT (1 << 30) /* the stored default is no value that a form could offer */
#define AS_TYPE N_("resource type default")
#define AS_MODULE N_("module default")

/* How a form shows one property. Its type, default and bounds come from cluster-property-table.h. */
typedef struct
{
  const char *name;
  guint flags;
  AdminFieldRoad road;
  const char *section, *label, *help, *placeholder;
  const char *choice_labels; /* separated by |, in the order of the choices */
} Row;

#define NAME(help) { "Name", SINGLE | ADMIN_FIELD_REQUIRED | NO_DEFAULT, ADMIN_ROAD_NAME, GENERAL, N_("Name"), help }
#define DESCRIPTION { "Description", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Description"), N_("Notes for other administrators") }
#define SECRETS { "SecretProperties", ADVANCED, ADMIN_ROAD_COMMON, GENERAL, N_("Secret properties"), N_("Private properties and parameters whose values are never shown, one name per line") }

static const Row cluster_rows[] = {
  NAME (N_("The name of the cluster on all nodes")),
  DESCRIPTION,
  SECRETS,
  { "ParallelMigrations", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Parallel migrations"), N_("Number of live migrations that a node sends at a time") },
  { "EncryptReplication", ADVANCED, ADMIN_ROAD_COMMON, GENERAL, N_("Encrypt replication"), N_("Replicated volumes and Redis use a WireGuard tunnel. Turn it off only on a private link") },
  { "Detection", 0, ADMIN_ROAD_COMMON, FENCING, N_("Failure detection"), N_("Faster detection shortens an outage, but a node that pauses briefly may be fenced"), NULL, N_("Fast|Normal|Relaxed|Cloud") },
  { "FencingPolicy", 0, ADMIN_ROAD_COMMON, FENCING, N_("Require fencing"), N_("Groups of a lost node fail over only after their resources are known to have stopped"), NULL, N_("Always|Unless a group opts out") },
  { "UnfencedTakeoverDelayMs", 0, ADMIN_ROAD_COMMON, FENCING, N_("Unfenced takeover delay"), N_("Time before groups that allow unfenced takeover fail over from a lost node") },
  { "FenceDelayMs", ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("Fencing delay"), N_("Time before a lost node is fenced, so that two nodes do not fence each other at once") },
  { "AllowWeakWatchdog", ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("Trust weak watchdogs"), N_("Accept software and virtual machine watchdogs for fencing") },
  { "OnLeaseLost", ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("When a node is isolated"), N_("Applies when a node has lost contact with the majority"), NULL, N_("Terminate groups|Keep groups running|Stop only what must stop") },
  { "OnFenced", ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("When a node is fenced"), N_("Applies when a running node learns that it has been fenced"), NULL, N_("Reboot immediately|Stop the cluster service") },
  { "OnStopFailure", ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("After a failed stop"), N_("Fencing lets the group fail over, but interrupts every group on the node"), NULL, N_("Block the group|Fence the node") },
  { "Attributes", ADVANCED, ADMIN_ROAD_COMMON, GENERAL, N_("Attributes"), N_("Cluster-wide values for resource agents. Enter one NAME=VALUE per line") },
  { "EventsKept", 0, ADMIN_ROAD_COMMON, KEPT, N_("Events to keep"), "" },
  { "BackupIntervalMs", 0, ADMIN_ROAD_COMMON, KEPT, N_("Backup interval"), N_("The configuration is backed up only if it has changed") },
  { "BackupsKept", 0, ADMIN_ROAD_COMMON, KEPT, N_("Backups to keep"), "" },
  { NULL },
};

static const Row node_rows[] = {
  NAME (N_("The name of the node in the cluster")),
  DESCRIPTION,
  SECRETS,
  { "CanHost", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Can host groups"), N_("If off, the node only votes. Groups that are running there stay until moved") },
  { "Attributes", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Attributes"), N_("Facts for placement rules. Enter one per line, for example site=east") },
  { "Capacity", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Capacity"), N_("Limits for the demands of groups. Memory is detected unless set here. Enter one per line, for example memory=64G") },
  { NULL },
};

static const Row group_rows[] = {
  NAME (N_("Must be unique among groups")),
  DESCRIPTION,
  SECRETS,
  { "PreferredOwners", 0, ADMIN_ROAD_PREFERRED, OWNERS, N_("Preferred owners"), N_("The group uses the first node that can run it"), N_("no preference") },
  { "Priority", 0, ADMIN_ROAD_COMMON, START, N_("Priority"), N_("Higher priorities start first: 1000 is low, 2000 medium, 3000 high; 0 disables automatic start") },
  { "ColdStart", 0, ADMIN_ROAD_COMMON, START, N_("When the cluster starts"), "", NULL, N_("Start the group|Leave it offline") },
  { "StartDelayMs", ADVANCED, ADMIN_ROAD_COMMON, START, N_("Start delay"), N_("Time to wait when the group starts with the cluster") },
  { "AntiAffinity", 0, ADMIN_ROAD_COMMON, OWNERS, N_("Anti-affinity"), N_("Groups that share a word run on different nodes when possible. Enter one word per line") },
  { "EnforceAntiAffinity", ADVANCED, ADMIN_ROAD_COMMON, OWNERS, N_("Enforce anti-affinity"), N_("Stay offline rather than share a node with such a group") },
  { "PlacementRules", 0, ADMIN_ROAD_COMMON, OWNERS, N_("Placement rules"), N_("Rules on node attributes. Enter one per line, for example: prefer site = east") },
  { "PrimaryRules", ADVANCED | JOINT, ADMIN_ROAD_COMMON, OWNERS, N_("Rules for the primary"), N_("Placement rules for the primary of a promotable clone") },
  { "Demands", 0, ADMIN_ROAD_COMMON, OWNERS, N_("Demands"), N_("Capacity that the group needs. Virtual machines report their own. Enter one per line, for example memory=4G") },
  { "AutoFailback", 0, ADMIN_ROAD_COMMON, START, N_("Automatic failback"), N_("Move the group back when a preferred owner is up again") },
  { "FailbackWindow", 0, ADMIN_ROAD_COMMON, START, N_("Failback window"), N_("First and last hour, for example 22-6"), N_("any time") },
  { "FailoverThreshold", 0, ADMIN_ROAD_COMMON, FAILURE, N_("Failover threshold"), N_("After this many failovers in the failover period, the group waits before returning to a node where it failed"), N_("automatic") },
  { "FailoverPeriodMs", 0, ADMIN_ROAD_COMMON, FAILURE, N_("Failover period"), N_("Time span in which failovers are counted") },
  { "FailoverWithoutQuorum", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Fail over without quorum"), N_("Only for addresses. A node takes them over if it reaches its gateway and no machine answers for them") },
  { "AllowUnfencedTakeover", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Allow unfenced takeover"), N_("Risks split brain. Never use with storage that two nodes can write to") },
  { "ProbePort", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Probe port"), N_("Tells an external load balancer which node serves; 0 means none") },
  { "TerminateTimeoutMs", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Forced stop timeout"), N_("A resource that takes longer is considered stuck") },
  { "Clone", JOINT, ADMIN_ROAD_COMMON, CLONE, N_("Run on several nodes"), N_("Each node runs an instance of the group. Can be changed only while the group is offline") },
  { "PrimaryCount", JOINT, ADMIN_ROAD_COMMON, CLONE, N_("Primaries"), N_("Number of instances that are promoted; the others are replicas. With 0, instances have no roles") },
  { "InstanceCount", ADVANCED | JOINT, ADMIN_ROAD_COMMON, CLONE, N_("Instances"), N_("With 0, every eligible node runs an instance") },
  { "Notify", ADVANCED | JOINT, ADMIN_ROAD_COMMON, CLONE, N_("Notify instances"), N_("Tell each instance when another one starts, stops or changes its role") },
  { NULL },
};

static const Row resource_rows[] = {
  NAME (N_("Must be unique among resources")),
  DESCRIPTION,
  SECRETS,
  { "DependencyExpression", SINGLE, ADMIN_ROAD_DEPENDENCIES, DEPENDENCIES, N_("Depends on"), N_("Resources in the same group that must be online first"), N_("no dependencies") },
  { "PossibleOwners", 0, ADMIN_ROAD_POSSIBLE, OWNERS, N_("Possible owners"), N_("The group runs only on nodes that are possible owners of all its resources"), N_("all nodes") },
  { "PrimaryOnly", JOINT, ADMIN_ROAD_COMMON, OWNERS, N_("Only with the primary"), N_("In a clone with primaries: start after the promotion and stop before the demotion") },
  { "Promotable", ADVANCED, ADMIN_ROAD_COMMON, OWNERS, N_("Promotable"), N_("If off, the resource keeps running as it is when its instance of a clone is promoted") },
  { "AllowMigrate", ADVANCED, ADMIN_ROAD_COMMON, OWNERS, N_("Live migration"), N_("Move without a restart, if the type supports it. By default, virtual machines migrate and OCF agents do not"), NULL, N_("Resource type default|On|Off") },
  { "RestartAction", 0, ADMIN_ROAD_COMMON, FAILURE, N_("On failure"), "", NULL, N_("Do not restart|Restart without failover|Restart, then fail over") },
  { "RestartThreshold", 0, ADMIN_ROAD_COMMON, FAILURE, N_("Maximum restarts"), N_("Restarts allowed in the restart period before the group fails over") },
  { "RestartPeriodMs", 0, ADMIN_ROAD_COMMON, FAILURE, N_("Restart period"), N_("Time span in which failures are counted") },
  { "RestartDelayMs", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Restart delay"), N_("Time to wait before each restart except the first in the restart period") },
  { "RetryPeriodOnFailureMs", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Maximum retry interval"), N_("Applies after restarts and failovers have failed. Enter “never” to turn off retries") },
  { "OnStopFailure", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("After a failed stop"), N_("Fencing lets the group fail over, but interrupts every group on the node"), NULL, N_("Use the cluster's setting|Block the group|Fence the node") },
  { "SafeWithoutFencing", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Safe without fencing"), N_("If a copy on an isolated node is harmless for all its resources, the group fails over without fencing"), NULL, N_("No|As its type declares|Yes") },
  { "FenceOnFailure", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Fence on failure"), N_("If the running resource fails, fence its node. This interrupts every group on the node") },
  { "HealthCheck", 0, ADMIN_ROAD_COMMON, CHECKS, N_("Health check"), N_("A URL such as http://:80/ or tcp://:445, or a command") },
  { "HealthCheckIntervalMs", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Health check interval"), "" },
  { "HealthCheckTimeoutMs", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Health check timeout"), N_("A later answer counts as a miss") },
  { "HealthCheckMisses", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Misses in a row"), N_("The health check fails after this many misses") },
  { "HealthCheckAction", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("After a failed health check"), "", NULL, N_("Recover if it has ever passed|Always recover|Only report") },
  { "ProbePort", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Probe port"), N_("Tells an external load balancer which node serves; 0 means none") },
  { "OutsideCheck", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Check from other nodes"), N_("A URL such as tcp://:3306, gateway or none"), N_("follows the health check") },
  { "LooksAlivePollIntervalMs", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Quick check interval"), "", AS_TYPE },
  { "IsAlivePollIntervalMs", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Thorough check interval"), "", AS_TYPE },
  { "PendingTimeoutMs", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Pending timeout"), N_("Time allowed without progress while the resource starts or stops"), AS_TYPE },
  { "DeadlockTimeoutMs", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Deadlock timeout"), N_("A call to the module that takes longer is considered hung and is terminated"), AS_TYPE },
  { "OnStrayCopy", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Stray copy"), N_("A copy that the cluster did not start"), NULL, N_("Adopt or stop it|Do not probe") },
  { "SeparateMonitor", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Separate resource monitor"), N_("Prevents a crash of the module from affecting other resources") },
  { "ConfigurationPaths", 0, ADMIN_ROAD_COMMON, AGREEMENT, N_("Configuration paths"), N_("Files and directories to compare, one per line") },
  { "ConfigurationTest", ADVANCED, ADMIN_ROAD_COMMON, AGREEMENT, N_("Configuration test"), N_("A command that fails if the application rejects its configuration") },
  { "Packages", ADVANCED, ADMIN_ROAD_COMMON, AGREEMENT, N_("Packages"), N_("Packages whose versions are compared, one per line") },
  { "Users", ADVANCED, ADMIN_ROAD_COMMON, AGREEMENT, N_("Users"), N_("Users and @groups whose IDs are compared, one per line") },
  { "AcceptedDifferences", ADVANCED, ADMIN_ROAD_COMMON, AGREEMENT, N_("Accepted differences"), N_("Files, packages and users that are meant to differ, one per line") },
  { "CheckpointFallback", ADVANCED, ADMIN_ROAD_COMMON, AGREEMENT, N_("Checkpoint fallback"), N_("After two failed starts, go back to the last good version of the checkpoints") },
  { NULL },
};

static const Row type_rows[] = {
  { "DisplayName", SINGLE | NO_DEFAULT, ADMIN_ROAD_COMMON, GENERAL, N_("Name"), N_("The display name of the resource type"), AS_MODULE },
  { "Description", SINGLE | NO_DEFAULT, ADMIN_ROAD_COMMON, GENERAL, N_("Description"), N_("The purpose of the resource type"), AS_MODULE },
  { "LooksAlivePollIntervalMs", NO_DEFAULT, ADMIN_ROAD_COMMON, CHECKS, N_("Quick check interval"), N_("Default for resources of this type"), AS_MODULE },
  { "IsAlivePollIntervalMs", NO_DEFAULT, ADMIN_ROAD_COMMON, CHECKS, N_("Thorough check interval"), N_("Default for resources of this type"), AS_MODULE },
  { "PendingTimeoutMs", NO_DEFAULT, ADMIN_ROAD_COMMON, CHECKS, N_("Pending timeout"), N_("Time allowed without progress while a resource starts or stops"), AS_MODULE },
  { "DeadlockTimeoutMs", NO_DEFAULT, ADMIN_ROAD_COMMON, CHECKS, N_("Deadlock timeout"), N_("A call to the module that takes longer is considered hung and is terminated"), AS_MODULE },
  { "AdminExtensions", ADVANCED, ADMIN_ROAD_COMMON, GENERAL, N_("Extensions"), N_("Cluster Administrator extensions for this resource type, one per line") },
  { NULL },
};

static const Row network_rows[] = {
  NAME (N_("Must be unique among networks")),
  DESCRIPTION,
  { "Role", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Used by"), "", NULL, N_("Nodes only|Nodes and clients") },
  { "Metric", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Metric"), N_("Nodes use the working network with the lowest metric") },
  { NULL },
};

static const Row interface_rows[] = {
  NAME (N_("Must be unique among network interfaces")),
  DESCRIPTION,
  { NULL },
};

static const Row fence_rows[] = {
  NAME (N_("Must be unique among fence devices")),
  DESCRIPTION,
  SECRETS,
  { "Action", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Fence action"), "", NULL, N_("Reboot|Power off") },
  { "DelayMs", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Delay"), N_("Time before the device acts, so that two nodes do not fence each other at once") },
  { "Plugs", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Plugs"), N_("The outlet, port or name by which the device knows each node") },
  /* What most agents take; others have more. */
  { "ip", UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("Address"), N_("Host name or IP address of the fence device") },
  { "username", UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("User"), "" },
  { "password", UNDECLARED | ADMIN_FIELD_HIDDEN, ADMIN_ROAD_PRIVATE, AGENT, N_("Password"), N_("Enter secret:NAME to use the file /etc/cluster/secrets.d/NAME on the nodes") },
  { "lanplus", UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("IPMI 2.0"), N_("Required by most management controllers") },
  { "ssl", UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("Encryption"), N_("Connect with TLS") },
  { "ssl_insecure", UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("Accept any certificate"), "" },
  { NULL },
};

/* The private properties in fence_rows, which the service does not describe. */
static const ClusterSetting agent_parameters[] = {
  { "ip", "s", "''" }, { "username", "s", "''" }, { "password", "s" },
  { "lanplus", "b", "false" }, { "ssl", "b", "false" }, { "ssl_insecure", "b", "false" },
};

static const Row alert_rows[] = {
  NAME (N_("Must be unique among alerts")),
  { "Mail", JOINT, ADMIN_ROAD_COMMON, GENERAL, N_("Mail address"), N_("Every node needs a working sendmail") },
  { "MailFrom", JOINT, ADMIN_ROAD_COMMON, GENERAL, N_("Sender address"), N_("If empty, the mail system of the node chooses one") },
  { "Webhook", JOINT | ADMIN_FIELD_HIDDEN, ADMIN_ROAD_COMMON, GENERAL, N_("Webhook"), N_("An http or https URL that receives each event as JSON. It is never shown again") },
  { "Format", JOINT, ADMIN_ROAD_COMMON, GENERAL, N_("Format"), N_("The body that the receiver expects"), NULL, N_("JSON|Slack|Teams|PagerDuty|Alertmanager") },
  { "RoutingKey", JOINT | ADMIN_FIELD_HIDDEN, ADMIN_ROAD_COMMON, GENERAL, N_("Routing key"), N_("The integration key. Only PagerDuty needs one") },
  { "Headers", JOINT, ADMIN_ROAD_COMMON, GENERAL, N_("HTTP headers"), N_("Enter one NAME=VALUE per line. The values are never shown again") },
  { "Program", JOINT, ADMIN_ROAD_COMMON, GENERAL, N_("Program"), N_("Absolute path on every node. Pacemaker's alert agents work unchanged") },
  DESCRIPTION,
  { "Enabled", 0, ADMIN_ROAD_COMMON, FILTER, N_("Deliver events"), "" },
  { "Severity", 0, ADMIN_ROAD_COMMON, FILTER, N_("Lowest severity"), "", NULL, N_("Information|Notice|Warning|Error|Critical") },
  { "Kinds", 0, ADMIN_ROAD_COMMON, FILTER, N_("Kinds of events"), N_("If none is selected, events of all kinds are delivered"), N_("all kinds") },
  { "TimeoutMs", 0, ADMIN_ROAD_COMMON, DELIVERY, N_("Timeout"), N_("Time limit for one delivery") },
  { "Recipient", ADVANCED, ADMIN_ROAD_COMMON, DELIVERY, N_("Recipient"), N_("Passed to the program as CRM_alert_recipient") },
  { "TimestampFormat", ADVANCED, ADMIN_ROAD_COMMON, DELIVERY, N_("Timestamp format"), N_("Format of CRM_alert_timestamp") },
  { "Environment", ADVANCED, ADMIN_ROAD_COMMON, DELIVERY, N_("Environment"), N_("Variables for the delivery. Enter one NAME=VALUE per line") },
  { "SecretProperties", ADVANCED, ADMIN_ROAD_COMMON, DELIVERY, N_("Secret variables"), N_("Variables whose values are never shown, one name per line") },
  { NULL },
};

static const struct { const char *kind; const Row *rows; } tables[] = {
  { "cluster", cluster_rows }, { "node", node_rows }, { "group", group_rows }, { "resource", resource_rows },
  { "type", type_rows }, { "network", network_rows }, { "interface", interface_rows }, { "fence", fence_rows },
  { "alert", alert_rows },
};

static char *
translate (const char *text)
{
  return g_strdup (text != NULL && *text != '\0' ? _(text) : "");
}

static const ClusterSetting *
find_setting (const char *kind,
              const Row  *row)
{
  for (guint i = 0; i < G_N_ELEMENTS (agent_parameters) && row->road == ADMIN_ROAD_PRIVATE; i++)
    if (g_str_equal (agent_parameters[i].name, row->name))
      return &agent_parameters[i];
  return cluster_setting_find (cluster_kind_find (kind)->id, row->name);
}

static AdminField *
new_common (const Row            *row,
            const ClusterSetting *setting)
{
  AdminField *self = g_new0 (AdminField, 1);

  self->name = g_strdup (row->name);
  self->type = g_strdup (setting->type);
  self->label = translate (row->label);
  self->help = translate (row->help);
  self->section = translate (row->section);
  self->placeholder = translate (row->placeholder);
  self->unit = g_strdup (setting->unit != NULL ? setting->unit : "");
  if (!(row->flags & NO_DEFAULT))
    self->fallback = cluster_setting_get_default (setting);
  self->minimum = setting->minimum;
  self->maximum = setting->maximum;
  self->choices = g_strsplit (setting->choices != NULL ? setting->choices : "", "|", -1);
  self->choice_labels = g_strsplit (row->choice_labels != NULL ? _(row->choice_labels) : "", "|", -1);
  if (g_strv_length (self->choice_labels) != g_strv_length (self->choices)) /* a translation that lost a | */
    {
      g_strfreev (self->choice_labels);
      self->choice_labels = g_strdupv (self->choices);
    }
  self->flags = row->flags & ~NO_DEFAULT;
  self->road = row->road;
  admin_field_choose_form (self);
  return self;
}

/**
 * admin_field_list_common:
 * @kind: what the command calls the kind of object: `group`, `type`…
 *
 * Returns: (transfer full) (element-type AdminField): the properties that every object of the kind has and that can be changed
 */
GPtrArray *
admin_field_list_common (const char *kind)
{
  GPtrArray *fields = g_ptr_array_new_with_free_func ((GDestroyNotify) admin_field_free);

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    for (const Row *row = tables[i].rows; g_str_equal (tables[i].kind, kind) && row->name != NULL; row++)
      g_ptr_array_add (fields, new_common (row, find_setting (kind, row)));
  return fields;
}
