/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/*
 * ClusterSsh: how ssh is to be run.
 * @host: `[USER@]HOST`, as ssh(1) takes it
 * @askpass: (nullable): asks the questions of ssh; %NULL: ssh does as it does elsewhere
 * @may_ask: whether anybody may be asked
 * @timeout_s: how long the host may take to answer
 * @is_for_caller: ssh runs as the user who called sudo
 */
typedef struct
{
  const char *host;
  const char *askpass;
  gboolean may_ask;
  guint timeout_s;
  gboolean is_for_caller;
} ClusterSsh;

/*
 * ClusterSshEnd: what answers on the node.
 * @CLUSTER_SSH_END_OURS: cluster-bridge: it has logged in to the bus, and asks polkit's questions here
 * @CLUSTER_SSH_END_PLAIN: systemd-stdio-bridge: the bus is logged in to through it, and nobody can be asked
 */
typedef enum
{
  CLUSTER_SSH_END_OURS,
  CLUSTER_SSH_END_PLAIN,
} ClusterSshEnd;

GIOStream *cluster_ssh_open (const ClusterSsh  *self,
                             ClusterSshEnd     *end,
                             const char       **step,
                             GCancellable      *cancellable,
                             GError           **error);
char *cluster_ssh_enroll (const ClusterSsh *self, GCancellable *cancellable, GError **error);

G_END_DECLS
