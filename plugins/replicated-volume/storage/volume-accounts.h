/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The accounts of this node that an import concerns */

/* Returns a floating a{su} from "user NAME" and "group NAME" to the IDs in these sets that have a name. */
GVariant *volume_accounts_describe (GHashTable *users, GHashTable *groups);
/* Whether this node has the same IDs as @owners, the description from another node. */
gboolean volume_accounts_compare (GVariant *owners, GError **error);
/* Fails if a person could no longer log in to the standby without @path. */
gboolean volume_accounts_check_logins (const char *path, GError **error);

G_END_DECLS
