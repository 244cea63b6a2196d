/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* Edits the export of a group in format 3, as the cluster has written it. Nothing here does I/O. */

char *backup_definition_remove_type (const char *text, const char *type);
/* Returns @text for another cluster, without what names nodes, networks and other groups. @addresses maps each address
 * that changes to its successor. @owners are the nodes of its volume. @omitted gets each secret and dependency that is
 * left out, as "OBJECT: PROPERTY". */
char *backup_definition_detach (const char *text, GHashTable *addresses, const char *owners, GPtrArray *omitted);
