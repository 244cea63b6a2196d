/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <linux/filter.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <string.h>

#include "address-announce.h"
#include "address-arp.h"
#include "address-guard.h"
#include "address-ndp.h"
#include "address-watch.h"
#include "cluster-resource-health.h"

/* Ongoing conflict detection. The address is kept and defended (RFC 5227 section 2.4, choice c), because a failover
 * would meet the same conflict on the next node. */

#define DEGRADATION "address-conflict"
#define DEFEND_INTERVAL_US (10 * G_TIME_SPAN_SECOND)
/* A conflict has ended when this many probes in a row get no answer. */
#define N_PROBES 6
#define PROBE_INTERVAL_S 5
#define SEARCH_INTERVAL_S 30
/* A socket filter is limited in size. With more addresses, they are compared only here. */
#define FILTER_MAX 256
#define PACKETS_PER_TURN 64

/* Offsets in a packet. The filter compares the last four bytes of an address. */
#define ARP_SENDER 14
#define ARP_TARGET 24
#define IPV6_NEXT_HEADER 6
#define ICMPV6_TYPE 40
#define NDP_TARGET_END 60

/* One socket for all addresses of a family, on all interfaces. It is used in the watching thread. */
typedef struct
{
  gboolean is_ipv4;
  int fd;
  GQueue guards;
  gboolean is_outdated; /* an update of the filter is scheduled */
  gboolean is_probing;
} Listener;

struct _AddressGuard
{
  ClusterResource *resource;
  Listener *listener;
  AddressLink link;
  AddressEntry entry;
  char *text;
  gboolean may_announce;
  gint64 defend_us; /* the earliest time of the next defense */
  gboolean has_conflict;
  guint n_unanswered;
};

static GMutex lock; /* guards the listeners and their guards */
static Listener listeners[] = { { TRUE, -1 }, { FALSE, -1 } };

static void
attach (GSource *source, GSourceFunc callback, Listener *listener)
{
  g_source_set_callback (source, callback, listener, NULL);
  g_source_attach (source, address_watch_get_context ());
  g_source_unref (source);
}

static void
send_probe (AddressGuard *self)
{
  if (self->listener->is_ipv4)
    address_arp_probe (&self->link, &self->entry, FALSE);
  else
    address_ndp_probe (&self->link, &self->entry);
}

/* A machine may take the address without announcing it, and its replies to clients are not seen here. */
static gboolean
search_cb (gpointer user_data)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  Listener *listener = user_data;

  for (GList *l = listener->guards.head; l != NULL; l = l->next)
    send_probe (l->data);
  return G_SOURCE_CONTINUE;
}

static gboolean
probe_cb (gpointer user_data)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  Listener *listener = user_data;

  listener->is_probing = FALSE;
  for (GList *l = listener->guards.head; l != NULL; l = l->next)
    {
      AddressGuard *self = l->data;

      if (!self->has_conflict)
        continue;
      self->has_conflict = self->n_unanswered++ < N_PROBES;
      listener->is_probing |= self->has_conflict;
      if (self->has_conflict)
        send_probe (self);
      else
        {
          cluster_resource_set_degraded (self->resource, DEGRADATION, NULL, NULL);
          if (self->may_announce) /* neighbors may still have the other machine in their caches */
            address_announce (&self->link, &self->entry);
        }
    }
  return listener->is_probing;
}

static void
take_conflict (AddressGuard *self, const guint8 *mac)
{
  g_autofree char *owner = NULL, *message = NULL;

  self->n_unanswered = 0;
  if (g_get_monotonic_time () < self->defend_us)
    return;
  self->defend_us = g_get_monotonic_time () + DEFEND_INTERVAL_US;
  self->has_conflict = TRUE;
  owner = g_strdup_printf ("%02x:%02x:%02x:%02x:%02x:%02x", mac[0], mac[1], mac[2], mac[3], mac[4], mac[5]);
  message = g_strdup_printf (
    _ (
      "the machine with MAC address %s also uses %s on '%s', so clients may reach it instead; remove the address from that machine"),
    owner, self->text, self->link.name);
  cluster_resource_set_degraded (self->resource, DEGRADATION, message, NULL);
  if (self->may_announce)
    address_announce (&self->link, &self->entry);
  if (!self->listener->is_probing)
    attach (g_timeout_source_new_seconds (PROBE_INTERVAL_S), probe_cb, self->listener);
  self->listener->is_probing = TRUE;
}

static gboolean
readable_cb (int fd, GIOCondition condition, gpointer user_data)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  Listener *listener = user_data;
  AddressPacket packet;
  guint8 mac[ETH_ALEN];

  for (guint i = 0; i < PACKETS_PER_TURN && address_packet_receive (fd, &packet); i++)
    for (GList *l = listener->guards.head; l != NULL; l = l->next)
      {
        AddressGuard *self = l->data;
        AddressPacketMeaning meaning =
          (listener->is_ipv4 ? address_arp_parse : address_ndp_parse) (&packet, &self->entry, mac);

        if (meaning == ADDRESS_PACKET_UNRELATED || packet.index != self->link.index
            || address_packet_is_local (&self->link, mac))
          continue;
        if (meaning == ADDRESS_PACKET_OWNER)
          take_conflict (self, mac);
        else if (self->may_announce) /* each time, because the last one counts: see address_guard_remove() */
          address_announce (&self->link, &self->entry);
      }
  return G_SOURCE_CONTINUE;
}

