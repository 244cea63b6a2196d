/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>
#include <net/if.h>

G_BEGIN_DECLS

/**
 * AddressLink:
 * @index: the kernel's number
 * @name: its name
 * @flags: `IFF_…`
 * @hardware: its hardware address
 * @hardware_size: bytes in @hardware
 * @is_ethernet: whether ARP frames on it are Ethernet's
 *
 * A network interface.
 */
typedef struct
{
  int index;
  char name[IFNAMSIZ];
  guint flags;
  guint8 hardware[32];
  gsize hardware_size;
  gboolean is_ethernet;
} AddressLink;

/**
 * AddressEntry:
 * @index: the interface's number
 * @family: `AF_INET` or `AF_INET6`
 * @bytes: in network order
 * @prefix: length of the subnet's prefix
 * @flags: `IFA_F_…`
 * @created: when it was added, in hundredths of a second since boot
 * @is_ours: this module added it, in this process or an earlier one
 *
 * An address on an interface.
 */
typedef struct
{
  int index;
  int family;
  guint8 bytes[16];
  guint prefix;
  guint32 flags;
  guint32 created;
  gboolean is_ours;
} AddressEntry;

struct nlmsghdr;

GArray   *address_kernel_list_links   (GError                **error);
GArray   *address_kernel_list_entries (int                     family,
                                       GError                **error);
gboolean  address_kernel_add          (const AddressEntry     *entry,
                                       GError                **error);
gboolean  address_kernel_mark         (const AddressEntry     *entry);
gboolean  address_kernel_remove       (const AddressEntry     *entry,
                                       GError                **error);
gboolean  address_kernel_parse_entry  (const struct nlmsghdr  *message,
                                       AddressEntry           *entry);
gboolean  address_kernel_parse_link   (const struct nlmsghdr  *message,
                                       AddressLink            *link);
gboolean  address_kernel_find_gateway (const AddressEntry     *own,
                                       AddressEntry           *gateway);
gboolean  address_kernel_is_usable    (const AddressLink      *link);

G_END_DECLS
