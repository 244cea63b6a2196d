/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* A device of the kernel's DRBD. The functions block, and start no process. */

/* The values are the kernel's. */
typedef enum
{
  VOLUME_DISK_NONE = 0,
  VOLUME_DISK_INCONSISTENT = 4,
  VOLUME_DISK_OUTDATED = 5,
  VOLUME_DISK_UNKNOWN = 6,
  VOLUME_DISK_CONSISTENT = 7,
  VOLUME_DISK_UP_TO_DATE = 8,
} VolumeDiskState;

typedef enum
{
  VOLUME_LINK_NONE,
  VOLUME_LINK_CONNECTING,
  VOLUME_LINK_CONNECTED, /* so are the following */
  VOLUME_LINK_VERIFYING,
  VOLUME_LINK_COPYING,
} VolumeLinkState;

typedef struct
{
  gboolean exists;
  gboolean is_primary;
  gboolean is_peer_primary;
  gboolean is_suspended;
  gboolean is_blank; /* it has never held data */
  gboolean is_ahead; /* it was in use without its peer, which has not caught up */
  VolumeLinkState link;
  VolumeDiskState disk;
  VolumeDiskState peer_disk;
  guint64 uuid;
  guint64 capacity; /* this and the next are bytes */
  guint64 out_of_sync;
  guint64 disk_activity; /* changes when the disk completes a request */
  gboolean awaits_disk;  /* requests are open, and none of them waits for the peer */
  guint percent;         /* of copying or verifying */
} VolumeState;

typedef struct
{
  char *name;
  guint minor;
} VolumeDrbd;

typedef struct
{
  const char *address;
  const char *peer_address;
  guint port;
  const char *secret;
  guint detection_ms;
} VolumeConnection;

typedef enum
{
  VOLUME_DRBD_PROMOTE,       /* needs the consent of a connected peer */
  VOLUME_DRBD_PROMOTE_ALONE, /* makes any disk up to date */
  VOLUME_DRBD_DEMOTE,
  VOLUME_DRBD_LEAVE, /* outdates the secondary of a primary, whose I/O then continues */
  VOLUME_DRBD_CUT,   /* looks like a network failure to both sides */
  VOLUME_DRBD_DETACH,
  VOLUME_DRBD_RESUME, /* completes the frozen writes successfully, also after a detach */
  VOLUME_DRBD_RESIZE,
  VOLUME_DRBD_VERIFY,
  VOLUME_DRBD_REMOVE,
  VOLUME_DRBD_INVALIDATE, /* of a disconnected secondary: its next resynchronization copies everything */
} VolumeDrbdAction;

/* A minor that belongs to another DRBD resource does not exist. */
gboolean volume_drbd_observe (const VolumeDrbd *self, VolumeState *state, GError **error);
gboolean volume_drbd_attach (const VolumeDrbd *self, const char *disk, const char *metadata, GError **error);
gboolean volume_drbd_connect (const VolumeDrbd *self, const VolumeConnection *connection, GError **error);
gboolean volume_drbd_set_timeouts (const VolumeDrbd *self, guint detection_ms, GError **error);
/* CLUSTER_ERROR_BUSY: the device is open. */
gboolean volume_drbd_act (const VolumeDrbd *self, VolumeDrbdAction action, GError **error);

G_END_DECLS
