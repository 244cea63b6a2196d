/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-multipath.h"
#include "cluster-resource.h"

G_BEGIN_DECLS

/**
 * MountOptions:
 * @device: as somebody wrote it: a path, UUID=…, LABEL=…, server:/export
 * @mount_point: full path without superfluous slashes
 * @type: empty: whatever is on the device
 * @options: empty: none
 * @fsck_policy: `auto`, `never` or `force`
 * @kill_users: `none`, `term` or `kill`
 * @is_created: whether a directory that is missing is made
 * @is_read_only: whether @options ask for that
 * @is_lazy: whether it is detached in the end although it is in use
 * @is_written: whether a check writes
 * @is_exclusive: whether every mount of the device belongs to the resource; not a property
 * @stop_timeout_ms: time those who use it get
 * @check_timeout_ms: time one check may take
 *
 * The private properties of one resource, read and understood.
 */
typedef struct
{
  char *device;
  char *mount_point;
  char *type;
  char *options;
  char *fsck_policy;
  char *kill_users;
  gboolean is_created;
  gboolean is_read_only;
  gboolean is_lazy;
  gboolean is_written;
  gboolean is_exclusive;
  guint stop_timeout_ms;
  guint check_timeout_ms;
} MountOptions;

#define MOUNT_FSCK_POLICIES "auto|never|force"
#define MOUNT_KILL_USERS "none|term|kill"
#define MOUNT_STOP_MS 20000
#define MOUNT_CHECK_MS CLUSTER_MULTIPATH_SWITCH_MS

MountOptions *mount_options_read      (ClusterResource     *resource,
                                       GError             **error);
MountOptions *mount_options_parse     (GVariant            *properties,
                                       const char         **property,
                                       GError             **error);
gboolean      mount_options_has       (const MountOptions  *options,
                                       const char          *word);
gboolean      mount_options_is_remote (const MountOptions  *options);
void          mount_options_free      (MountOptions        *options);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (MountOptions, mount_options_free)

G_END_DECLS
