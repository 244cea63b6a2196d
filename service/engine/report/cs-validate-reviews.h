/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsValidations CsValidations;
typedef void (*CsValidationsGoOn) (CsEngine *self, CsRequest *request);

CsValidations *cs_validations_new (void);
void cs_validations_free (CsValidations *self);
void cs_validations_begin (CsEngine *self, CsRequest *request);
gboolean cs_validations_await (CsEngine *self, CsRequest *request, const char *object, CsValidationsGoOn go_on);
void cs_validations_look (CsEngine *self);

G_END_DECLS
