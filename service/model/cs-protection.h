/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/**
 * CsSelfFencing:
 * @watchdog: (transfer none): `hardware`; `weak`: in the kernel's software; `virtual`: a virtual machine's; `busy`: another program has it;
 *   `none`
 * @stops_ms: so long after the last contact that could have renewed the node's lease, at most, all that it ran has ended; 0: nothing sees to that
 * @generation: of the cluster's database when it was said; in another one it says nothing
 *
 * What a node promises of itself, property `SelfFencing`. Only the node itself writes it: what it says in the log is true as long as it stands there.
 */
typedef struct
{
  const char *watchdog;
  guint stops_ms;
  guint64 generation;
} CsSelfFencing;

void        cs_protection_get_promise   (CsNode *node, CsSelfFencing *promise);
gboolean    cs_protection_is_trusted    (CsModel *model, CsNode *node);
gboolean    cs_protection_has_devices   (CsModel *model, CsNode *node);
gboolean    cs_protection_expects_fencing (CsModel *model, CsNode *node);
const char *cs_protection_get_state     (CsModel *model, GPtrArray *unprotected);
guint       cs_protection_get_wait_ms   (CsModel *model);

/*
 * The watchdog may stop being fed this long before a node's deadline, so that the device counts down while resources terminate. A deadline is
 * therefore at least this long after the end of the lease, and nothing is started this close to it.
 */
#define CS_PROTECTION_LEAD_MS 5000

guint       cs_protection_make_promise  (guint lease_ms, guint terminate_ms, guint watchdog_ms);
gint64      cs_protection_get_deadline_ms (guint stops_ms, guint watchdog_ms);

G_END_DECLS
