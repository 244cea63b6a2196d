/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CsDemoRoot:
 *
 * What needs root on a real machine, and is only played here: cluster-setup, which writes corosync.conf, and cluster-fence, which switches machines
 * off and on. Listens where the services ask for them.
 */
typedef struct _CsDemoRoot CsDemoRoot;

/**
 * CsDemoRootAsked:
 * @operation: `nodes`, `off`, `on` or `status`
 * @name: name of a node; empty for `nodes`
 * @nodes: (nullable): for `nodes`: %CS_COROSYNC_NODES_TYPE
 * @user_data: as given
 *
 * Called in the main loop.
 *
 * Returns: whether that machine has power now; %FALSE for one that is not known
 */
typedef gboolean (*CsDemoRootAsked) (const char *operation, const char *name, GVariant *nodes, gpointer user_data);

/* Answers an operation of `cluster update` with a floating `a{sv}`. Called in the main loop. */
typedef GVariant *(*CsDemoRootTask) (const char *operation, GVariant *fields, gpointer user_data);

CsDemoRoot *cs_demo_root_new              (const char *folder, CsDemoRootAsked asked, CsDemoRootTask task, gpointer user_data, GError **error);
void        cs_demo_root_free             (CsDemoRoot *self);
const char *cs_demo_root_get_setup_socket (CsDemoRoot *self);
const char *cs_demo_root_get_fence_socket (CsDemoRoot *self);
const char *cs_demo_root_get_alert_socket (CsDemoRoot *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsDemoRoot, cs_demo_root_free)

G_END_DECLS
