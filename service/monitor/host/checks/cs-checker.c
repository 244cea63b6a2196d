/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-resource-private.h"
#include "cs-checker.h"
#include "cs-storage-watch.h"

/* The shortest and the longest pause between two attempts during a start */
#define FIRST_PAUSE_MS 20
#define LAST_PAUSE_MS 1000
/* Between two counted errors, a request is repeated this often in each interval. One pass ends the streak, so a server
 * that fails only some of its requests does not look broken by chance. */
#define REPEATS 8
/* A check is flaky after so many streaks of misses, until it has passed or missed without a pause for CALM_US. */
#define FLAKY_STREAKS 3
#define CALM_US G_TIME_SPAN_MINUTE

/* A command runs as the resource's one call, because its process is in the tree that a stop must find empty. */
struct CsCheckCall
{
  const CsCheckerOwner *owner;
  CsHosted *hosted;
  CsChecker *checker; /* NULL once it is canceled */
  CsHealthSpec *spec;
  GCancellable *cancellable;
  CsHealthAnswer answer;
  char *message;
};

static gint64
get_interval_us (const CsChecker *self)
{
  return self->spec->interval_ms * G_TIME_SPAN_MILLISECOND;
}

static int
get_pid (const CsChecker *self)
{
  return g_atomic_int_get (&self->resource->main_pid);
}

static gboolean
can_poke (const CsChecker *self)
{
  return self->spec->url != NULL && self->spec->url->scheme->poke != NULL;
}

/* @message: (transfer full) */
static void
set_message (CsChecker *self, char *message)
{
  g_free (self->message);
  self->message = message;
}

static CsProcessWait
find_wait (int pid)
{
  g_autoptr (GArray) pids = cs_process_list_tree (pid);

  return cs_process_find_wait (pids);
}

static CsEvidence
judge_silence (CsChecker *self, gint64 now)
{
  CsEvidence evidence;

  if (can_poke (self) && self->silence == CS_SILENCE_NONE)
    return find_wait (get_pid (self)) == CS_WAIT_FILE_SERVER ? CS_EVIDENCE_STORAGE : CS_EVIDENCE_BUSY;
  evidence = cs_diagnosis_judge_silence (&self->diagnosis, get_pid (self),
                                         self->spec->url != NULL ? self->spec->url->port : 0, now);
  if (self->silence != CS_SILENCE_SHORT || evidence == CS_EVIDENCE_STORAGE)
    return evidence;
  /* Nothing is killed while the check is only suspect. */
  return cs_checker_get_state (self) == CS_HEALTH_SUSPECT ? CS_EVIDENCE_HUNG : CS_EVIDENCE_BUSY;
}

static CsEvidence
judge_refusal (CsChecker *self)
{
  const CsHealthUrl *url = self->spec->url;
  guint16 port = url->host != NULL ? cs_diagnosis_find_new_port (&self->diagnosis, get_pid (self)) : 0;
  gboolean is_https = (url->scheme->flags & CS_SCHEME_HTTP) && port % 1000 == 443;

  if (port == 0)
    return CS_EVIDENCE_NOT_LISTENING;
  if (port != url->port)
    self->new_check = cs_health_url_rewrite (self->spec->target, is_https ? "https" : url->scheme->name, port);
  return CS_EVIDENCE_OUTDATED;
}

/* A command may have a timeout of its own, so its error can mean silence too. */
static CsEvidence
judge_error (CsChecker *self)
{
  CsProcessWait wait = find_wait (self->spec->url == NULL ? get_pid (self) : 0);

  if (wait >= CS_WAIT_FILE_SERVER)
    return wait == CS_WAIT_SUSPENDED ? CS_EVIDENCE_HUNG : CS_EVIDENCE_STORAGE;
  if (self->new_check != NULL)
    return CS_EVIDENCE_OUTDATED;
  return self->streaks >= FLAKY_STREAKS ? CS_EVIDENCE_FLAKY : CS_EVIDENCE_ERRORS;
}

