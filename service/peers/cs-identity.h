/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CS_IDENTITY_FILE "node.conf"

/**
 * CsIdentity:
 * @cluster_name: name of the cluster when it was made; the tree has today's
 * @cluster_id: UUID of the cluster
 * @node: number of this node, also in corosync.conf
 * @node_name: its name when it joined; the tree has today's
 * @is_founder: this node makes the cluster: the first entries are its own
 *
 * What a machine is told about itself when it becomes a node: file `node.conf` in the folder of the database, written by cluster-setup.
 */
typedef struct
{
  char *cluster_name;
  char *cluster_id;
  guint32 node;
  char *node_name;
  gboolean is_founder;
} CsIdentity;

CsIdentity *cs_identity_load    (const char *state_dir, GError **error);
gboolean    cs_identity_settle  (CsIdentity *self, const char *state_dir, GError **error);
void        cs_identity_free    (CsIdentity *self);
guint64     cs_identity_get_tag (const char *cluster_id);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsIdentity, cs_identity_free)

G_END_DECLS
