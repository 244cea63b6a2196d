/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-rules.h"
#include "volume-site.h"

G_BEGIN_DECLS

/* A volume on this node, from its start to its stop. Times are monotonic. */
typedef struct
{
  ClusterResource *resource;
  char *name;
  char **directories;
  GCancellable *ending;          /* from now on, frozen writes are abandoned */
  struct _ClusterTunnel *tunnel; /* the keeper's; only rounds use it, and only before the end */

  /* Atomic */
  int is_serving; /* the cluster has promoted it */
  int may_be_mounted;
  int is_started;
  char *refusal; /* why the start has failed; set before is_started */
  int import_percent;
  int used_percent; /* while it serves */
  int n_writes;     /* attempts to change the record */

  /* Protects the rest. Its holder never waits for the file system, because only a round can end a suspension. */
  GMutex lock;
  VolumeDrbd drbd;
  char device[32];
  VolumeView view;
  char *text;           /* of view.record; NULL if there is none */
  gboolean is_in_doubt; /* an earlier change of the record may still arrive */
  gboolean is_handed_back;

  guint64 order; /* the last one that it has seen */
  guint64 size;  /* the value of Size for which the copy has room, or 0 if unknown */
  gboolean is_imported;
  char *disk_error;
  gint64 open_at;

  char *connection; /* the settings of the last attempt */
  guint detection_ms;
  gint64 connect_at;
  guint n_attempts; /* since it was last connected */
  gboolean is_verifying;
  gboolean is_bitmap_sound; /* since the attach, no power cut can have undone a part of a resynchronization */

  gboolean is_copied; /* the first pass of the import is done */
  char *import_error;
  char **additions;     /* further directories whose first pass is wanted, until its result is fetched */
  gboolean is_added;    /* that pass has ended */
  GCancellable *adding; /* only while it runs */
  GCond added;
  char *addition_error;
  char *growth_error;
  guint64 failed_size;
  gint64 chores_at;
  guint64 covered; /* the capacity to which the file system was grown */
  guint64 resized_for;
  gint64 resizing_until;

  /* Only the chores use these. */
  gint64 touch_at;
  gint64 pool_at;

  /* Only the rounds use these. */
  gboolean has_score;
  gint64 score_at;
  gint64 connected_at;
  gint64 writable_at;
  guint64 disk_activity;
  gint64 untroubled_at;
  gint64 redundant_at;
} VolumeInstance;

typedef gboolean (*VolumeStep) (VolumeInstance *self, gpointer data, GError **error);

#define VOLUME_LOCK(instance) G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&(instance) -> lock)

gboolean volume_instance_check_name (const char *name, GError **error);
/* Changes nothing outside the process. */
VolumeInstance *volume_instance_new (ClusterResource *resource, GError **error);
VolumeInstance *volume_instance_ref (VolumeInstance *self);
void volume_instance_unref (VolumeInstance *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (VolumeInstance, volume_instance_unref)

VolumeSite volume_instance_get_site (VolumeInstance *self);
/* The property Size, or 0 if it is invalid. */
guint64 volume_instance_get_wanted_size (VolumeInstance *self);
/* With a @node of NULL: whether the set has any node. */
gboolean volume_instance_has_node (VolumeInstance *self, ClusterNodeSet set, const char *node);
/* Asks the majority for the record's text. */
gboolean volume_instance_fetch (VolumeInstance *self, char **text, GError **error);

/* The following need the lock. */
void volume_instance_set_minor (VolumeInstance *self, guint minor);
gboolean volume_instance_observe (VolumeInstance *self, GError **error);
/* Observes the result, also after a failure. */
gboolean volume_instance_act (VolumeInstance *self, VolumeDrbdAction action, GError **error);
/* Takes over a fetched record, and then observes. */
gboolean volume_instance_accept (VolumeInstance *self, const char *text, GError **error);
/* Runs @step, which must write the record to succeed, and repeats it if another node has changed that. */
gboolean volume_instance_change (VolumeInstance *self, VolumeStep step, gpointer data, GError **error);
/* Stores @next as the next generation. CLUSTER_ERROR_CONFLICT: the record has changed since it was read. */
gboolean volume_instance_write (VolumeInstance *self, const VolumeRecord *next, GError **error);
/* Stores the message of @error (nullable) in @member, and logs it if it is new. */
void volume_instance_keep_error (VolumeInstance *self, char **member, const GError *error);

G_END_DECLS
