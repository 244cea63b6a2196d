/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "address-packet.h"

G_BEGIN_DECLS

int address_ndp_listen (const AddressLink *link, const AddressEntry *entry);
gboolean address_ndp_probe (const AddressLink *link, const AddressEntry *entry);
AddressPacketMeaning address_ndp_parse (const AddressPacket *packet, const AddressEntry *entry, guint8 *sender);
guint address_ndp_get_detection_ms (const AddressLink *link);

G_END_DECLS
