/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <linux/if_packet.h>
#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "address-arp.h"
#include "cluster-error.h"

/* RFC 5227 asks for three probes one to two seconds apart; that is for a machine that boots. A failover waits for the answer of a machine that is
 * known to be on the same link, so the three are spread over the time the administrator allows. */
#define N_PROBES 3

typedef struct __attribute__ ((packed))
{
  guint16 hardware_type;
  guint16 protocol_type;
  guint8 hardware_size;
  guint8 protocol_size;
  guint16 operation;
  guint8 sender_hardware[ETH_ALEN];
  guint8 sender[4];
  guint8 target_hardware[ETH_ALEN];
  guint8 target[4];
} ArpFrame;

/* Marks the probes of an inquiry. Receivers ignore the target hardware address of a request (RFC 5227 section 2.1.1). */
static const guint8 inquiry_mark[ETH_ALEN] = { 0x02, 'c', 'h', 'e', 'c', 'k' };

static int
open_socket (const AddressLink *link)
{
  const struct sockaddr_ll address = { .sll_family = AF_PACKET, .sll_protocol = htons (ETH_P_ARP), .sll_ifindex = link->index };
  int fd = socket (AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, htons (ETH_P_ARP));

  if (fd < 0 || bind (fd, (const struct sockaddr *) &address, sizeof address) == 0)
    return fd;
  close (fd);
  return -1;
}

/* @sender: (nullable): %NULL: 0.0.0.0, so that nobody's ARP table changes */
static gboolean
send_request (int                 fd,
              const AddressLink  *link,
              const guint8       *sender,
              const AddressEntry *entry,
              AddressArpPurpose   purpose)
{
  struct sockaddr_ll address = { .sll_family = AF_PACKET, .sll_protocol = htons (ETH_P_ARP), .sll_ifindex = link->index, .sll_halen = ETH_ALEN };
  ArpFrame frame = {
    .hardware_type = htons (ARPHRD_ETHER),
    .protocol_type = htons (ETH_P_IP),
    .hardware_size = ETH_ALEN,
    .protocol_size = 4,
    .operation = htons (ARPOP_REQUEST),
  };

  memset (address.sll_addr, 0xff, ETH_ALEN);
  memcpy (frame.sender_hardware, link->hardware, ETH_ALEN);
  if (sender != NULL)
    memcpy (frame.sender, sender, 4);
  if (purpose == ADDRESS_ARP_INQUIRE)
    memcpy (frame.target_hardware, inquiry_mark, ETH_ALEN);
  memcpy (frame.target, entry->bytes, 4);
  return sendto (fd, &frame, sizeof frame, 0, (const struct sockaddr *) &address, sizeof address) == sizeof frame;
}

/*
 * A machine that has the address names it as the sender. A machine that is about to take it probes for it (RFC 5227 section 2.1.1), which is a conflict
 * only between two claims: all nodes inquire about an address at the same time.
 */
static gboolean
is_conflict (const ArpFrame     *frame,
             const AddressLink  *link,
             const AddressEntry *entry,
             AddressArpPurpose   purpose)
{
  static const guint8 nobody[4] = { 0 };

  if (ntohs (frame->protocol_type) != ETH_P_IP || frame->hardware_size != ETH_ALEN || frame->protocol_size != 4
      || memcmp (frame->sender_hardware, link->hardware, ETH_ALEN) == 0)
    return FALSE;
  if (memcmp (frame->sender, entry->bytes, 4) == 0)
    return TRUE;
  if (purpose == ADDRESS_ARP_INQUIRE || memcmp (frame->target_hardware, inquiry_mark, ETH_ALEN) == 0)
    return FALSE;
  return ntohs (frame->operation) == ARPOP_REQUEST && memcmp (frame->sender, nobody, 4) == 0 && memcmp (frame->target, entry->bytes, 4) == 0;
}

