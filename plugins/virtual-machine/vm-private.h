/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <libvirt/libvirt.h>
#include <libvirt/virterror.h>

#include "cluster-resource.h"

G_BEGIN_DECLS

#define VM_DEFAULT_URI "qemu:///system"
/* Where libvirt stores the definition of the guest with a given name. */
#define VM_DEFINITION_PATH "/etc/libvirt/qemu/%s.xml"
/* The ports on which QEMU receives a migration by default. */
#define VM_FIRST_DATA_PORT 49152
#define VM_LAST_DATA_PORT 49215
#define VM_STATE_DIRECTORY CLUSTER_STATE_DIR "-guests"
#define VM_RUN_DIRECTORY CLUSTER_RUN_DIR "-guests"

G_DEFINE_AUTOPTR_CLEANUP_FUNC (virConnect, virConnectClose)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (virDomain, virDomainFree)

typedef struct _VmKeeper VmKeeper;
typedef struct _VmAgentPing VmAgentPing;
typedef struct _VmPing VmPing;

/* What the health check remembers about one run of a guest. Times are monotonic, or 0. */
typedef struct
{
  gint64 disk_error_since;
  gint64 resumed_at;
  gint64 agent_silent_since;
  gint64 unresponsive_since;
  gint64 hung_since;
  gint64 reverted_at;
  gint64 resting_since;
  gint64 storage_silent_since;
  gint64 excused_until;  /* see cluster_reach_compare() */
  gint64 bypassed_since; /* a standby has the uplinks that this node lacks */
  guint64 io_count;      /* of QEMU at the last check */
  guint n_interfaces;
  guint n_uplinks; /* the most that those interfaces have had */
} VmHealth;

/* The instance of a resource. */
typedef struct
{
  ClusterResource *resource;
  int is_leaving;       /* (atomic): the cluster migrates the guest away, so it may pause or vanish */
  int is_stopping;      /* (atomic): the cluster stops the guest, or has stopped it */
  int has_escaped;      /* (atomic): somebody else has migrated it away */
  int is_start_unclear; /* (atomic): libvirt has not answered a request to start it */
  int is_keeper_ending; /* (atomic): the keeper must not wait for the lock of the saved state */
  int is_transient;     /* (atomic): it was undefined while it runs */
  int has_agent;        /* (atomic): its guest agent has answered since it booted */
  int is_stop_forced;   /* (atomic): a signal or the watchdog has caused what libvirt calls a shutdown */

  GMutex lock; /* guards the next five, which terminate uses during other calls */
  char *uuid;  /* (nullable): set while this node runs the guest */
  int pidfd;   /* of its QEMU process, or -1 */
  VmKeeper *keeper;
  GVariant *figures; /* (nullable): a{sv} */
  char *move_to;     /* (nullable): the figure of that name */

  VmHealth health;
  int known_maintenance_s; /* the end of the last maintenance when the guest was last seen running */
  VmPing *ping;
  VmAgentPing *agent_ping; /* (nullable) */
} VmGuest;

/* vm-node.c */

void vm_node_start_shutdown_target (void);
gboolean vm_node_is_leaving (void);
gboolean vm_node_is_managed (const char *uuid);
void vm_node_note_disk_change (void);
guint vm_node_watch_disks (ClusterReview *review, guint age_ms);

/* vm-sockets.c */

virConnect *vm_sockets_connect (const char *uri, int *fd);
void vm_sockets_end_handshakes (gboolean is_aborted);

/* vm-libvirt.c */

#define VM_EVENT_REBOOTED (-1)
#define VM_EVENT_DEVICES_CHANGED (-2)
#define VM_EVENT_WATCHDOG (-3)
#define VM_EVENT_DISK_ERROR (-4) /* its detail is the GQuark of the disk's alias */

/* Runs on libvirt's event thread and must not block. @event is a virDomainEventType or one of the above. */
typedef void (*VmEventFunc) (int event, int detail, gpointer user_data);

virConnect *vm_libvirt_connect (const char *uri, GError **error);
gboolean vm_libvirt_is_installed (const char *uri, GError **error);
gboolean vm_libvirt_fail (GError **error, const char *what);
virDomain *vm_libvirt_look_up (virConnect *connection, const char *name_or_uuid, GError **error);
void vm_libvirt_subscribe (const char *uuid, VmEventFunc func, gpointer user_data);
void vm_libvirt_unsubscribe (gpointer user_data);

/* vm-queues.c: the requests of a network disk. */

typedef struct
{
  gint64 pending;
  gint64 completed; /* it wraps around */
} VmQueues;

VmQueues vm_queues_read (virDomain *domain, const char *live, const char *target);

/* vm-ping.c: asks QEMU for its disk statistics in the background. Any thread may call these. */

