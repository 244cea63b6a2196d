/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What release 0.2 stored. These functions are pure. */

#include "replica-record.h"

/* Completes a @record that has no field "branches". */
void replica_migrate_record (ReplicaRecord *record);
/* Returns the fields of a marker that has only the database and the generation. */
const char *replica_migrate_get_marker_fields (void);
