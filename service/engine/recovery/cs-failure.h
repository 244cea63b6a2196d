/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-run.h"

G_BEGIN_DECLS

guint cs_failure_count (CsResource *resource, gint64 wall_us);
gboolean cs_failure_must_leave (CsNode *owner, CsResource *resource);
gboolean cs_failure_leave_barred_node (CsEngine *self, CsResource *resource);
void
cs_failure_happened (CsEngine *self, CsResource *resource, CsVerdict verdict, gboolean counts, const char *message);
void cs_failure_go_on (CsEngine *self, CsResource *resource);
void cs_failure_forget (CsEngine *self, CsResource *resource);
void cs_failure_clear_count (CsEngine *self, CsResource *resource);
void cs_failure_cancel (CsEngine *self, CsResource *resource);
CsRecoveryStep cs_failure_predict (CsResource *resource, gint64 wall_us);

G_END_DECLS
