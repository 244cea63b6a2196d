/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "address-kernel.h"

G_BEGIN_DECLS

typedef enum
{
  ADDRESS_ARP_CLAIM,   /* this node takes the address if it is free */
  ADDRESS_ARP_INQUIRE, /* this node only reports whether it is free */
} AddressArpPurpose;

gboolean address_arp_probe    (const AddressLink   *link,
                               const AddressEntry  *entry,
                               AddressArpPurpose    purpose,
                               guint                timeout_ms,
                               GCancellable        *cancellable,
                               char               **owner,
                               GError             **error);
gboolean address_arp_announce (const AddressLink   *link,
                               const AddressEntry  *entry);

G_END_DECLS
