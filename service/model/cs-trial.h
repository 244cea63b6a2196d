/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/**
 * CsTrial:
 *
 * Applies uncommitted changes to the model and takes them back, so that a plan can ask the code
 * that makes the real decisions. The model emits no signal during a trial. A trial must end before
 * control returns to the main loop.
 */
typedef struct _CsTrial CsTrial;

CsTrial *cs_trial_begin (CsModel *model);
void cs_trial_include_device (CsTrial *self, CsFenceDevice *device);
gboolean cs_trial_apply (CsTrial *self, CsTransaction *change);
gboolean cs_trial_is_deleted (CsTrial *self, const char *id);
void cs_trial_end (CsTrial *self);

char *cs_trial_split_key (const char *key, CsObjectKind *kind, const char **property);
CsTrial *cs_trial_get (CsModel *model);
void cs_trial_ask_start (CsTrial *self, const char *group);
gboolean cs_trial_is_start_asked (CsTrial *self, const char *group);

G_END_DECLS
