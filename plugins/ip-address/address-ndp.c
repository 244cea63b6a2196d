/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <linux/filter.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netinet/ip6.h>
#include <stddef.h>
#include <string.h>

#include "address-ndp.h"

/*
 * The packets of IPv6 duplicate address detection (RFC 4862 section 5.4). The kernel cannot do it for an address that
 * is already in use: optimistic detection needs a sysctl and a kernel option, and does not override neighbors' caches.
 */

#define HOP_LIMIT 255
#define DETECTION_MAX_MS 10000

/* An advertisement has the same layout. */
typedef struct
{
  struct ip6_hdr header;
  struct nd_neighbor_solicit message;
} Solicitation;

static_assert (sizeof (Solicitation) == 64);

/* Covers the pseudo-header (RFC 8200 section 8.1) and the message. */
static guint16
compute_checksum (const Solicitation *packet)
{
  const guint8 *bytes = (const guint8 *) packet;
  guint32 sum = sizeof packet->message + IPPROTO_ICMPV6;

  for (gsize i = offsetof (Solicitation, header.ip6_src); i < sizeof *packet; i += 2)
    sum += (guint32) bytes[i] << 8 | bytes[i + 1];
  while (sum > 0xffff)
    sum = (sum & 0xffff) + (sum >> 16);
  return htons ((guint16) ~sum);
}

/* Returns a socket for the solicitations and advertisements of @entry, or -1 with errno set. */
int
address_ndp_listen (const AddressLink *link, const AddressEntry *entry)
{
  const guint8 *end = entry->bytes + 12;
  struct sock_filter code[] = {
    BPF_STMT (BPF_LD | BPF_B | BPF_ABS, offsetof (Solicitation, header.ip6_nxt)),
    BPF_JUMP (BPF_JMP | BPF_JEQ | BPF_K, IPPROTO_ICMPV6, 0, 3),
    BPF_STMT (BPF_LD | BPF_W | BPF_ABS, offsetof (Solicitation, message.nd_ns_target) + 12),
    BPF_JUMP (BPF_JMP | BPF_JEQ | BPF_K, (guint32) end[0] << 24 | end[1] << 16 | end[2] << 8 | end[3], 0, 1),
    BPF_STMT (BPF_RET | BPF_K, sizeof (Solicitation)),
    BPF_STMT (BPF_RET | BPF_K, 0),
  };

  return address_packet_listen (link, ETH_P_IPV6, &(struct sock_fprog){ G_N_ELEMENTS (code), code });
}

/* Sends a solicitation from the unspecified address. It changes no cache, and an owner answers it to all nodes. */
gboolean
address_ndp_probe (const AddressLink *link, const AddressEntry *entry)
{
  const guint8 *end = entry->bytes + 13;
  const guint8 group[16] = { 0xff, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xff, end[0], end[1], end[2] };
  const guint8 destination[ETH_ALEN] = { 0x33, 0x33, 0xff, end[0], end[1], end[2] };
  Solicitation packet = { 0 };

  packet.header.ip6_flow = htonl (6U << 28);
  packet.header.ip6_plen = htons (sizeof packet.message);
  packet.header.ip6_nxt = IPPROTO_ICMPV6;
  packet.header.ip6_hlim = HOP_LIMIT;
  memcpy (&packet.header.ip6_dst, group, sizeof group);
  packet.message.nd_ns_type = ND_NEIGHBOR_SOLICIT;
  memcpy (&packet.message.nd_ns_target, entry->bytes, sizeof entry->bytes);
  packet.message.nd_ns_cksum = compute_checksum (&packet);
  return address_packet_send (link, ETH_P_IPV6, destination, &packet, sizeof packet);
}

/* Stores the MAC address of the packet's sender in @sender. */
AddressPacketMeaning
address_ndp_parse (const AddressPacket *packet, const AddressEntry *entry, guint8 *sender)
{
  Solicitation parsed;

  if (packet->size < sizeof parsed)
    return ADDRESS_PACKET_UNRELATED;
  memcpy (&parsed, packet->bytes, sizeof parsed);
  memcpy (sender, packet->source, ETH_ALEN);
  /* A lower hop limit means that the packet came through a router. */
  if (parsed.header.ip6_nxt != IPPROTO_ICMPV6 || parsed.header.ip6_hlim != HOP_LIMIT || parsed.message.nd_ns_code != 0
      || memcmp (&parsed.message.nd_ns_target, entry->bytes, sizeof entry->bytes) != 0)
    return ADDRESS_PACKET_UNRELATED;
  if (parsed.message.nd_ns_type == ND_NEIGHBOR_ADVERT)
    return ADDRESS_PACKET_OWNER;
  if (parsed.message.nd_ns_type == ND_NEIGHBOR_SOLICIT && IN6_IS_ADDR_UNSPECIFIED (&parsed.header.ip6_src))
    return ADDRESS_PACKET_CLAIM;
  return ADDRESS_PACKET_UNRELATED;
}

static guint
read_setting (const char *folder, const AddressLink *link, const char *name, guint fallback)
{
  g_autofree char *path = g_build_filename ("/proc/sys/net/ipv6", folder, link->name, name, NULL);
  g_autofree char *text = NULL;
  guint64 value;

  if (!g_file_get_contents (path, &text, NULL, NULL)
      || !g_ascii_string_to_unsigned (g_strchomp (text), 10, 1, G_MAXUINT32, &value, NULL))
    return fallback;
  return (guint) MIN (value, DETECTION_MAX_MS);
}

/* Returns how long the kernel's own detection would wait for an answer on @link. */
guint
address_ndp_get_detection_ms (const AddressLink *link)
{
  guint ms = read_setting ("conf", link, "dad_transmits", 1) * read_setting ("neigh", link, "retrans_time_ms", 1000);

  return MIN (ms, DETECTION_MAX_MS);
}
