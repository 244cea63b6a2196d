/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-membership.h"
#include "cs-model.h"
#include "cs-order.h"
#include "cs-report.h"
#include "cs-request.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

/* A pure state machine over a CsModel: it is told what happened and when, and returns actions. It does no I/O, reads no
 * clock, starts no thread and draws no random numbers. It is not thread-safe. */
typedef struct _CsEngine CsEngine;

typedef struct
{
  gint64 steady_us; /* never jumps, and runs while the machine sleeps (CLOCK_BOOTTIME) */
  gint64 wall_us;   /* UTC, for display and for "until" times */
} CsClock;

G_END_DECLS
