/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-detection.h"

/* How quickly a lost node is detected, and how long leases must then be. */

#define VIEW_MS 200 /* from Corosync's new ring to the view in the service */
#define LEASE_MIN_MS 10000U
#define LEASE_SPARE_MS 4000
#define FAST_LEASE_MIN_MS 5000U
#define FAST_LEASE_SPARE_MS 2600 /* a lease is up to three heartbeats old; the rest is for an election */

/* clang-format off */
static const CsDetectionTiming timings[] = {
  [CS_DETECTION_NORMAL]  = { "normal",  1000, 100,  0,   0,   0 },
  [CS_DETECTION_FAST]    = { "fast",     400,  50,  8, 100, 500 },
  [CS_DETECTION_RELAXED] = { "relaxed", 3000, 650, 10,   0,   0 },
  [CS_DETECTION_CLOUD]   = { "cloud",  33000, 100, 100, 500, 5000 },
};
/* clang-format on */

/* Returns the value called @name. Anything else, including NULL, means `normal`. */
CsDetection
cs_detection_from_string (const char *name)
{
  for (gsize i = 0; i < G_N_ELEMENTS (timings); i++)
    if (g_strcmp0 (name, timings[i].name) == 0)
      return i;
  return CS_DETECTION_NORMAL;
}

CsDetection
cs_detection_get_configured (CsModel *model)
{
  return cs_detection_from_string (cs_properties_get_string (cs_model_get_cluster (model), CS_CLUSTER_DETECTION));
}

const CsDetectionTiming *
cs_detection_get_timing (CsDetection self)
{
  return &timings[self];
}

/* Returns the token timeout that Corosync uses with @n_nodes nodes. */
guint
cs_detection_get_token_ms (CsDetection self, guint n_nodes)
{
  return timings[self].token_ms + (MAX (n_nodes, 2) - 2) * timings[self].token_coefficient_ms;
}

/* Returns the time from a node's failure to a ring without it: the token timeout, and 1.2 times that for consensus. */
guint
cs_detection_get_time_ms (CsDetection self, guint n_nodes)
{
  return cs_detection_get_token_ms (self, n_nodes) * 22 / 10;
}

/* Returns how long a primary's servers run after the start of the last lease. That outlasts one membership change, so
 * the failure of another node freezes nothing. */
guint
cs_detection_get_freeze_ms (guint detection_ms)
{
  return detection_ms + VIEW_MS + FAST_LEASE_SPARE_MS;
}

/**
 * cs_detection_get_lease_ms:
 * @self: the setting
 * @detection_ms: the detection time, which differs from the setting's if corosync.conf was edited
 * @n_voters: the number of nodes with a vote
 * @has_device: a witness or quorum device votes
 *
 * A lease outlasts two membership changes in a row and some heartbeats, so one node's failure stops no other node.
 * It is not shortened where a majority can take seconds to form: with a device's vote, or when one of two voters
 * leaves.
 *
 * Returns: the length of a lease, without the wait for a qdevice
 */
guint
cs_detection_get_lease_ms (CsDetection self, guint detection_ms, guint n_voters, gboolean has_device)
{
  guint regroups_ms = 2 * (detection_ms + VIEW_MS);

  if (self == CS_DETECTION_FAST && n_voters > 2 && !has_device)
    return MAX (FAST_LEASE_MIN_MS, regroups_ms + FAST_LEASE_SPARE_MS);
  return MAX (LEASE_MIN_MS, regroups_ms + LEASE_SPARE_MS);
}
