/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"
#include "cs-call-slot.h"
#include "cs-checkpoints.h"
#include "cs-priority-queue.h"

G_BEGIN_DECLS

/* Ranks of waiting calls. Routine checks and probes come last. A start has its group's priority plus CS_RANK_START. */
#define CS_RANK_PATIENT 0
#define CS_RANK_START 1
#define CS_RANK_URGENT G_MAXUINT

typedef struct _CsCall CsCall;
typedef struct _CsCallPool CsCallPool;

/**
 * CsInstance:
 * @resource: (owned): the handle that the module is given
 * @table: its type's entry points
 * @checkpoints: (owned): files that go where it goes
 * @is_open: whether @open has succeeded and @close has not been called; atomic
 * @is_left: whether there may be something of it that another monitor started; atomic
 * @handed_back: (nullable): the reply with which the module has given up the running resource. Only `close` is called after that; atomic
 * @refusal: (nullable): why the next online must fail without adopting the copy that was found
 * @refusal_result: the result of that online
 * @checks: (nullable): the CsHealthSpec that a drill's probe runs; changed only while no call is under way
 * @found: (nullable): the configuration of an online or offline for a copy that a probe found; changed only while no call is under way
 *
 * What worker threads know of a resource.
 */
typedef struct
{
  ClusterResource *resource;
  const ClusterResourceTable *table;
  CsCheckpoints *checkpoints;
  gint is_open;
  gint is_left;
  GVariant *handed_back;
  GVariant *found;
  GPtrArray *checks;
  char *refusal;
  ClusterResourceResult refusal_result;
} CsInstance;

/**
 * CsCall:
 * @run: what is done on a worker thread
 * @done: called in the main loop when @run has returned
 * @user_data: for @done
 * @instance: (nullable): whose; %NULL: the type's
 * @table: the entry points
 * @verb: (nullable): of a control
 * @input: (nullable): of a control
 * @is_quick: of a check: looks_alive first
 * @rank: a call with a higher rank gets a thread first; %CS_RANK_URGENT unless it is set
 * @deadlock_timeout_ms: how long one entry point may take
 * @result: what came of it
 * @is_alive: of a check
 * @role: what the module said when it was last asked for the role of a running copy
 * @accepts_role: for a check: the other role is no failure, and is put into @role
 * @copy: what `migrate_settle` found
 * @is_quiet: it has found nothing that would be new: nobody waits to hear of it
 * @error: (nullable): why it failed
 * @output: (nullable): of a control
 * @place: (nullable): in the queue, while it waits for a thread; under the pool's lock, as what follows
 * @began: when it got a thread, monotonic microseconds
 * @name: the entry point that runs now, %NULL between two
 * @since: when it was entered, or last made progress, monotonic microseconds
 * @is_slow: it has been running for so long that it does not count against the pool's size
 * @is_told: its deadlock was told
 * @slot: (nullable): its place on the board
 *
 * One piece of work for a worker thread: one entry point, or a few in a row.
 */
struct _CsCall
{
  void (*run) (CsCall *call);
  void (*done) (CsCall *call, gpointer user_data);
  gpointer user_data;
  CsInstance *instance;
  const ClusterResourceTable *table;
  char *verb;
  GVariant *input;
  gboolean is_quick;
  guint rank;
  guint deadlock_timeout_ms;

  ClusterResourceResult result;
  gboolean is_alive;
  ClusterRole role;
  gboolean accepts_role;
  ClusterCopyState copy;
  gboolean is_quiet;
  GError *error;
  GVariant *output;

  CsCallPool *pool;
  CsQueuePlace *place;
  gint64 began;
  const char *name;
  gint64 since;
  gboolean is_slow;
  gboolean is_told;
  CsCallSlot *slot;
};

CsCall *cs_call_new   (void (*run) (CsCall *call),
                       void (*done) (CsCall *call, gpointer user_data),
                       gpointer user_data);
void    cs_call_enter (CsCall *self,
                       const char *name);
void    cs_call_leave (CsCall *self);
void    cs_call_touch (CsCall *self);
gint64  cs_call_get_began (CsCall *self);
void    cs_call_free  (CsCall *self);

G_END_DECLS
