/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Returns an address that this node has in @network. It prefers @known, which may be NULL. */
char *volume_subnet_find_address (const char *network, const char *known, GError **error);
/* Returns the address from which this node would send to @address, or NULL. Sends nothing. */
char *volume_subnet_find_source (const char *address);
/* Fails if this node could not replicate with the `peer` in the @input of a check. Adds its `address` to @reply. Takes
 * up to 4 s. */
gboolean volume_subnet_check_link (GVariant *input, GVariantDict *reply, GError **error);

G_END_DECLS
