/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-reading.h"

G_BEGIN_DECLS

#define CS_METER_INTERVAL_S 15

/*
 * Samples the CPU and memory of this node, and of its resources that have the figure `process-id`. It keeps an hour of
 * samples in memory, and sends nothing until it is asked.
 */
typedef struct _CsMeter CsMeter;

CsMeter *cs_meter_new (CsModel *model, CsReadingFunc simulate, gpointer user_data);
void cs_meter_free (CsMeter *self);
void cs_meter_sample (CsMeter *self, gint64 now_us);
GVariant *cs_meter_describe (CsMeter *self, const char *resource_id, gboolean has_history, gint64 now_us);
void cs_meter_answer (CsMeter *self, CsRequest *request);

G_END_DECLS
