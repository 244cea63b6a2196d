/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <string.h>

#include "cs-boot-time.h"
#include "cs-corosync-device.h"
#include "cs-corosync-facts.h"
#include "cs-corosync-group.h"
#include "cs-corosync-problem.h"
#include "cs-corosync-round.h"

#define BACK_OFF_MIN_US (50 * G_TIME_SPAN_MILLISECOND)
#define BACK_OFF_MAX_US (2 * G_TIME_SPAN_SECOND)
#define FACTS_INTERVAL_US (1 * G_TIME_SPAN_SECOND)
/* What changes all the time is read with every so many facts. */
#define LATENCY_EVERY 10
/* How long the last messages may take when the driver is closed. */
#define CLOSE_US (1 * G_TIME_SPAN_SECOND)
#define ROUND_MIN_US (50 * G_TIME_SPAN_MILLISECOND)
#define ROUND_MAX_US (1 * G_TIME_SPAN_SECOND)
#define N_FDS (CS_COROSYNC_GROUP_FDS + 3)

struct _CsCorosyncRound
{
  CsCorosyncPort *port;       /* (owned) */
  char *name;                 /* (owned): of the group */
  CsCorosyncGroup *group;     /* (owned) (nullable): there is a connection: all three or none */
  CsCorosyncFacts *facts;     /* (owned) (nullable) */
  CsCorosyncDevice *device;   /* (owned) (nullable) */
  CsDriverFacts *told_facts;  /* (owned) */
  gboolean was_away;          /* there was a view with other nodes before the last connection was lost */

  gboolean has_messages_only; /* nothing else woke the thread */
  gint64 all_at;              /* until then that is reason enough to look at nothing else: messages come often */
  CsDriverVote vote;          /* as told to the device */
  gint64 connect_at;
  gint64 back_off;
  gint64 facts_at;
  guint n_facts;
  gint64 close_at;            /* 0: it is not to end */

  CsCorosyncProblem problem;
  CsCorosyncProblem told_problem;
};

/**
 * cs_corosync_round_new:
 * @port: what it reads from and tells
 * @group: name of the group
 *
 * Returns: (transfer full): a round without a connection
 */
CsCorosyncRound *
cs_corosync_round_new (CsCorosyncPort *port,
                       const char     *group)
{
  CsCorosyncRound *self = g_new0 (CsCorosyncRound, 1);

  self->port = cs_corosync_port_ref (port);
  self->name = g_strdup (group);
  self->told_facts = cs_driver_facts_new ();
  self->back_off = BACK_OFF_MIN_US;
  self->problem.code = self->told_problem.code = CS_OK;
  return self;
}

/**
 * cs_corosync_round_free:
 * @self: (transfer full): a round
 *
 * Leaves the group.
 */
void
cs_corosync_round_free (CsCorosyncRound *self)
{
  cs_corosync_group_free (self->group);
  cs_corosync_facts_free (self->facts);
  cs_corosync_device_free (self->device);
  cs_driver_facts_unref (self->told_facts);
  cs_corosync_port_unref (self->port);
  g_free (self->name);
  g_free (self);
}

static void
tell_facts (CsCorosyncRound *self,
            CsDriverFacts   *facts)
{
  if (cs_driver_facts_equal (facts, self->told_facts))
    return;
  cs_driver_facts_ref (facts);
  cs_driver_facts_unref (self->told_facts);
  self->told_facts = facts;
  cs_corosync_port_put_event (self->port, cs_corosync_event_new_facts (cs_driver_facts_ref (facts)));
}

static void
tell_problem (CsCorosyncRound *self)
{
  CsCorosyncEvent *event;

  self->problem.has_no_votes = FALSE;
  self->problem.double_node = 0;
  if (self->group != NULL)
    cs_corosync_group_get_problem (self->group, &self->problem);
  self->problem.is_plain = self->group != NULL && !self->told_facts->is_encrypted && self->told_facts->peers->len > 1;
  if (memcmp (&self->problem, &self->told_problem, sizeof (self->problem)) == 0)
    return;
  self->told_problem = self->problem;
  event = cs_corosync_event_new_problem (cs_corosync_problem_to_string (&self->problem));
  event->explains_silence = cs_corosync_problem_explains_silence (&self->problem);
  cs_corosync_port_put_event (self->port, event);
}

static void
disconnect (CsCorosyncRound *self,
            gint64           now,
            cs_error_t       code)
{
  g_autoptr(CsDriverFacts) apart = cs_driver_facts_new_apart (self->told_facts);

  cs_corosync_port_put_event (self->port, cs_corosync_event_new_view (cs_view_new ()));
  self->was_away |= cs_corosync_group_was_told (self->group);
  g_clear_pointer (&self->group, cs_corosync_group_free);
  g_clear_pointer (&self->facts, cs_corosync_facts_free);
  g_clear_pointer (&self->device, cs_corosync_device_free);
  self->problem.code = code;
  self->problem.is_blocked = FALSE;
  self->problem.pause_ms = 0;
  self->connect_at = now + self->back_off;
  tell_facts (self, apart);
}

static cs_error_t
read_facts (CsCorosyncRound *self,
            gint64           now)
{
  cs_error_t code = cs_corosync_facts_read (self->facts, self->n_facts++ % LATENCY_EVERY == 0);
  CsDriverFacts *facts = cs_corosync_facts_get (self->facts);

  self->facts_at = now + FACTS_INTERVAL_US;
  if (code != CS_OK)
    return code;
  if (self->group != NULL)
    cs_corosync_group_set_timing (self->group, &facts->timing);
  tell_facts (self, facts);
  cs_corosync_facts_read_problem (self->facts, &self->problem);
  return CS_OK;
}

