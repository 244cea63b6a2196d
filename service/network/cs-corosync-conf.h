/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-detection.h"

G_BEGIN_DECLS

#define CS_COROSYNC_NODE_ID_MAX 65535
#define CS_COROSYNC_NODES_MAX 128
#define CS_COROSYNC_LINKS_MAX 8
#define CS_COROSYNC_NAME_MAX 64

/* Our own key in the section `totem`: the value of Detection that was last applied. Corosync only passes it on. */
#define CS_COROSYNC_DETECTION_KEY "cluster_detection"

/* The kind of quorum device that our witness is for Corosync. */
#define CS_COROSYNC_WITNESS "cluster-witness"

/**
 * CsCorosyncConfNode:
 * @id: its number, 1 to %CS_COROSYNC_NODE_ID_MAX
 * @name: letters, digits, `.`, `_`, `-`
 * @votes: its votes; 0 while it is not yet one of those whose disks count, so that it cannot cost the others their quorum
 * @addresses: numeric, one a link
 *
 * A node of corosync.conf.
 */
typedef struct
{
  guint32 id;
  char *name;
  guint votes;
  char **addresses;
} CsCorosyncConfNode;

/**
 * CsCorosyncConf:
 * @cluster_name: letters, digits, `.`, `_`, `-`; never changes, since Corosync cannot change it while it runs
 * @detection: the cluster's setting. A change of it replaces the next two, which may otherwise be edited by hand
 * @token_ms: silence after which a node is looked for
 * @token_coefficient_ms: what each node above two adds to it
 * @is_two_node: one of two nodes is quorate, once both have been there
 * @device: (nullable): the lines of the section of a quorum device, which is the administrator's and kept as it is; Corosync has no rules for two
 *   nodes beside it
 * @is_ours: it was written by cluster-setup; the text of anything else is never replaced unasked
 * @priorities: of each link: of those that work the one with the highest is used, of equal ones the first; 0: not given, on all links or none
 * @nodes: (element-type CsCorosyncConfNode): by id
 *
 * What corosync.conf says, as far as it is ours. The rest of the file never differs.
 */
typedef struct
{
  char *cluster_name;
  CsDetection detection;
  guint token_ms;
  guint token_coefficient_ms;
  gboolean is_two_node;
  char *device;
  gboolean is_ours;
  guint8 priorities[CS_COROSYNC_LINKS_MAX];
  GPtrArray *nodes;
} CsCorosyncConf;

CsCorosyncConf     *cs_corosync_conf_new            (const char *cluster_name);
void                cs_corosync_conf_free           (CsCorosyncConf *self);
void                cs_corosync_conf_add_node       (CsCorosyncConf *self, guint32 id, const char *name, guint votes, const char *const *addresses);
CsCorosyncConfNode *cs_corosync_conf_get_node       (CsCorosyncConf *self, guint32 id);
void                cs_corosync_conf_set_detection  (CsCorosyncConf *self, CsDetection detection);
gboolean            cs_corosync_conf_has_witness    (CsCorosyncConf *self);
void                cs_corosync_conf_set_witness    (CsCorosyncConf *self, gboolean has_witness);
gboolean            cs_corosync_conf_check          (CsCorosyncConf *self, GError **error);
gboolean            cs_corosync_conf_check_address  (const char *address, GError **error);
gboolean            cs_corosync_conf_is_name        (const char *name);

char               *cs_corosync_conf_to_text        (CsCorosyncConf *self, GError **error);
CsCorosyncConf     *cs_corosync_conf_parse          (const char *text, GError **error);

GVariant           *cs_corosync_conf_priorities_to_variant   (CsCorosyncConf *self);
void                cs_corosync_conf_priorities_from_variant (CsCorosyncConf *self, GVariant *fields);
GVariant           *cs_corosync_conf_nodes_to_variant   (CsCorosyncConf *self);
gboolean            cs_corosync_conf_nodes_from_variant (CsCorosyncConf *self, GVariant *nodes, GError **error);

void cs_corosync_conf_drop_changed_links (CsCorosyncConf *self, guint32 id, const char *const *running);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsCorosyncConf, cs_corosync_conf_free)

/* Of a list of nodes: number, name, votes, addresses. */
#define CS_COROSYNC_NODES_TYPE G_VARIANT_TYPE ("a(usuas)")

G_END_DECLS
