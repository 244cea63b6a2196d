/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <glib/gi18n-lib.h>
#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "address-arp.h"
#include "address-ndp.h"
#include "address-path.h"
#include "address-place.h"
#include "cluster-error.h"

/* The controls "check-path" and "check-holder": whether the gateway answers on the interface of an address, and whether
 * another node or another holder of the address does. */

#define ATTEMPTS 2
#define ATTEMPT_MS 300
#define HOLDER_ATTEMPTS 3
#define HOLDER_ATTEMPT_MS 70
#define NDP_HOP_LIMIT 255

/* The values of gateway-level. */
typedef enum
{
  LEVEL_NO_ROUTE,
  LEVEL_SILENT,
  LEVEL_ON_LINK,
  LEVEL_ANSWERS,
} Level;

typedef struct
{
  const AddressLink *link;
  const AddressEntry *own;
  AddressEntry target;
  guint16 id;           /* of the echo requests */
  struct pollfd fds[2]; /* ICMP, and ARP once it is needed */
} Inquiry;

typedef union
{
  struct sockaddr any;
  struct sockaddr_in v4;
  struct sockaddr_in6 v6;
} SocketAddress;

static SocketAddress
make_address (const AddressEntry *entry, const guint8 *bytes)
{
  SocketAddress address = { .v6 = { .sin6_family = (sa_family_t) entry->family } };

  if (entry->family == AF_INET)
    memcpy (&address.v4.sin_addr, bytes, sizeof address.v4.sin_addr);
  else
    {
      memcpy (&address.v6.sin6_addr, bytes, sizeof address.v6.sin6_addr);
      address.v6.sin6_scope_id = (guint32) entry->index;
    }
  return address;
}

static void
send_icmp (const Inquiry *self, const guint8 *destination, gconstpointer bytes, gsize size)
{
  SocketAddress address = make_address (&self->target, destination);

  sendto (self->fds[0].fd, bytes, size, 0, &address.any, sizeof address);
}

/* The kernel computes the checksums of ICMPv6. */
static void
send_echo (const Inquiry *self)
{
  guint16 head = htons ((self->target.family == AF_INET ? ICMP_ECHO : ICMP6_ECHO_REQUEST) << 8);
  guint32 sum = (guint32) head + self->id;
  const guint16 echo[4] = { head, (guint16) ~(sum + (sum >> 16)), self->id };

  send_icmp (self, self->target.bytes, echo, sizeof echo);
}

/* Unlike the probes of a conflict check, these name their sender, so they cannot disturb a machine that is booting. */
static void
send_solicitation (Inquiry *self)
{
  const guint8 *end = self->target.bytes + 13;
  const guint8 group[16] = { 0xff, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xff, end[0], end[1], end[2] };
  guint8 message[32] = { ND_NEIGHBOR_SOLICIT, [24] = ND_OPT_SOURCE_LINKADDR, 1 };

  if (self->target.family == AF_INET)
    {
      if (self->fds[1].fd < 0)
        self->fds[1].fd = address_arp_listen (self->link, &self->target);
      address_arp_ask (self->link, self->own, &self->target);
      return;
    }
  memcpy (message + 8, self->target.bytes, sizeof self->target.bytes);
  memcpy (message + 26, self->link->hardware, ETH_ALEN);
  send_icmp (self, group, message, sizeof message);
}

static Level
parse_icmp (const Inquiry *self, const guint8 *bytes, gsize size)
{
  gboolean is_ipv4 = self->target.family == AF_INET;
  gsize skip = is_ipv4 ? (gsize) (bytes[0] & 0xf) * 4 : 0;

  if (size >= skip + 8 && bytes[skip] == (is_ipv4 ? ICMP_ECHOREPLY : ICMP6_ECHO_REPLY)
      && memcmp (bytes + skip + 4, &self->id, sizeof self->id) == 0)
    return LEVEL_ANSWERS;
  if (!is_ipv4 && size >= 24 && bytes[0] == ND_NEIGHBOR_ADVERT
      && memcmp (bytes + 8, self->target.bytes, sizeof self->target.bytes) == 0)
    return LEVEL_ON_LINK;
  return LEVEL_SILENT;
}

/* Reads the answers that have arrived, even if this process has not run for a while. */
static Level
receive (Inquiry *self, Level wanted, Level level)
{
  gint64 end_us = g_get_monotonic_time () + ATTEMPT_MS * G_TIME_SPAN_MILLISECOND, left_us;

  do
    {
      guint8 bytes[128], sender[ETH_ALEN];
      AddressPacket packet;
      gssize size;

      left_us = MAX (end_us - g_get_monotonic_time (), 0);
      poll (self->fds, G_N_ELEMENTS (self->fds), (int) ((left_us + 999) / 1000));
      while ((size = recv (self->fds[0].fd, bytes, sizeof bytes, 0)) > 0 && level < LEVEL_ANSWERS)
        level = MAX (level, parse_icmp (self, bytes, (gsize) size));
      while (self->fds[1].fd >= 0 && address_packet_receive (self->fds[1].fd, &packet))
        if (address_arp_parse (&packet, &self->target, sender) == ADDRESS_PACKET_OWNER)
          level = MAX (level, LEVEL_ON_LINK);
    }
  while (level < wanted && left_us > 0);
  return level;
}

