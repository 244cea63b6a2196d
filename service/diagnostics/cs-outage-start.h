/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-outage-log.h"
#include "cs-serving.h"

G_BEGIN_DECLS

gboolean cs_outage_start_is_follower (CsModel *model, CsGroup *group, const CsGroup *provider);
void cs_outage_start_note_departure (CsOutageLog *log,
                                     CsEngine *engine,
                                     CsGroup *group,
                                     const CsServing *serving,
                                     gboolean has_failed,
                                     gint64 now_us);
void cs_outage_start_backdate (CsOutageLog *log,
                               CsTrack *track,
                               const CsServing *serving,
                               gint64 *silent_us,
                               gboolean has_failed,
                               gint64 now_us);

G_END_DECLS
