/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/**
 * SECTION:cluster-resource
 * @title: Resource API
 * @short_description: add a resource type to the cluster
 *
 * A resource module is a shared object (GModule) that exports one symbol, `cluster_resource_startup`, which returns
 * a table of entry points. The resource monitor, a separate process, loads the module and calls them.
 *
 * Entry points run on worker threads and may block. Calls for the same resource never overlap, except that
 * @terminate, @cancel, @review and @list_configuration may run during any other entry point, so protect the data that
 * they share. Calls for different resources can overlap.
 */

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CLUSTER_RESOURCE_ABI:
 *
 * The ABI version of #ClusterResourceTable and the functions in this header. A monitor refuses a module whose table
 * has a different version. Adding an entry point or a function does not change it.
 */
#define CLUSTER_RESOURCE_ABI 1

/**
 * CLUSTER_RESOURCE_NAME_MAX:
 *
 * The maximum length of a resource type name or private property name, in bytes.
 */
#define CLUSTER_RESOURCE_NAME_MAX 63

/**
 * ClusterResource:
 *
 * The monitor's handle for one resource, passed to each entry point. It is valid from before @open until after
 * @close.
 */
typedef struct _ClusterResource ClusterResource;

/**
 * ClusterReview:
 *
 * Collects the findings of the `review` entry point; see cluster-review.h. It is valid until that call returns.
 *
 * Since: 0.4
 */
typedef struct _ClusterReview ClusterReview;

/**
 * ClusterResourceResult:
 * @CLUSTER_RESOURCE_DONE: the operation succeeded; the resource is now online or offline, as requested
 * @CLUSTER_RESOURCE_PENDING: the operation has started; the module calls cluster_resource_report() with increasing
 *   checkpoints, and then cluster_resource_complete()
 * @CLUSTER_RESOURCE_FAILED: the operation failed, and the error is set. The monitor calls @terminate
 * @CLUSTER_RESOURCE_NOT_ON_THIS_NODE: the resource cannot come online on this node, so it is not retried
 *   here (status 127 in the Windows API)
 * @CLUSTER_RESOURCE_NOT_ON_ANY_NODE: the configuration is invalid, so the resource cannot come online on any
 *   node (status 126 in the Windows API)
 * @CLUSTER_RESOURCE_UNKNOWN_VERB: the type does not support this control command
 */
typedef enum
{
  CLUSTER_RESOURCE_DONE,
  CLUSTER_RESOURCE_PENDING,
  CLUSTER_RESOURCE_FAILED,
  CLUSTER_RESOURCE_NOT_ON_THIS_NODE,
  CLUSTER_RESOURCE_NOT_ON_ANY_NODE,
  CLUSTER_RESOURCE_UNKNOWN_VERB,
} ClusterResourceResult;

/**
 * ClusterProbeResult:
 * @CLUSTER_PROBE_UNKNOWN: the probe could not tell; the error says why. The cluster raises an event and stops nothing
 * @CLUSTER_PROBE_STOPPED: the resource does not run on this node. Also the answer when its software or device is missing here
 * @CLUSTER_PROBE_RUNNING: a copy runs here. `online` can adopt it without a restart, and `offline` can stop it
 * @CLUSTER_PROBE_PRESUMED: like %CLUSTER_PROBE_RUNNING, but the check is the user's own and might pass on every node. The copy is adopted only if
 *   some probe of the resource has answered %CLUSTER_PROBE_STOPPED
 * @CLUSTER_PROBE_PARTIAL: a copy is here, but it is starting, stopping or has failed. It is stopped, never adopted
 * @CLUSTER_PROBE_SHARED: it is present, and that is harmless on several nodes, such as an NFS mount. It is left alone
 *
 * What the `probe` entry point found.
 *
 * Since: 0.2
 */
typedef enum
{
  CLUSTER_PROBE_UNKNOWN,
  CLUSTER_PROBE_STOPPED,
  CLUSTER_PROBE_RUNNING,
  CLUSTER_PROBE_PRESUMED,
  CLUSTER_PROBE_PARTIAL,
  CLUSTER_PROBE_SHARED,
} ClusterProbeResult;

/**
 * ClusterRole:
 * @CLUSTER_ROLE_NONE: the resource is not promotable
 * @CLUSTER_ROLE_REPLICA: it runs and is not promoted
 * @CLUSTER_ROLE_PRIMARY: it runs and is promoted
 * @CLUSTER_ROLE_UNKNOWN: the role could not be determined, or is changing
 *
 * The role of one instance of a clone.
 *
 * Since: 0.2
 */
