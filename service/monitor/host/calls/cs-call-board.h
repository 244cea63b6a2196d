/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call-slot.h"

G_BEGIN_DECLS

/**
 * CsCallBoard:
 *
 * The monitor's side of the board (#CsCallSlot). One a process, as the signal handlers that write to it.
 */
typedef struct _CsCallBoard CsCallBoard;

CsCallBoard *cs_call_board_new           (void);
int          cs_call_board_get_fd        (CsCallBoard *self);
CsCallSlot  *cs_call_board_enter         (CsCallBoard *self,
                                          const char  *resource_id,
                                          const char  *call);
void         cs_call_board_leave         (CsCallBoard *self,
                                          CsCallSlot  *slot);
void         cs_call_board_watch_crashes (void);

G_END_DECLS
