/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <corosync/corotypes.h>
#include <glib.h>

G_BEGIN_DECLS

/**
 * CsCorosyncProblem:
 * @code: why there is no connection; %CS_OK: there is one
 * @is_plain: what the nodes tell each other can be read and forged
 * @has_no_votes: no quorum provider is configured
 * @double_node: a node with several processes of the group; 0: none
 * @is_slow: this process did not take what came
 * @is_blocked: Corosync tries over and over to form a ring
 * @pause_ms: so long Corosync did not run, a moment ago; 0: it did
 *
 * What is wrong with the network.
 */
typedef struct
{
  cs_error_t code;
  gboolean is_plain;
  gboolean has_no_votes;
  guint32 double_node;
  gboolean is_slow;
  gboolean is_blocked;
  guint pause_ms;
} CsCorosyncProblem;

char    *cs_corosync_problem_to_string        (const CsCorosyncProblem *self);
gboolean cs_corosync_problem_explains_silence (const CsCorosyncProblem *self);

G_END_DECLS