typedef enum
{
  CLUSTER_ROLE_NONE,
  CLUSTER_ROLE_REPLICA,
  CLUSTER_ROLE_PRIMARY,
  CLUSTER_ROLE_UNKNOWN,
} ClusterRole;

/**
 * ClusterNotifyPhase:
 * @CLUSTER_NOTIFY_PRE: the action begins once every running instance has handled this notification
 * @CLUSTER_NOTIFY_POST: the action has ended, successfully or not
 *
 * Since: 0.2
 */
typedef enum
{
  CLUSTER_NOTIFY_PRE,
  CLUSTER_NOTIFY_POST,
} ClusterNotifyPhase;

/**
 * ClusterNotifyAction:
 * @CLUSTER_NOTIFY_START: instances start on the nodes in %CLUSTER_NODES_STARTING
 * @CLUSTER_NOTIFY_STOP: instances stop on the nodes in %CLUSTER_NODES_STOPPING
 * @CLUSTER_NOTIFY_PROMOTE: the instances in %CLUSTER_NODES_PROMOTING are promoted
 * @CLUSTER_NOTIFY_DEMOTE: the instances in %CLUSTER_NODES_DEMOTING are demoted
 *
 * Since: 0.2
 */
typedef enum
{
  CLUSTER_NOTIFY_START,
  CLUSTER_NOTIFY_STOP,
  CLUSTER_NOTIFY_PROMOTE,
  CLUSTER_NOTIFY_DEMOTE,
} ClusterNotifyAction;

/**
 * ClusterNodeSet:
 * @CLUSTER_NODES_ALL: the nodes that may run an instance
 * @CLUSTER_NODES_ACTIVE: the nodes that run one, in any role
 * @CLUSTER_NODES_INACTIVE: the nodes that may run one and do not
 * @CLUSTER_NODES_PRIMARY: the nodes whose instance is a primary
 * @CLUSTER_NODES_REPLICA: the active nodes whose instance is not a primary
 * @CLUSTER_NODES_STARTING: the nodes whose instance starts in the current transition
 * @CLUSTER_NODES_STOPPING: the nodes whose instance stops in it
 * @CLUSTER_NODES_PROMOTING: the nodes whose instance is promoted in it
 * @CLUSTER_NODES_DEMOTING: the nodes whose instance is demoted in it
 *
 * Selects nodes of a clone for cluster_resource_dup_nodes(). The first five describe the state before the current
 * transition, also during a %CLUSTER_NOTIFY_POST notification.
 *
 * Since: 0.2
 */
typedef enum
{
  CLUSTER_NODES_ALL,
  CLUSTER_NODES_ACTIVE,
  CLUSTER_NODES_INACTIVE,
  CLUSTER_NODES_PRIMARY,
  CLUSTER_NODES_REPLICA,
  CLUSTER_NODES_STARTING,
  CLUSTER_NODES_STOPPING,
  CLUSTER_NODES_PROMOTING,
  CLUSTER_NODES_DEMOTING,
} ClusterNodeSet;

/**
 * ClusterCopyState:
 * @CLUSTER_COPY_UNKNOWN: the module cannot tell, or a transfer may still be under way; the error says why. The cluster asks again
 * @CLUSTER_COPY_ABSENT: this node has no copy, and none can arrive
 * @CLUSTER_COPY_RUNNING: this node's copy runs
 * @CLUSTER_COPY_PAUSED: this node's copy is complete, and does not run until `migrate_from` resumes it
 * @CLUSTER_COPY_DEPARTED: the source has no copy, because it has handed its latest state to the target
 *
 * What the `migrate_settle` entry point found.
 *
 * Since: 0.3
 */
typedef enum
{
  CLUSTER_COPY_UNKNOWN,
  CLUSTER_COPY_ABSENT,
  CLUSTER_COPY_RUNNING,
  CLUSTER_COPY_PAUSED,
  CLUSTER_COPY_DEPARTED,
} ClusterCopyState;

/**
 * ClusterMigration:
 * @source: the name of the node that the resource leaves
 * @target: the name of the node that it moves to
 * @target_address: the target's cluster address, or its name if the address is unknown
 * @is_source: whether this node is the source
 *
 * Describes a live migration. It is valid until the entry point returns. Later versions may add members at the end.
 *
 * Since: 0.3
 */
