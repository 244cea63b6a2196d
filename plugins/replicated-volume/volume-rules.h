/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-drbd.h"
#include "volume-record.h"

G_BEGIN_DECLS

/* The decisions on which the data depends. They are pure, and tests/models/volume.pml checks them. */

/* The state must have been observed after the record was read. */
typedef struct
{
  VolumeRecord record;
  VolumeState state;
  int slot;           /* of this node */
  gboolean is_intact; /* the copy was up to date when this node stopped it, and has not been connected since */
} VolumeView;

gboolean volume_rules_is_current (const VolumeView *view);
/* Whether the copy cannot have missed a write without the record saying so. */
gboolean volume_rules_is_proven (const VolumeView *view);
gboolean volume_rules_is_in_sync (const VolumeView *view);
gboolean volume_rules_may_promote (const VolumeView *view);
gboolean volume_rules_may_connect (const VolumeView *view);
gboolean volume_rules_may_admit (const VolumeView *view);
gboolean volume_rules_is_deposed (const VolumeView *view);
/* Changes the writer and the current copies in @next to what this node has evidence for. */
void volume_rules_revise (const VolumeView *view, VolumeRecord *next);

G_END_DECLS
