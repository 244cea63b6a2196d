/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <corosync/corotypes.h>

#include "cs-corosync-problem.h"
#include "cs-driver-facts.h"

G_BEGIN_DECLS

/**
 * CsCorosyncFacts:
 *
 * Reads what Corosync knows beside the group: its configuration and timing (libcmap), the links (libcfg, libcmap), the votes
 * (libvotequorum). For the thread: each call waits for Corosync.
 */
typedef struct _CsCorosyncFacts CsCorosyncFacts;

CsCorosyncFacts *cs_corosync_facts_new      (cs_error_t *error);
void             cs_corosync_facts_free     (CsCorosyncFacts *self);

int              cs_corosync_facts_get_fd   (CsCorosyncFacts *self);
cs_error_t       cs_corosync_facts_dispatch (CsCorosyncFacts *self);
cs_error_t       cs_corosync_facts_read     (CsCorosyncFacts *self, gboolean with_latency);
CsDriverFacts   *cs_corosync_facts_get      (CsCorosyncFacts *self);

void             cs_corosync_facts_read_problem (CsCorosyncFacts *self, CsCorosyncProblem *problem);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsCorosyncFacts, cs_corosync_facts_free)

G_END_DECLS