typedef struct
{
  const char *source;
  const char *target;
  const char *target_address;
  gboolean is_source;
} ClusterMigration;

/**
 * ClusterResourceFlags:
 * @CLUSTER_RESOURCE_FLAG_NONE: no flags
 * @CLUSTER_RESOURCE_FLAG_QUORUM: the type implements @arbitrate and @release
 * @CLUSTER_RESOURCE_FLAG_STORAGE: the type's class is storage; without this flag or the next, it is generic
 * @CLUSTER_RESOURCE_FLAG_NETWORK: the type's class is network
 * @CLUSTER_RESOURCE_FLAG_CONFIRM: `online` relies on another program's report of success, so `is_alive` is called
 *   as soon as the monitor has nothing left to start or stop, without waiting for its interval
 * @CLUSTER_RESOURCE_FLAG_MIGRATE_OPT_IN: a resource migrates live only if its AllowMigrate property asks for it. Since 0.3
 * @CLUSTER_RESOURCE_FLAG_CHECK_COMMAND: the monitor runs the private property CheckCommand (`s`) as a health check, with the timeout
 *   CheckTimeoutMs (`u`). Every check command gets the private properties User, CurrentDirectory (`s`) and Environment (`as`), if they exist. Since 0.4
 */
typedef enum
{
  CLUSTER_RESOURCE_FLAG_NONE = 0,
  CLUSTER_RESOURCE_FLAG_QUORUM = 1 << 0,
  CLUSTER_RESOURCE_FLAG_STORAGE = 1 << 1,
  CLUSTER_RESOURCE_FLAG_NETWORK = 1 << 2,
  CLUSTER_RESOURCE_FLAG_CONFIRM = 1 << 3,
  CLUSTER_RESOURCE_FLAG_MIGRATE_OPT_IN = 1 << 4,
  CLUSTER_RESOURCE_FLAG_CHECK_COMMAND = 1 << 5,
} ClusterResourceFlags;

/**
 * ClusterPropertyFlags:
 * @CLUSTER_PROPERTY_NONE: no flags
 * @CLUSTER_PROPERTY_REQUIRED: must be set before the resource can come online
 * @CLUSTER_PROPERTY_SECRET: the value is hidden once it is set
 * @CLUSTER_PROPERTY_RESTART: a change takes effect the next time the resource comes online
 * @CLUSTER_PROPERTY_COMMAND: the value is a command that gets no shell, so the cluster refuses shell syntax in it. Since 0.4
 * @CLUSTER_PROPERTY_SETTINGS: an `a{ss}` of an application's settings. Its keys ignore letter case and blanks, and its values keep final blanks. Since 0.4
 */
typedef enum
{
  CLUSTER_PROPERTY_NONE = 0,
  CLUSTER_PROPERTY_REQUIRED = 1 << 0,
  CLUSTER_PROPERTY_SECRET = 1 << 1,
  CLUSTER_PROPERTY_RESTART = 1 << 2,
  CLUSTER_PROPERTY_COMMAND = 1 << 3,
  CLUSTER_PROPERTY_SETTINGS = 1 << 4,
} ClusterPropertyFlags;

/**
 * ClusterPropertySpec:
 * @name: the name on D-Bus and on the command line, in CamelCase
 * @type: GVariant type: `s`, `b`, `u`, `i`, `t`, `x`, `d`, `as` or `a{ss}`
 * @fallback: (nullable): the default in GVariant text format (`"'text'"`, `"30000"`, `"true"`), or %NULL if the
 *   property is unset by default
 * @min: the minimum, for numbers
 * @max: the maximum, for numbers; if @min and @max are both 0, there are no bounds
 * @choices: (nullable): the allowed values of a string, separated by `|`
 * @unit: (nullable): `ms`, `bytes`, …
 * @flags: see #ClusterPropertyFlags
 * @description: one line in English
 *
 * Describes one private property of a type. It is used for validation, `cluster type show`, shell completion and
 * the default property page.
 *
 * This structure never changes. A later version can define a larger one that begins with it. A module that uses the
 * larger one sets @property_size in its #ClusterResourceTable.
 */
typedef struct
{
  const char *name;
  const char *type;
  const char *fallback;
  gint64 min;
  gint64 max;
  const char *choices;
  const char *unit;
  guint flags;
  const char *description;
} ClusterPropertySpec;

