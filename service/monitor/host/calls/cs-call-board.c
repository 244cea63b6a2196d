/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cs-call-board.h"

struct _CsCallBoard
{
  GMutex lock;
  int fd;
  CsCallSlot *slots;
};

/* A signal handler is given nothing but the thread it runs in; this is the one way from there to the call that thread makes. */
static _Thread_local CsCallSlot *current_slot;

/**
 * cs_call_board_new:
 *
 * Returns: (transfer full): an empty board; without shared memory it stays empty for others
 */
CsCallBoard *
cs_call_board_new (void)
{
  CsCallBoard *self = g_new0 (CsCallBoard, 1);
  const gsize size = CS_CALL_SLOTS * sizeof (CsCallSlot);

  g_mutex_init (&self->lock);
  self->fd = memfd_create ("cluster-calls", MFD_CLOEXEC);
  if (self->fd >= 0 && ftruncate (self->fd, size) == 0)
    self->slots = mmap (NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, self->fd, 0);
  if (self->slots == NULL || self->slots == MAP_FAILED)
    self->slots = mmap (NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  return self;
}

/**
 * cs_call_board_get_fd:
 * @self: a board
 *
 * Returns: descriptor of its memory, -1 when there is none; the board keeps it
 */
int
cs_call_board_get_fd (CsCallBoard *self)
{
  return self->fd;
}

/**
 * cs_call_board_enter:
 * @self: a board
 * @resource_id: whose entry point this thread is about to call; `-`: the type's
 * @call: name of the entry point
 *
 * Returns: (transfer none) (nullable): the slot, for cs_call_board_leave(); %NULL when more calls run than there are slots
 */
CsCallSlot *
cs_call_board_enter (CsCallBoard *self,
                     const char  *resource_id,
                     const char  *call)
{
  CsCallSlot *slot = NULL;

  g_mutex_lock (&self->lock);
  for (guint i = 0; slot == NULL && i < CS_CALL_SLOTS; i++)
    if (self->slots[i].resource_id[0] == '\0')
      slot = &self->slots[i];
  if (slot != NULL)
    {
      g_strlcpy (slot->call, call, sizeof slot->call);
      g_strlcpy (slot->resource_id, resource_id, sizeof slot->resource_id);
    }
  g_mutex_unlock (&self->lock);
  current_slot = slot;
  return slot;
}

/**
 * cs_call_board_leave:
 * @self: a board
 * @slot: (nullable): the slot that this thread entered
 *
 * The entry point has returned.
 */
void
cs_call_board_leave (CsCallBoard *self,
                     CsCallSlot  *slot)
{
  current_slot = NULL;
  if (slot == NULL)
    return;
  g_mutex_lock (&self->lock);
  slot->resource_id[0] = '\0';
  g_mutex_unlock (&self->lock);
}

static void
crashed (int signal_number)
{
  if (current_slot != NULL)
    current_slot->crash_signal = signal_number;
  /* The handler is gone already (SA_RESETHAND): this time it ends the process, with a core dump where those are wanted. */
  raise (signal_number);
}

/**
 * cs_call_board_watch_crashes:
 *
 * Lets every deadly signal leave a mark in the slot of the thread that raised it.
 */
void
cs_call_board_watch_crashes (void)
{
  const int signals[] = { SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGSYS, SIGTRAP };
  struct sigaction action = { .sa_handler = crashed, .sa_flags = SA_RESETHAND | SA_NODEFER };

  sigemptyset (&action.sa_mask);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    sigaction (signals[i], &action, NULL);
}
