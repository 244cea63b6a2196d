/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call-pool.h"

/* The timers of all resources in a monitor, on one source of the main loop. It lives as long as the process. */
typedef struct _CsAlarms CsAlarms;

/* The timer of one resource. Fill in @ring and @user_data, and leave the rest zero. It rings in the main loop, once. */
typedef struct
{
  void (*ring) (gpointer user_data, gint64 now);
  gpointer user_data;
  gint64 time;
  GSequenceIter *place; /* NULL if no time is set */
  GList lull;           /* its data is NULL unless the alarm waits for a lull */
} CsAlarm;

CsAlarms *cs_alarms_new (CsCallPool *calls);
void cs_alarms_set (CsAlarms *self, CsAlarm *alarm, gint64 time);
void cs_alarms_set_for_lull (CsAlarms *self, CsAlarm *alarm);
void cs_alarms_clear (CsAlarms *self, CsAlarm *alarm);
gint64 cs_alarms_get_lull (CsAlarms *self);