static int
open_icmp (const AddressLink *link, int family)
{
  int fd = socket (family, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, family == AF_INET ? IPPROTO_ICMP : IPPROTO_ICMPV6);

  if (fd < 0)
    return -1;
  setsockopt (fd, SOL_SOCKET, SO_BINDTODEVICE, link->name, (socklen_t) strlen (link->name));
  if (family == AF_INET6)
    setsockopt (fd, IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &(int){ NDP_HOP_LIMIT }, sizeof (int));
  return fd;
}

/* Pings @target. If that fails, it asks on the link too, until it gets an answer of the @wanted level. */
static gboolean
inquire (const AddressLink *link, const AddressEntry *own, const AddressEntry *target, Level wanted, Level *level)
{
  Inquiry self = {
    link, own, *target, (guint16) g_random_int (), { { open_icmp (link, own->family), POLLIN }, { -1, POLLIN } }
  };

  if (self.fds[0].fd < 0)
    return FALSE;
  *level = LEVEL_SILENT;
  for (guint i = 0; i <= ATTEMPTS && *level < wanted; i++)
    {
      send_echo (&self);
      if (i > 0 && *level < LEVEL_ON_LINK && link->is_ethernet)
        send_solicitation (&self);
      *level = receive (&self, wanted, *level);
    }
  close (self.fds[0].fd);
  if (self.fds[1].fd >= 0)
    close (self.fds[1].fd);
  return TRUE;
}

/* Finds an address of the node itself on the link, preferably in the same subnet. */
static gboolean
find_own (const AddressOptions *options, const AddressLink *link, AddressEntry *own)
{
  g_autoptr (GArray) entries = address_kernel_list_entries (options->family, NULL);
  gboolean is_found = FALSE;

  for (guint i = 0; entries != NULL && i < entries->len; i++)
    {
      const AddressEntry *entry = &g_array_index (entries, AddressEntry, i);

      if (entry->index != link->index || entry->is_ours
          || (is_found && (address_place_is_in_subnet (options, own) || !address_place_is_in_subnet (options, entry))))
        continue;
      *own = *entry;
      is_found = TRUE;
    }
  return is_found;
}

static void
insert_address (GVariantDict *answer, const char *key, const AddressEntry *entry)
{
  char text[INET6_ADDRSTRLEN];

  g_variant_dict_insert (answer, key, "s", inet_ntop (entry->family, entry->bytes, text, sizeof text));
}

static gboolean
has_any_gateway (int family)
{
  g_autoptr (GArray) entries = address_kernel_list_entries (family, NULL);
  AddressEntry gateway;

  for (guint i = 0; entries != NULL && i < entries->len; i++)
    if (!g_array_index (entries, AddressEntry, i).is_ours
        && address_kernel_find_gateway (&g_array_index (entries, AddressEntry, i), &gateway))
      return TRUE;
  return FALSE;
}

static gboolean
check_link (const AddressLink *link, const AddressEntry *own, const char *peer, GVariantDict *answer)
{
  AddressEntry target = *own;
  Level level = LEVEL_NO_ROUTE;

  insert_address (answer, "own-address", own);
  if (address_kernel_find_gateway (own, &target))
    {
      insert_address (answer, "gateway", &target);
      if (!inquire (link, own, &target, LEVEL_ANSWERS, &level))
        return FALSE;
    }
  else if (!has_any_gateway (AF_INET) && !has_any_gateway (AF_INET6))
    g_variant_dict_insert (answer, "no-gateway", "b", TRUE);
  g_variant_dict_insert (answer, "gateway-level", "u", (guint) level);
  if (inet_pton (own->family, peer, target.bytes) == 1 && inquire (link, own, &target, LEVEL_ON_LINK, &level))
    g_variant_dict_insert (answer, "peer-answers", "b", level >= LEVEL_ON_LINK);
  return TRUE;
}

ClusterResourceResult
address_path_check (GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (AddressOptions) options = address_options_parse (input, error);
  g_autoptr (GVariantDict) answer = g_variant_dict_new (NULL);
  const char *peer = "";
  AddressPlace place;
  AddressEntry own;

  if (options == NULL)
    return CLUSTER_RESOURCE_FAILED;
  g_variant_lookup (input, "peer", "&s", &peer);
  if (address_place_find (options, &place, NULL))
    {
      if (!find_own (options, &place.link, &own))
        g_variant_dict_insert (answer, "own-address", "s", "");
      else if (!check_link (&place.link, &own, peer, answer))
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("cannot open a socket for ICMP"));
          return CLUSTER_RESOURCE_FAILED;
        }
    }
  *output = g_variant_ref_sink (g_variant_dict_end (answer));
  return CLUSTER_RESOURCE_DONE;
}