/**
 * ClusterResourceTable:
 * @abi: the %CLUSTER_RESOURCE_ABI that the module was built with; always the first member, in every version
 * @size: sizeof (ClusterResourceTable)
 * @type_name: the type name: lowercase letters, digits and `-`, at most %CLUSTER_RESOURCE_NAME_MAX bytes
 * @display_name: the name to show to users, in English
 * @description: one line in English
 * @version: the version of the module, in any format
 * @flags: #ClusterResourceFlags
 * @properties: (nullable): the private properties, terminated by an entry whose name is %NULL
 * @looks_alive_poll_ms: the type's default for LooksAlivePollIntervalMs, or 0 for 5000
 * @is_alive_poll_ms: the default for IsAlivePollIntervalMs, or 0 for 60000
 * @pending_timeout_ms: the default for PendingTimeoutMs, or 0 for 180000
 * @deadlock_timeout_ms: the default for DeadlockTimeoutMs, or 0 for 300000
 * @open: creates the instance, without any effect outside the process. Called once per resource, before any other
 *   entry point. Returns the instance, which the other entry points get from cluster_resource_get_instance(), or
 *   %NULL with @error set
 * @close: (nullable): frees the instance; the resource is offline or lost
 * @online: starts the resource. It may block for up to PendingTimeoutMs between progress reports. Sets @error for
 *   every result except done and pending
 * @offline: stops the resource gracefully, under the same rules as @online
 * @terminate: stops the resource immediately and completely, or calls cluster_resource_signal_remains() if it
 *   cannot. It may run during @online, @offline or a health check, and must then make that call return soon. It is
 *   also called right after @open, to clean up what a crashed monitor left behind, such as a mount or an address
 * @looks_alive: (nullable): the quick health check, which may take at most 300 ms. If it returns %FALSE, @is_alive
 *   is called immediately. It is no longer called once the module has added an event source. If it is %NULL, only
 *   @is_alive is called, at its own interval
 * @is_alive: the thorough health check. Returns %FALSE and sets @error if the resource has failed
 * @arbitrate: (nullable): takes exclusive control of the quorum device; only for quorum-capable types
 * @release: (nullable): releases the quorum device
 * @resource_control: (nullable): handles control commands for one resource, such as `check`
 * @resource_type_control: (nullable): handles control commands for the type, such as `choices` and `validate`. The
 *   input of `validate` is the properties, and its output has the key `problems`, an `aa{sv}` with `property` and
 *   `message`
 * @cancel: (nullable): asks a pending online or offline to end early
 * @property_size: the size of one entry of @properties, or 0 for sizeof (ClusterPropertySpec). Since 0.2
 * @probe: (nullable): checks, without changing anything, whether the resource runs on this node although the cluster did not start it here. May set
 *   `finding` to a newly allocated description of the copy. It may be called on a temporary instance, and should return soon when it is
 *   cancelled. See cluster_resource_was_found(). Since 0.2
 * @promote: (nullable): makes an online replica the primary. It may block for up to PendingTimeoutMs between progress reports, and must not return
 *   pending. %CLUSTER_RESOURCE_NOT_ON_THIS_NODE refuses the promotion and promises that the instance is still a healthy replica. After any other
 *   failure the monitor calls @terminate. A type has all of @promote, @demote and @role, or none. Since 0.2
 * @demote: (nullable): makes the primary a replica, within the same time. After any failure the monitor calls @terminate. It is also called before
 *   @offline if the resource is still a primary, but not before @terminate. Since 0.2
 * @notify: (nullable): tells an online instance of a clone about a transition, within the same time. A failure is logged and otherwise ignored.
 *   Since 0.2
 * @role: (nullable): returns the current role, or %CLUSTER_ROLE_UNKNOWN with @error set. In a clone with primaries, it is called after each successful
 *   @online and @is_alive, and after a @probe that found a copy. @online must start a replica. Any role other than the one that the cluster
 *   assigned is a failure. Since 0.2
 * @migrate_prepare: (nullable): prepares the target of a live migration, where the resource is offline, to receive it. Since 0.3
 * @migrate_to: (nullable): transfers the online resource to the target, where it should arrive paused. Done means that the source's copy can never
 *   run again. The call is cancelled after PendingTimeoutMs without a progress report. After a failure the monitor calls @migrate_settle, not
 *   @terminate. A type has all of @migrate_to, @migrate_from and @migrate_settle, or none. No migration call may return pending. Since 0.3
 * @migrate_from: (nullable): called instead of @online on the node that keeps the resource, which is the source if the migration failed. It resumes
 *   the copy if it is paused, and starts to watch it. It fails if there is no copy. Since 0.3
 * @migrate_settle: (nullable): ends any transfer, including one that a crashed monitor began, undoes @migrate_prepare, and returns what this node
 *   holds. It is called on either node, possibly right after @open, and neither resumes nor stops a complete copy. Since 0.3
 * @review: (nullable): checks, without changing anything, whether the resource could start on this node. It is called regularly on every possible
 *   owner, and may run during any other entry point. Its handle has the current properties, no instance, and a process tree of its own. Since 0.4
 * @sync_definition: (nullable): for a type with the trait HasDefinition: saves this node's changes to the definition. With @may_move, it also
 *   installs the definition on the owner and removes it elsewhere. It is called like @review, on every node. Since 0.4
 * @list_configuration: (nullable): returns an a{sv} that describes the configuration files on this node, or %NULL. The cluster compares and copies
 *   them like those in ConfigurationPaths. It is called like @review, and docs/resource-api.md lists the keys. Since 0.4
 *
 * The entry points and metadata of one resource type. New members are optional and are only added at the end. A
 * monitor accepts the table of any version: it treats members beyond @size as unset and ignores members that it
 * does not know.
 */
