/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * AdminAddress:
 * @address: numeric
 * @subnet: as 192.0.2.0/24; may be empty
 * @adapter: what has it, as eth0; may be empty
 *
 * An address that a machine could be reached by.
 */
typedef struct
{
  char *address;
  char *subnet;
  char *adapter;
} AdminAddress;

AdminAddress *admin_address_new_from_finding (GVariant           *finding);
void          admin_address_free             (AdminAddress       *self);
gboolean      admin_address_is_virtual       (const AdminAddress *self);

G_END_DECLS
