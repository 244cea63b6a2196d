/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <netlink/attr.h>
#include <netlink/msg.h>
#include <unistd.h>

#include "volume-netlink.h"
#include "volume-tool.h"

#define API_VERSION 1
#define FIRST_STATE_EVENT 34

/* What comes before the sections */
typedef struct
{
  struct genlmsghdr generic;
  guint32 minor;
  gint32 code;
} DrbdHeader;

static struct nl_msg *
new_packet (gsize header_size)
{
  struct nl_msg *packet = nlmsg_alloc ();

  nlmsg_reserve (packet, header_size, NLMSG_ALIGNTO);
  return packet;
}

static struct nlattr *
find (struct nlattr *outer, guint16 type)
{
  return outer != NULL ? nla_find (nla_data (outer), nla_len (outer), type) : NULL;
}

static int
reply_cb (struct nl_msg *packet, void *user_data)
{
  VolumeMessage *reply = user_data;

  nlmsg_get (packet);
  reply->packet = packet;
  return NL_STOP;
}

/* Replaces @message with the reply, which exists as soon as the request is sent. Returns 0 or libnl's error. */
static int
exchange (VolumeMessage *message, guint16 family, guint8 command)
{
  g_auto (VolumeMessage) request = *message;
  struct nl_sock *socket = nl_socket_alloc ();
  int result = nl_connect (socket, NETLINK_GENERIC);

  *message = (VolumeMessage){ 0 };
  nlmsg_hdr (request.packet)->nlmsg_type = family;
  *(struct genlmsghdr *) nlmsg_data (nlmsg_hdr (request.packet)) = (struct genlmsghdr){ command, API_VERSION, 0 };
  nl_socket_disable_auto_ack (socket);
  nl_socket_set_nonblocking (socket);
  nl_socket_modify_cb (socket, NL_CB_VALID, NL_CB_CUSTOM, reply_cb, message);
  if (result >= 0)
    result = nl_send_auto (socket, request.packet);
  if (result >= 0)
    result = nl_recvmsgs_default (socket);
  nl_socket_free (socket);
  if (result < 0)
    return result;
  return message->packet != NULL && nlmsg_valid_hdr (nlmsg_hdr (message->packet), sizeof (DrbdHeader))
           ? 0
           : -NLE_MSG_TOOSHORT;
}

/* genl_ctrl_resolve() would not tell the version. */
static gboolean
resolve (guint16 *family, guint32 *group, GError **error)
{
  g_auto (VolumeMessage) message = { new_packet (GENL_HDRLEN) };
  int result = -NLE_OBJ_NOTFOUND;
  guint32 version = 0;
  struct nlmsghdr *reply;

  nla_put_string (message.packet, CTRL_ATTR_FAMILY_NAME, "drbd");
  /* The kernel would run modprobe for an unknown family. */
  if (g_file_test ("/proc/drbd", G_FILE_TEST_EXISTS))
    result = exchange (&message, GENL_ID_CTRL, CTRL_CMD_GETFAMILY);
  if (result < 0)
    return volume_fail (error, result == -NLE_OBJ_NOTFOUND ? CLUSTER_ERROR_NOT_FOUND : CLUSTER_ERROR_FAILED,
                        _ ("Cannot reach the kernel module drbd: %s"), nl_geterror (result));
  reply = nlmsg_hdr (message.packet);
  nla_memcpy (family, nlmsg_find_attr (reply, GENL_HDRLEN, CTRL_ATTR_FAMILY_ID), sizeof *family);
  nla_memcpy (&version, nlmsg_find_attr (reply, GENL_HDRLEN, CTRL_ATTR_VERSION), sizeof version);
  nla_memcpy (group,
              find (find (nlmsg_find_attr (reply, GENL_HDRLEN, CTRL_ATTR_MCAST_GROUPS), 1), CTRL_ATTR_MCAST_GRP_ID),
              sizeof *group);
  return version == API_VERSION
         || volume_fail (error, CLUSTER_ERROR_NOT_FOUND,
                         _ ("Replicated volumes need the kernel's own DRBD 8.4, but another version is loaded"));
}

void
volume_netlink_clear (VolumeMessage *message)
{
  g_clear_pointer (&message->packet, nlmsg_free);
}

void
volume_netlink_begin (VolumeMessage *message, guint16 section)
{
  if (message->packet == NULL)
    message->packet = new_packet (sizeof (DrbdHeader));
  message->section = nla_nest_start (message->packet, section | NLA_F_NESTED);
}

void
volume_netlink_put (VolumeMessage *message, guint16 type, gconstpointer value, gsize size)
{
  if (message->section == NULL || nla_put (message->packet, type, (int) size, value) < 0)
    g_return_if_reached ();
  nla_nest_end (message->packet, message->section);
}

gsize
volume_netlink_get (const VolumeMessage *message, guint16 section, guint16 type, gpointer value, gsize size)
{
  if (message->packet == NULL)
    return 0;
  return nla_memcpy (value, find (nlmsg_find_attr (nlmsg_hdr (message->packet), sizeof (DrbdHeader), section), type),
                     (int) size);
}

gboolean
volume_netlink_call (guint8 command, guint32 minor, VolumeMessage *message, int *code, GError **error)
{
  guint16 family = 0;
  DrbdHeader *header;
  guint32 group;
  int result;

  if (!resolve (&family, &group, error))
    return FALSE;
  if (message->packet == NULL)
    message->packet = new_packet (sizeof (DrbdHeader));
  header = nlmsg_data (nlmsg_hdr (message->packet));
  header->minor = minor;
  result = exchange (message, family, command);
  if (result < 0)
    return volume_fail (error, CLUSTER_ERROR_FAILED, _ ("Cannot reach the kernel module drbd: %s"),
                        nl_geterror (result));
  header = nlmsg_data (nlmsg_hdr (message->packet));
  *code = header->code;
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
  struct
  {
    struct nlmsghdr header;
    struct genlmsghdr generic;
  } packet = { 0 };

  while (recv (fd, &packet, sizeof packet, MSG_DONTWAIT) > 0)
    is_changed |= packet.generic.cmd >= FIRST_STATE_EVENT;
  return is_changed || errno == ENOBUFS;
}
