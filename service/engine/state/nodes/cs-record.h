/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsRecord
{
  CsTransaction *events; /* (nullable): collected, and not yet sent */
  guint in_flight;       /* transactions of events that are being committed */
  GHashTable *last_ran;  /* group id -> CsLastRan of this node, until it is known to be committed */
  gint64 retry_us;       /* steady time from which `last_ran` is written again; 0: no batch has failed */
} CsRecord;

CsRecord *cs_record_new (void);
void cs_record_free (CsRecord *self);
CsTransaction *cs_engine_get_record (CsEngine *self);
void cs_engine_record (CsEngine *self, GVariant *event);
void cs_engine_send_record (CsEngine *self);
void cs_engine_flush_record (CsEngine *self);
gboolean cs_record_is_pending (CsEngine *self);

G_END_DECLS
