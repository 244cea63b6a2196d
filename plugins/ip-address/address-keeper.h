/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "address-options.h"
#include "address-place.h"

G_BEGIN_DECLS

/* Watches an address that is online, and keeps it online through a restart of networking or of a switch. */
typedef struct _AddressKeeper AddressKeeper;

AddressKeeper *address_keeper_new (ClusterResource *resource);
void address_keeper_free (AddressKeeper *self);
gboolean
address_keeper_start (AddressKeeper *self, const AddressOptions *options, const AddressPlace *place, GError **error);
void address_keeper_stop (AddressKeeper *self);
gboolean address_keeper_looks_alive (AddressKeeper *self);
gboolean address_keeper_check (AddressKeeper *self, GError **error);

G_END_DECLS