/* Returns the best level of the default gateways on @link, in either family. */
static Level
check_gateways (const AddressLink *link)
{
  static const int families[] = { AF_INET, AF_INET6 };
  Level best = LEVEL_NO_ROUTE;

  for (gsize i = 0; i < G_N_ELEMENTS (families) && best < LEVEL_ON_LINK; i++)
    {
      AddressEntry own, gateway;
      Level level;

      if (find_own (&(AddressOptions){ .family = families[i] }, link, &own)
          && address_kernel_find_gateway (&own, &gateway) && inquire (link, &own, &gateway, LEVEL_ON_LINK, &level))
        best = MAX (best, level);
    }
  return best;
}

/* An internal network often has no router. The node's gateway on another interface then counts. */
static Level
check_any_gateway (const AddressLink *link)
{
  Level level = check_gateways (link);
  g_autoptr (GArray) links = level == LEVEL_NO_ROUTE ? address_kernel_list_links (NULL) : NULL;

  for (guint i = 0; links != NULL && i < links->len && level < LEVEL_ON_LINK; i++)
    level = check_gateways (&g_array_index (links, AddressLink, i));
  return level;
}

static gboolean
receive_holder (Inquiry *self, guint8 *mac)
{
  gint64 end_us = g_get_monotonic_time () + HOLDER_ATTEMPT_MS * G_TIME_SPAN_MILLISECOND, left_us;
  AddressPacket packet;

  do
    {
      left_us = MAX (end_us - g_get_monotonic_time (), 0);
      poll (&self->fds[1], 1, (int) ((left_us + 999) / 1000));
      while (address_packet_receive (self->fds[1].fd, &packet))
        if ((self->target.family == AF_INET ? address_arp_parse : address_ndp_parse) (&packet, &self->target, mac)
              == ADDRESS_PACKET_OWNER
            && !address_packet_is_local (self->link, mac))
          return TRUE;
    }
  while (left_us > 0);
  return FALSE;
}

/* The questions change no neighbor's entry for the address, and do not disturb a machine that is about to take it. */
static void
find_holder (const AddressPlace *place, GVariantDict *answer)
{
  gboolean is_ipv4 = place->entry.family == AF_INET, is_taken = FALSE;
  Inquiry self = { .link = &place->link, .target = place->entry };
  guint8 mac[ETH_ALEN];

  self.fds[0].fd = open_icmp (self.link, self.target.family);
  if (self.fds[0].fd < 0)
    return;
  if (!is_ipv4)
    setsockopt (self.fds[0].fd, IPPROTO_IPV6, IPV6_MULTICAST_LOOP, &(int){ 0 }, sizeof (int));
  self.fds[1] =
    (struct pollfd){ (is_ipv4 ? address_arp_listen : address_ndp_listen) (self.link, &self.target), POLLIN };
  for (guint i = 0; i < HOLDER_ATTEMPTS && self.fds[1].fd >= 0 && !is_taken; i++)
    {
      if (is_ipv4)
        address_arp_probe (self.link, &self.target, FALSE);
      else
        send_solicitation (&self);
      is_taken = receive_holder (&self, mac);
    }
  close (self.fds[0].fd);
  if (self.fds[1].fd < 0)
    return;
  close (self.fds[1].fd);
  g_variant_dict_insert (answer, "taken", "b", is_taken);
  g_variant_dict_insert (answer, "senior", "b", is_taken && memcmp (mac, self.link->hardware, ETH_ALEN) < 0);
}

/* The gateway comes first, so that a link which has just returned is not taken for one on which nobody answers. */
ClusterResourceResult
address_path_check_holder (GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (AddressOptions) options = address_options_parse (input, error);
  g_autoptr (GVariantDict) answer = g_variant_dict_new (NULL);
  AddressPlace place;

  if (options == NULL)
    return CLUSTER_RESOURCE_FAILED;
  g_variant_lookup (input, "ConflictCheck", "b", &options->is_checked);
  if (!address_place_find (options, &place, NULL) || !address_kernel_is_usable (&place.link))
    g_variant_dict_insert (answer, "taken", "b", FALSE);
  else if (options->is_checked && place.link.is_ethernet)
    {
      g_variant_dict_insert (answer, "gateway-level", "u", (guint) check_any_gateway (&place.link));
      find_holder (&place, answer);
    }
  *output = g_variant_ref_sink (g_variant_dict_end (answer));
  return CLUSTER_RESOURCE_DONE;
}