VmPing *vm_ping_new (void);
void vm_ping_unref (VmPing *self);
void vm_ping_reset (VmPing *self);
gboolean vm_ping_is_unanswered (VmPing *self, virDomain *domain);
void vm_ping_refresh (VmPing *self, virDomain *domain);
void vm_ping_note_error (VmPing *self, const char *alias);
char *vm_ping_dup_failing_disk (VmPing *self);
char *vm_ping_dup_hanging_disk (VmPing *self);
gboolean vm_ping_shows_progress (VmPing *self);
gboolean vm_ping_are_all_stuck (void);

/* vm-guest.c. The error is CLUSTER_ERROR_NOT_FOUND only if the guest is known not to exist on this node. It is
 * CLUSTER_ERROR_EXISTS if the guest belongs to another resource. */

VmGuest *vm_guest_new (ClusterResource *resource);
void vm_guest_free (VmGuest *self);
virConnect *vm_guest_connect (VmGuest *self, GError **error);
virDomain *vm_guest_look_up (VmGuest *self, GError **error);
char *vm_guest_dup_uuid (VmGuest *self, GError **error);
gboolean vm_guest_check_unclaimed (VmGuest *self, const char *kind, GVariant *value, GError **error);
void vm_guest_pin (VmGuest *self, const char *uuid);
void vm_guest_set_figures (VmGuest *self, GVariant *figures);
void vm_guest_set_move_to (VmGuest *self, char **nodes);
gboolean vm_guest_is_qemu (VmGuest *self);
char *vm_guest_dup_source (VmGuest *self);
gboolean vm_guest_matches (VmGuest *self, GVariant *state);
char *vm_guest_build_path (VmGuest *self, const char *directory, const char *suffix);

/* vm-admission.c: what the libvirt hook lets through, once. */

typedef enum
{
  VM_ADMIT_NOTHING,
  VM_ADMIT_START,
  VM_ADMIT_MIGRATION,
} VmAdmission;

gboolean vm_admission_set (VmGuest *self, VmAdmission admission, GError **error);

/* vm-process.c: the QEMU process, without libvirt's help. */

typedef struct
{
  gboolean is_blocked;   /* its main thread is stopped, frozen or waiting for storage */
  guint64 io_count;      /* grows with every read and write */
  gboolean is_suspended; /* by a signal */
} VmActivity;

gboolean vm_process_exists (VmGuest *self);
guint vm_process_get_id (VmGuest *self);
VmActivity vm_process_get_activity (VmGuest *self);
gboolean vm_process_has_exited (VmGuest *self);
gboolean vm_process_kill (VmGuest *self);

/* vm-agent.c: the QEMU guest agent. */

gboolean vm_agent_check (VmGuest *self, virDomain *domain, GError **error);

/* vm-storage.c and vm-uplink.c: whether a running guest, whose XML is @live, reaches its disks and networks. */

char *vm_storage_check (VmGuest *self, const char *live, gboolean is_stalled);
char *vm_uplink_check (VmGuest *self, const char *live);
gboolean vm_uplink_is_present (const char *uri, GVariant *input);

/* vm-state.c: the definition, UEFI variables and TPM state. It builds on vm-conflict.h and the headers below that. */

typedef enum
{
  VM_SAVE_OFFER,   /* only if this node is the holder */
  VM_SAVE_PAUSED,  /* the guest is here, but after a migration its firmware files are stale until it runs */
  VM_SAVE_RUNNING, /* the guest runs here, or has just stopped */
} VmSave;

virDomain *vm_state_restore (VmGuest *self, GError **error);
gboolean vm_state_prepare_arrival (VmGuest *self, GError **error);
gboolean vm_state_save (VmGuest *self, virDomain *domain, VmSave mode, GError **error);
gboolean vm_state_make_persistent (VmGuest *self, GError **error);
void vm_sync_definition (ClusterResource *resource, ClusterReview *review, gboolean may_move);
ClusterResourceResult
vm_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error);
void vm_state_report_demands (VmGuest *self, const char *definition);

/* vm-keeper.c: watches a guest that runs here, and saves its state. Both calls may be repeated. */

void vm_keeper_start (VmGuest *self, const char *uuid, VmSave mode);
VmSave vm_keeper_stop (VmGuest *self);

/* vm-lifecycle.c, vm-health.c and vm-check.c: the entry points. */

ClusterResourceResult vm_online (ClusterResource *resource, GError **error);
ClusterResourceResult vm_offline (ClusterResource *resource, GError **error);
void vm_terminate (ClusterResource *resource);
ClusterProbeResult vm_probe (ClusterResource *resource, char **finding, GError **error);
void vm_check_storage_now (ClusterResource *resource);
gboolean vm_is_alive (ClusterResource *resource, GError **error);
ClusterResourceResult
vm_type_control (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error);
void vm_review (ClusterResource *resource, ClusterReview *review);

/* vm-rest.c: a guest that was shut down outside the cluster. It lies between vm-lifecycle.c and vm-health.c. */

void vm_rest_note_running (VmGuest *self);
gboolean vm_rest_applies (VmGuest *self, int reason);
gboolean vm_rest_continue (VmGuest *self, GError **error);
void vm_rest_end (VmGuest *self);
gboolean vm_rest_start (VmGuest *self, GError **error);

G_END_DECLS
