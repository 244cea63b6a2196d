/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <linux/if_addr.h>
#include <linux/rtnetlink.h>
#include <net/if_arp.h>
#include <netlink/attr.h>
#include <netlink/errno.h>
#include <netlink/msg.h>
#include <netlink/netlink.h>
#include <string.h>

#include "address-kernel.h"
#include "cluster-error.h"

/* Who added an address: a number that nobody else uses, kept by the kernel (since Linux 5.18) with the address, so that one left by a process that
 * died is known as ours, and the node's own are never touched. */
#define PROTOCOL_OURS 67

/* So often a list is read that changes meanwhile. */
#define DUMP_ATTEMPTS 100

typedef struct nl_sock NlSocket;

G_DEFINE_AUTOPTR_CLEANUP_FUNC (NlSocket, nl_socket_free)

static gsize
get_size (int family)
{
  return family == AF_INET ? 4 : 16;
}

static NlSocket *
open_socket (GError **error)
{
  g_autoptr(NlSocket) socket = nl_socket_alloc ();
  int result = socket != NULL ? nl_connect (socket, NETLINK_ROUTE) : -NLE_NOMEM;

  if (result == 0)
    return g_steal_pointer (&socket);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot open a netlink socket: %s; check the sandbox settings of the resource monitor"),
               nl_geterror (result));
  return NULL;
}

/**
 * address_kernel_parse_entry:
 * @message: RTM_NEWADDR or RTM_DELADDR
 * @entry: (out): the address
 *
 * Returns: whether there is one in it
 */
gboolean
address_kernel_parse_entry (const struct nlmsghdr *message,
                            AddressEntry          *entry)
{
  struct nlattr *attributes[IFA_MAX + 1];
  const struct ifaddrmsg *header = nlmsg_data (message);
  struct nlattr *address;

  if (nlmsg_parse ((struct nlmsghdr *) message, sizeof *header, attributes, IFA_MAX, NULL) < 0)
    return FALSE;
  /* On a point-to-point link IFA_ADDRESS is the other end. */
  address = attributes[IFA_LOCAL] != NULL ? attributes[IFA_LOCAL] : attributes[IFA_ADDRESS];
  memset (entry, 0, sizeof *entry);
  entry->index = (int) header->ifa_index;
  entry->family = header->ifa_family;
  entry->prefix = header->ifa_prefixlen;
  entry->flags = attributes[IFA_FLAGS] != NULL ? nla_get_u32 (attributes[IFA_FLAGS]) : header->ifa_flags;
  if (attributes[IFA_CACHEINFO] != NULL && nla_len (attributes[IFA_CACHEINFO]) >= (int) sizeof (struct ifa_cacheinfo))
    entry->created = ((const struct ifa_cacheinfo *) nla_data (attributes[IFA_CACHEINFO]))->cstamp;
  entry->is_ours = attributes[IFA_PROTO] != NULL && nla_get_u8 (attributes[IFA_PROTO]) == PROTOCOL_OURS;
  if (address == NULL || nla_len (address) != (int) get_size (entry->family))
    return FALSE;
  memcpy (entry->bytes, nla_data (address), get_size (entry->family));
  return TRUE;
}

/**
 * address_kernel_parse_link:
 * @message: RTM_NEWLINK or RTM_DELLINK
 * @link: (out): the interface
 *
 * Returns: whether there is one in it
 */
gboolean
address_kernel_parse_link (const struct nlmsghdr *message,
                           AddressLink           *link)
{
  struct nlattr *attributes[IFLA_MAX + 1];
  const struct ifinfomsg *header = nlmsg_data (message);

  if (nlmsg_parse ((struct nlmsghdr *) message, sizeof *header, attributes, IFLA_MAX, NULL) < 0 || attributes[IFLA_IFNAME] == NULL)
    return FALSE;
  memset (link, 0, sizeof *link);
  link->index = header->ifi_index;
  link->flags = header->ifi_flags;
  link->is_ethernet = header->ifi_type == ARPHRD_ETHER && (header->ifi_flags & IFF_NOARP) == 0;
  g_strlcpy (link->name, nla_get_string (attributes[IFLA_IFNAME]), sizeof link->name);
  if (attributes[IFLA_ADDRESS] != NULL)
    {
      link->hardware_size = MIN ((gsize) nla_len (attributes[IFLA_ADDRESS]), sizeof link->hardware);
      memcpy (link->hardware, nla_data (attributes[IFLA_ADDRESS]), link->hardware_size);
    }
  return TRUE;
}

static int
take_entry_cb (struct nl_msg *message,
               void          *data)
{
  GArray *entries = data;
  AddressEntry entry;

  if (nlmsg_hdr (message)->nlmsg_type == RTM_NEWADDR && address_kernel_parse_entry (nlmsg_hdr (message), &entry))
    g_array_append_val (entries, entry);
  return NL_OK;
}

