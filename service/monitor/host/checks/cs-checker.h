/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-diagnosis.h"
#include "cs-health-request.h"
#include "cs-health-spec.h"
#include "cs-health-state.h"
#include "cs-hosted.h"

G_BEGIN_DECLS

typedef struct CsCheckCall CsCheckCall;
typedef struct CsStorageWatch CsStorageWatch;

/* What a checker needs from the resource that it checks. */
typedef struct
{
  void (*wake) (CsHosted *hosted); /* there is a new result */
  /* Starts the resource's one call. Returns: %FALSE if the resource is busy or stopping */
  gboolean (*begin_call) (CsHosted *hosted,
                          void (*run) (CsCall *call),
                          void (*done) (CsCall *call, gpointer user_data),
                          gpointer user_data,
                          gboolean is_urgent);
  void (*end_call) (CsHosted *hosted);
} CsCheckerOwner;

/* How long a server has not even answered a poke. */
typedef enum
{
  CS_SILENCE_NONE,
  CS_SILENCE_SHORT, /* enough to move an address */
  CS_SILENCE_LONG,  /* enough to call it hung */
} CsSilence;

/* Runs one health check of a resource, one attempt at a time, and counts its misses. Times are monotonic microseconds.
 */
typedef struct
{
  const CsCheckerOwner *owner;
  CsHosted *hosted;
  ClusterResource *resource;
  CsHealthSpec *spec;

  /* Set by its owner */
  gboolean is_starting; /* until it passes, it is repeated quickly and no miss counts */
  gint64 due;
  gint64 patient_until; /* after a restart by the system, it may be starting until then or until it passes */

  CsHealthAnswer answer; /* the last one; pending if there is none */
  char *message;         /* (nullable) */
  guint misses;
  gboolean has_passed;
  gboolean has_certificate; /* the last answer came with one */
  CsSilence silence;
  gint64 hung_until; /* when the server last looked hung, if it has not passed since; else 0 */
  CsEvidence evidence;
  char *new_check; /* (nullable): the URL at which the server listens instead */
  CsDiagnosis diagnosis;
  CsStorageWatch *storage;  /* (nullable) */
  CsStorageWatch *question; /* (nullable): the call in which the module checks its storage */
  gint64 asked_at;          /* when the last one began */

  guint streaks;               /* of misses, since the last calm minute */
  gint64 streak_at, missed_at; /* the first and the last miss of the latest one */
  gint64 changed_at;           /* when its misses last changed their kind; 0: they have not */
  gint64 count_due;            /* a miss of an earlier attempt is not counted */

  CsHealthRequest *request, *poke, *tls_poke; /* (nullable) */
  CsCheckCall *call;                          /* (nullable) */
  gint64 began, poke_due;
  gint64 usual_us; /* how long the slowest recent pass took */
  guint pause_ms;  /* between two attempts while it is starting */
} CsChecker;

CsChecker *
cs_checker_new (const CsCheckerOwner *owner, CsHosted *hosted, ClusterResource *resource, CsHealthSpec *spec);
void cs_checker_free (CsChecker *self);
void cs_checker_cancel (CsChecker *self);
void cs_checker_reset (CsChecker *self);
gint64 cs_checker_tick (CsChecker *self, gint64 now);
CsHealthState cs_checker_get_state (const CsChecker *self);
const char *cs_checker_get_message (const CsChecker *self);
void cs_checker_fill_result (const CsChecker *self, CsHealthResult *result);

/* cs-check-certificate.c */
void cs_check_certificate_watch (CsChecker *checker);
void cs_check_certificate_forget (CsChecker *checker);

G_END_DECLS
