/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call-board.h"
#include "cs-call.h"

G_BEGIN_DECLS

/**
 * CsDeadlockFunc:
 * @call: a call whose entry point does not return
 * @name: the entry point
 * @user_data: as given
 */
typedef void (*CsDeadlockFunc) (CsCall *call, const char *name, gpointer user_data);

CsCallPool *cs_call_pool_new     (CsCallBoard    *board,
                                  CsDeadlockFunc  tell_deadlock,
                                  gpointer        user_data);
void        cs_call_pool_run     (CsCallPool     *self,
                                  CsCall         *call);
void        cs_call_pool_hurry   (CsCallPool     *self,
                                  CsCall         *call);
void        cs_call_pool_collect (CsCallPool     *self);
void        cs_call_pool_forget  (CsCallPool     *self);

void        cs_call_pool_await_room  (CsCallPool *self, GDestroyNotify answer, gpointer user_data);
gint64      cs_call_pool_get_busy_at (CsCallPool *self);
void cs_call_pool_set_limit (CsCallPool *self, CsCall *call, guint timeout_ms);

G_END_DECLS