/* The filter keeps the ordinary traffic of the network from waking the monitor. */
static GArray *
make_filter (Listener *listener)
{
  static const struct sock_filter arp[] = {
    BPF_STMT (BPF_LD | BPF_W | BPF_ABS, ARP_SENDER),
    BPF_JUMP (BPF_JMP | BPF_JEQ | BPF_K, 0, 0, 1), /* a probe */
    BPF_STMT (BPF_LD | BPF_W | BPF_ABS, ARP_TARGET),
  };
  static const struct sock_filter ndp[] = {
    BPF_STMT (BPF_LD | BPF_B | BPF_ABS, IPV6_NEXT_HEADER),
    BPF_JUMP (BPF_JMP | BPF_JEQ | BPF_K, IPPROTO_ICMPV6, 0, 2),
    BPF_STMT (BPF_LD | BPF_B | BPF_ABS, ICMPV6_TYPE),
    BPF_JUMP (BPF_JMP | BPF_JEQ | BPF_K, ND_NEIGHBOR_ADVERT, 1, 0),
    BPF_STMT (BPF_RET | BPF_K, 0),
    BPF_STMT (BPF_LD | BPF_W | BPF_ABS, NDP_TARGET_END),
  };
  static const struct sock_filter pass = BPF_STMT (BPF_RET | BPF_K, G_MAXUINT16), drop = BPF_STMT (BPF_RET | BPF_K, 0);
  GArray *code = g_array_new (FALSE, FALSE, sizeof (struct sock_filter));

  g_array_append_vals (code, listener->is_ipv4 ? arp : ndp,
                       listener->is_ipv4 ? G_N_ELEMENTS (arp) : G_N_ELEMENTS (ndp));
  if (listener->guards.length > FILTER_MAX)
    return g_array_append_val (code, pass);
  for (GList *l = listener->guards.head; l != NULL; l = l->next)
    {
      const guint8 *end = ((AddressGuard *) l->data)->entry.bytes + (listener->is_ipv4 ? 0 : 12);
      struct sock_filter test =
        BPF_JUMP (BPF_JMP | BPF_JEQ | BPF_K, (guint32) end[0] << 24 | end[1] << 16 | end[2] << 8 | end[3], 0, 1);

      g_array_append_val (code, test);
      g_array_append_val (code, pass);
    }
  return g_array_append_val (code, drop);
}

static gboolean
listen_with (Listener *listener, const struct sock_fprog *filter)
{
  static const AddressLink any = { 0 };

  if (listener->fd >= 0)
    return setsockopt (listener->fd, SOL_SOCKET, SO_ATTACH_FILTER, filter, sizeof *filter) == 0;
  listener->fd = address_packet_listen (&any, listener->is_ipv4 ? ETH_P_ARP : ETH_P_IPV6, filter);
  if (listener->fd < 0)
    return FALSE;
  attach (g_unix_fd_source_new (listener->fd, G_IO_IN), G_SOURCE_FUNC (readable_cb), listener);
  attach (g_timeout_source_new_seconds (SEARCH_INTERVAL_S), search_cb, listener);
  return TRUE;
}

static gboolean
update_cb (gpointer user_data)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  Listener *listener = user_data;
  g_autoptr (GArray) code = make_filter (listener);
  AddressGuard *newest = g_queue_peek_tail (&listener->guards);

  listener->is_outdated = FALSE;
  if (!listen_with (listener, &(struct sock_fprog){ code->len, (gpointer) code->data }) && newest != NULL)
    cluster_resource_log (newest->resource, G_LOG_LEVEL_WARNING, _ ("cannot watch for address conflicts: %s"),
                          g_strerror (errno));
  return G_SOURCE_REMOVE;
}

/* In the background, so that a failover does not wait for it. */
static void
update_soon (Listener *listener)
{
  if (!listener->is_outdated)
    attach (g_timeout_source_new (0), update_cb, listener);
  listener->is_outdated = TRUE;
}

/* The address must have a watch, and be on an Ethernet interface. */
AddressGuard *
address_guard_new (ClusterResource *resource, const AddressOptions *options, const AddressPlace *place)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  AddressGuard *self = g_new0 (AddressGuard, 1);

  self->resource = resource;
  self->listener = &listeners[options->family == AF_INET ? 0 : 1];
  self->link = place->link;
  self->entry = place->entry;
  self->text = g_strdup (options->text);
  self->may_announce = options->n_announcements > 0;
  g_queue_push_tail (&self->listener->guards, self);
  update_soon (self->listener);
  return self;
}

/* Nothing is sent or reported after this returns. */
void
address_guard_free (AddressGuard *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  if (self->has_conflict)
    cluster_resource_set_degraded (self->resource, DEGRADATION, NULL, NULL);
  g_queue_remove (&self->listener->guards, self);
  update_soon (self->listener);
  g_free (self->text);
  g_free (self);
}

/* Removes the address. Any copy may be stale, because a paused node does not know that it was replaced, and neighbors
 * may have it in their caches. A probe makes the present owner announce the address: its guard does that for IPv4, and
 * its kernel for IPv6. */
gboolean
address_guard_remove (const AddressOptions *options, GError **error)
{
  AddressPlace place;
  gboolean was_there = address_place_find (options, &place, NULL) && place.is_found && place.found.is_ours;

  if (!address_place_remove (options, error))
    return FALSE;
  if (!was_there || !place.link.is_ethernet || options->n_announcements == 0)
    return TRUE;
  if (place.entry.family == AF_INET)
    address_arp_probe (&place.link, &place.entry, TRUE);
  else
    address_ndp_probe (&place.link, &place.entry);
  return TRUE;
}
