/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "address-options.h"
#include "address-place.h"

G_BEGIN_DECLS

/* Reports the resource as degraded while another machine uses its address. */
typedef struct _AddressGuard AddressGuard;

AddressGuard *address_guard_new (ClusterResource *resource, const AddressOptions *options, const AddressPlace *place);
void address_guard_free (AddressGuard *self);
gboolean address_guard_remove (const AddressOptions *options, GError **error);

G_END_DECLS
