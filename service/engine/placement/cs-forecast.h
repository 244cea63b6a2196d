/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-outcome.h"
#include "cs-quorum.h"

G_BEGIN_DECLS

typedef enum
{
  /* Supposes that an operator clears every obstacle up to CS_OBSTACLE_QUORUM. */
  CS_FORECAST_ATTENDED = 1 << 0,
  /* Only the obstacles are needed. A group that can fail over and constrains no other group gets no outcome. */
  CS_FORECAST_BRIEF = 1 << 1,
} CsForecastFlags;

/* What happens if some nodes lose power now. It is valid until the model changes. */
typedef struct
{
  CsQuorumOutlook quorum;
  CsQuorumCount votes;
  gboolean stops_all;  /* the leases end. One of two voters keeps its groups without quorum */
  GPtrArray *outcomes; /* CsOutcome. A clone has those of its primary roles, or else at most one of an instance */
  CsOutcomes all;      /* private */
} CsForecast;

CsForecast *cs_forecast_new (CsEngine *engine, GHashTable *lost, const GPtrArray *scope, CsForecastFlags flags);
CsForecast *cs_forecast_new_for_node (CsEngine *engine, CsNode *node, const GPtrArray *scope, CsForecastFlags flags);
void cs_forecast_free (CsForecast *self);
const CsOutcome *cs_forecast_find (const CsForecast *self, const CsGroup *group);
CsNode *cs_forecast_get_node (const CsForecast *self, CsGroup *group);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsForecast, cs_forecast_free)

G_END_DECLS
