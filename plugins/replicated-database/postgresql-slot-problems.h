/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Reports the primary's slots that a change of the primary would lose or has lost, and those that nobody reads. */

#include "postgresql-server.h"

/* On a replica, this ends the problems of existing slots. */
void postgresql_slot_problems_update (PostgresqlServer *self, gboolean is_primary);
/* Whether ExpendableSlots lists the slot. */
gboolean postgresql_slot_problems_is_expendable (ClusterResource *resource, const char *name);
/* For messages: the first few of the slots, and the command that gives all of them up. */
char *postgresql_slot_problems_join (GPtrArray *names);
char *postgresql_slot_problems_format_acceptance (ClusterResource *resource, GPtrArray *names);