typedef struct
{
  guint abi;
  gsize size;

  const char *type_name;
  const char *display_name;
  const char *description;
  const char *version;
  guint flags;
  const ClusterPropertySpec *properties;
  guint looks_alive_poll_ms;
  guint is_alive_poll_ms;
  guint pending_timeout_ms;
  guint deadlock_timeout_ms;

  gpointer (*open) (ClusterResource *resource, GError **error);
  void (*close) (ClusterResource *resource);
  ClusterResourceResult (*online) (ClusterResource *resource, GError **error);
  ClusterResourceResult (*offline) (ClusterResource *resource, GError **error);
  void (*terminate) (ClusterResource *resource);
  gboolean (*looks_alive) (ClusterResource *resource);
  gboolean (*is_alive) (ClusterResource *resource, GError **error);
  ClusterResourceResult (*arbitrate) (ClusterResource *resource, GError **error);
  ClusterResourceResult (*release) (ClusterResource *resource, GError **error);
  ClusterResourceResult (*resource_control) (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error);
  ClusterResourceResult (*resource_type_control) (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error);
  void (*cancel) (ClusterResource *resource);

  /* Since 0.2 */
  gsize property_size;
  ClusterProbeResult (*probe) (ClusterResource *resource, char **finding, GError **error);
  ClusterResourceResult (*promote) (ClusterResource *resource, GError **error);
  ClusterResourceResult (*demote) (ClusterResource *resource, GError **error);
  ClusterResourceResult (*notify) (ClusterResource *resource, ClusterNotifyPhase phase, ClusterNotifyAction action, GError **error);
  ClusterRole (*role) (ClusterResource *resource, GError **error);

  /* Since 0.3 */
  ClusterResourceResult (*migrate_prepare) (ClusterResource *resource, const ClusterMigration *migration, GError **error);
  ClusterResourceResult (*migrate_to) (ClusterResource *resource, const ClusterMigration *migration, GError **error);
  ClusterResourceResult (*migrate_from) (ClusterResource *resource, const ClusterMigration *migration, GError **error);
  ClusterCopyState (*migrate_settle) (ClusterResource *resource, const ClusterMigration *migration, GError **error);

  /* Since 0.4 */
  void (*review) (ClusterResource *resource, ClusterReview *review);
  GVariant *(*list_configuration) (ClusterResource *resource);
  void (*sync_definition) (ClusterResource *resource, ClusterReview *review, gboolean may_move);
} ClusterResourceTable;

/**
 * ClusterResourceStartup:
 * @type_name: the requested type; a module may implement several
 * @abi_min: the oldest #CLUSTER_RESOURCE_ABI that the monitor supports
 * @abi_max: the newest supported version
 * @error: return location for the reason why the type is not available
 *
 * The type of the exported function `cluster_resource_startup`. Each monitor calls it once per type, before any
 * entry point.
 *
 * Returns: (transfer none): a table that stays valid as long as the module is loaded, or %NULL with @error set
 */
