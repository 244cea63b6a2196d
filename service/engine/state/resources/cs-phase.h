/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-group-links.h"

/* What the log says about a group that has providers or dependents. Only its owner writes it. */
typedef enum
{
  CS_PHASE_UNKNOWN,     /* the owner has not said yet, because the dependency is new */
  CS_PHASE_OFFLINE,     /* nothing runs */
  CS_PHASE_WAITING,     /* nothing runs, and it asks its providers to confirm that they are online */
  CS_PHASE_ACTIVE,      /* resources may run, but dependents cannot use it */
  CS_PHASE_ONLINE,      /* dependents may start */
  CS_PHASE_MAINTENANCE, /* a resource has failed in maintenance: dependents keep running, and none starts */
} CsPhaseKind;

typedef struct
{
  CsPhaseKind kind;
  gboolean
    is_stalled;     /* it should be online and is not making progress, or it is an instance and another is healthier */
  guint64 seen;     /* the last revision that the owner had applied when it decided this */
  guint64 revision; /* the entry that wrote it; 0: none */
  gboolean is_current; /* written under the present ownership token, and after the owner last joined */
} CsPhase;

CsPhase cs_phase_read (CsEngine *self, CsGroup *group);
void cs_phase_write (CsEngine *self, CsTransaction *change, CsGroup *group, CsPhaseKind kind, gboolean is_stalled);
void cs_phase_require_same (CsEngine *self, CsTransaction *change, CsGroup *group);
gboolean cs_phase_kind_keeps_dependents (CsPhaseKind kind);

gboolean cs_phase_is_satisfied (CsEngine *self, CsGroup *dependent, const CsLink *link);
gboolean cs_phase_is_supported (CsEngine *self, CsGroup *dependent);
gboolean cs_phase_awaits_own_instance (CsEngine *self, CsGroup *dependent, const CsLink *link);
CsGroup *cs_phase_find_ready (CsEngine *self, CsGroup *dependent, const CsLink *link, guint64 since);
gboolean cs_phase_is_coming (CsEngine *self, CsGroup *provider);
CsGroup *cs_phase_find_user (CsEngine *self, CsGroup *provider, gboolean with_optional);