static CsEvidence
judge (CsChecker *self, gint64 now)
{
  if (self->answer < CS_ANSWER_MISSED)
    return CS_EVIDENCE_NONE;
  if (self->answer == CS_ANSWER_TIMED_OUT)
    return judge_silence (self, now);
  if (self->answer == CS_ANSWER_REFUSED)
    return judge_refusal (self);
  return self->answer == CS_ANSWER_CLOSED ? CS_EVIDENCE_CLOSED : judge_error (self);
}

/* The misses of an overloaded server change their kind. Evidence that would stop it must last by itself. */
static gboolean
is_too_new (const CsChecker *self, gint64 now)
{
  if (self->changed_at == 0)
    return FALSE;
  if (self->evidence == CS_EVIDENCE_ERRORS)
    return now < self->changed_at + CALM_US;
  return (self->evidence == CS_EVIDENCE_NOT_LISTENING || (self->evidence == CS_EVIDENCE_HUNG && !can_poke (self)))
         && now < self->changed_at + get_interval_us (self) * self->spec->misses;
}

static void
end_silence (CsChecker *self, CsHealthAnswer answer)
{
  if (answer < CS_ANSWER_MISSED)
    self->hung_until = 0;
  else if (self->evidence == CS_EVIDENCE_HUNG)
    self->hung_until = g_get_monotonic_time ();
  self->silence = CS_SILENCE_NONE;
  cs_diagnosis_note_answer (&self->diagnosis);
}

/* A poke without an answer is followed by a patient one, and so on until the server responds. */
static void
poked_cb (CsHealthAnswer answer, const char *message, gpointer user_data)
{
  CsChecker *self = user_data;
  const CsHealthSpec *spec = self->spec;
  guint64 patience_ms = MAX (spec->timeout_ms, (guint64) spec->interval_ms * (spec->misses - 1));

  self->poke = NULL;
  if (cs_health_spec_has_lost_address (spec))
    return;
  if (answer != CS_ANSWER_TIMED_OUT)
    end_silence (self, answer);
  else
    {
      self->silence = MIN (self->silence + 1, CS_SILENCE_LONG);
      set_message (self, g_strdup_printf (_ ("%s: the server does not respond"), spec->url->shown));
      self->poke = cs_health_request_poke (spec->url, (guint) MIN (patience_ms, G_MAXUINT32), poked_cb, self);
    }
  if (self->silence != CS_SILENCE_NONE || self->answer == CS_ANSWER_TIMED_OUT || self->evidence == CS_EVIDENCE_HUNG)
    self->evidence = judge_silence (self, g_get_monotonic_time ());
  /* More timeouts would add nothing to what the processes show. */
  if (self->silence == CS_SILENCE_LONG && self->evidence == CS_EVIDENCE_HUNG && get_pid (self) > 0
      && !spec->has_own_limits)
    self->misses = spec->misses;
  self->owner->wake (self->hosted);
}

static void
poke (CsChecker *self)
{
  self->poke_due = G_MAXINT64;
  if (self->poke == NULL && can_poke (self) && !cs_health_spec_has_lost_address (self->spec))
    self->poke = cs_health_request_poke (self->spec->url, CS_HEALTH_POKE_MS, poked_cb, self);
}

static void
tls_poked_cb (CsHealthAnswer answer, const char *message, gpointer user_data)
{
  CsChecker *self = user_data;

  self->tls_poke = NULL;
  if (answer == CS_ANSWER_PASSED && self->answer == CS_ANSWER_MISSED && self->new_check == NULL)
    self->new_check = cs_health_url_rewrite (self->spec->target, "https", self->spec->url->port);
}