static cs_error_t
try_to_connect (CsCorosyncRound *self,
                gint64           now)
{
  cs_error_t code;

  self->n_facts = 0;
  self->facts = cs_corosync_facts_new (&code);
  if (code == CS_OK)
    code = read_facts (self, now);
  if (code == CS_OK)
    self->group = cs_corosync_group_new (self->port, self->name, self->was_away, &code);
  if (code == CS_OK)
    {
      cs_corosync_group_set_timing (self->group, &self->told_facts->timing);
      self->device = cs_corosync_device_new ();
    }
  else
    g_clear_pointer (&self->facts, cs_corosync_facts_free);
  return code;
}

static void
connect_if_due (CsCorosyncRound *self,
                gint64           now)
{
  if (self->group != NULL || now < self->connect_at || self->close_at != 0)
    return;
  if (self->problem.is_slow && !cs_corosync_port_is_read (self->port))
    {
      self->connect_at = now + BACK_OFF_MAX_US;
      return;
    }
  self->problem.is_slow = FALSE;
  self->problem.code = try_to_connect (self, now);
  /* The pause grows slowly, because the lease runs out while a restarted Corosync waits for this process. */
  self->back_off = self->group != NULL ? BACK_OFF_MIN_US : MIN (self->back_off * 9 / 8, BACK_OFF_MAX_US);
  self->connect_at = now + self->back_off;
}

static void
step (CsCorosyncRound *self,
      gint64           now)
{
  CsDriverVote vote = cs_corosync_port_get_vote (self->port);
  gboolean looks_at_all = !self->has_messages_only || now >= self->all_at || vote != self->vote;
  cs_error_t code;

  if (self->group == NULL)
    return;
  if (looks_at_all)
    {
      self->all_at = now + ROUND_MIN_US;
      self->vote = vote;
      cs_corosync_device_step (self->device, now, vote);
    }
  code = cs_corosync_group_step (self->group, now, looks_at_all);
  cs_corosync_port_hand_over (self->port);
  if (code == CS_OK && looks_at_all)
    code = cs_corosync_facts_dispatch (self->facts);
  if (code == CS_OK && now >= self->facts_at)
    code = read_facts (self, now);
  if (code != CS_OK && code != CS_ERR_TRY_AGAIN)
    disconnect (self, now, code);
  else if (cs_corosync_port_is_full (self->port))
    {
      self->problem.is_slow = TRUE;
      disconnect (self, now, CS_OK);
    }
}

static int
count_timeout (CsCorosyncRound *self,
               gint64           now)
{
  gint64 token_us = self->told_facts->timing.token_ms * G_TIME_SPAN_MILLISECOND;
  gint64 deadline = self->close_at != 0 ? self->close_at : G_MAXINT64;

  if (self->group == NULL)
    deadline = MIN (deadline, self->connect_at);
  else
    deadline = MIN (deadline, MIN (self->facts_at, cs_corosync_group_get_deadline (self->group)));
  /* Often enough to know how long this process did not run. */
  deadline = MIN (deadline, now + CLAMP (token_us / 3, ROUND_MIN_US, ROUND_MAX_US));
  return deadline <= now ? 0 : (int) ((deadline - now + 999) / G_TIME_SPAN_MILLISECOND);
}

static void
wait_for_more (CsCorosyncRound *self)
{
  struct pollfd fds[N_FDS] = { { .fd = cs_corosync_port_get_fd (self->port), .events = POLLIN } };
  nfds_t n_fds = 1;
  int n_ready;

  if (self->group != NULL)
    {
      cs_corosync_group_get_fds (self->group, fds + n_fds);
      n_fds += CS_COROSYNC_GROUP_FDS;
      fds[n_fds++] = (struct pollfd) { .fd = cs_corosync_facts_get_fd (self->facts), .events = POLLIN };
      fds[n_fds++] = (struct pollfd) { .fd = cs_corosync_device_get_fd (self->device), .events = POLLIN };
    }
  while ((n_ready = poll (fds, n_fds, count_timeout (self, cs_boot_time_get ()))) < 0 && errno == EINTR)
    ;
  /* The port and the messages are the first two. */
  self->has_messages_only = n_ready > 0 && n_ready == (fds[0].revents != 0) + (n_fds > 1 && fds[1].revents == POLLIN);
}

static gboolean
is_over (CsCorosyncRound *self,
         gint64           now)
{
  if (self->close_at == 0)
    return FALSE;
  return self->group == NULL || now >= self->close_at || cs_corosync_group_is_drained (self->group);
}

/**
 * cs_corosync_round_go:
 * @self: a round
 *
 * Goes round once.
 *
 * Returns: whether to go on; %FALSE: the port was closed, and what there was to do is done
 */
gboolean
cs_corosync_round_go (CsCorosyncRound *self)
{
  gint64 now = cs_boot_time_get ();

  cs_corosync_port_awake (self->port, now);
  /* Read before the step, which then sends every frame that was queued before the port was closed. */
  if (self->close_at == 0 && cs_corosync_port_is_closing (self->port))
    self->close_at = now + CLOSE_US;
  connect_if_due (self, now);
  step (self, now);
  tell_problem (self);
  if (is_over (self, now))
    return FALSE;
  wait_for_more (self);
  return TRUE;
}
