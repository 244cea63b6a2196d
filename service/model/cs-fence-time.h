/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* Followed by the id of a device. */
#define CS_FENCE_TIME_PREFIX "/durations/fence-"

/* How long a device takes from the order until the power is off, without its configured delays. */
typedef struct
{
  guint ms;
  gboolean is_proven; /* measured on a running node; an agent returns sooner for a node that is off */
  guint64 revision;   /* of the record; 0: there is none */
} CsFenceTime;

CsFenceTime cs_fence_time_read (CsModel *model, const char *device_id);
void cs_fence_time_write (CsTransaction *change, const char *device_id, CsFenceTime time);

G_END_DECLS
