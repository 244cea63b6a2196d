/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <linux/filter.h>
#include <linux/if_packet.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "address-packet.h"

/*
 * Packet sockets. The kernel waits for an RCU grace period, often tens of milliseconds, when one is closed or is bound
 * while it already has a protocol. Sockets are therefore created without a protocol, and the one that sends stays open.
 */

static int
open_socket (void)
{
  return socket (AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
}

/* The socket is not bound, so it receives nothing. */
static int
get_sender (void)
{
  static GMutex lock;
  static int fd = -1;
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  if (fd < 0)
    fd = open_socket ();
  return fd;
}

/* Returns a socket for the packets of @protocol that pass @filter, or -1 with errno set. */
int
address_packet_listen (const AddressLink *link, guint16 protocol, const struct sock_fprog *filter)
{
  const struct sockaddr_ll address = { .sll_family = AF_PACKET,
                                       .sll_protocol = htons (protocol),
                                       .sll_ifindex = link->index };
  int fd = get_sender () >= 0 ? open_socket () : -1;
  int saved_errno;

  if (fd < 0
      || (setsockopt (fd, SOL_SOCKET, SO_ATTACH_FILTER, filter, sizeof *filter) == 0
          && bind (fd, (const struct sockaddr *) &address, sizeof address) == 0))
    return fd;
  saved_errno = errno;
  close (fd);
  errno = saved_errno;
  return -1;
}

/* Returns FALSE if no packet is waiting. */
gboolean
address_packet_receive (int fd, AddressPacket *packet)
{
  struct sockaddr_ll source = { 0 };
  socklen_t length = sizeof source;
  ssize_t size = recvfrom (fd, packet->bytes, sizeof packet->bytes, 0, (struct sockaddr *) &source, &length);

  if (size < 0)
    return FALSE;
  packet->index = source.sll_ifindex;
  packet->size = (gsize) size;
  memcpy (packet->source, source.sll_addr, ETH_ALEN);
  return TRUE;
}

/* @destination is a MAC address. Never blocks. */
gboolean
address_packet_send (const AddressLink *link,
                     guint16 protocol,
                     const guint8 *destination,
                     gconstpointer bytes,
                     gsize size)
{
  struct sockaddr_ll address = {
    .sll_family = AF_PACKET, .sll_protocol = htons (protocol), .sll_ifindex = link->index, .sll_halen = ETH_ALEN
  };
  int fd = get_sender ();
  gboolean is_sent;

  memcpy (address.sll_addr, destination, ETH_ALEN);
  if (fd >= 0 && sendto (fd, bytes, size, 0, (const struct sockaddr *) &address, sizeof address) == (ssize_t) size)
    return TRUE;
  /* Packets that wait for a congested interface can fill the shared socket's buffer. */
  if (fd < 0 || errno != EAGAIN || (fd = open_socket ()) < 0)
    return FALSE;
  is_sent = sendto (fd, bytes, size, 0, (const struct sockaddr *) &address, sizeof address) == (ssize_t) size;
  close (fd);
  return is_sent;
}

/* Whether the MAC address belongs to this node. Once this node has the address, Linux answers a probe for it on every
 * interface that is on the same segment. */
gboolean
address_packet_is_local (const AddressLink *own, const guint8 *hardware)
{
  g_autoptr (GArray) links = NULL;

  if (memcmp (hardware, own->hardware, ETH_ALEN) == 0)
    return TRUE;
  links = address_kernel_list_links (NULL);
  for (guint i = 0; links != NULL && i < links->len; i++)
    {
      const AddressLink *link = &g_array_index (links, AddressLink, i);

      if (link->is_ethernet && memcmp (hardware, link->hardware, ETH_ALEN) == 0)
        return TRUE;
    }
  return FALSE;
}
