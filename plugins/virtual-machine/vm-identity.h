/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define ZFS_SUPER_MAGIC 0x2fc12fc1

/*
 * The keys of a disk say what its name refers to. They are the same on every node that reaches the same storage, and
 * differ for local storage. A key continues that of the storage which contains the disk, after a "|". Nodes of
 * different releases compare keys, so their form must not change.
 */

const char *vm_identity_get_root (void);
GPtrArray *vm_identity_read_mounts (const char *name);
char **vm_identity_of_path (const char *path);
char **vm_identity_of_place (const char *path);
char **vm_identity_of_attached (void);
char **vm_identity_of_network_disk (const char *protocol, const char *host, const char *port, const char *name);
gboolean vm_identity_overlaps (const char *const *first, const char *const *second);
gboolean vm_identity_is_local (const char *key);
gboolean vm_identity_is_in_container (void);

G_END_DECLS
