/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-gathering.h"
#include "cs-gossip.h"
#include "cs-ownership.h"
#include "cs-shutdown-state.h"
#include "cs-timers.h"

/*
 * What nobody needs at once: the record of each step, and what other nodes are told of it. While groups of this node are on their way up or down it is
 * gathered, for a short time at most: a commit and a message to all for each step would hold up the steps themselves.
 */

#define RECORD_US (200 * G_TIME_SPAN_MILLISECOND)
#define GOSSIP_US (50 * G_TIME_SPAN_MILLISECOND)
/* When more than these set out at once, both wait longer. */
#define MANY_RESOURCES 16
#define MANY_US G_TIME_SPAN_SECOND

CsGathering *
cs_gathering_new (void)
{
  CsGathering *self = g_new0 (CsGathering, 1);

  self->pending_groups = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

void
cs_gathering_free (CsGathering *self)
{
  g_hash_table_unref (self->pending_groups);
  g_free (self);
}

/* That includes a group that has stopped and is being handed over: the commit makes the gossip about it obsolete, and must not wait behind it. */
static gboolean
is_on_way (CsGroup      *group,
           CsGroupState  state)
{
  return state == CS_GROUP_PENDING || (state == CS_GROUP_OFFLINE && cs_ownership_is_moving (group));
}

static gboolean
are_many_on_way (CsEngine *self)
{
  return self->gathering->many_until_us > self->now.steady_us || g_hash_table_size (self->gossip->resources) > MANY_RESOURCES;
}

/* Call this whenever the state of a local group is derived, even if it is unchanged: a group can arrive with the state "pending" from its previous owner. */
void
cs_gathering_note (CsEngine     *self,
                   CsGroup      *group,
                   CsGroupState  state)
{
  CsGathering *gathering = self->gathering;
  guint priority = cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY);

  if (is_on_way (group, state))
    {
      if (g_hash_table_size (gathering->pending_groups) == 0 || priority < gathering->lowest_priority)
        gathering->lowest_priority = priority;
      g_hash_table_add (gathering->pending_groups, g_strdup (group->id));
    }
  else if (g_hash_table_remove (gathering->pending_groups, group->id) && priority > gathering->lowest_priority && are_many_on_way (self))
    cs_gathering_note_outdated (self); /* the news of an important group does not wait for the others */
}

/* Only steps that went well are gathered: what else happened may be the last that this node records. */
void
cs_gathering_note_event (CsEngine *self,
                         GVariant *event)
{
  const char *text = "";

  g_variant_lookup (event, "severity", "&s", &text);
  if (!g_str_equal (text, CS_EVENT_INFO) && !g_str_equal (text, CS_EVENT_NOTICE))
    self->gathering->record_due_us = self->now.steady_us;
}

/* The others take something for online or offline that may not be so any more, and answer calls by that: they hear of it soon, however many there are. */
void
cs_gathering_note_outdated (CsEngine *self)
{
  gint64 due_us = self->now.steady_us + GOSSIP_US;

  self->gathering->gossip_due_us = self->gathering->gossip_due_us != 0 ? MIN (self->gathering->gossip_due_us, due_us) : due_us;
}

static gboolean
is_any_on_way (CsEngine *self)
{
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, self->gathering->pending_groups);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      CsGroup *group = cs_model_get_group (self->model, id);

      if (group != NULL && is_on_way (group, group->state) && cs_ownership_is_mine (self, group))
        return TRUE;
      g_hash_table_iter_remove (&iter); /* deleted, or given away */
    }
  return FALSE;
}

/* Whether there may be more to be said with it. @due_us: until when it is waited for, kept from one look to the next; 0: nothing waits */
static gboolean
waits (CsEngine   *self,
       const char *what,
       gint64     *due_us,
       gint64      longest_us)
{
  if (g_hash_table_size (self->gossip->resources) > MANY_RESOURCES && self->gathering->many_until_us <= self->now.steady_us)
    self->gathering->many_until_us = self->now.steady_us + MANY_US;
  if (*due_us == 0)
    *due_us = MAX (self->now.steady_us + longest_us, self->gathering->many_until_us);
  if (self->now.steady_us < *due_us && !self->shutdown->is_begun && is_any_on_way (self))
    {
      cs_timers_set (self->timers, CS_TIMER_GATHERED, what, *due_us);
      return TRUE;
    }
  *due_us = 0;
  cs_timers_clear (self->timers, CS_TIMER_GATHERED, what);
  return FALSE;
}

gboolean
cs_gathering_record_waits (CsEngine *self)
{
  return waits (self, "record", &self->gathering->record_due_us, RECORD_US);
}

gboolean
cs_gathering_gossip_waits (CsEngine *self)
{
  return waits (self, "gossip", &self->gathering->gossip_due_us, GOSSIP_US);
}
