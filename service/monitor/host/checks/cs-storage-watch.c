/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-resource-private.h"
#include "cs-file-servers.h"
#include "cs-storage-watch.h"

/* Finds out whether storage is to blame for a check's misses. The work blocks, so it runs as the resource's call. */

#define PAUSE_US (5 * G_TIME_SPAN_SECOND)

/* A GRcBox that the checker and the running call share. */
struct CsStorageWatch
{
  const CsCheckerOwner *owner;
  CsHosted *hosted;
  gint64 due; /* 0 until the first call has ended */
  gboolean is_lost;

  /* For the call's thread */
  CsFileServers servers;
  gboolean result;
};

static void
run_call (CsCall *call)
{
  CsStorageWatch *self = call->user_data;
  g_autoptr (GPtrArray) mounts = cs_file_servers_read_mounts (g_atomic_int_get (&call->instance->resource->main_pid));

  self->result = cs_file_servers_compare (&self->servers, call->instance->resource, mounts, g_get_monotonic_time ());
}

static void
called_cb (CsCall *call, gpointer user_data)
{
  CsStorageWatch *self = user_data;

  self->is_lost = self->result;
  self->due = g_get_monotonic_time () + PAUSE_US;
  self->owner->end_call (self->hosted);
  g_rc_box_release (self);
}

static CsStorageWatch *
watch_new (const CsChecker *checker)
{
  return g_rc_box_dup (sizeof (CsStorageWatch), (&(CsStorageWatch){ checker->owner, checker->hosted }));
}

static void
run_module (CsCall *call)
{
  call->instance->resource->check_storage (call->instance->resource);
}

/* Lets the module check its storage after each miss that brings a failure closer.
 * Returns: whether the next attempt must wait for the end of a call */
gboolean
cs_storage_watch_ask_module (CsChecker *checker, gint64 now)
{
  CsStorageWatch *watch;

  if (checker->question != NULL && checker->question->due == 0)
    return TRUE;
  g_clear_pointer (&checker->question, g_rc_box_release);
  if (checker->resource->check_storage == NULL || checker->is_starting || checker->misses == 0
      || checker->misses >= checker->spec->misses || checker->asked_at >= checker->missed_at)
    return FALSE;
  watch = watch_new (checker);
  if (checker->owner->begin_call (checker->hosted, run_module, called_cb, watch, TRUE))
    {
      checker->question = g_rc_box_acquire (watch);
      checker->asked_at = now;
    }
  else
    g_rc_box_release (watch);
  return TRUE;
}

/* Begins a comparison if one is due, and forgets the earlier ones when the wait is over. */
void
cs_storage_watch_look (CsChecker *checker, gint64 now)
{
  if (checker->evidence != CS_EVIDENCE_STORAGE || checker->is_starting || checker->misses == 0)
    {
      cs_storage_watch_end (checker);
      return;
    }
  if (checker->storage == NULL)
    checker->storage = watch_new (checker);
  if (now >= checker->storage->due
      && !checker->owner->begin_call (checker->hosted, run_call, called_cb, g_rc_box_acquire (checker->storage), FALSE))
    g_rc_box_release (checker->storage);
}

void
cs_storage_watch_end (CsChecker *checker)
{
  g_clear_pointer (&checker->storage, g_rc_box_release);
}

gboolean
cs_storage_watch_is_lost (const CsChecker *checker)
{
  return checker->storage != NULL && checker->storage->is_lost;
}
