/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/**
 * SECTION:cluster-resource
 * @title: Resource API
 * @short_description: how a vendor teaches the cluster a new resource type
 *
 * A resource module is a shared object (GModule) that exports one symbol, `cluster_resource_startup`. The Resource Monitor, a process of its own,
 * loads it and calls the entry points of the table it answers with. Entry points may block: the monitor calls them on worker threads. Two calls
 * for one resource never overlap, with one exception: @terminate and @cancel may run while any other entry point of the same resource is running
 * (guard shared data). Calls for different resources of a module do overlap.
 */

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CLUSTER_RESOURCE_ABI:
 *
 * The version of #ClusterResourceTable and of the functions here. A monitor refuses a module whose table says another.
 */
#define CLUSTER_RESOURCE_ABI 1

/**
 * CLUSTER_RESOURCE_NAME_MAX:
 *
 * The longest name of a resource type or private property, in bytes.
 */
#define CLUSTER_RESOURCE_NAME_MAX 63

/**
 * ClusterResource:
 *
 * The monitor's handle of one resource, given to each entry point. It lives from before @open until after @close.
 */
typedef struct _ClusterResource ClusterResource;

/**
 * ClusterResourceResult:
 * @CLUSTER_RESOURCE_DONE: finished; the resource is online (after online) or offline (after offline)
 * @CLUSTER_RESOURCE_PENDING: begun; the module calls cluster_resource_report() with rising checkpoints and then cluster_resource_complete()
 * @CLUSTER_RESOURCE_FAILED: failed; the error says why. The monitor calls @terminate
 * @CLUSTER_RESOURCE_NOT_ON_THIS_NODE: cannot come online on this node whatever is tried; not tried again here (the original's 127)
 * @CLUSTER_RESOURCE_NOT_ON_ANY_NODE: wrong configuration, cannot come online anywhere (the original's 126)
 * @CLUSTER_RESOURCE_UNKNOWN_VERB: a control verb this type does not know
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
 * ClusterResourceFlags:
 * @CLUSTER_RESOURCE_FLAG_NONE: nothing special
 * @CLUSTER_RESOURCE_FLAG_QUORUM: the type implements @arbitrate and @release
 * @CLUSTER_RESOURCE_FLAG_STORAGE: class storage (else the class is generic, or network by the next flag)
 * @CLUSTER_RESOURCE_FLAG_NETWORK: class network
 * @CLUSTER_RESOURCE_FLAG_CONFIRM: `online` takes another program's word for it: `is_alive` is called as soon as the monitor has nothing more to start or stop,
 *   and not only within its interval
 */
typedef enum
{
  CLUSTER_RESOURCE_FLAG_NONE = 0,
  CLUSTER_RESOURCE_FLAG_QUORUM = 1 << 0,
  CLUSTER_RESOURCE_FLAG_STORAGE = 1 << 1,
  CLUSTER_RESOURCE_FLAG_NETWORK = 1 << 2,
  CLUSTER_RESOURCE_FLAG_CONFIRM = 1 << 3,
} ClusterResourceFlags;

/**
 * ClusterPropertyFlags:
 * @CLUSTER_PROPERTY_NONE: nothing special
 * @CLUSTER_PROPERTY_REQUIRED: must be set before the resource can come online
 * @CLUSTER_PROPERTY_SECRET: never shown again once set
 * @CLUSTER_PROPERTY_RESTART: a change takes effect at the next online
 */
typedef enum
{
  CLUSTER_PROPERTY_NONE = 0,
  CLUSTER_PROPERTY_REQUIRED = 1 << 0,
  CLUSTER_PROPERTY_SECRET = 1 << 1,
  CLUSTER_PROPERTY_RESTART = 1 << 2,
} ClusterPropertyFlags;

