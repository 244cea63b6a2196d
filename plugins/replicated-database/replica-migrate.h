/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What release 0.2 stored. These functions are pure. */

#include "replica-marker.h"
#include "replica-record.h"

/* Completes a @record that has no field "branches". */
void replica_migrate_record (ReplicaRecord *record);
/* Returns the fields of a marker that has only the database and the generation. */
const char *replica_migrate_get_marker_fields (void);
/* That release stored a record without a history before the promotion. If the promotion was interrupted, this takes the
 * @marker of its @node into that generation. The history stays unknown until the node is promoted again. */
void replica_migrate_promotion (ReplicaMarker *marker, const ReplicaRecord *record, const char *node);
