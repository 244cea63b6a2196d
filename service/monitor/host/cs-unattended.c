/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <time.h>
#include <unistd.h>

#include "cluster-process-private.h"
#include "cs-active-record.h"
#include "cs-hosted.h"
#include "cs-lease-record.h"
#include "cs-unattended.h"

/*
 * The resources run on, but not longer than this node's lease: afterwards other nodes may start them. The record of the lease is read again and
 * again, for a new clusterd may have prolonged it before it gets to this monitor, and the machine may have slept.
 */

/* Without a clusterd and without anything online a monitor has no purpose. */
#define ORPHAN_MS 60000
#define LOOK_MS 1000
#define ENDING_MS 100
/* What does not let itself be terminated in this time ends with the monitor. Others start nothing before 30 s are over (UnfencedTakeoverDelayMs). */
#define TERMINATE_MS 10000

struct _CsUnattended
{
  const char *run_dir;
  const char *run_directory;
  GHashTable *hosted;        /* (unowned): id → CsHosted */
  void (*leave) (gpointer user_data);
  gpointer user_data;
  guint orphan_id;           /* sources; 0: a clusterd is there, or they are done */
  guint lease_id;
  gboolean is_told_to_end;
};

static gboolean
is_idle (CsUnattended *self)
{
  GHashTableIter iter;
  gpointer hosted;

  g_hash_table_iter_init (&iter, self->hosted);
  while (g_hash_table_iter_next (&iter, NULL, &hosted))
    if (!cs_hosted_is_idle (hosted))
      return FALSE;
  return TRUE;
}

/* The next clusterd would terminate again what it is not told is down. */
static gboolean
has_news (CsUnattended *self)
{
  g_auto(GStrv) ids = cs_active_record_list (self->run_dir);

  for (guint i = 0; ids[i] != NULL; i++)
    if (g_hash_table_contains (self->hosted, ids[i]))
      return TRUE;
  return FALSE;
}

static gboolean
orphan_cb (gpointer user_data)
{
  CsUnattended *self = user_data;

  if (!is_idle (self) || (has_news (self) && !self->is_told_to_end))
    return G_SOURCE_CONTINUE;
  self->orphan_id = 0;
  self->leave (self->user_data);
  return G_SOURCE_REMOVE;
}

static void
await_orphan (CsUnattended *self)
{
  g_clear_handle_id (&self->orphan_id, g_source_remove);
  self->orphan_id = g_timeout_add (self->is_told_to_end ? ENDING_MS : ORPHAN_MS, orphan_cb, self);
}

/* A monitor that was started during a shutdown has no stop job. systemd ends it last, by a single SIGTERM, and waits
 * 90 s for it. The signal can arrive before the monitor is idle or has noticed the end of clusterd. */
static gboolean
sigterm_cb (gpointer user_data)
{
  CsUnattended *self = user_data;

  self->is_told_to_end = TRUE;
  if (self->orphan_id != 0)
    await_orphan (self);
  return G_SOURCE_CONTINUE;
}

/* Under systemd all that is in the unit ends with it; elsewhere it has to be looked for. */
static gboolean
still_there_cb (gpointer user_data)
{
  CsUnattended *self = user_data;
  GHashTableIter iter;
  gpointer id;

  self->lease_id = 0;
  if (is_idle (self))
    return G_SOURCE_REMOVE;
  g_warning (_("Resources could not be terminated in time. The resource monitor is exiting, which kills all processes that it started"));
  g_hash_table_iter_init (&iter, self->hosted);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    cluster_process_tree_sweep (self->run_directory, id);
  _exit (1);
}

static void
terminate_all (CsUnattended *self)
{
  GHashTableIter iter;
  gpointer hosted;

  if (is_idle (self))
    return;
  g_warning (_("This node's lease expired while the cluster service was unavailable. Terminating the resources, because other nodes may now start them"));
  g_hash_table_iter_init (&iter, self->hosted);
  while (g_hash_table_iter_next (&iter, NULL, &hosted))
    cs_hosted_abandon (hosted, _("terminated because this node's lease expired while the cluster service was unavailable"));
  self->lease_id = g_timeout_add (TERMINATE_MS, still_there_cb, self);
}

static gboolean
look_cb (gpointer user_data)
{
  CsUnattended *self = user_data;
  gint64 end_us = cs_lease_record_load_end (self->run_dir);
  struct timespec now;
  gint64 rest_ms;

  clock_gettime (CLOCK_BOOTTIME, &now);
  rest_ms = end_us / 1000 - (gint64) now.tv_sec * 1000 - now.tv_nsec / 1000000;
  self->lease_id = 0;
  if (rest_ms > 0)
    self->lease_id = g_timeout_add ((guint) MIN (rest_ms, LOOK_MS), look_cb, self);
  else
    terminate_all (self);
  return G_SOURCE_REMOVE;
}

/**
 * cs_unattended_new:
 * @run_dir: directory of sockets and records, valid as long as the process
 * @run_directory: where the monitor keeps records of the processes it starts, valid as long as the process
 * @hosted: its resources, by id
 * @leave: called when the monitor is of no use any more
 * @user_data: for @leave
 *
 * Returns: (transfer full): the object, which lives as long as the process
 */
CsUnattended *
cs_unattended_new (const char *run_dir,
                   const char *run_directory,
                   GHashTable *hosted,
                   void      (*leave) (gpointer user_data),
                   gpointer    user_data)
{
  CsUnattended *self = g_new0 (CsUnattended, 1);

  self->run_dir = run_dir;
  self->run_directory = run_directory;
  self->hosted = hosted;
  self->leave = leave;
  self->user_data = user_data;
  g_unix_signal_add (SIGTERM, sigterm_cb, self);
  return self;
}

/**
 * cs_unattended_begin:
 * @self: the object
 *
 * No clusterd is there, or not any more.
 */
void
cs_unattended_begin (CsUnattended *self)
{
  g_clear_handle_id (&self->lease_id, g_source_remove);
  await_orphan (self);
  look_cb (self);
}

/**
 * cs_unattended_end:
 * @self: the object
 *
 * A clusterd has taken over: it sees to everything now.
 */
void
cs_unattended_end (CsUnattended *self)
{
  self->is_told_to_end = FALSE;
  g_clear_handle_id (&self->orphan_id, g_source_remove);
  g_clear_handle_id (&self->lease_id, g_source_remove);
}
