/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* This node's slot in the record. The functions need the instance's lock. */

/* Creates the record, takes a free slot, or follows a rename of the node. A third node is left without a slot. */
gboolean volume_member_join (VolumeInstance *self, GError **error);
/* Whether this node has the files that a new volume gets. */
gboolean volume_member_is_source (VolumeInstance *self);
/* Writes the state of this node's copy into @next. */
void volume_member_report (VolumeInstance *self, VolumeRecord *next);

G_END_DECLS