static int
take_link_cb (struct nl_msg *message,
              void          *data)
{
  GArray *links = data;
  AddressLink link;

  if (nlmsg_hdr (message)->nlmsg_type == RTM_NEWLINK && address_kernel_parse_link (nlmsg_hdr (message), &link))
    g_array_append_val (links, link);
  return NL_OK;
}

static gboolean
dump (int                      type,
      const void              *header,
      gsize                    size,
      nl_recvmsg_msg_cb_t      callback,
      GArray                  *found,
      GError                 **error)
{
  g_autoptr(NlSocket) socket = open_socket (error);
  int result = -NLE_DUMP_INTR;

  if (socket == NULL)
    return FALSE;
  nl_socket_modify_cb (socket, NL_CB_VALID, NL_CB_CUSTOM, callback, found);
  for (guint i = 0; i < DUMP_ATTEMPTS && result == -NLE_DUMP_INTR; i++)
    {
      g_array_set_size (found, 0);
      result = nl_send_simple (socket, type, NLM_F_DUMP, (void *) header, size);
      if (result >= 0)
        result = nl_recvmsgs_default (socket);
    }
  if (result >= 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot read the network configuration from the kernel: %s"), nl_geterror (result));
  return FALSE;
}

/**
 * address_kernel_list_links:
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Returns: (transfer full) (element-type AddressLink): every interface
 */
GArray *
address_kernel_list_links (GError **error)
{
  g_autoptr(GArray) links = g_array_new (FALSE, FALSE, sizeof (AddressLink));
  const struct ifinfomsg header = { .ifi_family = AF_UNSPEC };

  return dump (RTM_GETLINK, &header, sizeof header, take_link_cb, links, error) ? g_steal_pointer (&links) : NULL;
}

/**
 * address_kernel_list_entries:
 * @family: `AF_INET`, `AF_INET6` or `AF_UNSPEC`
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Returns: (transfer full) (element-type AddressEntry): every address
 */
GArray *
address_kernel_list_entries (int      family,
                             GError **error)
{
  g_autoptr(GArray) entries = g_array_new (FALSE, FALSE, sizeof (AddressEntry));
  const struct ifaddrmsg header = { .ifa_family = (guint8) family };

  return dump (RTM_GETADDR, &header, sizeof header, take_entry_cb, entries, error) ? g_steal_pointer (&entries) : NULL;
}

/* @data is an AddressEntry. It gets the route's interface and gateway, if the route has one. */
static int
take_gateway_cb (struct nl_msg *message,
                 void          *data)
{
  struct nlattr *attributes[RTA_MAX + 1];
  AddressEntry *gateway = data;
  gsize size = get_size (gateway->family);

  if (nlmsg_parse (nlmsg_hdr (message), sizeof (struct rtmsg), attributes, RTA_MAX, NULL) < 0 || attributes[RTA_OIF] == NULL
      || attributes[RTA_GATEWAY] == NULL || nla_len (attributes[RTA_GATEWAY]) != (int) size)
    return NL_OK;
  gateway->index = (int) nla_get_u32 (attributes[RTA_OIF]);
  memcpy (gateway->bytes, nla_data (attributes[RTA_GATEWAY]), size);
  return NL_OK;
}

/*
 * Finds the default gateway for packets from @own, if it is on the same interface. The kernel is asked for its route to a reserved address
 * (RFC 7600, RFC 9637), which respects routing rules and is cheap with a large table. Nothing is sent there.
 */
gboolean
address_kernel_find_gateway (const AddressEntry *own,
                             AddressEntry       *gateway)
{
  static const guint8 far_ipv4[4] = { 192, 0, 0, 8 }, far_ipv6[16] = { 0x3f, 0xff, 0x0f, 0xff, [15] = 1 };
  int size = (int) get_size (own->family);
  struct rtmsg header = { .rtm_family = (guint8) own->family, .rtm_dst_len = (guint8) (size * 8), .rtm_src_len = (guint8) (size * 8) };
  g_autoptr(NlSocket) socket = open_socket (NULL);
  struct nl_msg *message = socket != NULL ? nlmsg_alloc_simple (RTM_GETROUTE, 0) : NULL;

  *gateway = (AddressEntry) { .family = own->family };
  if (message == NULL)
    return FALSE;
  nlmsg_append (message, &header, sizeof header, NLMSG_ALIGNTO);
  nla_put (message, RTA_DST, size, own->family == AF_INET ? far_ipv4 : far_ipv6);
  nla_put (message, RTA_SRC, size, own->bytes);
  nla_put_u32 (message, RTA_OIF, (guint32) own->index);
  nl_socket_modify_cb (socket, NL_CB_VALID, NL_CB_CUSTOM, take_gateway_cb, gateway);
  if (nl_send_auto (socket, message) >= 0)
    nl_recvmsgs_default (socket);
  nlmsg_free (message);
  return gateway->index == own->index;
}

static void
put_broadcast (struct nl_msg      *message,
               const AddressEntry *entry)
{
  guint32 broadcast;

  if (entry->family != AF_INET || entry->prefix > 30)
    return;
  memcpy (&broadcast, entry->bytes, sizeof broadcast);
  broadcast |= GUINT32_TO_BE (entry->prefix == 0 ? G_MAXUINT32 : G_MAXUINT32 >> entry->prefix);
  nla_put (message, IFA_BROADCAST, sizeof broadcast, &broadcast);
}

/* IPv6 has no secondary addresses, and the kernel prefers the newest address as the source of outgoing connections. An address whose preferred
 * lifetime is over still accepts connections, but is the last choice as a source (RFC 6724, rule 3). */
static void
put_lifetimes (struct nl_msg      *message,
               const AddressEntry *entry)
{
  const struct ifa_cacheinfo lifetimes = { .ifa_prefered = 0, .ifa_valid = G_MAXUINT32 };

  if (entry->family == AF_INET6)
    nla_put (message, IFA_CACHEINFO, sizeof lifetimes, &lifetimes);
}

/* Returns: 0 or a negative number of libnl */
static int
send_change (const AddressEntry  *entry,
             int                  type,
             int                  flags,
             GError             **error)
{
  g_autoptr(NlSocket) socket = open_socket (error);
  struct ifaddrmsg header = { .ifa_family = (guint8) entry->family, .ifa_prefixlen = (guint8) entry->prefix, .ifa_index = (guint) entry->index };
  struct nl_msg *message;

  if (socket == NULL)
    return -NLE_FAILURE;
  message = nlmsg_alloc_simple (type, flags);
  nlmsg_append (message, &header, sizeof header, NLMSG_ALIGNTO);
  nla_put (message, IFA_LOCAL, (int) get_size (entry->family), entry->bytes);
  nla_put (message, IFA_ADDRESS, (int) get_size (entry->family), entry->bytes);
  if (type == RTM_NEWADDR)
    {
      put_broadcast (message, entry);
      put_lifetimes (message, entry);
      nla_put_u32 (message, IFA_FLAGS, entry->flags);
      nla_put_u8 (message, IFA_PROTO, PROTOCOL_OURS);
    }
  return nl_send_sync (socket, message);
}

/**
 * address_kernel_add:
 * @entry: the address; of @flags, `IFA_F_NODAD` counts
 * @error: %CLUSTER_ERROR_EXISTS, %CLUSTER_ERROR_NOT_AUTHORIZED, %CLUSTER_ERROR_FAILED
 *
 * Adds an address and marks it as ours.
 *
 * Returns: whether it was added
 */
gboolean
address_kernel_add (const AddressEntry  *entry,
                    GError             **error)
{
  int result = send_change (entry, RTM_NEWADDR, NLM_F_CREATE | NLM_F_EXCL, error);

  if (result == 0)
    return TRUE;
  if (error != NULL && *error != NULL)
    return FALSE;
  if (result == -NLE_EXIST)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("the interface already has this address"));
  else if (result == -NLE_PERM)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED, _("the resource monitor needs CAP_NET_ADMIN to add addresses"));
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("the kernel rejected the address: %s; check the interface"), nl_geterror (result));
  return FALSE;
}

/**
 * address_kernel_mark:
 * @entry: an address that the interface has
 *
 * Asks the kernel to mark the address as ours without removing it. Older kernels accept that for IPv4 and change nothing.
 *
 * Returns: whether the kernel accepted the request
 */
gboolean
address_kernel_mark (const AddressEntry *entry)
{
  return send_change (entry, RTM_NEWADDR, NLM_F_REPLACE, NULL) == 0;
}

/**
 * address_kernel_remove:
 * @entry: the address
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Returns: whether it is not there any more
 */
gboolean
address_kernel_remove (const AddressEntry  *entry,
                       GError             **error)
{
  int result = send_change (entry, RTM_DELADDR, 0, error);

  if (result == 0 || result == -NLE_NOADDR || result == -NLE_NODEV)
    return TRUE;
  if (error == NULL || *error == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot remove the address: %s; remove it manually with 'ip address del'"),
                 nl_geterror (result));
  return FALSE;
}

/**
 * address_kernel_is_usable:
 * @link: an interface
 *
 * Returns: whether it is up and has a carrier
 */
gboolean
address_kernel_is_usable (const AddressLink *link)
{
  return (link->flags & IFF_UP) != 0 && (link->flags & IFF_RUNNING) != 0;
}
