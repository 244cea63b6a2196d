/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_monitoring_changed (CsEngine *self, CsResource *resource);
void cs_monitoring_load_durations (CsEngine *self, CsResource *resource);
guint cs_monitoring_expected_ms (CsResource *resource, gboolean online);
void cs_monitoring_end_left (CsEngine *self, CsResource *resource);
void cs_monitoring_report (CsEngine *self, CsReport *report);

G_END_DECLS
