/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Calls give way to the rest of the main loop after this long. */
#define CS_BUS_QUEUE_SLICE_US (20 * G_TIME_SPAN_MILLISECOND)
/* After a call that took longer than this, its user waits for as long as it took. */
#define CS_BUS_QUEUE_LONG_CALL_US (100 * G_TIME_SPAN_MILLISECOND)

typedef struct _CsBusQueue CsBusQueue;
typedef void (*CsBusQueueFunc) (gpointer call);

CsBusQueue *cs_bus_queue_new (CsBusQueueFunc run);
void cs_bus_queue_free (CsBusQueue *self);
void cs_bus_queue_push (CsBusQueue *self, guint uid, gconstpointer lane, gpointer call);
void cs_bus_queue_free_lane (CsBusQueue *self, guint uid, gconstpointer lane);
gpointer cs_bus_queue_steal (CsBusQueue *self);

G_END_DECLS
