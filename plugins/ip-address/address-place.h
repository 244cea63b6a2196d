/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "address-kernel.h"
#include "address-options.h"

G_BEGIN_DECLS

/**
 * AddressPlace:
 * @link: the interface the address belongs on
 * @entry: the address as it is to be there
 * @found: how it is on this node already: on any interface
 * @is_found: whether @found says anything
 * @lacking: (nullable): after a failure, the property that must be set or corrected, unless that is Address
 */
typedef struct
{
  AddressLink link;
  AddressEntry entry;
  AddressEntry found;
  gboolean is_found;
  const char *lacking;
} AddressPlace;

gboolean address_place_find  (const AddressOptions *options,
                              AddressPlace         *place,
                              GError              **error);
gboolean address_place_fetch (const AddressOptions *options,
                              AddressEntry         *entry,
                              GError              **error);
gboolean address_place_remove (const AddressOptions *options,
                               GError              **error);
gboolean address_place_is_in_subnet (const AddressOptions *options,
                                     const AddressEntry   *entry);

G_END_DECLS
