/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Both begin with a healthy database, and leave faults that the caller must end. */

/* Stops a primary that has unlogged tables cleanly, and checks that it keeps them. */
void replica_restarts_keep_unlogged (void);
/* Loses the primary while all replicas have another collation. */
void replica_restarts_confirm_collation (void);
