/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Lets any thread request a callback in a main loop. g_idle_add() and g_source_set_ready_time() wake the loop while
 * they hold its lock, so on a busy machine the loop preempts the caller and then has to wait for it. */
typedef struct CsTrigger CsTrigger;

CsTrigger *cs_trigger_new (GMainContext *context, const char *name, GSourceFunc function, gpointer user_data);
void cs_trigger_fire (CsTrigger *self);
void cs_trigger_stop (CsTrigger *self);
void cs_trigger_free (CsTrigger *self);

G_END_DECLS