/* A port that has changed to HTTPS answers a plain request with an error. */
static void
poke_with_tls (CsChecker *self)
{
  const CsHealthUrl *url = self->spec->url;
  g_autofree char *text = NULL;
  g_autoptr (CsHealthUrl) secure = NULL;

  if (url == NULL || !g_str_equal (url->scheme->name, "http") || self->tls_poke != NULL)
    return;
  text = cs_health_url_rewrite (self->spec->target, "https", url->port);
  secure = text != NULL ? cs_health_url_parse (text, url->host, NULL) : NULL;
  if (secure != NULL)
    self->tls_poke = cs_health_request_poke (secure, CS_HEALTH_POKE_MS, tls_poked_cb, self);
}

/* Returns what @answer says about this node, if the request went to a virtual IP address that is elsewhere. An instance
 * that missed the check while it held the address keeps the blame: for an error until the next holder passes, and for
 * silence until it is restarted. */
static CsHealthAnswer
discount (CsChecker *self, CsHealthAnswer answer)
{
  /* An address that is leaving resets its connections first, which ends the silence with an error. */
  gboolean was_silent = self->spec->asks_holder
                        && (self->evidence == CS_EVIDENCE_HUNG
                            || (self->hung_until != 0 && self->began < self->hung_until + 2 * get_interval_us (self)));

  if ((answer < CS_ANSWER_MISSED && !was_silent) || !cs_health_spec_has_lost_address (self->spec))
    return answer;
  if (was_silent)
    {
      g_clear_pointer (&self->poke, cs_health_request_cancel);
      self->silence = CS_SILENCE_LONG;
      self->hung_until = g_get_monotonic_time ();
      set_message (self, g_strdup_printf (_ ("%s: the server does not respond"), self->spec->url->shown));
      return CS_ANSWER_TIMED_OUT;
    }
  if (self->spec->asks_holder && self->misses > 1)
    return answer == CS_ANSWER_CLOSED ? answer : CS_ANSWER_MISSED;
  set_message (self, g_strdup_printf (_ ("the address %s is not on this node"), self->spec->url->host));
  return CS_ANSWER_UNKNOWN;
}

static void
count_miss (CsChecker *self, gint64 now)
{
  if (self->misses == 0)
    {
      self->streaks++;
      self->streak_at = now;
    }
  else if (self->began < self->count_due && !self->is_starting)
    return;
  self->misses = MIN (self->misses + 1, self->spec->misses);
  self->missed_at = now;
  /* A first miss is confirmed sooner. */
  self->count_due = self->began + get_interval_us (self) / (self->misses == 1 && self->spec->misses > 1 ? 2 : 1);
}

static void
schedule (CsChecker *self, gint64 now)
{
  gboolean repeats = self->spec->url != NULL && self->misses < self->spec->misses
                     && (self->answer == CS_ANSWER_MISSED || self->answer == CS_ANSWER_CLOSED);

  self->pause_ms = self->is_starting ? CLAMP (self->pause_ms * 3 / 2, FIRST_PAUSE_MS, LAST_PAUSE_MS) : 0;
  if (self->is_starting)
    self->due = now + self->pause_ms * G_TIME_SPAN_MILLISECOND;
  else if (self->misses > 0)
    self->due = repeats ? MIN (self->count_due, now + get_interval_us (self) / REPEATS) : self->count_due;
  else if (!self->has_passed) /* resources that have started together are not checked together for ever */
    self->due = self->began + (gint64) ((double) get_interval_us (self) * g_random_double_range (0.2, 1.0));
  else
    self->due = self->began + get_interval_us (self);
}

