/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The cluster's hold on a data directory: it keeps other resources and servers out, and writes the marker. */

#include "replica-server.h"

typedef struct _ReplicaCustody ReplicaCustody;

ReplicaCustody *replica_custody_new (ReplicaServer *server);
void replica_custody_free (ReplicaCustody *self);

/* Reserves the directory and the port, and brings the marker up to date. @record may be NULL. */
gboolean replica_custody_reserve (ReplicaCustody *self, const ReplicaRecord *record, GError **error);
/* Stops whatever server runs in the reserved directory. From then on, only the cluster may run one there. */
gboolean replica_custody_take (ReplicaCustody *self, GError **error);
/* Stops a server that somebody else has started meanwhile, and ends the reservation. May be called from any thread. */
gboolean replica_custody_release (ReplicaCustody *self, GError **error);
/* After a failed start: whether a server runs in the data directory, or in the last one that was known. The machine's
 * own database does not count. */
gboolean replica_custody_has_stray (ReplicaCustody *self);
/* Call before a stopped server's files are used. Fails if somebody else is using or has replaced them. */
gboolean replica_custody_check (ReplicaCustody *self, GError **error);
/* Sets @marker to what the directory holds now, without changing anything. */
gboolean
replica_custody_assess (ReplicaCustody *self, const ReplicaRecord *record, ReplicaMarker *marker, GError **error);

/* Takes whatever marker a copy or a rewind has left as the module's own doing. */
void replica_custody_accept_changes (ReplicaCustody *self);
/* Writes a new marker. It gets its copy ID, stamp and owner here. */
gboolean
replica_custody_set_marker (ReplicaCustody *self, const char *database, const ReplicaMarker *marker, GError **error);
gboolean replica_custody_mark (ReplicaCustody *self, ReplicaCopyState state, GError **error);
/* Writes the marker again, so that every earlier backup differs from it. */
gboolean replica_custody_stamp (ReplicaCustody *self, gboolean is_closed, GError **error);
/* Marks the copy as restored if the server has less log than it once had. */
gboolean replica_custody_note_reading (ReplicaCustody *self, const ReplicaReading *reading, GError **error);
void replica_custody_note_acknowledged (ReplicaCustody *self, guint64 position);
