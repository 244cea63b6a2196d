/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The accounts of this node that an import concerns */

/* "user NAME" or "group NAME", its ID, and a user's primary group, home directory and shell */
#define VOLUME_OWNERS_TYPE "a(suuss)"

/* Returns a floating list of the IDs in these sets that have a name. The users' primary groups are added to @groups. */
GVariant *volume_accounts_describe (GHashTable *users, GHashTable *groups);
/* Whether this node has the same IDs as @owners, the description from another node. */
gboolean volume_accounts_compare (GVariant *owners, GError **error);
/* Fails if a person could no longer log in to the standby without @path. */
gboolean volume_accounts_check_logins (const char *path, GError **error);

G_END_DECLS
