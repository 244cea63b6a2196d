/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* DRBD's generic netlink family, version 1. A message has sections, which are attributes that contain attributes. */

/* Begin with all fields zero. */
typedef struct
{
  struct nl_msg *packet;  /* (nullable) */
  struct nlattr *section; /* the last one */
} VolumeMessage;

void volume_netlink_clear (VolumeMessage *message);
void volume_netlink_begin (VolumeMessage *message, guint16 section);
void volume_netlink_put (VolumeMessage *message, guint16 type, gconstpointer value, gsize size);
/* Copies at most @size bytes of a value, and returns how many. */
gsize volume_netlink_get (const VolumeMessage *message, guint16 section, guint16 type, gpointer value, gsize size);
/* Replaces @message with the reply, and sets DRBD's result @code. CLUSTER_ERROR_NOT_FOUND: DRBD is not loaded. */
gboolean volume_netlink_call (guint8 command, guint32 minor, VolumeMessage *message, int *code, GError **error);
/* Returns a socket that receives the events of all devices, or -1. */
int volume_netlink_watch (void);
/* Discards the events. Returns whether one was more than a progress report. */
gboolean volume_netlink_drain (int fd);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (VolumeMessage, volume_netlink_clear)

G_END_DECLS
