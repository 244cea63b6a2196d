/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

typedef enum
{
  SIM_INBOX,   /* a node gets what is next for it */
  SIM_STRAY,   /* a message comes out of order, or once more */
  SIM_DISK,    /* a disk has done something */
  SIM_WAKE,    /* a replica wanted to be woken */
  SIM_RING,    /* a ring has formed */
  SIM_FAULT,   /* the next of the story */
  SIM_END,     /* what a fault began ends */
  SIM_START,   /* a service starts */
  SIM_CALL,    /* a client wants something */
  SIM_HEAL,    /* the weather is fine again */
  SIM_SETTLED, /* what is done by now must be everywhere in the end */
  SIM_ENGINE,  /* an engine, a monitor or a watchdog has something to do */
  SIM_WITNESS, /* the witness has done half of something */
  SIM_FENCE,   /* a fence device acts, or answers */
  SIM_MANUAL_WORK,
  SIM_GUEST_WORK,
  SIM_GUEST_FAULT,
  SIM_HANDOVER_WORK,
  SIM_SUSPENSION_WORK,
  SIM_SERVER_LOOK,
  SIM_EXIT,
  SIM_FORCE,   /* an operator who forces the quorum looks how far that is */
} SimEventKind;

/* Something that happens at @at. What @tag means depends on the kind. */
typedef struct
{
  gint64 at;
  guint64 order;
  SimEventKind kind;
  guint32 node;
  guint64 tag;
} SimEvent;

/* What is to happen, the earliest first; of the same time in the order in which it was put in. */
typedef struct
{
  GArray *heap;
  guint64 order;
} SimQueue;

void     sim_queue_init  (SimQueue *self);
void     sim_queue_clear (SimQueue *self);
void     sim_queue_push  (SimQueue *self, gint64 at, SimEventKind kind, guint32 node, guint64 tag);
gboolean sim_queue_pop   (SimQueue *self, SimEvent *event);
