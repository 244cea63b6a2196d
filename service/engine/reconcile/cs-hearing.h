/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-run.h"
#include "cs-why.h"

G_BEGIN_DECLS

/* The owner's last gossip about one group or resource. */
typedef struct
{
  guint64 number;
  guint64 token;
  guint64 revision; /* that the owner had applied; 0: its version does not send this */
  GVariant *said;   /* owns the strings below, which are unpacked once because they are shown many times */
  guchar state;
  gint64 since_us;
  GVariant *parts;       /* (owned) (nullable): CS_GOSSIP_PARTS_TYPE */
  CsWhy *why;            /* (owned) (nullable) */
  gint64 round_us;       /* of a group: see CsGroupRun */
  gboolean is_cold_held; /* of a group; the rest is of a resource */
  const char *detail;
  GVariant *health; /* (owned) (nullable) */
  GVariant *check;  /* (owned) (nullable): for cs_health_result_set() */
  guint32 monitor_process;
  gsize n_failures;
  const gint64 *failures;
  guint64 times_online;
  gint64 retry_us;
  CsRecoveryStep step;
  CsEvidence evidence;
  gboolean is_given_up;
  gboolean cannot_stop;
  gboolean is_asked_anew; /* a retry has been requested since, so it no longer counts as given up */
} CsGossipItem;

/* Gossip received from the other nodes. */
typedef struct _CsHearing
{
  GHashTable *nodes; /* by node id */
} CsHearing;

CsHearing *cs_hearing_new (void);
void cs_hearing_free (CsHearing *self);
void cs_hearing_receive (CsEngine *self, const char *node, GVariant *status);
CsGossipItem *cs_hearing_get_last (CsEngine *self, CsGroup *group, const char *id, gboolean of_resource);
void cs_hearing_ask_anew (CsEngine *self, CsResource *resource);

G_END_DECLS