/**
 * ClusterPropertySpec:
 * @name: as on the bus and the command line, CamelCase
 * @type: GVariant type: `s`, `b`, `u`, `i`, `t`, `x`, `d`, `as` or `a{ss}`
 * @fallback: (nullable): the default in GVariant text form (`"'text'"`, `"30000"`, `"true"`); %NULL: none, the property is unset
 * @min: for numbers, the smallest value
 * @max: for numbers, the largest value; @min == @max == 0: no bounds
 * @choices: (nullable): for `s`: the values allowed, separated by `|`
 * @unit: (nullable): `ms`, `bytes`, …
 * @flags: see #ClusterPropertyFlags
 * @description: one line in English
 *
 * One private property of a type. From this table come validation, `cluster type show`, completion and the default property page.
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
 * @abi: %CLUSTER_RESOURCE_ABI the module was built with; first, so that it can be read whatever follows
 * @size: sizeof (ClusterResourceTable)
 * @type_name: the type's name, lower-case letters, digits, `-`, at most %CLUSTER_RESOURCE_NAME_MAX bytes
 * @display_name: for people, in English
 * @description: one line in English
 * @version: the module's own version, free text
 * @flags: #ClusterResourceFlags
 * @properties: (nullable): private properties, ended by an entry whose name is %NULL
 * @looks_alive_poll_ms: default of LooksAlivePollIntervalMs for the type; 0: 5000
 * @is_alive_poll_ms: default of IsAlivePollIntervalMs; 0: 60000
 * @pending_timeout_ms: default of PendingTimeoutMs; 0: 180000
 * @deadlock_timeout_ms: default of DeadlockTimeoutMs; 0: 300000
 * @open: makes the instance: no effect outside the process; called once before any other entry point for that resource.
 *   Returns the instance handed to all others through cluster_resource_get_instance(), or %NULL with @error
 * @close: (nullable): frees the instance; the resource is offline or lost
 * @online: starts the resource. May block, at most PendingTimeoutMs between reports. @error is set for every result but done and pending
 * @offline: stops it gracefully, likewise
 * @terminate: stops it at once and for certain, nothing left behind, or calls cluster_resource_signal_remains();
 *   may run while @online, @offline or a check runs and then makes it return soon.
 *   Also called right after @open, for what a monitor that died has left behind: a mount, an address
 * @looks_alive: (nullable): quick check, at most 300 ms. %FALSE: @is_alive is called at once. Not called any more once the module has handed over an
 *   event source. %NULL: there is no quick check, and @is_alive is called at its own interval alone
 * @is_alive: thorough check. %FALSE with @error: the resource has failed
 * @arbitrate: (nullable): quorum-capable types: take sole control of the quorum device
 * @release: (nullable): give it up
 * @resource_control: (nullable): verbs of one resource, such as `check`
 * @resource_type_control: (nullable): verbs of the type, such as `choices`, and `validate` (input: the properties; output key `problems`, type `aa{sv}`
 *   with `property` and `message`)
 * @cancel: (nullable): asks a pending online or offline to end early
 *
 * What a module offers for one type.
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
} ClusterResourceTable;

/**
 * ClusterResourceStartup:
 * @type_name: the type asked for; a module may serve several
 * @abi_min: the oldest #CLUSTER_RESOURCE_ABI the monitor can work with
 * @abi_max: the newest
 * @error: why the type is not served
 *
 * The type of the one exported symbol, `cluster_resource_startup`. Called once for each type in each monitor, before anything else.
 *
 * Returns: (transfer none): a table that stays valid as long as the module is loaded, or %NULL with @error
 */
typedef const ClusterResourceTable *(*ClusterResourceStartup) (const char *type_name, guint abi_min, guint abi_max, GError **error);

#define CLUSTER_RESOURCE_STARTUP_SYMBOL "cluster_resource_startup"

#define CLUSTER_RESOURCE_EXPORT __attribute__ ((visibility ("default")))

CLUSTER_RESOURCE_EXPORT
const ClusterResourceTable *cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error);

/* What a module may ask of the monitor. All are safe from any thread unless said otherwise. */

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
void         cluster_resource_quorum_lost      (ClusterResource *resource, const char *format, ...) G_GNUC_PRINTF (2, 3);
void         cluster_resource_set_status       (ClusterResource *resource, const char *name, GVariant *value);

G_END_DECLS
