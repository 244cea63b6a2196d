/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-outage-log.h"

G_BEGIN_DECLS

/* Writes into a CsOutageLog whether each group serves, as this node sees it. It does no I/O and reads no clock. */
typedef struct CsOutageRecorder CsOutageRecorder;

CsOutageRecorder *cs_outage_recorder_new (CsEngine *engine, CsOutageLog *log);
void cs_outage_recorder_free (CsOutageRecorder *self);
void cs_outage_recorder_add_event (CsOutageRecorder *self, GVariant *event, gint64 now_us);
void cs_outage_recorder_look (CsOutageRecorder *self, gint64 now_us);
void cs_outage_recorder_review (CsOutageRecorder *self);
void cs_outage_recorder_interrupt (CsOutageRecorder *self, gint64 since_us);

G_END_DECLS