static void
take_answer (CsChecker *self, CsHealthAnswer answer, const char *message)
{
  CsHealthAnswer before = self->answer;
  gint64 now = g_get_monotonic_time ();

  set_message (self, g_strdup (message));
  self->answer = answer = discount (self, answer);
  if (answer != CS_ANSWER_MISSED || before != answer)
    g_clear_pointer (&self->new_check, g_free);
  if (answer == CS_ANSWER_TIMED_OUT && self->poke_due != G_MAXINT64)
    poke (self);
  else if (answer != CS_ANSWER_TIMED_OUT)
    {
      g_clear_pointer (&self->poke, cs_health_request_cancel);
      end_silence (self, answer);
    }
  self->is_starting &= answer >= CS_ANSWER_MISSED;
  if (now >= (self->misses > 0 ? self->streak_at : self->missed_at) + CALM_US || self->is_starting)
    self->streaks = 0;
  if (answer >= CS_ANSWER_MISSED)
    count_miss (self, now);
  else
    self->misses = 0;
  if (answer == CS_ANSWER_MISSED && before != answer && self->streaks < FLAKY_STREAKS)
    poke_with_tls (self);
  if (answer != before)
    self->changed_at = before >= CS_ANSWER_MISSED && !self->is_starting ? now : 0;
  self->evidence = judge (self, now);
  if (is_too_new (self, now))
    self->evidence = CS_EVIDENCE_FLAKY;
  schedule (self, now);
  if (answer != CS_ANSWER_PASSED)
    return;
  if (self->spec->url != NULL
      && (self->diagnosis.pids == NULL || before == CS_ANSWER_PENDING || before == CS_ANSWER_REFUSED))
    cs_diagnosis_note_pass (&self->diagnosis, get_pid (self));
  self->has_passed = TRUE;
  self->patient_until = 0;
  self->usual_us = MAX (now - self->began, self->usual_us * 9 / 10);
}

static void
answered_cb (CsHealthAnswer answer, const char *message, gpointer user_data)
{
  CsChecker *self = user_data;

  self->request = NULL;
  take_answer (self, answer, message);
  self->owner->wake (self->hosted);
}

static void
run_call (CsCall *call)
{
  CsCheckCall *self = call->user_data;

  if (!g_cancellable_is_cancelled (self->cancellable))
    self->answer = cs_health_spec_run (self->spec, call, self->cancellable, &self->message);
}

static void
free_call (CsCheckCall *self)
{
  cs_health_spec_unref (self->spec);
  g_object_unref (self->cancellable);
  g_free (self->message);
  g_free (self);
}

static void
called_cb (CsCall *call, gpointer user_data)
{
  CsCheckCall *self = user_data;

  if (self->checker != NULL)
    {
      self->checker->call = NULL;
      take_answer (self->checker, self->answer, self->message);
    }
  self->owner->end_call (self->hosted);
  free_call (self);
}

static void
start_call (CsChecker *self)
{
  self->call = g_new0 (CsCheckCall, 1);
  *self->call = (CsCheckCall){ self->owner, self->hosted, self, cs_health_spec_ref (self->spec), g_cancellable_new () };
  if (!self->owner->begin_call (self->hosted, run_call, called_cb, self->call, self->is_starting || self->misses > 0))
    g_clear_pointer (&self->call, free_call);
}

/* @spec: (transfer full). The first attempt is due at once. */
CsChecker *
cs_checker_new (const CsCheckerOwner *owner, CsHosted *hosted, ClusterResource *resource, CsHealthSpec *spec)
{
  CsChecker *self = g_new0 (CsChecker, 1);

  self->owner = owner;
  self->hosted = hosted;
  self->resource = resource;
  self->spec = spec;
  return self;
}

void
cs_checker_free (CsChecker *self)
{
  cs_checker_cancel (self);
  cs_health_spec_unref (self->spec);
  cs_storage_watch_end (self);
  g_clear_pointer (&self->question, g_rc_box_release);
  cs_diagnosis_clear (&self->diagnosis);
  g_free (self->new_check);
  g_free (self->message);
  g_free (self);
}

/* Ends the running attempt without an answer. It is due again. */
void
cs_checker_cancel (CsChecker *self)
{
  g_clear_pointer (&self->request, cs_health_request_cancel);
  g_clear_pointer (&self->poke, cs_health_request_cancel);
  g_clear_pointer (&self->tls_poke, cs_health_request_cancel);
  if (self->call == NULL)
    return;
  g_cancellable_cancel (self->call->cancellable);
  g_steal_pointer (&self->call)->checker = NULL;
}

