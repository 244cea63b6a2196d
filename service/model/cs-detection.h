/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* The values of the cluster's setting `Detection`. */
typedef enum
{
  CS_DETECTION_NORMAL,
  CS_DETECTION_FAST,
  CS_DETECTION_RELAXED,
  CS_DETECTION_CLOUD,
} CsDetection;

/**
 * CsDetectionTiming:
 * @name: the value of the setting
 * @token_ms: Corosync's `token`
 * @token_coefficient_ms: added to it for each node beyond two
 * @retransmits: how often a token is resent before it counts as lost; 0: Corosync's default
 * @ping_interval_ms: between knet's pings; 0: Corosync derives the ping timers from the token timeout
 * @ping_timeout_ms: silence after which a link is down
 *
 * What a value of `Detection` means for Corosync. service/network/README.md explains the numbers.
 */
typedef struct
{
  const char *name;
  guint token_ms;
  guint token_coefficient_ms;
  guint retransmits;
  guint ping_interval_ms;
  guint ping_timeout_ms;
} CsDetectionTiming;

CsDetection cs_detection_from_string (const char *name);
CsDetection cs_detection_get_configured (CsModel *model);
const CsDetectionTiming *cs_detection_get_timing (CsDetection self);
guint cs_detection_get_token_ms (CsDetection self, guint n_nodes);
guint cs_detection_get_time_ms (CsDetection self, guint n_nodes);
guint cs_detection_get_freeze_ms (guint detection_ms);
guint cs_detection_get_lease_ms (CsDetection self, guint detection_ms, guint n_voters, gboolean has_device);

G_END_DECLS
