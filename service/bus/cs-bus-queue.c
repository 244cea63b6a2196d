/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-queue.h"

/* Shares the main loop between authorized calls and the cluster's own work. Users take turns, and the calls of one user
 * begin in the order of their arrival, except those that wait for a lane. */

typedef struct
{
  gpointer call;
  gconstpointer lane;
} Entry;

typedef struct
{
  guint uid;
  GQueue entries;
  GPtrArray *busy_lanes;
  gint64 rests_until_us;
} User;

struct _CsBusQueue
{
  GSource source;
  CsBusQueueFunc run;
  GQueue users; /* the first one is next */
};

static void
user_free (gpointer data)
{
  User *user = data;

  g_queue_clear_full (&user->entries, g_free);
  g_ptr_array_unref (user->busy_lanes);
  g_free (user);
}

static User *
get_user (CsBusQueue *self, guint uid)
{
  User *user;

  for (GList *l = self->users.head; l != NULL; l = l->next)
    if (((User *) l->data)->uid == uid)
      return l->data;
  user = g_new0 (User, 1);
  user->uid = uid;
  user->busy_lanes = g_ptr_array_new ();
  g_queue_push_head (&self->users, user);
  return user;
}

/* Returns: (nullable): the link of the first entry whose lane is free */
static GList *
find_entry (User *user)
{
  GList *l = user->entries.head;

  while (l != NULL && g_ptr_array_find (user->busy_lanes, ((Entry *) l->data)->lane, NULL))
    l = l->next;
  return l;
}

/* Returns: (nullable): the first user who may run a call. Otherwise sets the time at which one may. */
static User *
find_user (CsBusQueue *self, gint64 now_us)
{
  gint64 ready_us = G_MAXINT64;

  for (GList *l = self->users.head; l != NULL; l = l->next)
    {
      User *user = l->data;

      if (find_entry (user) == NULL)
        continue;
      if (user->rests_until_us <= now_us)
        return user;
      ready_us = MIN (ready_us, user->rests_until_us);
    }
  g_source_set_ready_time (&self->source, ready_us == G_MAXINT64 ? -1 : ready_us);
  return NULL;
}

static void
run_next (CsBusQueue *self, User *user)
{
  GList *link = find_entry (user);
  g_autofree Entry *entry = link->data;
  gint64 began_us = g_get_monotonic_time (), took_us;

  g_queue_delete_link (&user->entries, link);
  g_queue_remove (&self->users, user);
  g_queue_push_tail (&self->users, user);
  if (entry->lane != NULL)
    g_ptr_array_add (user->busy_lanes, (gpointer) entry->lane);
  self->run (entry->call);
  took_us = g_get_monotonic_time () - began_us;
  if (took_us > CS_BUS_QUEUE_LONG_CALL_US)
    user->rests_until_us = g_get_monotonic_time () + took_us;
}

static gboolean
dispatch (GSource *source, GSourceFunc callback, gpointer user_data)
{
  CsBusQueue *self = (CsBusQueue *) source;
  gint64 now_us = g_get_monotonic_time (), end_us = now_us + CS_BUS_QUEUE_SLICE_US;
  User *user;

  for (; now_us < end_us && (user = find_user (self, now_us)) != NULL; now_us = g_get_monotonic_time ())
    run_next (self, user);
  return G_SOURCE_CONTINUE;
}

static void
finalize (GSource *source)
{
  g_queue_clear_full (&((CsBusQueue *) source)->users, user_free);
}

CsBusQueue *
cs_bus_queue_new (CsBusQueueFunc run)
{
  static const GSourceFuncs functions = { .dispatch = dispatch, .finalize = finalize };
  CsBusQueue *self = (CsBusQueue *) g_source_new ((GSourceFuncs *) &functions, sizeof (CsBusQueue));

  self->run = run;
  g_source_attach (&self->source, NULL);
  return self;
}

/* The queue must be empty. A call may free it while it runs. */
void
cs_bus_queue_free (CsBusQueue *self)
{
  g_source_destroy (&self->source);
  g_source_unref (&self->source);
}

/* @lane is NULL or any address. Each user has one call in a lane, until cs_bus_queue_free_lane(). */
void
cs_bus_queue_push (CsBusQueue *self, guint uid, gconstpointer lane, gpointer call)
{
  Entry *entry = g_new (Entry, 1);

  *entry = (Entry){ call, lane };
  g_queue_push_tail (&get_user (self, uid)->entries, entry);
  g_source_set_ready_time (&self->source, 0);
}

void
cs_bus_queue_free_lane (CsBusQueue *self, guint uid, gconstpointer lane)
{
  g_ptr_array_remove (get_user (self, uid)->busy_lanes, (gpointer) lane);
  g_source_set_ready_time (&self->source, 0);
}

/* Returns: (nullable): any call that has not begun, which is removed from the queue */
gpointer
cs_bus_queue_steal (CsBusQueue *self)
{
  for (GList *l = self->users.head; l != NULL; l = l->next)
    {
      g_autofree Entry *entry = g_queue_pop_head (&((User *) l->data)->entries);

      if (entry != NULL)
        return entry->call;
    }
  return NULL;
}