/* Forgets the last result and the misses, and makes an attempt due at once. */
void
cs_checker_reset (CsChecker *self)
{
  cs_checker_cancel (self);
  g_clear_pointer (&self->message, g_free);
  self->answer = CS_ANSWER_PENDING;
  self->misses = self->pause_ms = self->streaks = 0;
  self->evidence = CS_EVIDENCE_NONE;
  end_silence (self, CS_ANSWER_PENDING);
  self->due = 0;
}

/* Begins what is due. Returns: when to call it again; %G_MAXINT64 if an answer or the end of a call comes first */
gint64
cs_checker_tick (CsChecker *self, gint64 now)
{
  cs_storage_watch_look (self, now);
  if (self->request != NULL && now >= self->poke_due)
    poke (self);
  if (self->request != NULL || self->call != NULL)
    return self->request != NULL ? self->poke_due : G_MAXINT64;
  if (now < self->due)
    return self->due;
  if (cs_storage_watch_ask_module (self, now))
    return G_MAXINT64;
  self->began = now;
  if (self->spec->url == NULL)
    {
      start_call (self);
      return G_MAXINT64;
    }
  self->request = cs_health_request_start (self->spec->url, self->spec->timeout_ms, answered_cb, self);
  self->poke_due =
    can_poke (self) ? now + MAX (CS_HEALTH_POKE_MS * G_TIME_SPAN_MILLISECOND, self->usual_us * 3 / 2) : G_MAXINT64;
  return self->poke_due;
}

CsHealthState
cs_checker_get_state (const CsChecker *self)
{
  if (self->is_starting)
    return self->misses > 0 ? CS_HEALTH_STARTING : CS_HEALTH_WAITING;
  if (self->misses > 0 && self->misses >= self->spec->misses)
    return CS_HEALTH_FAILING;
  if (self->misses > 1 || self->silence != CS_SILENCE_NONE || self->answer == CS_ANSWER_TIMED_OUT)
    return CS_HEALTH_SUSPECT;
  if (self->misses > 0)
    return CS_HEALTH_MISSED;
  if (self->answer == CS_ANSWER_PENDING)
    return CS_HEALTH_WAITING;
  return self->answer == CS_ANSWER_PASSED ? CS_HEALTH_PASSING : CS_HEALTH_UNKNOWN;
}

/* Returns: (nullable): what the last attempt has found */
const char *
cs_checker_get_message (const CsChecker *self)
{
  return self->evidence == CS_EVIDENCE_STORAGE && cs_storage_watch_is_lost (self)
           ? _ ("it waits for a file server that only other nodes reach")
           : self->message;
}

/* Sets the fields of @result that only a checker knows. */
void
cs_checker_fill_result (const CsChecker *self, CsHealthResult *result)
{
  result->sees_work = get_pid (self) > 0;
  result->has_timed_out = self->answer == CS_ANSWER_TIMED_OUT || self->silence != CS_SILENCE_NONE;
  result->window_ms = (guint) MIN ((guint64) self->spec->interval_ms * self->spec->misses, G_MAXUINT32);
  result->evidence = result->state >= CS_HEALTH_MISSED ? self->evidence : CS_EVIDENCE_NONE;
  if (result->evidence == CS_EVIDENCE_STORAGE && cs_storage_watch_is_lost (self))
    result->evidence = CS_EVIDENCE_UNFIT_NODE;
  if ((result->evidence == CS_EVIDENCE_HUNG || result->evidence == CS_EVIDENCE_NOT_LISTENING)
      && g_get_monotonic_time () < self->patient_until)
    result->evidence = CS_EVIDENCE_BUSY;
  result->is_flaky = self->streaks >= FLAKY_STREAKS;
  /* A query may hold a token, and the result is sent in alerts. */
  if (result->evidence == CS_EVIDENCE_OUTDATED && strchr (self->spec->target, '?') == NULL)
    result->new_check = self->new_check;
}