typedef const ClusterResourceTable *(*ClusterResourceStartup) (const char *type_name, guint abi_min, guint abi_max, GError **error);

#define CLUSTER_RESOURCE_STARTUP_SYMBOL "cluster_resource_startup"

#define CLUSTER_RESOURCE_EXPORT __attribute__ ((visibility ("default")))

/**
 * cluster_resource_startup:
 * @type_name: the requested type
 * @abi_min: the oldest ABI version that the monitor supports
 * @abi_max: the newest supported version
 * @error: return location for the reason why the type is not available
 *
 * The only function that a module defines and exports. It is called once for each type, before any entry point.
 *
 * Returns: (transfer none): a table that stays valid, or %NULL with @error set
 */
CLUSTER_RESOURCE_EXPORT
const ClusterResourceTable *cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error);

/* Functions that a module can call. They are thread-safe unless documented otherwise. */

const char  *cluster_resource_get_id           (ClusterResource *resource);
const char  *cluster_resource_get_name         (ClusterResource *resource);
const char  *cluster_resource_get_type_name    (ClusterResource *resource);
const char  *cluster_resource_get_group_name   (ClusterResource *resource);
const char  *cluster_resource_get_node_name    (ClusterResource *resource);
gpointer     cluster_resource_get_instance     (ClusterResource *resource);

GVariant    *cluster_resource_get_property     (ClusterResource *resource, const char *name);
char        *cluster_resource_dup_string       (ClusterResource *resource, const char *name);
char       **cluster_resource_dup_strv         (ClusterResource *resource, const char *name);
gboolean     cluster_resource_get_boolean      (ClusterResource *resource, const char *name);
gint64       cluster_resource_get_integer      (ClusterResource *resource, const char *name);
guint        cluster_resource_get_pending_timeout_ms (ClusterResource *resource);

void         cluster_resource_log              (ClusterResource *resource, GLogLevelFlags level, const char *format, ...) G_GNUC_PRINTF (3, 4);
gboolean     cluster_resource_report           (ClusterResource *resource, guint checkpoint, const char *format, ...) G_GNUC_PRINTF (3, 4);
void         cluster_resource_complete         (ClusterResource *resource, ClusterResourceResult result, const GError *error);
gboolean     cluster_resource_is_cancelled     (ClusterResource *resource);
GCancellable *cluster_resource_get_cancellable (ClusterResource *resource);
void         cluster_resource_add_source       (ClusterResource *resource, GSource *source);
void         cluster_resource_suspect          (ClusterResource *resource, const char *format, ...) G_GNUC_PRINTF (2, 3);
void         cluster_resource_signal_failure   (ClusterResource *resource, const char *format, ...) G_GNUC_PRINTF (2, 3);
void         cluster_resource_signal_remains   (ClusterResource *resource, const char *format, ...) G_GNUC_PRINTF (2, 3);
gboolean     cluster_resource_was_started      (ClusterResource *resource);
gboolean     cluster_resource_was_found        (ClusterResource *resource);
gboolean     cluster_resource_was_recently_online (ClusterResource *resource);
gboolean     cluster_resource_may_overlap (ClusterResource *resource);
void         cluster_resource_quorum_lost      (ClusterResource *resource, const char *format, ...) G_GNUC_PRINTF (2, 3);
void         cluster_resource_set_status       (ClusterResource *resource, const char *name, GVariant *value);

/* Clones. Since 0.2 */

guint        cluster_resource_get_max_instances (ClusterResource *resource);
guint        cluster_resource_get_max_primaries (ClusterResource *resource);
gboolean     cluster_resource_has_notifications (ClusterResource *resource);
char       **cluster_resource_dup_nodes        (ClusterResource *resource, ClusterNodeSet set);
char        *cluster_resource_dup_node_address (ClusterResource *resource, const char *node);
char       **cluster_resource_dup_node_addresses (ClusterResource *resource, const char *node);
ClusterRole  cluster_resource_get_role         (ClusterResource *resource);
void         cluster_resource_set_wants_notify (ClusterResource *resource, gboolean wants_notify);
void         cluster_resource_set_check_interval (ClusterResource *resource, guint interval_ms);

/* Live migration. Since 0.3 */

void         cluster_resource_set_migration_percent (ClusterResource *resource, guint percent);

G_END_DECLS
