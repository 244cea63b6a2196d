/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsHolderChecks CsHolderChecks;

CsHolderChecks *cs_holder_checks_new (void);
void cs_holder_checks_free (CsHolderChecks *self);
void cs_holder_check_begin (CsEngine *self, CsGroup *group);
void cs_holder_check_forget (CsEngine *self, CsGroup *group);
gboolean cs_holder_check_take (CsEngine *self, guint64 ticket, GVariant *output);

G_END_DECLS
