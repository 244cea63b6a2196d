/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "replica-migrate.h"

/* Such a record describes only its last branch. */
void
replica_migrate_record (ReplicaRecord *record)
{
  if (record->base < record->generation)
    record->branches[0] = (ReplicaBranch){ record->generation - 1, record->start, REPLICA_TAIL_UNKNOWN };
}

const char *
replica_migrate_get_marker_fields (void)
{
  return "state=intact";
}

void
replica_migrate_promotion (ReplicaMarker *marker, const ReplicaRecord *record, const char *node)
{
  if (replica_record_is_open (record) || marker->state == REPLICA_COPY_PROMOTING || !g_str_equal (record->primary, node)
      || marker->generation >= record->generation)
    return;
  marker->generation = record->generation;
  marker->is_sole = FALSE;
}
