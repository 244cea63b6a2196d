/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-examination.h"
#include "cs-overlay.h"

G_BEGIN_DECLS

GPtrArray *cs_subjects_of_change (CsModel *model, CsOverlay *after, CsRequest *request);
GPtrArray *cs_subjects_of_model (CsModel *model, const char *only_object);

G_END_DECLS
