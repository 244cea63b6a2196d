/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <linux/genetlink.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "volume-netlink.h"
#include "volume-tool.h"

#define API_VERSION 1
#define FIRST_STATE_EVENT 34

typedef struct
{
  struct nlmsghdr header;
  struct genlmsghdr generic;
  guint8 payload[4096];
} Packet;

typedef struct
{
  guint32 minor;
  gint32 code;
} DrbdHeader;

typedef struct
{
  const guint8 *bytes;
  gsize length;
} Span;

static Span
find (Span span, guint16 type)
{
  for (gsize at = 0; at + NLA_HDRLEN <= span.length;)
    {
      struct nlattr header;

      memcpy (&header, span.bytes + at, sizeof header);
      if (header.nla_len < NLA_HDRLEN || at + header.nla_len > span.length)
        break;
      if ((header.nla_type & NLA_TYPE_MASK) == type)
        return (Span){ span.bytes + at + NLA_HDRLEN, header.nla_len - NLA_HDRLEN };
      at += NLA_ALIGN (header.nla_len);
    }
  return (Span){ span.bytes, 0 };
}

static gsize
copy (Span span, gpointer value, gsize size)
{
  memcpy (value, span.bytes, MIN (size, span.length));
  return MIN (size, span.length);
}

/* The kernel handles the request within send(). Returns the length of the reply's payload, or -errno. */
static gssize
exchange (Packet *packet, guint16 family, guint8 command, gsize length)
{
  int fd = socket (AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_GENERIC), failure;
  gssize size;

  if (fd < 0)
    return -errno;
  packet->header = (struct nlmsghdr){ offsetof (Packet, payload) + length, family, NLM_F_REQUEST, 1, 0 };
  packet->generic = (struct genlmsghdr){ command, API_VERSION, 0 };
  size = send (fd, packet, packet->header.nlmsg_len, 0);
  if (size >= 0)
    size = recv (fd, packet, sizeof *packet, MSG_DONTWAIT);
  failure = size < 0 ? -errno : -EPROTO;
  close (fd);
  if (size < (gssize) (offsetof (Packet, payload) + sizeof (DrbdHeader)))
    return failure;
  if (packet->header.nlmsg_type != NLMSG_ERROR)
    return size - (gssize) offsetof (Packet, payload);
  memcpy (&failure, &packet->generic, sizeof failure);
  return failure < 0 ? failure : -EPROTO;
}

static gboolean
resolve (guint16 *family, guint32 *group, GError **error)
{
  const struct
  {
    struct nlattr header;
    char name[8];
  } request = { { NLA_HDRLEN + sizeof "drbd", CTRL_ATTR_FAMILY_NAME }, "drbd" };
  guint32 version = 0;
  Packet packet;
  gssize length = -ENOENT;
  Span reply;

  memcpy (packet.payload, &request, sizeof request);
  /* The kernel would run modprobe for an unknown family. */
  if (g_file_test ("/proc/drbd", G_FILE_TEST_EXISTS))
    length = exchange (&packet, GENL_ID_CTRL, CTRL_CMD_GETFAMILY, sizeof request);
  if (length < 0)
    return volume_fail (error, length == -ENOENT ? CLUSTER_ERROR_NOT_FOUND : CLUSTER_ERROR_FAILED,
                        _ ("Cannot reach the kernel module drbd: %s"), g_strerror ((int) -length));
  reply = (Span){ packet.payload, length };
  copy (find (reply, CTRL_ATTR_FAMILY_ID), family, sizeof *family);
  copy (find (reply, CTRL_ATTR_VERSION), &version, sizeof version);
  copy (find (find (find (reply, CTRL_ATTR_MCAST_GROUPS), 1), CTRL_ATTR_MCAST_GRP_ID), group, sizeof *group);
  return version == API_VERSION
         || volume_fail (error, CLUSTER_ERROR_NOT_FOUND,
                         _ ("Replicated volumes need the kernel's own DRBD 8.4, but another version is loaded"));
}

void
volume_netlink_begin (VolumeMessage *message, guint16 section)
{
  message->section = message->length;
  volume_netlink_put (message, section | NLA_F_NESTED, "", 0);
}

void
volume_netlink_put (VolumeMessage *message, guint16 type, gconstpointer value, gsize size)
{
  struct nlattr header = { NLA_HDRLEN + size, type };
  guint16 section_length;

  g_return_if_fail (message->length + size < sizeof message->bytes / 2);
  memcpy (message->bytes + message->length, &header, sizeof header);
  memcpy (message->bytes + message->length + NLA_HDRLEN, value, size);
  message->length += NLA_ALIGN (header.nla_len);
  section_length = message->length - message->section;
  memcpy (message->bytes + message->section, &section_length, sizeof section_length);
}

gsize
volume_netlink_get (const VolumeMessage *message, guint16 section, guint16 type, gpointer value, gsize size)
{
  return copy (find (find ((Span){ message->bytes, message->length }, section), type), value, size);
}

gboolean
volume_netlink_call (guint8 command, guint32 minor, VolumeMessage *message, int *code, GError **error)
{
  DrbdHeader header = { minor, 0 };
  guint16 family = 0;
  guint32 group;
  Packet packet;
  gssize length;

  if (!resolve (&family, &group, error))
    return FALSE;
  memcpy (packet.payload, &header, sizeof header);
  memcpy (packet.payload + sizeof header, message->bytes, message->length);
  length = exchange (&packet, family, command, sizeof header + message->length);
  if (length < 0)
    return volume_fail (error, CLUSTER_ERROR_FAILED, _ ("Cannot reach the kernel module drbd: %s"),
                        g_strerror ((int) -length));
  memcpy (&header, packet.payload, sizeof header);
  message->length = length - sizeof header;
  memcpy (message->bytes, packet.payload + sizeof header, message->length);
  *code = header.code;
  return TRUE;
}

int
volume_netlink_watch (void)
{
  struct sockaddr_nl address = { .nl_family = AF_NETLINK };
  guint16 family;
  guint32 group = 0;
  int fd = resolve (&family, &group, NULL) ? socket (AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_GENERIC) : -1;

  if (fd < 0
      || (bind (fd, (struct sockaddr *) &address, sizeof address) == 0
          && setsockopt (fd, SOL_NETLINK, NETLINK_ADD_MEMBERSHIP, &group, sizeof group) == 0))
    return fd;
  close (fd);
  return -1;
}

gboolean
volume_netlink_drain (int fd)
{
  gboolean is_changed = FALSE;
  Packet packet = { 0 };

  while (recv (fd, &packet, sizeof packet, MSG_DONTWAIT) > 0)
    is_changed |= packet.generic.cmd >= FIRST_STATE_EVENT;
  return is_changed || errno == ENOBUFS;
}
