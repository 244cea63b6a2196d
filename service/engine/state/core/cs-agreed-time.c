/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-agreed-time.h"
#include "cs-engine-state.h"
#include "cs-presence.h"

/* The time of day as most nodes have it: one clock that is off must not end a hold or a maintenance for all. */

static gint64
without_slack (gint64 difference_us)
{
  return ABS (difference_us) > CS_MEMBERSHIP_CLOCK_SLACK_S * G_TIME_SPAN_SECOND ? difference_us : 0;
}

static gint64
time_of (CsEngine       *self,
         const CsMember *member)
{
  if (member->clock_us == 0 || g_str_equal (member->node, cs_model_get_local_node_id (self->model)))
    return self->now.wall_us;
  return self->now.wall_us + without_slack (member->clock_us + self->now.steady_us - self->now.wall_us);
}

/* The latest wall time that the clocks of more than half of the members have reached. */
gint64
cs_agreed_time_get (CsEngine *self)
{
  GPtrArray *members = self->presence->membership->members;
  gint64 latest_us = 0;

  if (members->len == 0)
    return self->now.wall_us;
  for (guint i = 0; i < members->len; i++)
    {
      gint64 time_us = time_of (self, members->pdata[i]);
      guint reached = 0;

      for (guint j = 0; j < members->len; j++)
        reached += time_of (self, members->pdata[j]) >= time_us ? 1 : 0;
      if (reached > members->len / 2)
        latest_us = MAX (latest_us, time_us);
    }
  return latest_us;
}

/* How many microseconds the member's clock is ahead of that; 0: it is right. Of two nobody knows which is: each differs from the other. */
gint64
cs_agreed_time_get_skew (CsEngine       *self,
                         const CsMember *member)
{
  GPtrArray *members = self->presence->membership->members;

  if (members->len == 2)
    return without_slack (time_of (self, member) - time_of (self, members->pdata[members->pdata[0] == member ? 1 : 0]));
  return without_slack (time_of (self, member) - cs_agreed_time_get (self));
}
