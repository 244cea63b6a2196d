/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-evidence.h"

G_BEGIN_DECLS

/* A CsHealthResult on the wire and in gossip: state, acts, has_timed_out, is_settling, window_ms, message, passed. */
#define CS_HEALTH_RESULT_TYPE "(ybbbbuss)"
/* Since release 0.5, a result that has a diagnosis: the above, then evidence, is_flaky, new_check. */
#define CS_HEALTH_DIAGNOSIS_TYPE "(" CS_HEALTH_RESULT_TYPE "ybs)"

/* The state of a resource's health check. The values are on the wire, and rise with the severity. */
typedef enum : guint8
{
  CS_HEALTH_NONE, /* it has no check, or does not run */
  CS_HEALTH_PASSING,
  CS_HEALTH_WAITING,  /* there is no result yet */
  CS_HEALTH_PAUSED,   /* during maintenance, a live migration or a restart by the system */
  CS_HEALTH_UNKNOWN,  /* the check cannot be run */
  CS_HEALTH_MISSED,   /* once */
  CS_HEALTH_STARTING, /* it has missed, and the start waits for it */
  CS_HEALTH_SUSPECT,  /* it has missed twice or timed out, or the server does not respond at all */
  CS_HEALTH_FAILING,  /* it has missed HealthCheckMisses times in a row, and the resource still runs */
  CS_HEALTH_FAILED,   /* the monitor has terminated the resource for it; kept until the next start */
} CsHealthState;

/* The last result of a resource's health check. */
typedef struct
{
  CsHealthState state;
  gboolean acts;          /* FALSE if it only reports, or has yet to pass with this configuration */
  gboolean has_timed_out; /* the last miss was a timeout */
  gboolean is_settling;   /* the process has just started, and nothing shows yet that it will stay */
  gboolean sees_work;     /* the monitor knows the process, so it reports the progress of a crash recovery */
  guint window_ms;        /* the interval times the number of misses */
  const char *message;    /* (nullable) */
  const char *passed;     /* (nullable): the ID of the configuration with which it has passed in this run */
  CsEvidence evidence;    /* what the misses mean */
  gboolean is_flaky;      /* it has recently missed and passed in turn, whatever its state is now */
  const char *new_check;  /* (nullable): with %CS_EVIDENCE_OUTDATED, the URL at which the server listens now, or "" */
  GVariant *wire;         /* (nullable): owns the strings */
} CsHealthResult;

gboolean cs_health_result_set (CsHealthResult *self, GVariant *wire);
GVariant *cs_health_result_to_wire (const CsHealthResult *self);
GVariant *cs_health_wire_dup_plain (GVariant *wire);
const char *cs_health_state_to_string (CsHealthState state);

/* Whether the resource has a check that can be run, and no current result shows that it passes. */
static inline gboolean
cs_health_is_unproven (const CsHealthResult *self)
{
  return self->acts && self->state >= CS_HEALTH_WAITING && self->state != CS_HEALTH_UNKNOWN;
}

/* Whether clients should prefer another instance. */
static inline gboolean
cs_health_is_sick (const CsHealthResult *self)
{
  return self->acts && self->state >= CS_HEALTH_SUSPECT;
}

/* Whether the resource has failed its check. */
static inline gboolean
cs_health_is_failing (const CsHealthResult *self)
{
  return self->acts && self->state >= CS_HEALTH_FAILING;
}

G_END_DECLS