/* Returns: (transfer full) (nullable): the hardware address of who has it */
static char *
read_answers (int                 fd,
              const AddressLink  *link,
              const AddressEntry *entry,
              AddressArpPurpose   purpose)
{
  ArpFrame frame;

  while (recv (fd, &frame, sizeof frame, 0) >= 0)
    if (is_conflict (&frame, link, entry, purpose))
      return g_strdup_printf ("%02x:%02x:%02x:%02x:%02x:%02x", frame.sender_hardware[0], frame.sender_hardware[1], frame.sender_hardware[2],
                              frame.sender_hardware[3], frame.sender_hardware[4], frame.sender_hardware[5]);
  return NULL;
}

/* Sends the probes and listens. Returns: whether the time ran out without an answer */
static gboolean
probe (int                 fd,
       const AddressLink  *link,
       const AddressEntry *entry,
       AddressArpPurpose   purpose,
       guint               timeout_ms,
       GCancellable       *cancellable,
       char              **owner)
{
  GPollFD fds[2] = { { .fd = fd, .events = G_IO_IN }, { .fd = -1, .events = G_IO_IN } };
  gboolean has_cancel_fd = g_cancellable_make_pollfd (cancellable, &fds[1]);
  gint64 start = g_get_monotonic_time ();
  guint n_sent = 0;

  while (*owner == NULL && !g_cancellable_is_cancelled (cancellable))
    {
      gint64 passed_ms = (g_get_monotonic_time () - start) / 1000;
      gint64 next_ms;

      if (passed_ms >= timeout_ms)
        break;
      if (n_sent < N_PROBES && passed_ms >= n_sent * (gint64) timeout_ms / N_PROBES)
        {
          send_request (fd, link, NULL, entry, purpose);
          n_sent++;
        }
      next_ms = n_sent < N_PROBES ? n_sent * (gint64) timeout_ms / N_PROBES : timeout_ms;
      g_poll (fds, has_cancel_fd ? 2 : 1, (int) MAX (next_ms - passed_ms, 1));
      *owner = read_answers (fd, link, entry, purpose);
    }
  if (has_cancel_fd)
    g_cancellable_release_fd (cancellable);
  return *owner == NULL;
}

/**
 * address_arp_probe:
 * @link: an Ethernet interface that is up
 * @entry: an IPv4 address that this node does not have
 * @purpose: whether this node is about to take the address
 * @timeout_ms: how long to listen
 * @cancellable: (nullable): ends the wait early
 * @owner: (out) (nullable): hardware address of the machine that has it
 * @error: %CLUSTER_ERROR_NOT_AUTHORIZED: no right to send; %G_IO_ERROR_CANCELLED
 *
 * Asks the link whether anybody has an address. Waits @timeout_ms when nobody has.
 *
 * Source: RFC 5227 section 2.1.
 *
 * Returns: whether it could be asked
 */
gboolean
address_arp_probe (const AddressLink   *link,
                   const AddressEntry  *entry,
                   AddressArpPurpose    purpose,
                   guint                timeout_ms,
                   GCancellable        *cancellable,
                   char               **owner,
                   GError             **error)
{
  int fd = open_socket (link);

  *owner = NULL;
  if (fd < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                   _("cannot check for address conflicts on '%s': %s; give the resource monitor CAP_NET_RAW, or set ConflictCheck to false"), link->name,
                   g_strerror (errno));
      return FALSE;
    }
  probe (fd, link, entry, purpose, timeout_ms, cancellable, owner);
  close (fd);
  return !g_cancellable_set_error_if_cancelled (cancellable, error);
}

/**
 * address_arp_announce:
 * @link: an Ethernet interface
 * @entry: an IPv4 address it has
 *
 * Tells the link once who has the address now, so that switches and ARP tables follow.
 *
 * Source: RFC 5227 section 2.3 (gratuitous ARP).
 *
 * Returns: whether it was sent
 */
gboolean
address_arp_announce (const AddressLink  *link,
                      const AddressEntry *entry)
{
  int fd = open_socket (link);
  gboolean is_sent;

  if (fd < 0)
    return FALSE;
  is_sent = send_request (fd, link, entry->bytes, entry, ADDRESS_ARP_CLAIM);
  close (fd);
  return is_sent;
}
