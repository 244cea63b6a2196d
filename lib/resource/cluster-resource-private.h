/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/**
 * ClusterResourceHost:
 *
 * The monitor's side of a #ClusterResource: what the public functions forward to. Not installed. Each may be called from any thread.
 */
typedef struct
{
  void (*log) (ClusterResource *resource, GLogLevelFlags level, const char *message);
  gboolean (*report) (ClusterResource *resource, guint checkpoint, const char *message);
  void (*complete) (ClusterResource *resource, ClusterResourceResult result, const GError *error);
  void (*add_source) (ClusterResource *resource, GSource *source);
  void (*suspect) (ClusterResource *resource, const char *message, gboolean certain);
  void (*quorum_lost) (ClusterResource *resource, const char *message);
  void (*set_status) (ClusterResource *resource, const char *name, GVariant *value);
  /* (nullable): whether other nodes may start the resource soon, so that terminate must not wait for a clean stop */
  gboolean (*is_urgent) (ClusterResource *resource);
  /* (nullable): cluster_resource_dup_health() has a new value */
  void (*health_changed) (ClusterResource *resource);
  /* (nullable): returns a copy of @text with the resource's secrets hidden */
  char *(*scrub) (ClusterResource *resource, const char *text);
} ClusterResourceHost;

/* Calls a method of org.cluster.Cluster and blocks. Returns its out arguments. No reference is floating. */
typedef GVariant *(*ClusterResourceAsk) (gpointer data, const char *method, GVariant *arguments, GVariant *options, GCancellable *cancellable, GError **error);

struct _ClusterResource
{
  const ClusterResourceHost *host;
  gpointer host_data;         /* the monitor's own object */
  ClusterResourceAsk ask;     /* (nullable): for cluster-resource-attributes.h */
  gpointer ask_data;

  char *id;                   /* 16 hexadecimal digits */
  char *reviewed_id;          /* (nullable): in a review, the resource's ID; @id then only names the review's process tree */
  char *name;
  char *type_name;
  char *group_name;
  char *node_name;
  char *run_directory;        /* where records of started processes are kept */
  gpointer instance;          /* what @open returned */
  int was_started;            /* (atomic): see cluster_resource_was_started() */
  int was_found;              /* (atomic): see cluster_resource_was_found() */
  int was_recently_online;    /* (atomic): see cluster_resource_was_recently_online() */
  int may_overlap;            /* (atomic): see cluster_resource_may_overlap() */
  int is_first_start;         /* (atomic): the cluster has never had the resource online, on any node */
  int role;                   /* (atomic): see cluster_resource_get_role() */
  int declines_notify;        /* (atomic): see cluster_resource_set_wants_notify() */
  int check_interval_ms;      /* (atomic): see cluster_resource_set_check_interval() */
  int migration_percent;      /* (atomic): see cluster_resource_set_migration_percent() */
  int main_pid;               /* (atomic): see cluster_resource_note_process() */
  int is_unproven;            /* (atomic): likewise */
  gboolean (*is_going_down) (void); /* (nullable): set in `open`; whether the system is shutting down, which excuses a missed check. May block */
  char **node_addresses;      /* (nullable): the cluster addresses of this node; set before a probe */
  char **disks;               /* (nullable): likewise the name, then the Path, of each physical-disk that it depends on */

  GMutex lock;                /* guards what is below */
  GHashTable *properties;     /* name -> GVariant, defaults already in */
  GVariant *stored;           /* (nullable): a{sv}, the same without the defaults */
  GCancellable *cancellable;  /* cancelled by Terminate and Cancel; fresh at each Online and Offline */
  guint pending_timeout_ms;
  GVariant *clone;            /* (nullable): a{sv}, the key Clone of the latest order */
  GVariant *degradations;     /* (nullable): a(sss), never empty */
  GVariant *remedies;         /* (nullable): CLUSTER_REMEDIES_TYPE, never empty */
  GVariant *figures;          /* (nullable): a{sv}, never empty */
  guint restart_count;        /* see cluster_resource_get_restart_count() */
  char *remains;              /* (nullable): what Terminate could not end */
  char **environment;         /* (nullable): what every program of it finds in its environment, made for the first one; never changes */

  int maintained_until_s;     /* (atomic): monotonic end of the last maintenance, G_MAXINT during one, or 0 */
  /* (nullable): set in `open` if the application's processes do not show a wait for storage. It is called between the
   * misses of a HealthCheck, may block, and pauses the check with cluster_resource_set_restarting(). */
  void (*check_storage) (ClusterResource *resource);
  char **mount_points;        /* (nullable): of the group's storage; set before the start or review of such a resource */
  char **brought_paths;       /* (nullable): under @lock; for a guest, the directories in which its providers attach storage */
};

ClusterResource *cluster_resource_new            (const ClusterResourceHost *host, gpointer host_data, const char *id, const char *name,
                                                  const char *type_name, const char *group_name, const char *node_name, const char *run_directory);
void             cluster_resource_set_properties (ClusterResource *resource, const ClusterPropertySpec *specs, GVariant *values);
gboolean         cluster_resource_is_set         (ClusterResource *resource, const char *name);
void             cluster_resource_set_clone      (ClusterResource *resource, GVariant *clone);
void             cluster_resource_renew_cancellable (ClusterResource *resource);
GVariant        *cluster_resource_dup_virtual_addresses (ClusterResource *resource);
char            *cluster_resource_take_remains   (ClusterResource *resource);
GVariant        *cluster_resource_dup_health     (ClusterResource *resource);
guint            cluster_resource_get_restart_count (ClusterResource *resource);
void             cluster_resource_clear_health   (ClusterResource *resource);
void             cluster_resource_free           (ClusterResource *resource);

/* For `online`: @pid (or 0) is the application's main process. @is_unproven: it was just started, and has not said that it is ready. */
static inline void
cluster_resource_note_process (ClusterResource *resource, int pid, gboolean is_unproven)
{
  g_atomic_int_set (&resource->main_pid, pid);
  g_atomic_int_set (&resource->is_unproven, is_unproven);
}

/* Whether the resource has been in maintenance since the monotonic time @time_us. Its end starts what was stopped, without a grace period. */
static inline gboolean
cluster_resource_was_maintained_since (ClusterResource *resource, gint64 time_us)
{
  return time_us / G_USEC_PER_SEC < g_atomic_int_get (&resource->maintained_until_s);
}

/* Returns: (transfer full): @text without the secrets of @resource, which may be NULL */
static inline char *
cluster_resource_scrub (ClusterResource *resource, const char *text)
{
  return resource != NULL && resource->host->scrub != NULL ? resource->host->scrub (resource, text) : g_strdup (text);
}

G_END_DECLS
