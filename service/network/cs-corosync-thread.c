/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <pthread.h>
#include <signal.h>

#include "cs-corosync-round.h"
#include "cs-corosync-thread.h"

/* Corosync's libraries put buffers of 1 MiB on the stack, and not every C library gives a thread as much. */
#define STACK_SIZE (8 * 1024 * 1024)
#define CLOSE_TIMEOUT_MS 2000

struct _CsCorosyncThread
{
  CsCorosyncPort *port; /* (owned) */
  pthread_t thread;
};

/* What the thread owns; it may outlive everything else. */
typedef struct
{
  CsCorosyncPort *port;
  CsCorosyncRound *round;
} Life;

static void *
run (void *user_data)
{
  Life *life = user_data;

  while (cs_corosync_round_go (life->round))
    ;
  cs_corosync_round_free (life->round);
  cs_corosync_port_end (life->port);
  cs_corosync_port_unref (life->port);
  g_free (life);
  return NULL;
}

/* Signals are for the main loop's threads. */
static int
start (pthread_t *thread,
       Life      *life)
{
  pthread_attr_t attributes;
  sigset_t all, before;
  int code;

  pthread_attr_init (&attributes);
  pthread_attr_setstacksize (&attributes, STACK_SIZE);
  sigfillset (&all);
  pthread_sigmask (SIG_SETMASK, &all, &before);
  code = pthread_create (thread, &attributes, run, life);
  pthread_sigmask (SIG_SETMASK, &before, NULL);
  pthread_attr_destroy (&attributes);
  return code;
}

/**
 * cs_corosync_thread_new:
 * @port: a port
 * @group: name of the group
 * @error: the system has no thread left
 *
 * Starts it.
 *
 * Returns: (transfer full) (nullable): the thread
 */
CsCorosyncThread *
cs_corosync_thread_new (CsCorosyncPort  *port,
                        const char      *group,
                        GError         **error)
{
  CsCorosyncThread *self;
  Life *life = g_new0 (Life, 1);
  pthread_t thread;
  int code;

  life->port = cs_corosync_port_ref (port);
  life->round = cs_corosync_round_new (port, group);
  code = start (&thread, life);
  if (code != 0)
    {
      g_set_error (error, G_IO_ERROR, g_io_error_from_errno (code), _("Cannot initialize cluster communication: %s. Raise the thread and memory limits of the cluster service"),
                   g_strerror (code));
      cs_corosync_round_free (life->round);
      cs_corosync_port_unref (life->port);
      g_free (life);
      return NULL;
    }
  pthread_setname_np (thread, "corosync");
  self = g_new0 (CsCorosyncThread, 1);
  self->port = cs_corosync_port_ref (port);
  self->thread = thread;
  return self;
}

/**
 * cs_corosync_thread_free:
 * @self: (transfer full): a thread
 *
 * Lets it send what there is, and end. It is left behind if Corosync keeps it for longer than 2 s; it then ends when Corosync
 * answers, or dies.
 */
void
cs_corosync_thread_free (CsCorosyncThread *self)
{
  if (cs_corosync_port_close (self->port, CLOSE_TIMEOUT_MS))
    pthread_join (self->thread, NULL);
  else
    {
      g_warning (_("Corosync is not responding. Abandoning the thread that is waiting for it"));
      pthread_detach (self->thread);
    }
  cs_corosync_port_unref (self->port);
  g_free (self);
}
