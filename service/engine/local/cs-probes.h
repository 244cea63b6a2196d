/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-explain.h"
#include "cs-jobs.h"

G_BEGIN_DECLS

/* Probes: finding copies of a resource that the cluster did not start. This is what the rest of the engine calls; see
 * docs/probes.md. */

typedef struct _CsProbes CsProbes;

/* cs-probe-state.c */
CsProbes *cs_probes_new (void);
void cs_probes_free (CsProbes *self);
gboolean cs_probes_has_known_copies (CsEngine *engine, CsNode *node);
gboolean cs_probes_has_copy (CsEngine *engine, CsResource *resource);
gboolean cs_probes_stops_presumed_copy (CsEngine *engine, CsResource *resource);
void cs_probes_add_config (CsEngine *engine, CsResource *resource, GVariantBuilder *config);
void cs_probes_note_order (CsEngine *engine, CsResource *resource, CsOrderKind kind);
const char *cs_probes_why_no_start (CsEngine *engine, CsGroup *group);
gboolean cs_probes_is_blocked (CsEngine *engine, CsGroup *group);

/* cs-probe-triggers.c */
void cs_probes_start (CsEngine *engine);
void cs_probes_note_types (CsEngine *engine);
void cs_probes_applied (CsEngine *engine, CsApplied *applied);
void cs_probes_look_at_members (CsEngine *engine);

/* cs-probe-local.c */
void cs_probes_look (CsEngine *engine);
void cs_probes_report (CsEngine *engine, CsReport *report);

/* cs-probe-gossip.c */
void cs_probes_flush (CsEngine *engine);
void cs_probes_hear (CsEngine *engine, const char *node, GVariant *status);

/* cs-probe-decide.c */
void cs_probes_look_at_group (CsEngine *engine, CsGroup *group);

/* cs-probe-explain.c */
void cs_probes_watch_job (CsEngine *engine, CsJobRun *run);
void cs_probes_explain (CsEngine *engine, CsResource *resource, CsExplanation *explanation);
void cs_probes_validate (CsEngine *engine, CsResource *resource, GVariantBuilder *findings);

G_END_DECLS
