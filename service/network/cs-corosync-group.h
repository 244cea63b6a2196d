/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <corosync/corotypes.h>
#include <poll.h>

#include "cs-corosync-port.h"
#include "cs-corosync-problem.h"

G_BEGIN_DECLS

#define CS_COROSYNC_GROUP_FDS 2

/**
 * CsCorosyncGroup:
 *
 * One life of this process in the group (libcpg), with what the quorum (libquorum) says beside it. It tells the port views and messages,
 * and sends what the port has. When a function says that Corosync is gone, it is to be freed. For the thread: each call waits
 * for Corosync.
 */
typedef struct _CsCorosyncGroup CsCorosyncGroup;

CsCorosyncGroup *cs_corosync_group_new           (CsCorosyncPort *port, const char *name, gboolean was_away, cs_error_t *error);
void             cs_corosync_group_free          (CsCorosyncGroup *self);

void             cs_corosync_group_get_fds       (CsCorosyncGroup *self, struct pollfd *fds);
gint64           cs_corosync_group_get_deadline  (CsCorosyncGroup *self);
void             cs_corosync_group_set_timing    (CsCorosyncGroup *self, const CsDriverTiming *timing);
cs_error_t       cs_corosync_group_step          (CsCorosyncGroup *self, gint64 now, gboolean with_votes);

gboolean         cs_corosync_group_was_told      (CsCorosyncGroup *self);
gboolean         cs_corosync_group_is_drained    (CsCorosyncGroup *self);
void             cs_corosync_group_get_problem   (CsCorosyncGroup *self, CsCorosyncProblem *problem);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsCorosyncGroup, cs_corosync_group_free)

G_END_DECLS
